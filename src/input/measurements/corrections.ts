/**
 * Notices a value that failed work would flatter, and offers a corrected copy of its column. The copy has a name such
 * as "Successful rps" or "Finished time", by which the user can ask for it.
 */
import { greatest } from 'd3';
import { quote } from '../report.ts';
import type { TableChoice } from './choose.ts';
import {
  findLostRows,
  holdsVerdicts,
  listMarkedRows,
  type LostRows,
  MAX_FAILED_SHARE,
} from './failedRuns.ts';
import { type FailedShare, findFailedShare } from './failedShare.ts';
import { isRequestRateName, isSucceededName, kindOf } from './names.ts';
import { OpenQuestion } from './question.ts';
import { detailOf, type MeasurementTable, type Reading, valuesOf, withValues } from './table.ts';
import { findTimeLimit } from './timeLimit.ts';

const SUCCESSFUL = 'Successful ';
const FINISHED = 'Finished ';

export interface Correction {
  /** The table with the corrected column, which is called `name`. */
  table: MeasurementTable;
  name: string;
  /** What the table shows, as a sentence. */
  sign: string;
  /** What the correction does, as a command: "leave out agents = 1, 2". */
  remedy: string;
  /** The evidence is enough to apply it without asking. */
  isSure: boolean;
}

/** The column of which `y` names a corrected copy. Undefined if `y` has no such name, or is a column itself. */
export function findUncorrected({ columns }: MeasurementTable, y = ''): string | undefined {
  const prefix = [SUCCESSFUL, FINISHED].find((one) => y.startsWith(one));
  return prefix && !columns.includes(y) ? y.slice(prefix.length) : undefined;
}

/** Something that the table shows about some runs. */
type Suspicion = LostRows & Pick<Correction, 'sign' | 'isSure'>;

/**
 * A run without a value beside repeats that have one may have crashed, so its point goes. Gaps at every point are the
 * table's layout, and if they would cost half of its rows, only the user can tell.
 */
function suspectGaps(table: MeasurementTable, reading: Reading): Suspicion | undefined {
  const { y } = reading;
  const gaps = valuesOf(table, y).flatMap((value, row) => (value === null ? row : []));
  const lost = findLostRows(table, reading, gaps);
  const sign = `Some runs have no ${quote(y)}. If they failed, their repeats are only the lucky ones.`;
  const kept = table.rows.length - lost.rows.size - gaps.length;
  if (lost.rows.size === 0 || kept === 0 || detailOf(table, y).role) return undefined;
  return { ...lost, sign, isSure: 2 * kept > table.rows.length };
}

function suspectVerdicts(table: MeasurementTable, reading: Reading): Suspicion | undefined {
  const { y, kind, group = [] } = reading;
  const name = table.columns.find((one) => !group.includes(one) && holdsVerdicts(table, one));
  if (name === undefined || kind === 'score') return undefined;
  const lost = findLostRows(table, reading, listMarkedRows(table, name));
  const sign = `By ${quote(name)}, some runs failed. If they broke off, their ${quote(y)} is no result.`;
  return lost.rows.size > 0 ? { ...lost, sign, isSure: false } : undefined;
}

interface Failures extends Omit<FailedShare, 'name'> {
  /** The rows in which more than a little failed, or an unknown share. */
  rows: number[];
  sign: string;
}

