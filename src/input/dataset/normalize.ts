/** Converts a user's table of samples to the one form of CSV that the engine reads, and reports what was left out. */
import { csvFormatRow } from 'd3-dsv';
import { atOnce } from '../../engine/contract/resumable.ts';
import {
  CATEGORY_SUFFIX,
  givenTables,
} from '../../engine/modules/environments/datasets/dataset/readTable.ts';
import { givenCases } from '../../engine/modules/environments/industries/triage/cases.ts';
import type { TextRow } from '../delimited.ts';
import type { ColumnChoice } from '../kinds.ts';
import { isMissing, isNumeric, parseNumber } from '../numbers.ts';
import { countOf, type ImportReport, listSome, quote, reportSkipped } from '../report.ts';
import { type DataTable, readDataTable } from '../table.ts';
import { type Column, describeColumns, isBoolean, isMissingNumber, MAX_NUMERIC_CLASSES } from './columns.ts';
import { type Selection, selectColumns } from './select.ts';

const MISSING_CATEGORY = '(missing)';

function readNumber({ decimalMark }: DataTable, { line, cells }: TextRow, { index, name }: Column): string {
  const cell = cells[index];
  const value = parseNumber(cell, decimalMark);
  if (Number.isFinite(value)) return String(value);
  if (isBoolean(cell)) return cell.toLowerCase() === 'true' ? '1' : '0';
  const hint =
    isNumeric(cell) && cell.includes(',') ? ' with a decimal point and no thousands separator' : '';
  throw new RangeError(`line ${line}, column ${quote(name)}: ${quote(cell)}; expected a number${hint}`);
}

/** Names the columns that made rows incomplete, and says how to keep those rows. */
function explainMissing(rows: readonly TextRow[], target: Column, numeric: readonly Column[]): string {
  const countMissing = (column: Column): number =>
    rows.filter(({ cells }) => (column === target ? isMissing : isMissingNumber)(cells[column.index])).length;
  const gaps = [...numeric, target]
    .map((column) => ({ column, count: countMissing(column) }))
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => b.count - a.count);
  const counts = gaps.map(({ column, count }) => `${quote(column.name)} (${countOf(count, 'rows')})`);
  const features = gaps.filter(({ column }) => column !== target).map(({ column }) => quote(column.name));
  const advice =
    features.length > 0 ? ` To keep the rows, leave ${listSome(features)} out of the feature columns.` : '';
  return `Missing: ${listSome(counts)}.${advice}`;
}

/** The rows that have a target and all their numbers, as features followed by the target. */
function readSamples(table: DataTable, { target, features }: Selection, report: ImportReport): string[][] {
  const numeric = features.filter(({ type }) => type === 'number');
  const isIncomplete = ({ cells }: TextRow): boolean =>
    isMissing(cells[target.index]) || numeric.some(({ index }) => isMissingNumber(cells[index]));
  const incomplete = new Set(table.rows.filter(isIncomplete));
  const explanation = explainMissing([...incomplete], target, numeric);
  reportSkipped(report, [...incomplete], 'with missing values', explanation);
  const rows = table.rows.filter((row) => !incomplete.has(row));
  if (rows.length < 2)
    throw new RangeError(
      `complete samples: ${rows.length} of ${table.rows.length}; expected at least 2${incomplete.size > 0 ? `. ${explanation}` : ''}`,
    );
  const isNumericTarget = rows.every(({ cells }) => isNumeric(cells[target.index]));
  const readFeature = (row: TextRow, column: Column): string => {
    if (column.type === 'number') return readNumber(table, row, column);
    return isMissing(row.cells[column.index]) ? MISSING_CATEGORY : row.cells[column.index];
  };
  return rows.map((row) => [
    ...features.map((column) => readFeature(row, column)),
    isNumericTarget ? readNumber(table, row, target) : row.cells[target.index],
  ]);
}

const toCsv = (rows: readonly string[][]): string => `${rows.map(csvFormatRow).join('\n')}\n`;

/** Converts a table of samples to CSV with a header, only the columns that are used, and the target last. */
export function normalizeDataset(text: string, report: ImportReport, choice: ColumnChoice = {}): string {
  const table = readDataTable(text, report);
  const selection = selectColumns(table, choice, report);
  const { target, features } = selection;
  const samples = readSamples(table, selection, report);
  // If the header lists the names of the classes, the last column holds indices into that list.
  const last = features.length;
  if (table.classNames && target.index === table.names.length - 1)
    for (const sample of samples) sample[last] = table.classNames[Number(sample[last])] ?? sample[last];
  report.columns = features.map(({ name }) => name);
  report.target = target.name;
  const header = features.map(({ name, type }) => (type === 'category' ? name + CATEGORY_SUFFIX : name));
  const normalized = toCsv([[...header, target.name], ...samples]);
  report.counts = { samples: samples.length, features: features.length };
  reportClasses(normalized, report);
  return normalized;
}

/** Reads the finished CSV as the engine will, and reports the classes of its target. */
function reportClasses(csv: string, report: ImportReport): void {
  // `labels` has each sample's index in `classes`. `numbers` is set if the target is numeric.
  const { classes, labels, numbers } = atOnce(givenTables.read(csv));
  // A numeric target with many values is predicted by regression, and has no classes to count.
  const isQuantity = numbers && classes.length > MAX_NUMERIC_CLASSES;
  if (classes.length > 0 && !isQuantity) report.counts.classes = classes.length;
  const singletons = classes.filter((_, i) => labels.indexOf(i) === labels.lastIndexOf(i));
  if (!numbers && singletons.length > 0)
    report.warnings.push(`Classes with only one sample: ${listSome(singletons.map(quote))}.`);
  if (new Set(classes.map((name) => name.toLowerCase())).size < classes.length)
    report.warnings.push('Some class names differ only in case and are treated as different classes.');
}

/** Normalizes the triage environment's patient table, whose header says which class is the sick one. */
export function normalizePatients(text: string, report: ImportReport): string {
  const table = readDataTable(text, report);
  if (table.classNames?.length !== 2)
    throw new RangeError(
      'line 1: invalid header; expected the numbers of patients and features, then the names of class 0 (sick) and class 1 (healthy)',
    );
  const columns = describeColumns(table).map((column): Column => ({ ...column, type: 'number' }));
  const features = columns.slice(0, -1);
  const samples = readSamples(table, { features, target: columns[features.length] }, report);
  const counts = [String(samples.length), String(features.length)];
  const normalized = toCsv([[...counts, ...table.classNames], ...samples]);
  // The engine's reader runs only to report its errors here.
  atOnce(givenCases.read(normalized));
  report.counts = { patients: samples.length, features: features.length };
  return normalized;
}
