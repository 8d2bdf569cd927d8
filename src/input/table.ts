/** Finds the header and the samples of a dataset in delimited text. Tables of results use `tables/textTable.ts`. */

import {
  columnKey,
  countFilled,
  DELIMITER_NAMES,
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

const generateScikitNames = (width: number): string[] =>
  Array.from({ length: width }, (_, i) => (i === width - 1 ? 'class' : `feature ${i + 1}`));

const isUnitRow = ({ cells }: TextRow): boolean =>
  cells.every((cell) => /^(?:-*|[[(].{0,20}[\])])$/.test(cell));

function isScikitHeader({ cells }: TextRow, width: number): boolean {
  const [samples, features, ...classes] = cells.filter(Boolean);
  return (
    /^\d+$/.test(samples) && Number(features) === width - 1 && classes.length > 1 && !classes.some(isNumeric)
  );
}

function isHeader({ cells }: TextRow, body: readonly TextRow[]): boolean {
  // pandas numbers the columns of a frame that has no names.
  const filled = cells.filter(Boolean);
  if (filled.length > 2 && filled.every((cell, i) => cell === String(i))) return true;
  const isText = (cell: string): boolean => !isNumeric(cell) && !isMissing(cell);
  const repeatsBelow = (cell: string, i: number): boolean => body.some((row) => row.cells[i] === cell);
  // In a table of categories, a first row whose values all recur in their columns is a sample.
  if (filled.every(isText))
    return !cells.every(repeatsBelow) || body.some((row) => row.cells.some(isNumeric));
  return cells.some((cell, i) => isText(cell) && !repeatsBelow(cell, i));
}

/** Counts the leading columns that only label the rows. */
function countIndexColumns(names: readonly string[], rows: readonly TextRow[]): number {
  const isIndex = (name: string, i: number): boolean => {
    if (isIndexName(name)) return true;
    const isIdName =
      /^(?:id|index|level0|row|rowid)$/.test(columnKey(name)) || name === '#' || (i > 0 && name === 'X');
    return (
      isIdName &&
      names.length - i > 2 &&
      new Set(rows.map(({ cells }) => cells[i])).size === rows.length &&
      !rows.some(({ cells }) => cells[i].includes('.'))
    );
  };
  return Math.max(
    0,
    names.findIndex((name, i) => !isIndex(name, i)),
  );
}

function checkWidths(rows: readonly TextRow[], width: number): void {
  for (const { line, cells } of rows)
    if (cells.length < width || cells.slice(width).some(Boolean))
      throw new RangeError(`line ${line}: ${cells.length} cells; expected ${width}`);
}

/** The range of the rows that belong to the table, without titles above it and notes below it. */
function findTableRange(rows: readonly TextRow[], width: number): { start: number; end: number } {
  const isFull = (row: TextRow): boolean => countFilled(row) >= Math.max(2, width - 1);
  let start = rows.findIndex((row) => isFull(row) || isScikitHeader(row, width));
  const isAllText = (row?: TextRow): boolean =>
    !!row && isFull(row) && !row.cells.some((cell) => isNumeric(cell) || (cell !== '' && isMissing(cell)));
  // Text directly above the header is a title, unless samples can be all text too.
  const firstNumbers = rows.findIndex((row, i) => i > start && row.cells.some(isNumeric));
  const hasTextSamples = firstNumbers < 0 || rows.slice(firstNumbers, -1).filter(isAllText).length > 2;
  while (start < 20 && isAllText(rows[start + 1]) && !hasTextSamples) start += 1;
  return { start, end: rows.findLastIndex((row) => countFilled(row) > 1) + 1 };
}

/** Locates the table in delimited text and reports everything that it leaves out. */
export function readDataTable(text: string, report: ImportReport): DataTable {
  const sample = sampleLines(text);
  const delimiter = detectDelimiter(sample);
  const widthOf = (line: string): number => splitRecord(line, delimiter)?.length ?? 0;
  const fullWidth = mostFrequent(sample.map(widthOf)).value;
  if (fullWidth > MAX_COLUMNS + 1)
    throw new RangeError(`${fullWidth} columns; expected at most ${MAX_COLUMNS}`);
  // A header may start with a comment character, as in "% fat,class" or NumPy's "# x,y".
  const mayBeHeader = (line: string): boolean => widthOf(line) === fullWidth && !line.startsWith('sep=');
  const written = readRows(text, delimiter, (line) => isComment(line) && !mayBeHeader(line));
  const unitRows = written.slice(1, 20).filter(isUnitRow);
  reportSkipped(report, unitRows, 'of units');
  const all = written.filter((row) => !unitRows.includes(row));
  const width = mostFrequent(all.slice(0, 1000).map(countFilled)).value;
  if (width < 2)
    throw new RangeError('no table found; expected at least one feature column and a target column');
  report.format = `Table (${DELIMITER_NAMES[delimiter]})`;

  const { start, end } = findTableRange(all, width);
  reportSkipped(report, all.slice(0, start), 'above the table');
  reportSkipped(report, all.slice(end), 'below the table');
  const [first, ...body] = dropEmptyColumns(all.slice(start, end));
  const decimalMark = detectDecimalMark(body, delimiter);

  if (isScikitHeader(first, width)) {
    if (body.length !== Number(first.cells[0]))
      throw new RangeError(
        `${body.length} samples; expected ${first.cells[0]} as stated on line ${first.line} (is the file truncated?)`,
      );
    checkWidths(body, width);
    return {
      names: generateScikitNames(width),
      hasHeader: true,
      rows: body,
      decimalMark,
      classNames: first.cells.filter(Boolean).slice(2),
    };
  }
  if (!isHeader(first, body)) {
    report.warnings.push(`No header found; line ${first.line} was read as a sample.`);
    checkWidths(body, first.cells.length);
    const names = first.cells.map((_, i) => `column ${i + 1}`);
    return { names, hasHeader: false, rows: [first, ...body], decimalMark };
  }
  if (first.cells.some(isNumeric))
    report.warnings.push(`Line ${first.line} contains numbers but was read as the header.`);
  const isRepeatedHeader = ({ cells }: TextRow): boolean => cells.every((cell, i) => cell === first.cells[i]);
  reportSkipped(report, body.filter(isRepeatedHeader), 'repeating the header');
  const rows = body.filter((row) => !isRepeatedHeader(row));
  const names = padHeader(first.cells, rows);
  checkWidths(rows, names.length);
  const indexCount = countIndexColumns(names, rows);
  for (const name of names.splice(0, indexCount))
    report.warnings.push(
      `Ignored the ${name === '' ? 'unnamed index column' : `index column ${quote(name)}`}.`,
    );
  for (const { cells } of rows) cells.splice(0, indexCount);
  return { names, hasHeader: true, rows, decimalMark };
}