/** A server that refuses requests answers more of them, and sooner. */
function findFailures(table: MeasurementTable, reading: Reading): Failures | undefined {
  const { x, y } = reading;
  const kind = kindOf(table, y);
  if ((kind !== 'rate' && kind !== 'latency') || isSucceededName(y)) return undefined;
  const { name = '', shares = [], mayBePercent } = findFailedShare(table, reading) ?? {};
  const [sizes, values] = [valuesOf(table, x), valuesOf(table, y)];
  const rows = [...shares.keys()].filter((row) => values[row] !== null && !(shares[row] <= MAX_FAILED_SHARE));
  const worst = greatest(rows, (row) => shares[row] || 0);
  if (worst === undefined) return undefined;
  const share = Number.isNaN(shares[worst]) ? 'some' : `${Math.round(100 * shares[worst])}%`;
  const source = mayBePercent ? `Unless ${quote(name)} is in percent` : `By ${quote(name)}`;
  const sign = `${source}, ${share} of the work failed at ${x} = ${sizes[worst]}, and ${quote(y)} may count that work.`;
  return { shares, mayBePercent, rows, sign };
}

/** Undefined if nothing suggests that failed work is in the value. */
export function findCorrection(table: MeasurementTable, reading: Reading): Correction | undefined {
  const { x, y, kind } = reading;
  const values = valuesOf(table, y).map((value) => value ?? NaN);
  const failures = findFailures(table, reading);
  const isShareKnown = failures?.shares.every(Number.isFinite);
  const netShares = kind === 'rate' && isShareKnown ? failures?.shares : undefined;
  const suspicions: Suspicion[] = [
    failures &&
      !netShares && { ...findLostRows(table, reading, failures.rows), sign: failures.sign, isSure: false },
    findTimeLimit(table, reading),
    suspectGaps(table, reading),
    suspectVerdicts(table, reading),
  ].flatMap((one) => one || []);
  if (!netShares && suspicions.length === 0) return undefined;

  const lostRows = [...new Set(suspicions.flatMap(({ rows }) => [...rows]))];
  const { rows, places } = findLostRows(table, reading, lostRows);
  const name = (netShares ? SUCCESSFUL : FINISHED) + y;
  const remedies = [
    netShares && 'count only the work that succeeded',
    rows.size > 0 && (places ? `leave out ${x} = ${places}` : 'leave out those runs'),
  ];
  // Runs that are too few to cost a point can be left out, whether or not they failed.
  const areRowsSure = !places || suspicions.every(({ isSure }) => isSure);
  return {
    name,
    table: withValues(table, name, { ...detailOf(table, y), kind }, (row) =>
      rows.has(row) ? NaN : values[row] * (1 - (netShares?.[row] ?? 0)),
    ),
    sign: [netShares && failures?.sign, ...suspicions.map(({ sign }) => sign)].filter(Boolean).join(' '),
    remedy: remedies.filter(Boolean).join(', and '),
    isSure: areRowsSure && (!netShares || (isRequestRateName(y) && !failures?.mayBePercent)),
  };
}

export const askAboutCorrection = ({ name, sign, remedy }: Correction, y: string): OpenQuestion =>
  new OpenQuestion(`${sign} Should the fit allow for that?`, [
    { label: `Yes, ${remedy}`, option: 'y', values: [name] },
    { label: 'No, fit it as it stands', option: 'y', values: [y] },
  ]);

/**
 * Applies a correction if it is sure or the user `wants` it, and otherwise throws an OpenQuestion. A column that the
 * user named (`wants` is false) stays as it stands. The other of the two columns becomes an alternative.
 */
export function applyCorrection(choice: TableChoice, wants: boolean | undefined): TableChoice {
  const { reading, ambiguities } = choice;
  const { y } = reading;
  const correction = findCorrection(choice.table, reading);
  if (!correction) return choice;
  const { table, name, sign, remedy, isSure } = correction;
  if (wants === undefined && !isSure) throw askAboutCorrection(correction, y);
  if (wants === false) {
    const reason = `${sign} It was fitted as it stands.`;
    return { table, reading, ambiguities: [...ambiguities, { option: 'y', reason, alternatives: [name] }] };
  }
  const reason = `${sign} It was corrected to ${remedy}, as ${quote(name)}.`;
  return {
    table,
    reading: { ...reading, y: name },
    ambiguities: [...ambiguities, { option: 'y', reason, alternatives: [y] }],
  };
}
