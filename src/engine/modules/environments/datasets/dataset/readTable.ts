/** Parses a user's CSV dataset into a `Table`. `parseTable` describes the format. */
import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { forEachLine } from '../../../../parsing/lines.ts';
import { CachedParser } from '../../../../parsing/reader.ts';
import { ROWS_PER_YIELD } from './generators.ts';

/** A parsed table: features and one target per row. */
export interface Table {
  /** Names of the feature columns. */
  columns: string[];
  /** Per feature, its category names in order of appearance, or null if it is numeric. */
  categories: (string[] | null)[];
  target: string;
  rows: number;
  /** The row-major feature matrix. A categorical feature holds an index into its `categories`. */
  x: Float64Array;
  /** The targets as numbers, or null if any of them is not numeric. */
  numbers: Float64Array | null;
  /** An error message about the first non-numeric target, or '' if there is none. */
  nonNumericError: string;
  /** Class of each row, an index into `classes`. */
  labels: Int32Array;
  /**
   * The distinct targets, sorted by number or else by code unit. Empty if there are more than MAX_CLASSES.
   */
  classes: string[];
}

export const MAX_CLASSES = 50;
const MAX_CATEGORIES = 100;
export const MAX_COLUMNS = 1000;
export const MAX_CELLS = 20_000_000;
/** Marks a categorical feature in the header, as in "island (category)". */
export const CATEGORY_SUFFIX = ' (category)';
/** Lines count from 1, and the first is the header. */
const FIRST_ROW_LINE = 2;
/** A decimal number, with an optional sign and exponent. */
const NUMBER = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;

/** Parses the CSV text that a user gives as a dataset, and caches the result. */
export const givenTables = new CachedParser(parseTable);

function fail(message: string): never {
  throw new RangeError(message);
}

function checkHeader(header: string[]): void {
  if (header.length < 2)
    fail(
      `line 1 names one column ("${truncate(header[0])}"); expected at least two, separated by commas, with the target last`,
    );
  if (header.length > MAX_COLUMNS)
    fail(`line 1 names ${formatCount(header)} columns; expected at most ${MAX_COLUMNS}`);
  const unnamed = header.findIndex((name) => name === '');
  if (unnamed >= 0) fail(`line 1: column ${unnamed + 1} has no name; expected a name for every column`);
  const duplicate = header.findIndex((name, i) => header.indexOf(name) !== i);
  if (duplicate >= 0)
    fail(`line 1: two columns are named "${truncate(header[duplicate])}"; expected different names`);
  if (header.every((name) => NUMBER.test(name)))
    fail('line 1 holds numbers only; expected a line of column names before the samples');
}

function checkSize(rows: number, width: number): void {
  if (rows < 2)
    fail(
      `the table has ${rows === 0 ? 'no samples' : 'one sample'}; expected at least two below the line of names`,
    );
  if (rows * width > MAX_CELLS)
    fail(`${rows} rows of ${width} columns are ${rows * width} numbers; expected at most ${MAX_CELLS}`);
}

/** Throws unless the line has `width` cells. */
function splitRow(line: string, lineNumber: number, width: number): string[] {
  if (line.trim() === '') fail(`line ${lineNumber} is empty; expected ${width} cells as in line 1`);
  const cells = splitCells(line);
  if (cells.length !== width)
    fail(
      `line ${lineNumber} has ${formatCount(cells)} ${cells.length === 1 ? 'cell' : 'cells'}; expected ${width} as in line 1`,
    );
  return cells;
}

/**
 * Parses CSV with a header row and the target (a number or class name) in the last column. Features are
 * numbers, unless their name ends in CATEGORY_SUFFIX. Trailing blank lines are ignored. Throws a RangeError
 * that names the line and column. For example:
 *
 *     mass,island (category),species
 *     3750,Dream,Adelie
 */
function* parseTable(csv: string): Resumable<Table> {
  const text = csv.trimEnd();
  if (text === '') fail('the table is empty; expected a line of column names and a line for each sample');
  const header = splitCells(text.split('\n', 1)[0]);
  const width = header.length;
  checkHeader(header);
  // A first pass only counts the lines, so that the arrays can be allocated.
  const lineCount = yield* forEachLine(text, /\n/);
  const rows = lineCount - 1;
  checkSize(rows, width);
  const features = width - 1;
  const targetName = header[features];
  const x = new Float64Array(rows * features);
  const categoryCodes = header
    .slice(0, features)
    .map((name) => (name.endsWith(CATEGORY_SUFFIX) ? new Map<string, number>() : null));
  const targetColumn: TargetColumn = {
    numbers: new Float64Array(rows),
    nonNumericError: '',
    distinctCells: new Map(),
    labels: new Int32Array(rows),
  };
  yield* forEachLine(text, /\n/, (line, lineNumber) => {
    const row = lineNumber - FIRST_ROW_LINE;
    if (row < 0) return;
    const cells = splitRow(line, lineNumber, width);
    for (let f = 0; f < features; f++)
      x[row * features + f] = readFeature(row, header[f], cells[f], categoryCodes[f]);
    const targetCell = cells[features];
    if (targetCell === '') fail(describeBadCell(row, targetName, '', 'a number or the name of a class'));
    recordTarget(targetColumn, row, targetName, targetCell);
  });
  return {
    columns: categoryCodes.map((codes, f) =>
      codes ? header[f].slice(0, -CATEGORY_SUFFIX.length) : header[f],
    ),
    categories: categoryCodes.map((codes) => codes && [...codes.keys()]),
    target: targetName,
    rows,
    x,
    ...(yield* encodeTargets(targetColumn)),
  };
}

