/** Turns the trials of “Why?” into the rows of its panel, their description and their CSV. */
import { extent, mean, scaleLinear } from 'd3';
import { missingMoment } from '../../../../findings/moment.ts';
import { type Causes, type DesignCauses, findRanked } from '../../../../findings/why/causes.ts';
import { finishUnequally, hasEffect, type Ranking } from '../../../../findings/why/ranking.ts';
import type { Remedies } from '../../../../findings/why/remedies.ts';
import { countFinished, isComplete, type Trial, type TrialSetup } from '../../../../findings/why/trials.ts';
import type { CsvCell } from '../../../../input/csv.ts';
import { formatMean } from '../../scaling/draw/curveMarks.ts';
import {
  isLowerBound,
  markBound,
  needsLeftOut,
  noteLeftOut,
  wordLeftOut,
} from '../../../../analysis/statistics/leftOut.ts';
import { compareMeans } from '../../../../analysis/statistics/outcomes.ts';

type Basis = Ranking['basis'];
export type Measured = Pick<TrialSetup, 'measure' | 'rules' | 'moment' | 'isRunLength'>;

/** One setting that was run. */
export interface TrialRow {
  role: 'start' | 'change' | 'together' | 'remedy';
  label: string;
  /** The design's name, if the page compares several. */
  design?: string;
  /** For a change, it is that of the change alone. Absent if it could not be run. */
  trial?: Trial;
  /** What it is held against. */
  reference: Trial;
  basis: Basis;
  /** A change: whether its effect is clear. Undefined if a trial that would tell is missing or too noisy. */
  isClear?: boolean;
  /** A change: the present settings without it. */
  undone?: Trial;
  /** One of three or more changes: its row is that of the present settings without it, under this name. */
  undoneLabel?: string;
  /** Undoing it does nothing clear, but it has a clear effect by itself. */
  isMasked?: boolean;
  price?: string;
}

export interface RowReading {
  /** The bar's length: a mean, or a percentage of runs. Absent where the value is in words. */
  amount?: number;
  value: string;
  detail?: string;
  tone?: 'reference' | 'worse' | 'better';
}

/** One design's results: the start, all changes together, and each change. A single change is the present setting itself. */
export function listCauseRows({ changes }: Causes, design: DesignCauses, startLabel: string): TrialRow[] {
  const { before, now, basis, label } = design;
  const shared = { design: label, reference: before, basis };
  const isSingle = changes.length === 1;
  const rows = changes.map(({ change }): TrialRow => {
    const ranked = findRanked(design, change);
    const { alone, undone, added, isClearAlone, isSlight } = ranked;
    const isClear = hasEffect(ranked) || (alone && undone && isSlight ? false : undefined);
    const row: TrialRow = { ...shared, role: 'change', label: change.label, trial: alone, undone, isClear };
    if (changes.length <= 2) return row;
    return {
      ...row,
      reference: now,
      undoneLabel: change.undoneLabel,
      isMasked: isClearAlone && added === undefined,
    };
  });
  const together: TrialRow = { ...shared, role: 'together', label: 'Together', trial: now };
  return [
    { ...shared, role: 'start', label: startLabel, trial: before },
    ...(isSingle ? [] : [together]),
    ...rows,
  ];
}

/** The rows on screen. Two changes are each shown alone, and then together. */
export function listShownRows(causes: Causes, design: DesignCauses, startLabel: string): TrialRow[] {
  const rows = listCauseRows(causes, design, startLabel);
  if (causes.changes.length !== 2) return rows;
  const [start, together, ...changes] = rows;
  return [start, ...changes.map((row) => ({ ...row, label: `${row.label} only` })), together];
}

/** The trial whose result a row shows. */
export const shownTrial = ({ trial, undone, undoneLabel }: TrialRow): Trial | undefined =>
  undoneLabel ? undone : trial;

export function listRemedyRows({ now, offered }: Remedies, design?: string): TrialRow[] {
  const basis = offered.every(({ trial }) => isComplete(trial)) ? 'mean' : 'finished';
  return offered.map(({ label, trial, price }) => ({
    role: 'remedy',
    label,
    design,
    trial,
    reference: now,
    basis,
    price,
  }));
}

/** Undefined if no run has a result, or if there is no trial. */
function amountOf(trial: Trial | undefined, basis: Basis): number | undefined {
  if (!trial) return undefined;
  return basis === 'mean' ? mean(trial.outcomes) : (100 * countFinished(trial)) / trial.outcomes.length;
}

const formatFinished = (trial: Trial): string => `${countFinished(trial)} of ${trial.outcomes.length}`;

function formatTrial(trial: Trial, basis: Basis, { measure, isRunLength }: Measured): string {
  if (basis === 'finished') return formatFinished(trial);
  const amount = amountOf(trial, basis);
  if (amount === undefined) return 'no result';
  return isRunLength?.(amount) ? 'whole run' : markBound(formatMean(amount, measure.unit), trial);
}

