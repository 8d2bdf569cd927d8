/**
 * Rows with the same task and system are pooled as repeated attempts. This file looks for signs that they are not
 * true repeats, and records each as a doubt for the user. Where they cannot be repeats, `numberTasks` also makes
 * each row a task. A "key" is a task's right answer, and a "mark" says whether an attempt was right.
 * A `Design` lists the columns of the task, of the system (`group`) and of the attempt's number (`repeat`).
 * `finder.levels(...columns)` numbers the distinct combinations of their values: `codes` has each row's number, and
 * `count` says how many there are.
 */

import { group as groupBy } from 'd3';
import { isNumeric } from '../numbers.ts';
import { listSome, quote } from '../report.ts';
import { type CellTable, cellsOf, withColumn } from '../tables/cells.ts';
import type { Design } from './design.ts';
import { ABSENT, type ColumnFinder, type Doubt, listUndescribed } from './finder.ts';
import { combine, variesWithin, isBalanced } from './levels.ts';
import {
  isCircumstanceName,
  isCollectionName,
  isInputName,
  isMeasurementName,
  isOutcomeName,
  isReplyName,
  isSettingName,
  isTaskTextName,
  isVagueKeyName,
} from './columnKinds.ts';
import { isUnmarked, parseGrade } from './marks.ts';
import { ADDED } from './names.ts';

/** With more values than this, a column "task" is taken to name single tasks. */
const MAX_KINDS = 30;
/** With fewer keys than this on average, a few tasks only happen to share their text. */
const MIN_KEYS_PER_TEXT = 1.5;

/** With fewer tasks than this, a measurement can take the same values in each by chance. */
const MIN_REGULAR_TASKS = 4;

/** Returns a test of whether, for some system, every task's attempts have the same mix of a column's values. */
function createRegularityTest(finder: ColumnFinder, { task, group }: Design) {
  const [systems, tasks] = [finder.levels(...group), finder.levels(...task)];
  const rowsBySystem = groupBy(
    tasks.codes.keys(),
    (row) => systems.codes[row],
    (row) => tasks.codes[row],
  );
  return (column: number, minTasks = 1): boolean => {
    const { codes } = finder.levels(column);
    const mixOf = (rows: readonly number[]): Int32Array => Int32Array.from(rows, (row) => codes[row]).sort();
    return [...rowsBySystem.values()].some((byTask) => {
      const [first, ...others] = byTask.values();
      const mix = mixOf(first);
      const written = mix.join();
      const hasSeveralValues = mix[0] !== mix.at(-1);
      return (
        byTask.size >= minTasks && hasSeveralValues && others.every((own) => mixOf(own).join() === written)
      );
    });
  };
}

/** Whether some cell is neither a number nor a mark such as "passed". */
const holdsText = ({ table }: ColumnFinder, column: number): boolean =>
  [...new Set(cellsOf(table, column))].some(
    (cell) => !isUnmarked(cell) && !isNumeric(cell) && Number.isNaN(parseGrade(cell)),
  );

/** Doubts the pooling of rows that differ in a column by design, and not by the chance outcome of an attempt. */
function doubtDividingColumns(finder: ColumnFinder, design: Design, taken: readonly number[]): void {
  const { task, group, repeat } = design;
  const { names, rows } = finder.table;
  const pooled = finder.levels(...task, ...group);
  const hasSameMixInAllTasks = createRegularityTest(finder, design);
  // On average, each value occurs at least twice, unlike a timestamp or an id per row.
  const valuesRecur = (column: number): boolean => finder.countDistinct(column) <= rows.length / 2;
  function isSystematic(column: number): boolean {
    const name = names[column];
    if (isOutcomeName(name) || isReplyName(name)) return false;
    if (isMeasurementName(name)) return hasSameMixInAllTasks(column, MIN_REGULAR_TASKS);
    return isInputName(name) || valuesRecur(column) || hasSameMixInAllTasks(column);
  }
  const isAlreadyDoubted = (name: string): boolean =>
    finder.doubts.some(
      ({ reason, alternatives }) => reason.includes(quote(name)) || alternatives.includes(name),
    );
  const dividing = [...names.keys()].filter(
    (column) =>
      ![...taken, ...task, ...group, ...repeat].includes(column) &&
      !isAlreadyDoubted(finder.name(column)) &&
      variesWithin(finder.levels(column), pooled) &&
      isSystematic(column),
  );
  // A setting is shared between tasks, whereas each value of a finer id belongs to one.
  const settings = dividing.filter((column) => variesWithin(finder.levels(...task), finder.levels(column)));
  const ids = dividing.filter((column) => !settings.includes(column));
  function offerToAdd(role: 'group' | 'task', columns: readonly number[]): void {
    if (columns.length === 0) return;
    const list = columns.map((column) => finder.quoted(column)).join(', ');
    const alternatives = columns.map((column) => [...design[role], column]);
    finder.doubt(role, `Attempts that differ in ${list} were pooled.`, alternatives);
  }
  // Under an unknown name, numbers and marks are results of an attempt, and so is text that tells its mark.
  const [mark] = taken;
  const tellsMark = (column: number): boolean =>
    mark !== ABSENT && !variesWithin(finder.levels(mark), finder.levels(column));
  function mayNameSystems(column: number): boolean {
    const name = names[column];
    if (isCircumstanceName(name)) return false;
    if (holdsText(finder, column)) return isInputName(name) || !tellsMark(column);
    return isSettingName(name) || (isInputName(name) && valuesRecur(column));
  }
  finder.unclear.push(...settings.filter(mayNameSystems));
  offerToAdd('group', settings);
  offerToAdd('task', ids);
}

