/**
 * Finds the column with each attempt's answer, which voting needs, in a table that already has marks (right or wrong).
 * The key is the right answer. `Levels` number the distinct values of a column: `codes` has each row's number, and
 * `count` says how many there are.
 */

import { columnKey } from '../delimited.ts';
import { cellsOf } from '../tables/cells.ts';
import { gradesOf } from './columns.ts';
import { ABSENT, type ColumnFinder } from './finder.ts';
import { combine, variesWithin, type Levels } from './levels.ts';
import { isShortText } from './answers.ts';
import { isUnmarked } from './marks.ts';
import { isRepeatName, isReplyName } from './columnKinds.ts';

/** Columns with fewer distinct values are flags. */
const MIN_DISTINCT_ANSWERS = 3;
/** Attempts at a task often agree. With more distinct values per row than this, a column is an id or a free text. */
const MAX_DISTINCT_SHARE = 0.8;

/**
 * Chooses the column of answers beside the marks in `correct`, by its name or else by its behaviour.
 * `tasks` numbers the rows by model and task, and `taken` lists the columns that have another role.
 */
export function chooseAnswer(
  finder: ColumnFinder,
  correct: number,
  tasks: Levels,
  taken: readonly number[],
): number {
  const { table } = finder;
  const given = finder.chosenFor('answer');
  if (given) return given.at(0) ?? ABSENT;
  const marks: Levels = {
    codes: Int32Array.from(gradesOf(table, correct), (grade) => Number(grade === 1)),
    count: 2,
  };
  const named = finder.namedLike('answer').filter((column) => !taken.includes(column));
  // A column "answer" may hold the key instead. Beside it, a column of long replies is not taken for the answer.
  const key = named.find((column) => holdsKey(finder, column, tasks, marks));
  const usable = named.filter((column) => !holdsKey(finder, column, tasks, marks));
  const isFullReply = (column: number): boolean =>
    isReplyName(table.names[column]) && !isShortText(cellsOf(table, column));
  const byName = usable.find((column) => key === undefined || !isFullReply(column));
  const byBehaviour = [...table.names.keys()]
    .filter((column) => column !== byName && !taken.includes(column) && !isRepeatName(table.names[column]))
    .filter((column) => behavesLikeAnswers(finder, column, tasks, marks));

  if (byName !== undefined) {
    doubtAnswer(finder, byName, [...usable, ...byBehaviour], tasks);
    return byName;
  }
  if (byBehaviour.length > 0) {
    const [first, ...others] = byBehaviour;
    const reason = `${finder.quoted(first)} was read as the answer, because it agrees with the marks.`;
    const noColumn: number[] = [];
    finder.doubt('answer', reason, [...others, noColumn]);
    return first;
  }
  if (key !== undefined) {
    const reason = `${finder.quoted(key)} is the same in all attempts at a task, so it seems to hold the key and was not read as the answer.`;
    finder.doubt('answer', reason, [key, ...usable]);
  }
  return ABSENT;
}

/** Whether, within each task, the correct attempts agree and no value is both right and wrong. */
function behavesLikeAnswers(finder: ColumnFinder, column: number, tasks: Levels, marks: Levels): boolean {
  const values = finder.levels(column);
  const valuesPerTask = combine(tasks, values);
  if (values.count < MIN_DISTINCT_ANSWERS) return false;
  if (valuesPerTask.count > MAX_DISTINCT_SHARE * finder.table.rows.length) return false;
  const isBothRightAndWrong = variesWithin(marks, valuesPerTask);
  const hasTaskWithMixedMarks = variesWithin(marks, tasks);
  if (isBothRightAndWrong || !hasTaskWithMixedMarks) return false;
  const countAmongCorrect = ({ codes }: Levels): number =>
    new Set(codes.filter((_, row) => marks.codes[row] === 1)).size;
  const hasOneRightValuePerTask = countAmongCorrect(valuesPerTask) === countAmongCorrect(tasks);
  return hasOneRightValuePerTask && countAmongCorrect(values) > 1;
}

/**
 * Whether a column named just "answer" holds the key: it is the same in all attempts at a task. It may still be the
 * answer if no task has mixed marks and another column holds a different key.
 */
function holdsKey(finder: ColumnFinder, column: number, tasks: Levels, marks: Levels): boolean {
  const { table } = finder;
  const isRepeated = tasks.count < table.rows.length;
  const isNamedAnswer = columnKey(table.names[column].split('.').at(-1) ?? '') === 'answer';
  if (!isRepeated || !isNamedAnswer || variesWithin(finder.levels(column), tasks)) return false;
  const holdsOtherKey = (key: number): boolean =>
    key !== column &&
    cellsOf(table, key).some((cell, row) => !isUnmarked(cell) && cell !== table.rows[row].cells[column]);
  return variesWithin(marks, tasks) || !finder.namedLike('key').some(holdsOtherKey);
}

/** Records the `candidates` that could replace `answer`: short texts that differ from it and vary within a task. */
function doubtAnswer(
  finder: ColumnFinder,
  answer: number,
  candidates: readonly number[],
  tasks: Levels,
): void {
  const { table } = finder;
  const isRival = (column: number): boolean =>
    table.rows.some(({ cells }) => cells[column] !== cells[answer]) &&
    variesWithin(finder.levels(column), tasks) &&
    !isReplyName(table.names[column]) &&
    isShortText(cellsOf(table, column));
  const rivals = [...new Set(candidates)].filter(isRival);
  const reason = `${finder.quoted(answer)} was read as the answer, but other columns may hold it.`;
  if (rivals.length > 0) finder.doubt('answer', reason, rivals);
}
