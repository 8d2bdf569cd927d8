/**
 * A table whose cells are still text. The reader of each file format produces a `CellTable`, and the readers of
 * measurements and attempts then interpret its columns.
 */
import type { TextRow } from '../delimited.ts';
import { countOf, listSome, quote } from '../report.ts';
import type { Ambiguity, ColumnRole, MeasuredKind } from '../measurements/table.ts';

export interface CellTable {
  /** The names of the columns. */
  names: string[];
  rows: TextRow[];
  warnings: string[];
  /** False if the text had no header, so that `names` were generated. */
  hasHeader?: boolean;
  /** Set for a table read from text, whose numbers may use a decimal comma. It helps to decide whether they do. */
  delimiter?: string;
  /** By column name. */
  units?: Map<string, string>;
  /** By column name, where the format or the structure shows them. */
  roles?: Map<string, ColumnRole>;
  /** The main measurement, where the format defines one. */
  value?: { name: string; kind: MeasuredKind; ambiguity?: Ambiguity };
  /** The columns that may hold the system's size, such as a thread count. The first that varies is used. */
  sizes?: readonly string[];
  /** The column whose text holds the sizes, as "BM_Queue/threads:4" does. */
  sizesIn?: string;
}

/** One row's cells, by column name. */
export type CellRecord = Map<string, string>;

/** A table with a column for every key. `line` is a line of the file, or a position in a JSON list. */
export function tableOfRecords(records: readonly { line: number; fields: CellRecord }[]): CellTable {
  const names = [...new Set(records.flatMap(({ fields }) => [...fields.keys()]))];
  checkWidth(names.length);
  const rows = records.map(({ line, fields }) => ({
    line,
    cells: names.map((name) => fields.get(name) ?? ''),
  }));
  return { names, rows, warnings: [] };
}

export const recordsOf = ({ names, rows }: CellTable): { line: number; fields: CellRecord }[] =>
  rows.map(({ line, cells }) => ({ line, fields: new Map(names.map((name, i) => [name, cells[i] ?? ''])) }));

export const cellsOf = ({ rows }: Pick<CellTable, 'rows'>, column: number): string[] =>
  rows.map(({ cells }) => cells[column] ?? '');

/** The rows of several tables under the columns of all. */
export function joinTables(tables: readonly CellTable[]): CellTable {
  const names = [...new Set(tables.flatMap((table) => table.names))];
  checkWidth(names.length);
  const rows = tables.flatMap((table) => {
    const positions = names.map((name) => table.names.indexOf(name));
    return table.rows.map(({ line, cells }) => ({ line, cells: positions.map((at) => cells[at] ?? '') }));
  });
  return { ...tables[0], names, rows, warnings: tables.flatMap(({ warnings }) => warnings) };
}

/** Adds a column in front of the others. */
export const withColumn = (table: CellTable, name: string, cellAt: (row: number) => string): CellTable => ({
  ...table,
  names: [name, ...table.names],
  rows: table.rows.map(({ line, cells }, row) => ({ line, cells: [cellAt(row), ...cells] })),
});

export function withoutColumns(table: CellTable, isDropped: (name: string) => boolean): CellTable {
  const kept = table.names.flatMap((name, column) => (isDropped(name) ? [] : [column]));
  const select = (cells: readonly string[]): string[] => kept.map((column) => cells[column] ?? '');
  const rows = table.rows.map(({ line, cells }) => ({ line, cells: select(cells) }));
  return { ...table, names: select(table.names), rows };
}

/** The sets of rows that agree in these columns, in the order of the file. */
export function groupRows(rows: readonly TextRow[], columns: readonly number[]): TextRow[][] {
  const groups = new Map<string, TextRow[]>();
  for (const row of rows) {
    const key = columns.map((column) => row.cells[column]).join('\n');
    const group = groups.get(key) ?? [];
    group.push(row);
    groups.set(key, group);
  }
  return [...groups.values()];
}

export const MAX_COLUMNS = 200;

export function checkWidth(width: number): void {
  if (width > MAX_COLUMNS) throw new RangeError(`${width} columns; expected at most ${MAX_COLUMNS}`);
}

/** A warning about runs that did not succeed, or none. */
export const describeFailures = (names: readonly string[], what: string): string[] =>
  names.length === 0
    ? []
    : [`Left out ${countOf(names.length, what)} that did not succeed: ${listSome(names.map(quote), 3)}.`];

/** The start of a table, for showing it. */
export interface TablePreview {
  names: string[];
  rows: string[][];
  rowCount: number;
}

const PREVIEW = { rows: 5, cellLength: 60 };

export const previewTable = ({ names, rows }: Pick<CellTable, 'names' | 'rows'>): TablePreview => ({
  names,
  rows: rows
    .slice(0, PREVIEW.rows)
    .map(({ cells }) => names.map((_, column) => (cells[column] ?? '').slice(0, PREVIEW.cellLength))),
  rowCount: rows.length,
});
