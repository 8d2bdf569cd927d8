/** Finds the header and the samples of a dataset in delimited text. Tables of results use `tables/textTable.ts`. */

import {
  columnKey,
  countFilled,
  DELIMITER_NAMES,
  type Delimiter,
  detectDelimiter,
  dropEmptyColumns,
  isComment,
  isIndexName,
  mostFrequent,
  padHeader,
  readRows,
  sampleLines,
  splitRecord,
  type TextRow,
} from './delimited.ts';
import { type DecimalMark, detectDecimalMark, isMissing, isNumeric } from './numbers.ts';
import { type ImportReport, quote, reportSkipped } from './report.ts';

const MAX_COLUMNS = 1000;
/** Titles and units are looked for in this many rows at the top. */
const MAX_LEADING_ROWS = 20;
/** The table's width is the most frequent one among this many rows. */
const WIDTH_SAMPLE_ROWS = 1000;
/** A cell in a row of units: empty, dashes, or a short text in brackets such as "(cm)". */
const UNIT_CELL = /^(?:-*|[[(].{0,20}[\])])$/;
const ID_NAME = /^(?:id|index|level0|row|rowid)$/;

/** A rectangular table without titles, notes or index columns. */
export interface DataTable {
  names: string[];
  /** False if the names were generated. */
  hasHeader: boolean;
  rows: TextRow[];
  decimalMark: DecimalMark;
  /** Class names from a scikit-learn header ("samples,features,class,class"). */
  classNames?: string[];
}

type TableContents = Omit<DataTable, 'decimalMark'>;

/** Locates the table in delimited text and reports everything that it leaves out. */
export function readDataTable(text: string, report: ImportReport): DataTable {
  const sample = sampleLines(text);
  const delimiter = detectDelimiter(sample);
  const allRows = dropUnitRows(readUncommentedRows(text, sample, delimiter), report);
  const width = mostFrequent(allRows.slice(0, WIDTH_SAMPLE_ROWS).map(countFilled)).value;
  if (width < 2)
    throw new RangeError('no table found; expected at least one feature column and a target column');
  report.format = `Table (${DELIMITER_NAMES[delimiter]})`;

  const start = findTableStart(allRows, width);
  const end = allRows.findLastIndex((row) => countFilled(row) > 1) + 1;
  reportSkipped(report, allRows.slice(0, start), 'above the table');
  reportSkipped(report, allRows.slice(end), 'below the table');
  const [first, ...body] = dropEmptyColumns(allRows.slice(start, end));
  const decimalMark = detectDecimalMark(body, delimiter);

  if (isScikitHeader(first, width)) return { ...readScikitTable(first, body, width), decimalMark };
  if (isHeader(first, body)) return { ...readWithHeader(first, body, report), decimalMark };
  return { ...readWithoutHeader(first, body, report), decimalMark };
}

/** A comment as wide as the table is kept, because it may be a header such as "% fat,class" or NumPy's "# x,y". */
function readUncommentedRows(text: string, sample: readonly string[], delimiter: Delimiter): TextRow[] {
  const widthOf = (line: string): number => splitRecord(line, delimiter)?.length ?? 0;
  const usualWidth = mostFrequent(sample.map(widthOf)).value;
  if (usualWidth > MAX_COLUMNS + 1)
    throw new RangeError(`${usualWidth} columns; expected at most ${MAX_COLUMNS}`);
  const mayBeHeader = (line: string): boolean => widthOf(line) === usualWidth && !line.startsWith('sep=');
  return readRows(text, delimiter, (line) => isComment(line) && !mayBeHeader(line));
}

function dropUnitRows(rows: readonly TextRow[], report: ImportReport): TextRow[] {
  const unitRows = rows
    .slice(1, MAX_LEADING_ROWS)
    .filter(({ cells }) => cells.every((cell) => UNIT_CELL.test(cell)));
  reportSkipped(report, unitRows, 'of units');
  return rows.filter((row) => !unitRows.includes(row));
}

/** The position of the table's first row, below any titles. Most rows have `width` filled cells. */
function findTableStart(rows: readonly TextRow[], width: number): number {
  const isFull = (row: TextRow): boolean => countFilled(row) >= Math.max(2, width - 1);
  const isValue = (cell: string): boolean => isNumeric(cell) || (cell !== '' && isMissing(cell));
  const isAllText = (row?: TextRow): boolean => row !== undefined && isFull(row) && !row.cells.some(isValue);
  let start = rows.findIndex((row) => isFull(row) || isScikitHeader(row, width));
  const firstNumbers = rows.findIndex((row, i) => i > start && row.cells.some(isNumeric));
  // The samples are text if no row has a number, or if several rows of text follow the first that has.
  const hasTextSamples = firstNumbers < 0 || rows.slice(firstNumbers, -1).filter(isAllText).length > 2;
  if (hasTextSamples) return start;
  // Where samples have numbers, the last of several rows of text is the header, and the others are titles.
  while (start < MAX_LEADING_ROWS && isAllText(rows[start + 1])) start += 1;
  return start;
}

