/**
 * The library's `fit`: selects pairs of a size and a value from a file, a study's table or a list, and fits scaling
 * laws to each group of them. A group is one curve, and ungrouped data is a single group with the name ''.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { rejectOwnFormat } from '../../document/links/ownFormats.ts';
import { compareSpeedups } from '../../analysis/statistics/scaling/compareGroups.ts';
import { splitColumnNames } from '../../input/delimited.ts';
import { chooseReading } from '../../input/measurements/choose.ts';
import { guessKind } from '../../input/measurements/names.ts';
import { type RunFile, readMeasurements } from '../../input/measurements/read.ts';
import { type Ambiguity, groupsOf, MAX_MEASUREMENT_BYTES } from '../../input/measurements/table.ts';
import { describeOption, listSome, withContext } from '../../input/report.ts';
import {
  type FitOptions as LawOptions,
  fitScaling,
  guessShareOptions,
  type Prediction,
  type ScalingFit,
  type ValueKind,
  valueKinds,
} from '../../analysis/statistics/scaling/fit.ts';
import { allowsAnySign } from '../../analysis/statistics/scaling/laws.ts';
import type { Measurement } from '../../analysis/statistics/scaling/sizes.ts';
import { readTextFile } from './source.ts';
import { readStudyCurve } from './studyCurve.ts';
import { readHead } from './table/lines.ts';
import { read, type Table } from './table/read.ts';
import { looksLikeTable } from './table/reader.ts';
import { readTraceMeasurements, TRACE_SUMMARY_COMMAND } from './traceMeasurements.ts';
import { brokenWarnings } from './warnings.ts';

const MAX_GROUPS = 100;
/** `MAX_MEASUREMENT_BYTES` is applied to a text's characters, so its file may be this many times as large. */
const MAX_BYTES_PER_CHARACTER = 3;

export interface FitOptions extends LawOptions {
  /** The column, or a study's varied parameter, that holds the size. Default: guessed from the names. */
  x?: string;
  /** The column or metric that holds the values. Default: guessed, or a study's first metric. */
  y?: string;
  /** Comma-separated columns that separate one curve from another, or "none". Default: guessed. */
  group?: string;
  /** The design or group to fit, if there are several. */
  design?: string;
}

export interface CurveFit extends ScalingFit {
  /** The number of measurements that were fitted. */
  points: number;
  /** The prediction for twice the largest size, or null if it would be doubtful. */
  prediction: Prediction | null;
}

export interface GroupFit extends CurveFit {
  name: string;
}

/** If a table's rows form groups, the fit is that of the first. */
export interface Fitted extends CurveFit {
  x: string;
  y: string;
  kind: ValueKind;
  groups?: GroupFit[];
  /** Which group scales better, as a sentence, if their throughputs or times can be compared. */
  comparison?: string;
  warnings: string[];
}

/** What is to be fitted: the names of the size and the value, and their pairs for each curve. */
interface Selected {
  x: string;
  y: string;
  kind?: ValueKind;
  groups: readonly { name: string; pairs: readonly Measurement[] }[];
  warnings: string[];
}

/** The only one of the `known` names that `value` is, or is the last dotted part of. Without a value, the only name. */
function requireOne(field: string, value: string | undefined, known: readonly string[]): string {
  const found = known.filter((name) => value === undefined || name === value || name.endsWith(`.${value}`));
  if (found.length === 1) return found[0];
  throw new RangeError(`${field}: ${value ?? 'not given'}; expected one of ${listSome(known, 40)}`);
}

