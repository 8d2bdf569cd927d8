/** Turns columns of text into numbers in one unit, or into categories. */
import { isIndexName } from '../delimited.ts';
import { type DecimalMark, detectDecimalMark, isMissing, parseNumber } from '../numbers.ts';
import { quote } from '../report.ts';
import type { CellTable } from '../tables/cells.ts';
import { isLabelName, kindFromName, sizeNameScore } from './names.ts';
import { conversionFactor, parseQuantity, type Quantity, unitInName } from '../tables/quantity.ts';
import type { ColumnDetail } from './table.ts';

export interface Column extends ColumnDetail {
  name: string;
  values: (number | null)[];
  /** About cells that were left out. They matter only if the column is used. */
  warnings: string[];
  /** The rows whose cell says that the run did not finish, as "timeout", "crash" or ">600" does. */
  cutOff?: number[];
  /** Set if its numbers can be read with either decimal mark: the name of the column with the other reading. */
  twin?: { name: string; reason: string };
  /** It is that other reading, with a decimal comma. */
  isTwin?: boolean;
}

const MAX_CELL_WARNINGS = 5;
/** Text with more values than this must repeat them, or else it names rows and not curves. */
const MAX_UNIQUE_CATEGORIES = 50;
/** One reading of "1,164" is ruled out if its ratio of largest to smallest value is this many times the other's. */
const DECISIVE_SPAN = 30;
/** Up to this factor, the two ratios differ only by rounding. */
const EQUAL_SPAN = 1.001;
const CUT_OFF =
  /time[d_ -]*out|time.?limit|not finish|out.of.memory|killed|crash|abort|segfault|cancel|(?<!\b(?:no|0|without).?)(?:fail|error|exception)|^[>≥]|^(?:t\/?o|tle|dnf|oom|err|hung|inf|∞)$/i;

const isBlank = (cell: string): boolean => isMissing(cell) || /^[-–—]+$/.test(cell);

export const saysCutOff = (cell: string): boolean => CUT_OFF.test(cell);

const findCutOff = (cells: readonly string[]): number[] =>
  cells.flatMap((cell, row) => (saysCutOff(cell) ? row : []));

function maxOverMin(values: readonly (number | null)[]): number {
  const positive = values.filter((value): value is number => value !== null && value > 0);
  return Math.max(...positive) / Math.min(...positive);
}

/** The unit of the header (`declared`) if the cells can be converted to it, or else the one that most cells have. */
function chooseUnit(declared: string, quantities: readonly (Quantity | null)[]): string {
  const counts = new Map<string, number>();
  for (const quantity of quantities)
    if (quantity?.unit) counts.set(quantity.unit, (counts.get(quantity.unit) ?? 0) + 1);
  const byFrequency = [...counts].sort((a, b) => b[1] - a[1]).map(([unit]) => unit);
  const usual = byFrequency.at(0) ?? declared;
  return Number.isNaN(conversionFactor(usual, declared)) ? usual : declared;
}

/** Tools write −1 or −999 for a run that failed, in a column whose values cannot be negative. */
function marksFailures(name: string, unit: string, quantities: readonly (Quantity | null)[]): boolean {
  const kind = kindFromName(name, unit);
  const isNeverNegative = kind === 'rate' || kind === 'time' || kind === 'latency';
  const negatives = quantities.flatMap((one) => (one && /^[-−]/.test(one.digits) ? [one.digits] : []));
  return isNeverNegative && negatives.every((digits) => /^.(?:1|1000|99+)(?:[.,]0+)?$/.test(digits));
}

function readNumbers(
  table: CellTable,
  column: number,
  quantities: readonly (Quantity | null)[],
  mark: DecimalMark,
): Column {
  const name = table.names[column];
  const declared = table.units?.get(name) ?? unitInName(name, table.names);
  const unit = chooseUnit(declared, quantities);
  const hasSeveralUnits = quantities.some((one) => one?.unit && conversionFactor(one.unit, unit) !== 1);
  const hasMarkers = marksFailures(name, unit, quantities);
  const problems: string[] = [];
  const cutOff = findCutOff(table.rows.map(({ cells }) => cells[column] ?? ''));
  const values = table.rows.map(({ line, cells }, row) => {
    const quantity = quantities[row];
    const cell = cells[column] ?? '';
    const leaveOut = (problem: string): null => {
      problems.push(`Line ${line}, ${name}: ${quote(cell)} ${problem} and was left out.`);
      return null;
    };
    if (!quantity) return isBlank(cell) ? null : leaveOut('is not a number');
    const number = parseNumber(quantity.digits, mark) * quantity.scale;
    if (hasMarkers && number < 0) {
      cutOff.push(row);
      return leaveOut('marks a failed run');
    }
    // Among mixed units, a bare number has a known unit only if the header gives it. Zero is the same in all.
    if (!quantity.unit && hasSeveralUnits && unit !== declared && number !== 0)
      return leaveOut('has no unit');
    const value = number * conversionFactor(quantity.unit || unit, unit);
    return Number.isFinite(value) ? value : leaveOut(quantity.unit ? `is not in ${unit}` : 'is not a number');
  });
  const more = problems.length - MAX_CELL_WARNINGS;
  const warnings = [
    ...problems.slice(0, MAX_CELL_WARNINGS),
    ...(more > 0 ? [`${more} more cells of ${name} were left out.`] : []),
  ];
  return { name, values, warnings, cutOff, ...(unit && { unit }) };
}

