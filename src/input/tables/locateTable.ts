/**
 * Finds where a table starts in a text, which may have titles and comments above it: its header, its row of units and
 * its first row of data. `textTable.ts` then reads the rows. A quantity is a number with an optional unit.
 * A `line` counts the lines of the text from 1. A position is an index among the rows that `splitLines` made of them.
 */

import {
  cleanCell,
  countFilled,
  type Delimiter,
  detectDelimiter,
  isComment,
  mostFrequent,
  splitRecord,
  type TextRow,
} from '../delimited.ts';
import { checkWidth } from './cells.ts';
import { isKnownUnit, parseQuantity } from './quantity.ts';
import { splitLines, type SplitText } from './splitLines.ts';

const SAMPLE_ROWS = 200;
const MAX_TITLE_LINES = 20;
/** A wider row of names replaces an earlier one only if it follows within this many lines. */
const MAX_LINES_TO_HEADER = 5;
/** A cell in a row of units: empty, dashes, or a short text in brackets such as "(ms)". */
const UNIT_CELL = /^(?:-*|[[(][^\d]{0,20}[\])])$/;
/** The type of a column, as DuckDB and Polars print it below the name. */
const TYPE_NAME = /^(?:count|#|u?int\d*|[iuf]\d\d|double|float|varchar|str|decimal.*)$/;
export const NO_TABLE = 'no row has two numbers; expected a column of sizes and a column of values';

/** Describes a table whose rows may be all text, so that its header is found by a name and not by the numbers below it. */
export interface NamedRows {
  /** Whether a column of this name identifies the rows. */
  isIdName(name: string): boolean;
  /** Whether a first row without such a name is already data. */
  isData?(cells: readonly string[]): boolean;
}

interface Header {
  names: string[];
  units: string[];
  /** The position of the first row below it. */
  end: number;
}

/** Where a table starts, and which of the rows from there on are data. */
export interface Layout {
  split: SplitText;
  header: Header | null;
  /** The position of the first row of data. */
  first: number;
  isData(row: TextRow, next?: TextRow): boolean;
}

export const isQuantity = (cell = ''): boolean => parseQuantity(cell) !== null;

export const hasQuantity = ({ cells }: TextRow): boolean => cells.some((cell) => isQuantity(cell));

const stripBrackets = (cell: string): string => cell.replace(/^[[(](.*)[\])]$/, '$1');

/** Whether at least half of a row's filled cells are units or types, as in "count,req/s,s". */
export function isUnitRow({ cells }: TextRow): boolean {
  const filled = cells.filter((cell) => !/^-*$/.test(cell));
  const isUnit = (cell: string): boolean =>
    stripBrackets(cell) !== cell || isKnownUnit(cell) || TYPE_NAME.test(cell);
  return 2 * filled.filter(isUnit).length >= filled.length;
}

/** Finds a table by its first complete row of numbers. */
export function locateByNumbers(text: string): Layout {
  const split = splitLines(text);
  const first = findFirstData(split.rows);
  if (first < 0) throw new RangeError(NO_TABLE);
  // A row such as "8," is a size whose result is missing.
  const lacksResults = ({ cells }: TextRow): boolean =>
    cells.length === split.rows[first].cells.length && isQuantity(cells[0]);
  const isData = (row: TextRow): boolean => hasQuantity(row) && (countFilled(row) > 1 || lacksResults(row));
  return { split, header: findHeader(split.rows, first), first, isData };
}

/** The position of the first row that has the shape of most rows with numbers. -1 if there is none. */
function findFirstData(rows: readonly TextRow[]): number {
  const sample = rows.slice(0, SAMPLE_ROWS).filter(hasQuantity);
  const width = mostFrequent(sample.map(({ cells }) => cells.length)).value;
  checkWidth(width);
  // The first column in which most rows have a number.
  const numericColumn = Array.from({ length: width }, (_, column) => column).find(
    (column) => 2 * sample.filter(({ cells }) => isQuantity(cells[column])).length > sample.length,
  );
  if (numericColumn === undefined) return -1;
  return rows.findIndex(
    (row) => row.cells.length >= width && countFilled(row) >= 2 && isQuantity(row.cells[numericColumn]),
  );
}

/** Whether a row has no numbers, and is nearly as wide as a row of data with `width` cells. */
const isFullText = (row: TextRow | undefined, width: number): boolean =>
  row !== undefined && !hasQuantity(row) && countFilled(row) >= Math.max(2, width - 1);

/** The position of the row of names above the data, which starts at `first`. -1 if there is none. */
function findHeaderRow(rows: readonly TextRow[], first: number): number {
  const width = countFilled(rows[first]);
  // Rows such as "serial,10.0" or "1,timeout" may stand between the header and the first complete row.
  const lastText = rows.slice(0, first).findLastIndex((row) => isFullText(row, width));
  // The header of a column of row numbers is empty.
  const isWider = (row: TextRow): boolean =>
    countFilled(row) > countFilled(rows[lastText]) + Number(rows[lastText].cells[0] === '');
  const isLastTextHeader = lastText >= 0 && !rows.slice(lastText + 1, first).some(isWider);
  const at = isLastTextHeader ? lastText : first - 1;
  if (at < 0) return -1;
  const isTitle = countFilled(rows[at]) < 2 && !rows[at].cells[1];
  if (isTitle) return -1;
  const isUnitsBelowNames =
    isUnitRow(rows[at]) && isFullText(rows[at - 1], width) && !isUnitRow(rows[at - 1]);
  return isUnitsBelowNames ? at - 1 : at;
}

function findHeader(rows: readonly TextRow[], first: number): Header | null {
  const at = findHeaderRow(rows, first);
  if (at < 0) return null;
  const names = [...rows[at].cells];
  if (at + 1 === first) return { names, units: [], end: first };
  const below = rows[at + 1];
  const units = !hasQuantity(below) && isUnitRow(below) ? below.cells.map(stripBrackets) : [];
  // pandas writes the name of a grouped table's index on a row of its own.
  const hasIndexRow = countFilled(below) === 1 && below.cells[0] && !names[0];
  if (hasIndexRow) names[0] = below.cells[0];
  const rowCount = units.length > 0 || hasIndexRow ? 2 : 1;
  return { names, units, end: at + rowCount };
}

/** Finds a table by the name of the column that identifies its rows. */
export function locateByName(text: string, kind: NamedRows): Layout {
  const headerLine = findHeaderLine(text, kind);
  const split = splitLines(text, headerLine?.delimiter);
  function isTopRow(row: TextRow): boolean {
    if (headerLine) return row.line >= headerLine.line;
    return countFilled(row) > 1 && (row.cells.some(kind.isIdName) || !!kind.isData?.(row.cells));
  }
  const top = split.rows.findIndex(isTopRow);
  if (top < 0) throw new RangeError('too few columns; expected a table of at least two');
  const names = split.rows[top].cells;
  checkWidth(names.length);

  function isData(row: TextRow, next?: TextRow): boolean {
    if (countFilled(row) > 1) return row.cells.length === names.length || !isComment(row.cells[0]);
    // A single cell above a repeat of the header is the title of the next table.
    const isTitle = names.every((name, i) => next?.cells[i] === name);
    return !isComment(row.cells[0]) && !isTitle;
  }
  const lacksHeader = !names.some(kind.isIdName) && kind.isData?.(names);
  if (lacksHeader) return { split, header: null, first: top, isData };
  const hasUnitRow = split.rows.at(top + 1)?.cells.every((cell) => UNIT_CELL.test(cell));
  const first = top + (hasUnitRow ? 2 : 1);
  return { split, header: { names, units: [], end: first }, first, isData };
}

/**
 * The line near the top that names an id column, or else the first with several cells that is no comment. Its delimiter
 * is used for the whole table, since text in the other rows may hold any character.
 */
function findHeaderLine(
  text: string,
  { isIdName }: NamedRows,
): { line: number; delimiter: Delimiter } | undefined {
  const lines = text.split('\n', MAX_TITLE_LINES).flatMap((line, index) => {
    const delimiter = detectDelimiter([line]);
    const names = (splitRecord(line, delimiter) ?? []).map(cleanCell).filter(Boolean);
    const isDelimited = delimiter !== ' ' && names.length > 1;
    return isDelimited ? [{ line: index + 1, delimiter, names }] : [];
  });
  const uncommented = lines.filter(({ names }) => !isComment(names[0]));
  const named = lines.filter(({ names }) => names.some(isIdName));
  // A title such as "Task,GSM8K" has an id's name too, but a wider header follows it.
  const isFullWidth = ({ line, names }: (typeof lines)[number]): boolean =>
    !named.some(
      (other) =>
        other.line > line && other.line <= line + MAX_LINES_TO_HEADER && other.names.length > names.length,
    );
  return named.find(isFullWidth) ?? uncommented.at(0);
}
