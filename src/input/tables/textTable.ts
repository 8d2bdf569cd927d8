/** Finds the header, the row of units and the data in a table of measurements, attempts or scores that was written as text. */
import {
  cleanCell,
  countFilled,
  type Delimiter,
  detectDelimiter,
  isComment,
  mostFrequent,
  padHeader,
  splitRecord,
  type TextRow,
} from '../delimited.ts';
import { isMissing } from '../numbers.ts';
import { createReport, reportSkipped } from '../report.ts';
import { type CellTable, checkWidth } from './cells.ts';
import { isKnownUnit, parseQuantity } from './quantity.ts';
import { isRule, type SplitText, splitLines } from './splitLines.ts';

/** Describes a table whose rows may be all text, so that its header is found by a name and not by the numbers below it. */
export interface NamedRows {
  /** Whether a column of this name identifies the rows. */
  isIdName(name: string): boolean;
  /** Whether a first row without such a name is already data. */
  isData?(cells: readonly string[]): boolean;
}

const SAMPLE_ROWS = 200;
const MAX_TITLE_LINES = 20;
const NO_TABLE = 'no row has two numbers; expected a column of sizes and a column of values';

const isQuantity = (cell = ''): boolean => parseQuantity(cell) !== null;
const hasQuantity = ({ cells }: TextRow): boolean => cells.some((cell) => isQuantity(cell));
const stripBrackets = (cell: string): string => cell.replace(/^[[(](.*)[\])]$/, '$1');