function chooseTone(row: TrialRow, setup: Measured): RowReading['tone'] {
  const { role, reference, basis } = row;
  const trial = shownTrial(row);
  const { rules } = setup;
  if (role === 'start') return 'reference';
  // Its mean can be worse than that of the few runs that finish without it.
  if (role === 'remedy') return 'better';
  const [own, other] = [trial, reference].map((one) => amountOf(one, basis));
  if (!trial || own === undefined || other === undefined) return undefined;
  const looksAlike = formatTrial(trial, basis, setup) === formatTrial(reference, basis, setup);
  const gap = looksAlike ? 0 : own - other;
  const gain =
    basis === 'mean' ? compareMeans(trial, reference, rules.isNeutral ? 0 : gap, rules.better) : gap;
  if (gain === 0) return undefined;
  return gain > 0 ? 'better' : 'worse';
}

/** Says so if the row's change has no clear effect. `subject` names that change in the detail. */
export function readRow(row: TrialRow, setup: Measured, subject = row.label): RowReading {
  return row.isClear === false ? { value: 'no clear effect' } : readFigure(row, setup, subject);
}

/** The row's result, however small its change's effect. */
export function readFigure(row: TrialRow, setup: Measured, subject = row.label): RowReading {
  const { role, reference, basis, isMasked, price } = row;
  const trial = shownTrial(row);
  if (!trial) return { value: 'not measured' };
  const isPartial = basis === 'mean' && !isComplete(trial);
  const isMended = role === 'remedy' && isComplete(trial) && !isComplete(reference);
  const finished = isPartial && `${formatFinished(trial)} runs have a result`;
  const alone = isMasked && row.trial && `${subject} alone: ${formatTrial(row.trial, basis, setup)}`;
  const leftOut = needsLeftOut([trial, reference]) && (wordLeftOut(trial) ?? 'All work is served');
  const doubt = role === 'change' && row.isClear === undefined && row.undone && 'May be chance';
  const detail = [doubt, leftOut, isMended && 'Every run has a result', price, finished, alone]
    .filter(Boolean)
    .join('; ');
  // The mean of the few runs that finish would flatter the setting.
  if (isPartial && finishUnequally(trial, reference)) return { value: 'no mean', detail };
  const value = formatTrial(trial, basis, setup);
  return { amount: amountOf(trial, basis), value, detail, tone: chooseTone(row, setup) };
}

/** Gives the ends of a bar, which runs from zero to its amount, on a scale that holds all of `amounts`. */
export function scaleBars(amounts: readonly number[]): (amount: number) => [number, number] {
  const [low = 0, high = 0] = extent([0, ...amounts]);
  const scale = scaleLinear([low, high === low ? 1 : high], [0, 1]);
  return (amount) => [scale(Math.min(0, amount)), scale(Math.max(0, amount))];
}

/** What the figures are of. A unit that they do not carry themselves follows the name. */
export function nameBasis(basis: Basis, { measure: { label, unit }, moment }: Measured): string {
  if (basis === 'finished') return 'Runs that have a result';
  const name = unit && formatMean(1, unit) === formatMean(1) ? `${label} (${unit})` : label;
  return [name, missingMoment(label, moment)].filter(Boolean).join(' ');
}

/** The measure of the remedies, with the present result that they improve on. */
export function nameRemedyBasis({ basis, reference }: TrialRow, setup: Measured): string {
  const measure = nameBasis(basis, setup);
  const lacksMean = basis === 'mean' && !isComplete(reference);
  const leftOut = noteLeftOut(reference);
  const present = `${formatTrial(reference, basis, setup)} without a remedy${leftOut ? `, and ${leftOut}` : ''}`;
  return lacksMean ? measure : `${measure}; ${present}`;
}

/** The rows with their unrounded figures. A change's mean is that of the change alone. A mean is over the runs that have a result. */
export function tabulateRows(rows: readonly TrialRow[], { measure: { label, unit } }: Measured): CsvCell[][] {
  const measure = `Simulated mean: ${label}${unit ? ` (${unit})` : ''}`;
  const boundsOf = ({ trial, undone }: Pick<TrialRow, 'trial' | 'undone'>): (boolean | undefined)[] =>
    [trial, undone].map((one) => one && isLowerBound(one));
  const hasBounds = rows.flatMap(boundsOf).includes(true);
  return [
    [
      'Row',
      'Setting',
      measure,
      'Runs',
      'Runs with a result',
      'Mean if undone',
      'Clear effect',
      'Price',
      'Design',
      ...(hasBounds ? ['Only a lower bound', 'Only a lower bound if undone'] : []),
    ],
    ...rows.map(({ role, label: setting, trial, undone, isClear, price, design }) => [
      role,
      setting,
      amountOf(trial, 'mean'),
      trial?.outcomes.length,
      trial && countFinished(trial),
      amountOf(undone, 'mean'),
      isClear,
      price,
      design,
      ...(hasBounds ? boundsOf({ trial, undone }) : []),
    ]),
  ];
}