/** A row is one run. Its `values` are the varied parameters, by path, and its `measures` are the results. */
function selectFromStudy({ header: { study }, rows }: Table, options: FitOptions): Selected {
  const paths = [...new Set(rows.flatMap(({ values }) => Object.keys(values)))];
  const x = requireOne('x', options.x ?? (paths.includes('agents') ? 'agents' : undefined), paths);
  const y = requireOne('y', options.y ?? study.measure[0], study.measure);
  const design = requireOne('design', options.design, Object.keys(study.designs));
  const own = rows.filter((row) => row.design === design);
  const other = paths.find(
    (path) => path !== x && new Set(own.map(({ values }) => String(values[path]))).size > 1,
  );
  if (other)
    throw new RangeError(`the study also varies ${other}; expected only ${x} to vary within a design`);
  const { pairs, leftOut, failing, rounded } = readStudyCurve(study, own, x, y);
  const warnings: string[] = [];
  if (leftOut.length > 0)
    warnings.push(
      `${leftOut.length} of ${own.length} runs were left out, because some runs with their value of ${x} have no result.`,
      ...brokenWarnings(study, own),
    );
  if (failing.length > 0)
    warnings.push(
      `The runs with ${x} ${listSome(failing)} were left out, because they serve far less of the work than others.`,
    );
  if (rounded.length > 0)
    warnings.push(
      `The topology rounded the number of agents, so the sizes that ran were fitted: ${listSome(rounded.map(({ asked, ran }) => `${ran} for ${asked}`))}.`,
    );
  return { x, y, groups: [{ name: '', pairs }], warnings };
}

const describeAmbiguity = ({ reason, option, alternatives }: Ambiguity): string =>
  describeOption(reason, option, alternatives);

function selectFromText(
  text: string | readonly RunFile[],
  { x, y, kind, group, design }: FitOptions,
): Selected {
  const traces = typeof text === 'string' ? readTraceMeasurements(text) : null;
  if (traces) {
    const [size, first] = traces.columns;
    const { reading } = chooseReading(traces, { x: x ?? size, y: y ?? first, kind, group: [] });
    const groups = groupsOf(traces, reading);
    const missing = traces.rows.length - (groups.at(0)?.pairs.length ?? 0);
    const gap = `Left out ${missing} of ${traces.rows.length} runs, which ended in an error or record no ${reading.y}.`;
    return { ...reading, groups, warnings: missing > 0 ? [gap] : [] };
  }
  const columns = group === undefined ? undefined : splitColumnNames(group === 'none' ? '' : group);
  // `reading` says which columns were chosen for the size, the value and the groups.
  const { table, reading, ambiguities, warnings } = readMeasurements(text, { x, y, kind, group: columns });
  const all = groupsOf(table, reading);
  const isGrouped = (reading.group ?? []).length > 0;
  const names = all.map(({ name }) => name);
  const chosen = isGrouped && design !== undefined ? requireOne('design', design, names) : undefined;
  const groups = chosen === undefined ? all : all.filter(({ name }) => name === chosen);
  if (groups.length > MAX_GROUPS)
    throw new RangeError(
      `${groups.length} groups by ${reading.group?.join(', ')}; expected at most ${MAX_GROUPS} (choose one with --design, or other columns with --group; if they are repeats, pass --group none)`,
    );
  if (groups.length > 1 && group === undefined)
    warnings.push(
      `The rows form ${groups.length} groups by ${reading.group?.join(' and ')}, which were fitted separately. Choose one with --design, or pool them with --group none.`,
    );
  return { ...reading, groups, warnings: [...ambiguities.map(describeAmbiguity), ...warnings] };
}

const TABLE_EXTENSION = /\.(?:jsonl?|[ct]sv|txt|md|out|log)$/i;
const HIDDEN_PATH = /(?:^|[\\/])\./;

function readFolder(path: string): RunFile[] {
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => TABLE_EXTENSION.test(name) && !HIDDEN_PATH.test(name))
    .toSorted();
  if (names.length === 0) throw new RangeError('no tables');
  if (names.reduce((sum, name) => sum + statSync(join(path, name)).size, 0) > MAX_MEASUREMENT_BYTES)
    throw new RangeError(`too large; expected at most ${MAX_MEASUREMENT_BYTES / 1e6} MB`);
  return names.map((name) => ({ name, text: readTextFile(join(path, name)) }));
}

/** Refuses a large table before it is read. A summary of traces, which is a JSON object, may be larger. */
function checkTableSize(path: string): void {
  const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (size > MAX_BYTES_PER_CHARACTER * MAX_MEASUREMENT_BYTES && !/^\s*\{/.test(readHead(path)))
    throw new RangeError(`${Math.ceil(size / 1e6)} MB; expected at most ${MAX_MEASUREMENT_BYTES / 1e6} MB`);
}

function selectFromFile(path: string, options: FitOptions): Selected {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory())
    return withContext(
      `${path}, read as a folder of measurements (for traces, fit the output of "${TRACE_SUMMARY_COMMAND}")`,
      () => selectFromText(readFolder(path), options),
    );
  const isStudyResult = looksLikeTable(path);
  if (isStudyResult) return withContext(path, () => selectFromStudy(read(path), options));
  withContext(path, () => checkTableSize(path));
  const text = readTextFile(path);
  rejectOwnFormat(path, text, 'measurements');
  return withContext(path, () => selectFromText(text, options));
}

