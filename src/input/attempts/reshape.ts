/**
 * Reshapes a table with one row per task to one row per attempt. The attempts may be written as lists in cells, as a
 * column per run or system, or as counts. A "mark" says whether an attempt was correct, and a "key" is the right
 * answer.
 */

import { sum } from 'd3';
import { columnKey } from '../delimited.ts';
import { quote } from '../report.ts';
import { type CellTable, cellsOf, withColumn } from '../tables/cells.ts';
import { checkRowCount } from '../tables/rowLimit.ts';
import { type Expansion, hasBinaryMark } from './expansion.ts';
import { findLists } from './listCells.ts';
import { profileMarks } from './marks.ts';
import { isResultName } from './columnKinds.ts';
import { ADDED, type AttemptColumns, findCandidates, suitsRole } from './names.ts';
import { findWideColumns, stackChosenColumns } from './wideColumns.ts';

/** Column names, in the form of `columnKey`, for how many attempts a task had and how many were correct. */
const TOTAL_NAME =
  /^(?:n|num|total)(?:samples|attempts|trials|runs|rollouts)?$|^(?:samples|attempts|trials|runs)$/;
const CORRECT_COUNT_NAME =
  /^(?:n|num)(?:correct|passed|pass|success(?:es)?|solved)$|^(?:correct|pass|success)count$|^(?:c|successes|passes|correct)$/;

export const MAX_ATTEMPTS = 1_000_000;

/** Returns the table itself if it already has one row per attempt. */
export function expandAttempts(written: CellTable, chosen: AttemptColumns = {}): CellTable {
  // Each search that succeeds gives the new `columns`, where `values[row]` has a cell for each attempt of that row.
  const expansion =
    stackChosenColumns(written, chosen) ??
    findLists(written, chosen) ??
    findWideColumns(written, chosen, 'run') ??
    findCounts(written, chosen) ??
    (hasBinaryMark(written) ? null : findWideColumns(written, chosen, 'model')) ??
    findWideColumns(written, chosen, 'system');
  return expansion ? applyExpansion(written, expansion, chosen) : written;
}

/** Marks of 1 and 0, with the correct ones spread evenly, so that the first few of a task are a fair sample. */
function spreadMarks({ total, correct }: { total: number; correct: number }): string[] {
  const correctAmongFirst = (count: number): number => Math.round((count * correct) / total);
  return Array.from({ length: total }, (_, i) => String(correctAmongFirst(i + 1) - correctAmongFirst(i)));
}

/** Finds two columns that say how many attempts a task had, and how many of them were correct. */
function findCounts(table: CellTable, chosen: AttemptColumns): Expansion | null {
  const { names, rows } = table;
  const totalColumn = names.findIndex((name) => TOTAL_NAME.test(columnKey(name)));
  const correctColumn = names.findIndex((name) => CORRECT_COUNT_NAME.test(columnKey(name)));
  if (totalColumn < 0 || correctColumn < 0 || chosen.correct !== undefined || hasBinaryMark(table))
    return null;
  const counts = rows.map(({ cells }) => ({
    total: Number(cells[totalColumn] || Number.NaN),
    correct: Number(cells[correctColumn] || Number.NaN),
  }));
  const areCounts = counts.every(
    ({ total, correct }) =>
      Number.isInteger(total) && Number.isInteger(correct) && correct >= 0 && correct <= total,
  );
  const hasTaskId = findCandidates(names, 'task').some((column) =>
    /id|idx|question|problem/i.test(names[column]),
  );
  if (!areCounts || !hasTaskId) return null;
  checkRowCount(
    sum(counts, ({ total }) => total),
    MAX_ATTEMPTS,
  );
  return {
    columns: [{ name: 'correct', values: counts.map(spreadMarks) }],
    replaced: [totalColumn, correctColumn],
    note: `Each task was read as ${quote(names[totalColumn])} attempts, of which ${quote(names[correctColumn])} were correct.`,
  };
}

/**
 * A task's own mark, answer and cost sum up its attempts, and would be taken for theirs. A column "answer" or "correct"
 * may hold the key instead, so it counts as a summary only if the attempts have a column of the same name.
 */
function isSummary(name: string, { columns }: Expansion): boolean {
  if (columnKey(name) === 'answer' || columnKey(name) === 'correct')
    return columns.some((one) => one.name === name);
  return isResultName(name);
}

function applyExpansion(written: CellTable, expansion: Expansion, chosen: AttemptColumns): CellTable {
  const { columns, replaced, note } = expansion;
  const attemptsPerRow = columns[0].values.map(({ length }) => Math.max(1, length));
  checkRowCount(sum(attemptsPerRow), MAX_ATTEMPTS);
  const isTaskMark = (column: number): boolean =>
    suitsRole(written.names[column], 'correct') && profileMarks(cellsOf(written, column)).isMarks;
  const isKey = (column: number): boolean => written.names[column] === chosen.key;
  const kept = [...written.names.keys()].filter(
    (column) =>
      !replaced.includes(column) &&
      (isKey(column) || !(isSummary(written.names[column], expansion) || isTaskMark(column))),
  );
  const origins = attemptsPerRow.flatMap((length, row) =>
    Array.from({ length }, (_, attempt) => ({ row, attempt })),
  );
  // The name "task answer" marks it as the key, so that it is not taken for an attempt's answer.
  const keptName = (column: number): string =>
    columnKey(written.names[column]) === 'answer' && !isKey(column) ? 'task answer' : written.names[column];
  const table = {
    ...written,
    names: [...kept.map(keptName), ...columns.map(({ name }) => name)],
    rows: origins.map(({ row, attempt }) => {
      const { line, cells } = written.rows[row];
      const own = columns.map(({ values }) => values[row][attempt] ?? '');
      return { line, cells: [...kept.map((column) => cells[column] ?? ''), ...own] };
    }),
    warnings: [...written.warnings, note],
  };
  if (findCandidates(table.names, 'task').length > 0) return table;
  // Without a column of tasks, the line of the original row identifies the task.
  return withColumn(table, ADDED.row, (at) => String(table.rows[at].line));
}