/** A cell's number, or with `codes` that of its category. A new category is added to `codes`. */
function readFeature(row: number, column: string, cell: string, codes: Map<string, number> | null): number {
  if (codes && !codes.has(cell)) {
    codes.set(cell, codes.size);
    if (codes.size > MAX_CATEGORIES)
      fail(describeBadCell(row, column, cell, `at most ${MAX_CATEGORIES} categories`));
  }
  const number = codes?.get(cell) ?? parseCell(cell);
  if (!Number.isFinite(number)) fail(describeBadCell(row, column, cell, 'a number'));
  return number;
}

const describeBadCell = (row: number, column: string, cell: string, expected: string): string =>
  `line ${row + FIRST_ROW_LINE}, column "${truncate(column)}": ${cell === '' ? 'nothing' : `"${truncate(cell)}"`}; expected ${expected}`;

const truncate = (text: string): string => (text.length > 40 ? `${text.slice(0, 40)}…` : text);

const parseCell = (cell: string): number => (NUMBER.test(cell) ? Number(cell) : Number.NaN);

/** The target column, kept both as numbers and as labels until it is known whether it is numeric. */
interface TargetColumn {
  numbers: Float64Array;
  nonNumericError: string;
  /** Indices of the distinct cells in order of appearance. It stops growing once it exceeds MAX_CLASSES. */
  distinctCells: Map<string, number>;
  labels: Int32Array;
}

function recordTarget(targetColumn: TargetColumn, row: number, name: string, cell: string): void {
  const { numbers, distinctCells, labels } = targetColumn;
  numbers[row] = parseCell(cell);
  if (!Number.isFinite(numbers[row]))
    targetColumn.nonNumericError ||= describeBadCell(
      row,
      name,
      cell,
      'a number, because the task is regression',
    );
  if (distinctCells.size <= MAX_CLASSES && !distinctCells.has(cell))
    distinctCells.set(cell, distinctCells.size);
  // A cell is missing only if there are too many, and then `encodeTargets` does not read this label.
  labels[row] = distinctCells.get(cell) ?? 0;
}

/** Interprets the target column as numbers and as sorted classes, where each is possible. */
function* encodeTargets(
  targetColumn: TargetColumn,
): Resumable<Pick<Table, 'numbers' | 'nonNumericError' | 'labels' | 'classes'>> {
  const { nonNumericError, labels } = targetColumn;
  const numbers = nonNumericError === '' ? targetColumn.numbers : null;
  const distinctCells = [...targetColumn.distinctCells.keys()];
  // Numeric targets are compared as numbers, so "1" and "1.0" are one class.
  const targetAt = (row: number) => (numbers ? numbers[row] : distinctCells[labels[row]]);
  const seen = new Set<string | number>();
  for (let row = 0; row < labels.length; row++) {
    seen.add(targetAt(row));
    if (seen.size > MAX_CLASSES) return { numbers, nonNumericError, labels: new Int32Array(0), classes: [] };
    if (isPauseDue(row, ROWS_PER_YIELD)) yield;
  }
  // `labels` counts classes in order of appearance so far, and is renumbered in sorted order.
  const values = [...seen].sort((a, b) => (a < b ? -1 : 1));
  const index = new Map(values.map((value, i) => [value, i]));
  for (let row = 0; row < labels.length; row++) {
    labels[row] = index.get(targetAt(row)) ?? 0;
    if (isPauseDue(row, ROWS_PER_YIELD)) yield;
  }
  return { numbers, nonNumericError, labels, classes: values.map(String) };
}

const formatCount = ({ length }: readonly string[]): string =>
  length > MAX_COLUMNS ? `more than ${MAX_COLUMNS}` : String(length);

/** Splits a line into trimmed, unquoted cells. It stops past MAX_COLUMNS, as a file may be one long line. */
function splitCells(line: string): string[] {
  const content = line.endsWith('\r') ? line.slice(0, -1) : line;
  if (!content.includes('"')) return content.split(',', MAX_COLUMNS + 1).map((cell) => cell.trim());
  const cells: string[] = [];
  let cell = '';
  let inQuotes = false;
  let previous = '';
  for (const character of content) {
    if (character === '"') {
      // Two quotes in a row inside a quoted cell stand for one.
      if (!inQuotes && previous === '"') cell += character;
      inQuotes = !inQuotes;
    } else if (character === ',' && !inQuotes) {
      cells.push(cell.trim());
      if (cells.length > MAX_COLUMNS) return cells;
      cell = '';
    } else cell += character;
    previous = character;
  }
  cells.push(cell.trim());
  return cells;
}