function select(source: string | Table | readonly Measurement[], options: FitOptions): Selected {
  if (typeof source === 'string') return selectFromFile(source, options);
  if ('rows' in source) return selectFromStudy(source, options);
  return { x: 'n', y: 'value', groups: [{ name: '', pairs: source }], warnings: [] };
}

function fitPairs(pairs: readonly Measurement[], y: string, options: LawOptions): CurveFit {
  const guessed = options.kind === 'score' && !options.bounds ? guessShareOptions(y, pairs) : {};
  const { kind, law, laws = guessed.laws, bounds = guessed.bounds } = options;
  const fitted = fitScaling(pairs, { kind, law, laws, bounds });
  const largest = pairs.reduce((max, [n]) => (n > max ? n : max), 0);
  return { points: pairs.filter(([n]) => n > 0).length, ...fitted, prediction: fitted.forecast(2 * largest) };
}

/** `failures` has the reason for each group that could not be fitted. */
function fitGroups(
  groups: Selected['groups'],
  y: string,
  options: LawOptions,
): { fits: GroupFit[]; failures: string[] } {
  const fits: GroupFit[] = [];
  const failures: string[] = [];
  // Without any group, fitting an empty one supplies the reason for the failure.
  for (const { name, pairs } of groups.length > 0 ? groups : [{ name: '', pairs: [] }])
    try {
      fits.push({ name, ...fitPairs(pairs, y, options) });
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      failures.push(name ? `${name}: ${error.message}` : error.message);
    }
  return { fits, failures };
}

/** Warnings about the pairs that `fitScaling` ignores. */
function describeLeftOut({ x, y, groups }: Selected, { law }: LawOptions): string[] {
  const pairs = groups.flatMap((group) => group.pairs);
  const warnings: string[] = [];
  if (pairs.some(([n]) => !(n > 0))) warnings.push(`Rows in which ${x} is not above 0 were left out.`);
  if (law && !allowsAnySign(law) && pairs.some(([, value]) => value <= 0))
    warnings.push(
      `Sizes at which ${y} is not above 0 were left out, because this law cannot take such values.`,
    );
  return warnings;
}

/**
 * Fits scaling laws, best first, to a file of measurements, a study's results, a summary of traces, or pairs of size and value.
 * Throws a RangeError if a column is missing or there are too few sizes.
 */
export function fit(source: string | Table | readonly Measurement[], options: FitOptions = {}): Fitted {
  return fitWithValues(source, options).fitted;
}

/** Like `fit`, and also returns the measured values, which decide the unit of a sentence. */
export function fitWithValues(
  source: string | Table | readonly Measurement[],
  options: FitOptions,
): { fitted: Fitted; values: number[] } {
  if (options.kind !== undefined) requireOne('kind', options.kind, valueKinds);
  const selected = select(source, options);
  const { x, y, groups, warnings } = selected;
  const kind = options.kind ?? selected.kind ?? guessKind(y.split('.').at(-1) ?? y);
  warnings.push(...describeLeftOut(selected, options));
  const { fits, failures } = fitGroups(groups, y, { ...options, kind });
  // Cells that were left out are often why too few sizes remain.
  if (fits.length === 0) throw new RangeError([failures[0], ...warnings].join('\n'));
  warnings.push(...failures.map((failure) => `Not fitted: ${failure}.`));
  const { name, ...first } = fits[0];
  const comparison = compareSpeedups(groups, kind, x);
  const isGrouped = name !== '';
  const fitted = {
    x,
    y,
    kind,
    ...first,
    ...(isGrouped && { groups: fits }),
    ...(comparison && { comparison }),
    warnings,
  };
  return { fitted, values: groups.flatMap(({ pairs }) => pairs.map(([, value]) => value)) };
}