/**
 * Reads a column whose file does not show its decimal mark, so that "1,164" may be about one or about a thousand. If
 * the values do not settle it either, returns both readings as twin columns.
 */
function readWithUnknownMark(
  table: CellTable,
  column: number,
  quantities: readonly (Quantity | null)[],
): Column[] {
  const [point, comma] = (['.', ','] as const).map((mark) => readNumbers(table, column, quantities, mark));
  const row = point.values.findIndex((value, i) => value !== comma.values[i]);
  if (row < 0) return [point];
  // The wrong mark scales some cells by 1,000, which stretches the range. A large ratio thus speaks for the comma.
  const spanRatio = maxOverMin(point.values) / maxOverMin(comma.values);
  const written = quantities[row]?.digits ?? '';
  const mayUseDecimalComma = written.includes(',') || table.delimiter !== ',';
  if (spanRatio > DECISIVE_SPAN && mayUseDecimalComma) return [comma];
  if (spanRatio < 1 / DECISIVE_SPAN) return [point];
  // A point is a decimal point, except where semicolons suggest a decimal comma and that reading has a narrower range.
  const isPlainDecimal = written.includes('.') && (spanRatio < EQUAL_SPAN || table.delimiter !== ';');
  if (isPlainDecimal) return [point];
  const twin = `${point.name} (decimal comma)`;
  const role = written.includes(',') ? 'a thousands separator' : 'a decimal point';
  const reason = `The mark in ${quote(written)} (line ${table.rows[row].line}) was read as ${role}.`;
  return [
    { ...point, twin: { name: twin, reason } },
    { ...comma, name: twin, isTwin: true },
  ];
}

function readCategories(name: string, cells: readonly string[]): Column[] {
  const categories = [...new Set(cells)].filter((cell) => !isBlank(cell));
  if (categories.length === 0 || categories.length > Math.max(MAX_UNIQUE_CATEGORIES, cells.length / 2))
    return [];
  const indexOf = new Map(categories.map((category, i) => [category, i]));
  return [{ name, categories, values: cells.map((cell) => indexOf.get(cell) ?? null), warnings: [] }];
}

/** A warning if most cells start like numbers, as in "<5", but some cannot be read. Dates and labels get none. */
function describeUnreadable(
  table: CellTable,
  column: number,
  quantities: readonly (Quantity | null)[],
): string[] {
  const name = table.names[column];
  const cells = table.rows.map((row) => row.cells[column] ?? '');
  const filled = cells.filter((cell) => !isBlank(cell));
  const startsWithNumber = (cell: string): boolean => /^[<>≤≥~ ]{0,2}\d/.test(cell);
  const isDate = /^\d{1,4}([-/.])\d\d?\1\d/.test(filled[0] ?? '');
  if (isDate || isLabelName(name) || 2 * filled.filter(startsWithNumber).length <= filled.length) return [];
  const row = cells.findIndex((cell, i) => startsWithNumber(cell) && !quantities[i]);
  if (row < 0) return [];
  const { line } = table.rows[row];
  return [`Column ${quote(name)} cannot be fitted: ${quote(cells[row])} on line ${line} is not a number.`];
}

function makeNamesUnique(columns: readonly Column[]): void {
  const seen = new Set<string>();
  for (const [i, column] of columns.entries()) {
    column.name ||= `Column ${i + 1}`;
    if (seen.has(column.name)) column.name += ` (${i + 1})`;
    seen.add(column.name);
  }
}

/** The unnamed column that pandas and R write before the data. It has gaps if rows were filtered out. */
function isRowIndex(name: string, cells: readonly string[]): boolean {
  const isConsecutive = cells.every((cell, row) => Number(cell) === Number(cells[0]) + row);
  return isIndexName(name) && (isConsecutive || cells[0] === '0');
}

/** `warnings` names the columns that look like measurements but cannot be read. */
export function readColumns(table: CellTable): { columns: Column[]; warnings: string[] } {
  const { names, rows, delimiter } = table;
  const cellsOf = (column: number): string[] => rows.map(({ cells }) => cells[column] ?? '');
  const quantities = names.map((_, column) => cellsOf(column).map(parseQuantity));
  const digits = quantities.map((column) => ({ cells: column.map((one) => one?.digits ?? '') }));
  const mark = delimiter === undefined ? '.' : detectDecimalMark(digits, delimiter);
  const warnings: string[] = [];
  const columns = names.flatMap((name, column): Column[] => {
    const cells = cellsOf(column);
    if (names.length > 2 && isRowIndex(name, cells)) return [];
    const filled = cells.filter((cell) => !isBlank(cell));
    const readable = quantities[column].filter(Boolean).length;
    const isMeasure = !isLabelName(name) && (kindFromName(name) !== undefined || sizeNameScore(name) > 0);
    // A column is numeric if most cells are numbers. If it is named like a size or a measurement, two suffice.
    if (2 * readable > filled.length || (isMeasure && readable > 1))
      return mark === 'unknown'
        ? readWithUnknownMark(table, column, quantities[column])
        : [readNumbers(table, column, quantities[column], mark)];
    warnings.push(...describeUnreadable(table, column, quantities[column]));
    return readCategories(name, cells);
  });
  makeNamesUnique(columns);
  return { columns, warnings };
}
