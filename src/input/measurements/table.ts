/** A table of measurements against size, such as throughput by number of users. */
import { columnKey } from '../delimited.ts';
import { listSome, quote } from '../report.ts';

export const MAX_MEASUREMENT_ROWS = 20_000;
export const MAX_MEASUREMENT_BYTES = 5e6;

export type MeasuredKind = 'rate' | 'time' | 'latency' | 'cost' | 'score';

/** In a simulator's sweep: what was set for a run, what the run reported, or the step at which it ended. */
export type ColumnRole = 'setting' | 'result' | 'clock';

/** What is known about a column beyond its name. */
export interface ColumnDetail {
  unit?: string;
  /** Set where the file's format defines what the values are. */
  kind?: MeasuredKind;
  role?: ColumnRole;
  /** Makes it a column of text: each value is an index into this list. */
  categories?: string[];
}

/** Null stands for a missing value. */
export interface MeasurementTable {
  columns: string[];
  rows: (number | null)[][];
  /** One for each column. */
  details?: ColumnDetail[];
}

/** Which columns to plot, and what the values are. */
export interface Reading {
  x: string;
  y: string;
  kind: MeasuredKind;
  /** The columns whose values separate one curve from another. */
  group?: string[];
}

/** Another plausible reading of a table. */
export interface Ambiguity {
  /** Complete sentences that say what was chosen and why that is uncertain. */
  reason: string;
  option: keyof Reading;
  /** Values of the option, the most plausible first. */
  alternatives: string[];
}

export interface Group {
  /** Empty if the table is not grouped. */
  name: string;
  pairs: [size: number, value: number][];
}

/** Throws a RangeError if the column does not exist. */
export function columnIndex({ columns }: MeasurementTable, name: string): number {
  const index = columns.includes(name)
    ? columns.indexOf(name)
    : columns.findIndex((column) => columnKey(column) === columnKey(name));
  if (index < 0)
    throw new RangeError(`column ${quote(name)}: not found; expected one of ${listSome(columns, 20)}`);
  return index;
}

export const detailOf = (table: MeasurementTable, name: string): ColumnDetail =>
  table.details?.[columnIndex(table, name)] ?? {};

export const numericColumns = ({ columns, details }: MeasurementTable): string[] =>
  columns.filter((_, column) => !details?.[column].categories);

export function valuesOf(table: MeasurementTable, name: string): (number | null)[] {
  const column = columnIndex(table, name);
  return table.rows.map((row) => row[column]);
}

export const numbersOf = (table: MeasurementTable, name: string): number[] =>
  valuesOf(table, name).filter((value) => value !== null);

/** The table with a further column, whose value is missing wherever `valueAt` is not finite. */
export const withValues = (
  table: MeasurementTable,
  name: string,
  detail: ColumnDetail,
  valueAt: (row: number) => number,
): MeasurementTable => ({
  columns: [...table.columns, name],
  rows: table.rows.map((cells, row) => [...cells, Number.isFinite(valueAt(row)) ? valueAt(row) : null]),
  details: [...table.columns.map((column) => detailOf(table, column)), detail],
});

/** Pairs of size and value, without rows that lack either. */
export const pairsOf = (table: MeasurementTable, x: string, y: string): [number, number][] =>
  groupsOf(table, { x, y }).at(0)?.pairs ?? [];

/** The position of the group with this name, or else of the first that has several sizes, unlike a baseline. */
export function findMainGroup(groups: readonly Group[], name?: string): number {
  const named = groups.findIndex((group) => group.name === name);
  const swept = groups.findIndex(({ pairs }) => new Map(pairs).size > 1);
  return named >= 0 ? named : Math.max(0, swept);
}

/** One set of pairs for each combination of the group columns, in the order of the file. */
export function groupsOf(table: MeasurementTable, { x, y, group = [] }: Omit<Reading, 'kind'>): Group[] {
  const [sizeAt, valueAt] = [columnIndex(table, x), columnIndex(table, y)];
  const labellers = group.map((name) => {
    const column = columnIndex(table, name);
    const { categories } = detailOf(table, name);
    return (row: readonly (number | null)[]): string[] => {
      const value = row[column];
      return value === null ? [] : [categories?.[value] ?? `${table.columns[column]} = ${value}`];
    };
  });
  const groups = new Map<string, Group>();
  for (const row of table.rows) {
    const [size, value] = [row[sizeAt], row[valueAt]];
    if (size === null || value === null) continue;
    const name = labellers.flatMap((label) => label(row)).join(', ') || (group.length > 0 ? 'unnamed' : '');
    const own = groups.get(name) ?? { name, pairs: [] };
    own.pairs.push([size, value]);
    groups.set(name, own);
  }
  return [...groups.values()];
}
