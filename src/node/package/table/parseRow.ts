/**
 * Parses the rows of a study's result table from CSV or JSON Lines. A table may have passed through a spreadsheet,
 * so cells are matched loosely with the values that the study defines. A row is one run, with the varied
 * parameters before `ended` and the metrics after it:
 *
 *   run,seed,design,agents,ended,world.sent
 *   0,1,gossip,16,converged,412
 */
import type { Value } from '../../../engine/contract/params.ts';
import { unescapeCell } from '../../../input/csv.ts';
import { cleanCell, columnKey, type Delimiter, isIndexName, splitRecord } from '../../../input/delimited.ts';
import { expectObject } from '../../../input/json.ts';
import { type DecimalMark, isMissing, parseNumber } from '../../../input/numbers.ts';
import { quote } from '../../../input/report.ts';
import type { Row, Study } from '../../../analysis/studies/study.ts';
import { rejectValue } from '../../../engine/contract/values.ts';
import { columnNames, type TableFormat, valueText, variedPaths } from './format.ts';
import { tryParseJson } from './parseHeader.ts';

export interface RowParser {
  /** Throws a RangeError that names the column. */
  parse(line: string): Row;
  /** Columns seen so far that are not part of the study. */
  extraColumns: Set<string>;
}

function readNumber(cell: unknown, name: string, mark: DecimalMark): number {
  if (typeof cell === 'number') return cell;
  if (cell === null) return Number.NaN;
  if (typeof cell !== 'string') rejectValue(name, cell, 'a number');
  const text = cell.trim();
  const value = parseNumber(text, mark);
  if (!Number.isNaN(value) || isMissing(text)) return value;
  if (/^-?inf(?:inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  return rejectValue(
    name,
    cell,
    text.includes(',') ? 'a number with a decimal point and no thousands separator' : 'a number',
  );
}

const looseText = (text: string): string => cleanCell(text).normalize('NFC').toLowerCase();

/** Returns a function that maps a cell back to one of the study's values, so that "4.0" is 4 and "TRUE" is true. */
function createValueMatcher<T extends Value>(
  name: string,
  values: readonly T[],
  format: TableFormat,
  mark: DecimalMark,
) {
  const known = new Set<unknown>(values);
  const exact = new Map(values.map((value) => [valueText(value), value]));
  const loose = new Map(values.map((value) => [looseText(valueText(value)), value]));
  // Spreadsheets keep 15 significant digits.
  const numeric = new Map(
    values
      .filter((value) => typeof value === 'number')
      .map((value) => [Number(value).toPrecision(15), value]),
  );
  return (cell: unknown): T | undefined => {
    if (cell === undefined || cell === null) return undefined;
    if (format === 'jsonl' && known.has(cell)) return cell as T;
    // A CSV cell that looks like a formula was written with an apostrophe before it.
    const written = valueText(cell as Value);
    const text = unescapeCell(written);
    const value =
      exact.get(text) ??
      exact.get(written) ??
      loose.get(looseText(text)) ??
      numeric.get(parseNumber(text.trim(), mark).toPrecision(15));
    if (value === undefined && !isMissing(text.trim())) rejectValue(name, cell, "one of the study's values");
    return value;
  };
}

/** Returns a function that builds a row, given a function that looks up its cells by column name. */
function createRowBuilder(study: Study, format: TableFormat, mark: DecimalMark) {
  // Besides `vary`, the listed points and the designs can set a parameter.
  const patches = [...(study.points ?? []), ...Object.values(study.designs)];
  const matchDesign = createValueMatcher('design', Object.keys(study.designs), format, mark);
  const parameters = variedPaths(study).map((path) => {
    const varied = Object.hasOwn(study.vary, path) ? study.vary[path] : [];
    const fixed = patches.filter((patch) => Object.hasOwn(patch, path)).map((patch) => patch[path]);
    return { path, match: createValueMatcher(path, [...varied, ...fixed], format, mark) };
  });
  return (cell: (name: string) => unknown): Row => {
    const run = readNumber(cell('run'), 'run', mark);
    const seed = readNumber(cell('seed'), 'seed', mark);
    if (!Number.isSafeInteger(run) || run < 0) rejectValue('run', cell('run'), 'a whole number from 0');
    if (!Number.isSafeInteger(seed)) rejectValue('seed', cell('seed'), 'a whole number');
    const design = matchDesign(cell('design')) ?? rejectValue('design', cell('design'), 'a design name');
    const ended = cell('ended');
    if (typeof ended !== 'string') rejectValue('ended', ended, 'text');
    const values: Record<string, Value> = {};
    for (const { path, match } of parameters) {
      const value = match(cell(path));
      if (value !== undefined) values[path] = value;
    }
    const measures: Record<string, number> = {};
    for (const name of study.measure) measures[name] = readNumber(cell(name), name, mark);
    return { run, seed, design, values, ended: ended.trim(), measures };
  };
}

export function createJsonParser(study: Study): RowParser {
  const buildRow = createRowBuilder(study, 'jsonl', '.');
  const expected = new Set(columnNames(study));
  const extraColumns = new Set<string>();
  return {
    extraColumns,
    parse(line) {
      const record = expectObject(tryParseJson(line) ?? line, 'row');
      for (const key of Object.keys(record)) if (!expected.has(key)) extraColumns.add(key);
      return buildRow((name) => record[name]);
    },
  };
}

/** Matches columns by name, in any order. Throws a RangeError if one is missing. */
export function createCsvParser(
  study: Study,
  columnLine: string,
  delimiter: Delimiter,
  mark: DecimalMark,
): RowParser {
  const names = (splitRecord(columnLine, delimiter) ?? []).map(cleanCell);
  const positions = new Map<string, number>();
  for (const name of columnNames(study)) {
    const position = names.includes(name)
      ? names.indexOf(name)
      : names.map(columnKey).indexOf(columnKey(name));
    if (position < 0)
      throw new RangeError(`no column ${quote(name)}; expected ${columnNames(study).join(', ')}`);
    positions.set(name, position);
  }
  const used = new Set([...positions.values()].map((position) => names[position]));
  const width = Math.max(...positions.values()) + 1;
  const buildRow = createRowBuilder(study, 'csv', mark);
  return {
    extraColumns: new Set(names.filter((name) => !used.has(name) && !isIndexName(name))),
    parse(line) {
      const cells = splitRecord(line, delimiter);
      if (!cells) throw new RangeError('unclosed quote; expected a matching "');
      // A row may lack trailing columns that are not needed, and may have further cells if they are empty.
      if (cells.length < width || cells.slice(names.length).some(Boolean))
        throw new RangeError(`${cells.length} cells; expected ${names.length}`);
      return buildRow((name) => cells[positions.get(name) ?? -1]);
    },
  };
}