/** The datasets of scikit-learn start with their size and their classes: "150,4,setosa,versicolor,virginica". */
function isScikitHeader({ cells }: TextRow, width: number): boolean {
  const [samples, features, ...classes] = cells.filter(Boolean);
  return (
    /^\d+$/.test(samples) && Number(features) === width - 1 && classes.length > 1 && !classes.some(isNumeric)
  );
}

function readScikitTable(header: TextRow, rows: TextRow[], width: number): TableContents {
  const [statedSamples] = header.cells;
  if (rows.length !== Number(statedSamples))
    throw new RangeError(
      `${rows.length} samples; expected ${statedSamples} as stated on line ${header.line} (is the file truncated?)`,
    );
  checkWidths(rows, width);
  const features = Array.from({ length: width - 1 }, (_, i) => `feature ${i + 1}`);
  const classNames = header.cells.filter(Boolean).slice(2);
  return { names: [...features, 'class'], hasHeader: true, rows, classNames };
}

/** Whether the first row names the columns, and is not a sample. */
function isHeader({ cells }: TextRow, body: readonly TextRow[]): boolean {
  // pandas numbers the columns of a frame that has no names.
  const filled = cells.filter(Boolean);
  if (filled.length > 2 && filled.every((cell, i) => cell === String(i))) return true;
  const isText = (cell: string): boolean => !isNumeric(cell) && !isMissing(cell);
  const repeatsBelow = (cell: string, i: number): boolean => body.some((row) => row.cells[i] === cell);
  // A row that has numbers is a header only if some word in it never recurs in its column.
  if (!filled.every(isText)) return cells.some((cell, i) => isText(cell) && !repeatsBelow(cell, i));
  // In a table of categories, a first row whose values all recur in their columns is a sample.
  const isSample = cells.every(repeatsBelow) && !body.some((row) => row.cells.some(isNumeric));
  return !isSample;
}

function readWithHeader(header: TextRow, body: readonly TextRow[], report: ImportReport): TableContents {
  if (header.cells.some(isNumeric))
    report.warnings.push(`Line ${header.line} contains numbers but was read as the header.`);
  const isRepeatedHeader = ({ cells }: TextRow): boolean =>
    cells.every((cell, i) => cell === header.cells[i]);
  reportSkipped(report, body.filter(isRepeatedHeader), 'repeating the header');
  const rows = body.filter((row) => !isRepeatedHeader(row));
  const names = padHeader(header.cells, rows);
  checkWidths(rows, names.length);

  // The leading index columns are removed, unless the table has no other.
  const firstData = names.findIndex((_, column) => !isIndexColumn(names, rows, column));
  const indexCount = Math.max(0, firstData);
  for (const name of names.splice(0, indexCount)) {
    const column = name === '' ? 'unnamed index column' : `index column ${quote(name)}`;
    report.warnings.push(`Ignored the ${column}.`);
  }
  for (const { cells } of rows) cells.splice(0, indexCount);
  return { names, hasHeader: true, rows };
}

function readWithoutHeader(first: TextRow, body: readonly TextRow[], report: ImportReport): TableContents {
  report.warnings.push(`No header found; line ${first.line} was read as a sample.`);
  checkWidths(body, first.cells.length);
  return { names: first.cells.map((_, i) => `column ${i + 1}`), hasHeader: false, rows: [first, ...body] };
}

/** Whether a column only labels the rows. */
function isIndexColumn(names: readonly string[], rows: readonly TextRow[], column: number): boolean {
  const name = names[column];
  if (isIndexName(name)) return true;
  // R renames an unnamed index to "X" when it reads a table, and adds a new index before it when it writes one.
  const isIdName = ID_NAME.test(columnKey(name)) || name === '#' || (column > 0 && name === 'X');
  const leavesFeatureAndTarget = names.length - column > 2;
  if (!isIdName || !leavesFeatureAndTarget) return false;
  const values = rows.map(({ cells }) => cells[column]);
  return new Set(values).size === values.length && !values.some((value) => value.includes('.'));
}

function checkWidths(rows: readonly TextRow[], width: number): void {
  for (const { line, cells } of rows)
    if (cells.length < width || cells.slice(width).some(Boolean))
      throw new RangeError(`line ${line}: ${cells.length} cells; expected ${width}`);
}
