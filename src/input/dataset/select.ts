/** Decides which column is the target and which are features, and explains the decisions in the report. */
import { MAX_CLASSES } from '../../engine/modules/environments/datasets/dataset/readTable.ts';
import { findColumn } from '../delimited.ts';
import type { ColumnChoice } from '../kinds.ts';
import { type ImportReport, listSome, quote } from '../report.ts';
import type { DataTable } from '../table.ts';
import { type Column, describeColumns } from './columns.ts';
import { guessTarget, isTargetName } from './target.ts';

export interface Selection {
  target: Column;
  features: Column[];
}

/** In fewer rows, two columns can agree by chance. */
const MIN_ROWS_FOR_COPY = 20;

/** Whether a column of categories is the target under other names, such as "alive" beside "survived". */
function copiesTarget({ rows }: DataTable, column: Column, target: Column): boolean {
  if (column.type !== 'category' || column.distinct !== target.distinct || rows.length < MIN_ROWS_FOR_COPY)
    return false;
  const pairs = new Set(rows.map(({ cells }) => `${cells[column.index]}\n${cells[target.index]}`));
  return pairs.size === target.distinct;
}

/** Why a column is not used unless it is asked for. */
function findExclusion(table: DataTable, column: Column, target: Column): string | undefined {
  if (column.type === 'identifier') return 'identifier';
  if (column.type === 'text') return 'free text';
  if (column.type === 'empty') return 'no values';
  // Using it would cost most of the rows. A missing category is only one more category.
  if (column.type === 'number' && column.filled < table.rows.length / 2) return 'mostly missing';
  return copiesTarget(table, column, target) ? 'same as the target' : undefined;
}

function checkUsable({ name, type, distinct }: Column, isNumber: boolean, field: string): void {
  if (type === 'empty')
    throw new RangeError(`${field}: ${quote(name)} has no values; expected a filled column`);
  if (!isNumber && distinct > MAX_CLASSES)
    throw new RangeError(
      `${field}: ${quote(name)} has more than ${MAX_CLASSES} different texts; expected numbers, or at most ${MAX_CLASSES} categories`,
    );
}

/** A column that the user asks for is read as numbers or categories, whatever it looked like. */
function asUsable(column: Column, field: string): Column {
  const isNumber = column.type === 'number' || (column.type === 'identifier' && column.isInteger);
  checkUsable(column, isNumber, field);
  return { ...column, type: isNumber ? 'number' : 'category' };
}

function listExamples({ rows }: DataTable, { index }: Column): string[] {
  const cells = rows.slice(0, 1000).map((row) => row.cells[index].slice(0, 60));
  return [...new Set(cells)].filter(Boolean).slice(0, 5);
}

export function selectColumns(table: DataTable, choice: ColumnChoice, report: ImportReport): Selection {
  const columns = describeColumns(table);
  const names = columns.map(({ name }) => name);
  const find = (name: string, field: string): Column => columns[findColumn(names, name, field)];
  const { column: target, reason } =
    choice.target === undefined
      ? guessTarget(columns, table.hasHeader)
      : { column: find(choice.target, 'target column'), reason: undefined };
  const requested = choice.columns?.flatMap((name) =>
    name === '*' ? columns : find(name, 'feature columns'),
  );
  const others = columns.filter((column) => column !== target);
  const exclusions = new Map(others.map((column) => [column, findExclusion(table, column, target)]));
  // Columns that the user lists override every exclusion.
  const features = others.filter((column) => requested?.includes(column) ?? !exclusions.get(column));
  report.fields = columns.map((column) => ({
    name: column.name,
    type: column.type,
    isFeature: features.includes(column),
    exclusion: exclusions.get(column),
    examples: listExamples(table, column),
  }));

  if (reason && table.hasHeader && !isTargetName(target.name)) report.isTargetUnnamed = true;
  if (reason)
    report.warnings.push(
      `The target ${quote(target.name)} is a guess, based on ${reason}. If it is wrong, choose the target column.`,
    );
  const ignored = others
    .filter((column) => !features.includes(column))
    .map((column) => `${quote(column.name)} (${exclusions.get(column) ?? 'not selected'})`);
  if (!requested && ignored.length > 0) report.warnings.push(`Ignored columns: ${listSome(ignored)}.`);
  if (features.length === 0)
    throw new RangeError(
      `no feature besides the target ${quote(target.name)}; expected a column of numbers or categories${ignored.length > 0 ? `, found only ${listSome(ignored)}` : ''}`,
    );
  return {
    target: asUsable(target, 'target column'),
    features: features.map((column) => asUsable(column, 'feature columns')),
  };
}