/** A few names such as "date_understanding", without numbered attempts, may each stand for many questions. */
function doubtKindsOfTask(finder: ColumnFinder, { task, repeat }: Design): void {
  if (finder.chosen.task !== undefined || repeat.length > 0) return;
  if (!task.every((column) => isCollectionName(finder.table.names[column]))) return;
  const values = [...new Set(cellsOf(finder.table, task[0]))];
  // The name of a kind has a word in it and, unlike an id such as "task_12", does not end in a digit.
  const namesKind = (value: string): boolean => /\p{L}{3}.*\D$/u.test(value.slice(-100));
  if (values.length > MAX_KINDS || !values.every(namesKind)) return;
  finder.doubt(
    'task',
    `${finder.quoted(task[0])} may name kinds of task, such as ${quote(values[0])}. If its rows are different questions, they are no repeats: add a column of their ids.`,
  );
}

/**
 * Whether rows with the same text have different keys, and so are different tasks; records a doubt if so. Keys of one
 * letter do not count, because the options may only have been shuffled.
 */
function doubtSharedTexts(finder: ColumnFinder, { task, group }: Design): boolean {
  const { table } = finder;
  const key = finder.namedLike('key').find((column) => !isVagueKeyName(table.names[column]));
  if (key === undefined || !task.every((column) => isTaskTextName(table.names[column]))) return false;
  const pooled = finder.levels(...task, ...group);
  const keyed = combine(pooled, finder.levels(key));
  const isShuffled = cellsOf(table, key).every(({ length }) => length <= 1);
  const hasSeveralKeysPerText = keyed.count >= MIN_KEYS_PER_TEXT * pooled.count;
  // If every key of a text has equally many rows, and at least two, the rows look like planned repeats after all.
  const keysRepeatEvenly = isBalanced(keyed, { minRows: 2 });
  if (isShuffled || !hasSeveralKeysPerText || keysRepeatEvenly) return false;
  finder.doubt(
    'task',
    `Rows with the same ${finder.quoted(...task)} differ in ${finder.quoted(key)}, so each was read as a task of its own.`,
    [task, [...task, key]],
  );
  return true;
}

/** Whether the rows have marks but no column that could name their task; records a doubt if so. */
function doubtBareRows(finder: ColumnFinder, { group }: Design, marked: readonly number[]): boolean {
  if (
    marked.every((column) => column === ABSENT) ||
    listUndescribed(finder, [...marked, ...group]).length > 0
  )
    return false;
  const reason = 'No column names the task, so each row was read as a task of its own.';
  finder.doubt('task', reason);
  return true;
}

/**
 * If each row is a task of its own although no column says so, returns the table with a column that tells them apart.
 * `marked` are the columns of the mark, the answer and the key, each of which may be `ABSENT`.
 */
export function numberTasks(
  finder: ColumnFinder,
  design: Design,
  marked: readonly number[],
): CellTable | undefined {
  const { task, group, repeat } = design;
  if (repeat.length > 0) return undefined;
  const isEachRowATask =
    task.length > 0 ? doubtSharedTexts(finder, design) : doubtBareRows(finder, design, marked);
  if (!isEachRowATask) return undefined;
  // The rows that would be pooled are numbered 1, 2, 3 and so on.
  const { codes, count } = finder.levels(...task, ...group);
  const counts = new Int32Array(count);
  const numbers = codes.map((code) => ++counts[code]);
  return withColumn(finder.table, ADDED.occurrence, (row) => String(numbers[row]));
}

/** Records the doubts about pooled rows. `taken` are the columns of the mark, answer, key, tokens and cost. */
export function doubtPooling(finder: ColumnFinder, design: Design, taken: readonly number[]): void {
  const { task, group } = design;
  if (task.length === 0 || finder.tellsRowsApart(...task, ...group)) return;
  doubtDividingColumns(finder, design, taken);
  doubtKindsOfTask(finder, design);
}

/** Asks whether a column tells systems apart, unless the user has chosen the columns that do. */
export function askForSystems(finder: ColumnFinder, { group }: Design): Doubt | undefined {
  const { unclear, chosen } = finder;
  if (unclear.length === 0 || chosen.group !== undefined) return undefined;
  const [apart, pooled] = [finder.name(...group, ...unclear), finder.name(...group)];
  const reason = `the attempts differ in ${listSome(unclear.map((column) => finder.quoted(column)))}, and may be of different systems; choose ${quote(apart)} to keep them apart, or ${quote(pooled)} if they are repeats`;
  const singly = unclear.map((column) => finder.name(...group, column));
  return { role: 'group', reason, alternatives: [apart, ...singly, pooled] };
}
