import { formatNumber } from '../engine/contract/format.ts';
import { errorText } from '../engine/contract/values.ts';

export type ColumnType = 'number' | 'category' | 'identifier' | 'text' | 'empty';

/** One column of a dataset's file, whether or not it is used. */
export interface FieldReport {
  name: string;
  type: ColumnType;
  isFeature: boolean;
  /** Why the column is left out unless it is asked for. */
  exclusion?: string;
  /** The first few distinct values. */
  examples: string[];
}

/** What an import understood of a file. */
export interface ImportReport {
  /** For example "GraphML" or "Table (semicolon-separated)". */
  format: string;
  /** Counts by plural noun, for example `{ nodes: 6, edges: 7 }`. */
  counts: Record<string, number>;
  /** The columns that were used, if the file names its columns. */
  columns: string[];
  /** The column that a model learns to predict. */
  target?: string;
  /** Only its position or contents suggested the target. */
  isTargetUnnamed?: boolean;
  fields?: FieldReport[];
  /** All columns of an edge list, and the two that hold the endpoints. Without a header, their positions. */
  endpoints?: { names: string[]; used: string[] };
  /** Title rows and unusable rows. Blank lines and comments are not counted. */
  skippedRows: number;
  warnings: string[];
  /** Why nodes or links may have been lost. Such a file is refused, but a scenario that already holds its text opens. */
  ambiguity?: string;
}

/** Said of every imported flowchart, since people who draw one often want to know where work piles up. */
export const NO_QUEUES_NOTICE = 'Each run is simulated alone, so queues at its steps are not modelled.';

export const createReport = (): ImportReport => ({
  format: '',
  counts: {},
  columns: [],
  skippedRows: 0,
  warnings: [],
});

/** "1 row", "2 classes". */
export const countOf = (count: number, plural: string): string =>
  `${formatNumber(count)} ${count === 1 ? plural.replace(/(?<=ss)es$|s$/, '') : plural}`;

/** The first few items of a list, for a message. A single further item is named instead of counted. */
export const listSome = (items: readonly (string | number)[], limit = 6): string =>
  items.length > limit + 1
    ? `${items.slice(0, limit).join(', ')} and ${items.length - limit} more`
    : items.join(', ');

/** Quotes and shortens a user's text for a message. */
export const quote = (text: string): string =>
  JSON.stringify(text.length > 60 ? `${text.slice(0, 59)}…` : text);

/** A value as it is typed in a shell. */
export const asArgument = (value: string): string =>
  /^[\w.,/:-]+$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`;

/** A guess, followed by the values of the command line's option that would change it. */
export function describeOption(reason: string, option: string, values: readonly string[]): string {
  if (values.length === 0) return reason;
  const choice =
    values.length > 1 ? `with one of: ${listSome(values.map(asArgument), 4)}` : asArgument(values[0]);
  return `${reason} To change that, use --${option} ${choice}.`;
}

/** Counts skipped rows and adds a warning with their line numbers. */
export function reportSkipped(
  report: ImportReport,
  rows: readonly { line: number }[],
  reason: string,
  advice?: string,
): void {
  if (rows.length === 0) return;
  const lines = `${rows.length === 1 ? 'line' : 'lines'} ${listSome(rows.map(({ line }) => line))}`;
  report.skippedRows += rows.length;
  report.warnings.push(
    `Skipped ${countOf(rows.length, 'rows')} ${reason} (${lines}).${advice ? ` ${advice}` : ''}`,
  );
}

/** A one-line summary, without the warnings. */
export function summarizeReport({
  format,
  counts,
  columns,
  target,
  fields = [],
  skippedRows,
}: ImportReport): string {
  const totals = Object.entries(counts).map(([noun, count]) => countOf(count, noun));
  const sentences = [`${format}: ${totals.join(', ')}.`];
  if (columns.length > 0) sentences.push(`Columns used: ${listSome(columns)}.`);
  const categorical = fields.filter(({ type, isFeature }) => isFeature && type === 'category');
  if (categorical.length > 0)
    sentences.push(`One-hot encoded: ${listSome(categorical.map(({ name }) => name))}.`);
  if (target) sentences.push(`Target: ${quote(target)}.`);
  if (target && !counts.classes) sentences.push('It is a number, so this is regression, scored by R².');
  if (skippedRows > 0) sentences.push(`${countOf(skippedRows, 'rows')} skipped.`);
  return sentences.join(' ');
}

/** Runs `read` and prefixes any error with where it happened. */
export function withContext<T>(context: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new RangeError(`${context}: ${errorText(error)}`, { cause: error });
  }
}