/** "count,req/s,s", or the types that DuckDB and Polars print. */
function isUnitRow({ cells }: TextRow): boolean {
  const filled = cells.filter((cell) => !/^-*$/.test(cell));
  const isUnit = (cell: string): boolean =>
    stripBrackets(cell) !== cell ||
    isKnownUnit(cell) ||
    /^(?:count|#|u?int\d*|[iuf]\d\d|double|float|varchar|str|decimal.*)$/.test(cell);
  return 2 * filled.filter(isUnit).length >= filled.length;
}

/** The position of the first row that has the shape of most rows with numbers. */
function findFirstData(rows: readonly TextRow[]): number {
  const sample = rows.slice(0, SAMPLE_ROWS).filter(hasQuantity);
  const width = mostFrequent(sample.map(({ cells }) => cells.length)).value;
  checkWidth(width);
  const numeric = Array.from({ length: width }, (_, column) => column).find(
    (column) => 2 * sample.filter(({ cells }) => isQuantity(cells[column])).length > sample.length,
  );
  if (numeric === undefined) return -1;
  return rows.findIndex(
    (row) => row.cells.length >= width && countFilled(row) >= 2 && isQuantity(row.cells[numeric]),
  );
}

interface Header {
  names: string[];
  units: string[];
  /** The position of the first row below it. */
  end: number;
}

function findHeader(rows: readonly TextRow[], first: number): Header | null {
  const width = countFilled(rows[first]);
  const isFullText = (row?: TextRow): boolean =>
    !!row && !hasQuantity(row) && countFilled(row) >= Math.max(2, width - 1);
  // Rows such as "serial,10.0" or "1,timeout" may stand between the header and the first complete row.
  let at = rows.slice(0, first).findLastIndex(isFullText);
  if (at < 0 || rows.slice(at + 1, first).some((row) => countFilled(row) > countFilled(rows[at])))
    at = first - 1;
  if (at < 0 || (countFilled(rows[at]) < 2 && !rows[at].cells[1])) return null;
  const hasUnitsAbove = isUnitRow(rows[at]) && isFullText(rows[at - 1]) && !isUnitRow(rows[at - 1]);
  if (hasUnitsAbove) at -= 1;
  const below = at + 1 < first ? rows[at + 1] : undefined;
  const units = below && !hasQuantity(below) && isUnitRow(below) ? below.cells.map(stripBrackets) : [];
  const names = [...rows[at].cells];
  // pandas writes the name of a grouped table's index on a row of its own.
  const hasIndexRow = below && countFilled(below) === 1 && below.cells[0] && !names[0];
  if (hasIndexRow) names[0] = below.cells[0];
  return { names, units, end: at + (units.length > 0 || hasIndexRow ? 2 : 1) };
}

/** A header in a comment directly above the data, as gnuplot and NumPy have it. */
function findCommentedHeader(
  lines: readonly string[],
  { split }: SplitText,
  { line, cells }: TextRow,
): string[] {
  const above = lines[line - 2] ?? '';
  const names = isComment(above) ? split(above.replace(/^\s*(?:#|%|\/\/)/, '')) : [];
  return names.length === cells.length ? names : [];
}

/** Whether the first row holds the sizes, and each other row a series: "threads,1,2,4,8". */
function hasSizesAcross([{ cells }, ...others]: readonly TextRow[]): boolean {
  const sizes = cells.slice(1).map((cell) => Number(parseQuantity(cell)?.digits));
  return (
    sizes.length >= 3 &&
    sizes.every((size, i) => Number.isInteger(size) && size > (sizes[i - 1] ?? 0)) &&
    [cells, ...others.map((row) => row.cells)].every(([label]) => !isQuantity(label))
  );
}

function transpose(rows: readonly TextRow[]): Pick<CellTable, 'names' | 'rows'> {
  checkWidth(rows.length);
  const [first] = rows;
  const columns = first.cells.map((_, column) => rows.map(({ cells }) => cells[column] ?? ''));
  const names = columns[0].with(0, parseQuantity(first.cells.at(-1) ?? '')?.unit || first.cells[0] || 'size');
  return { names, rows: columns.slice(1).map((cells) => ({ line: first.line, cells })) };
}

/** The heading above a line, if the nearest text there is no row of a table. */
function titleAbove(lines: readonly string[], line: number, dataLines: ReadonlySet<number>): string {
  let at = line - 1;
  while (at >= 1 && (!/[\p{L}\p{N}]/u.test(lines[at - 1]) || isRule(lines[at - 1]))) at -= 1;
  // An odd number of quotes ends a cell of several lines.
  if (at < 1 || dataLines.has(at) || lines[at - 1].split('"').length % 2 === 0) return '';
  return lines[at - 1]
    .replace(/[#*",;:]/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Where a table starts, and which of the rows from there on are data. */
interface Layout {
  split: SplitText;
  header: Header | null;
  /** The position of the first row of data. */
  first: number;
  isData(row: TextRow, next?: TextRow): boolean;
}

function locateByNumbers(text: string): Layout {
  const split = splitLines(text);
  const first = findFirstData(split.rows);
  if (first < 0) throw new RangeError(NO_TABLE);
  const isData = (row: TextRow): boolean => hasQuantity(row) && countFilled(row) > 1;
  return { split, header: findHeader(split.rows, first), first, isData };
}

/** The header alone gives the delimiter, since text in the cells may hold any character. */
function findHeaderLine(
  text: string,
  { isIdName }: NamedRows,
): { line: number; delimiter: Delimiter } | undefined {
  const lines = text.split('\n', MAX_TITLE_LINES).flatMap((line, index) => {
    const delimiter = detectDelimiter([line]);
    const names = (splitRecord(line, delimiter) ?? []).map(cleanCell).filter(Boolean);
    return delimiter !== ' ' && names.length > 1 ? { line: index + 1, delimiter, names } : [];
  });
  const plain = lines.filter(({ names }) => !isComment(names[0]));
  // A row such as "Task,GSM8K" above the table is narrower than the header.
  const named = lines.filter(({ names }) => names.some(isIdName));
  const isFullWidth = ({ line, names }: (typeof lines)[number]): boolean =>
    !named.some((other) => other.line > line && other.line <= line + 5 && other.names.length > names.length);
  return named.find(isFullWidth) ?? plain.at(0);
}

function locateByName(text: string, kind: NamedRows): Layout {
  const start = findHeaderLine(text, kind);
  const split = splitLines(text, start?.delimiter);
  const at = split.rows.findIndex((row) =>
    start
      ? row.line >= start.line
      : countFilled(row) > 1 && (row.cells.some(kind.isIdName) || !!kind.isData?.(row.cells)),
  );
  if (at < 0) throw new RangeError('too few columns; expected a table of at least two');
  const { cells: names } = split.rows[at];
  checkWidth(names.length);
  const below = split.rows.at(at + 1);
  const hasUnits = below?.cells.every((cell) => /^(?:-*|[[(][^\d]{0,20}[\])])$/.test(cell));
  const first = at + (hasUnits ? 2 : 1);
  const isData = (row: TextRow, next?: TextRow): boolean => {
    if (countFilled(row) > 1) return row.cells.length === names.length || !isComment(row.cells[0]);
    return !isComment(row.cells[0]) && !names.every((name, i) => next?.cells[i] === name);
  };
  if (!names.some(kind.isIdName) && kind.isData?.(names)) return { split, header: null, first: at, isData };
  return { split, header: { names, units: [], end: first }, first, isData };
}

/** The rows of data below the first header. */
interface Body {
  rows: TextRow[];
  /** For each of `rows`, the title of its table. */
  titles: string[];
  /** Rows of tables with another header. */
  foreignRows: TextRow[];
}

/** Collects the rows below each repeat of the header. With `findsOtherTables`, another header ends a table. */
function readBody(
  lines: readonly string[],
  { split, header, first, isData }: Layout,
  headerNames: readonly string[],
  findsOtherTables: boolean,
): Body {
  const below = split.rows.slice(header?.end ?? first);
  const isSameHeader = ({ cells }: TextRow): boolean =>
    headerNames.length > 0 && headerNames.every((name, i) => (cells[i] ?? '') === name);
  const dataLines = new Set(below.filter((row, i) => isData(row, below[i + 1])).map(({ line }) => line));
  const headerLine = split.rows.slice(0, first).findLast(isSameHeader)?.line ?? split.rows[first].line;
  const body: Body = { rows: [], titles: [], foreignRows: [] };
  let title = titleAbove(lines, headerLine, dataLines);
  let isOtherTable = false;
  for (const [i, row] of below.entries()) {
    if (isSameHeader(row)) {
      title = titleAbove(lines, row.line, dataLines) || title;
      isOtherTable = false;
    } else if (!dataLines.has(row.line)) isOtherTable ||= findsOtherTables && startsTable(row, below[i - 1]);
    else if (isOtherTable) body.foreignRows.push(row);
    else {
      body.rows.push(row);
      body.titles.push(title);
    }
  }
  return body;
}

/** Whether a row is a header: several names after a gap. */
function startsTable(row: TextRow, previous?: TextRow): boolean {
  if (hasQuantity(row) || isUnitRow(row)) return false;
  const followsGap = previous !== undefined && row.line - previous.line > 1;
  return followsGap && row.cells.filter((cell) => !isMissing(cell)).length > 1;
}

/** A column without a name gets its number, except for an index in the first column. */
function nameColumns(headerNames: string[], rows: TextRow[], minWidth: number): string[] {
  const padded = headerNames.length > 0 ? padHeader(headerNames, rows) : [];
  return Array.from({ length: Math.max(padded.length, minWidth) }, (_, i) =>
    i === 0 && padded[0] === '' ? '' : padded[i] || `Column ${i + 1}`,
  );
}

function addTitleColumn(table: CellTable, titles: readonly string[]): CellTable {
  const rows = table.rows.map(({ line, cells }, i) => ({
    line,
    cells: [...table.names.map((_, column) => cells[column] ?? ''), titles[i]],
  }));
  return { ...table, names: [...table.names, 'table'], rows };
}

/**
 * Reads the first table, and further ones with the same header. Their titles become a column, "table". Without
 * `named`, the table is found by its numbers, and its sizes may also run across the first row.
 */
export function readTextTable(text: string, named?: NamedRows): CellTable {
  const layout = named ? locateByName(text, named) : locateByNumbers(text);
  const { split, header, first } = layout;
  const { delimiter } = split;
  if (!named && !header) {
    const data = split.rows.slice(first);
    if (hasSizesAcross(data)) return { ...transpose(data.filter(hasQuantity)), delimiter, warnings: [] };
  }

  const lines = text.split('\n');
  const headerNames = header?.names ?? (named ? [] : findCommentedHeader(lines, split, split.rows[first]));
  const findsOtherTables = !named && header !== null;
  const { rows, titles, foreignRows } = readBody(lines, layout, headerNames, findsOtherTables);
  if (rows.length === 0 && !named) throw new RangeError(NO_TABLE);
  const report = createReport();
  reportSkipped(report, foreignRows, 'of other tables', 'To fit one, put it in a file of its own.');

  const names = nameColumns(headerNames, rows, split.rows.at(first)?.cells.length ?? 0);
  const units = new Map(
    (header?.units ?? []).flatMap((unit, i): [string, string][] =>
      isKnownUnit(unit) ? [[names[i], unit]] : [],
    ),
  );
  const table = {
    names,
    hasHeader: headerNames.length > 0,
    rows,
    units,
    delimiter,
    warnings: report.warnings,
  };
  return new Set(titles).size > 1 ? addTitleColumn(table, titles) : table;
}
