/**
 * Finds the columns of a table of attempts that identify the task and the system (a model with its settings), so that
 * only true repeats are pooled. `findDesign`, at the end, runs the steps.
 * A column's levels are its distinct values, and `divides(a, b)` says that `a` varies among rows with the same `b`.
 * Columns are given by position, and `taken` lists those that already have another role.
 */

import { columnKey } from '../delimited.ts';
import { isNumeric } from '../numbers.ts';
import { quote } from '../report.ts';
import { cellsOf } from '../tables/cells.ts';
import type { ColumnFinder } from './columns.ts';
import { combine, countRows, divides, isBalanced, type Levels } from './levels.ts';
import { profileMarks } from './marks.ts';
import {
  ADDED,
  isCollectionName,
  isErrorName,
  isMeasurementName,
  isQuestionName,
  isRepeatName,
  isReplyName,
  isSettingName,
  isTaskTextName,
  isVagueKeyName,
  maskRunNumbers,
  namesModels,
  suitsRole,
  wordsOf,
} from './names.ts';

/** Positions of columns. */
export interface Design {
  task: number[];
  /** They identify the system. */
  group: number[];
  /** They number the attempts at a task. */
  repeat: number[];
}

const MAX_SETTING_LEVELS = 100;
/** A column under an unknown name is a setting if each of its values was tried on this share of the tasks. */
const MIN_CROSSED_SHARE = 0.9;
const MIN_CROSSED_TASKS = 3;

const isDebate = (names: readonly string[]): boolean =>
  ['agent', 'round'].every((key) => names.map(columnKey).includes(key));

function findRepeatColumns(finder: ColumnFinder): number[] {
  const { names } = finder.table;
  return [...names.keys()].filter(
    (column) =>
      names[column] === ADDED.file ||
      (isDebate(names) && columnKey(names[column]) === 'agent') ||
      (isRepeatName(names[column]) && !isReplyName(names[column])),
  );
}

/** The first column that is named like a model's, or else one that holds the names of models. */
function findModelColumn(finder: ColumnFinder, taken: readonly number[]): number[] {
  const { table } = finder;
  const holdsModels = (column: number): boolean =>
    !/judge|grader|file|path|id$/i.test(table.names[column]) &&
    !isRepeatName(table.names[column]) &&
    !isOutcomeName(table.names[column]) &&
    !(finder.levels(column).count > 1 && countsRuns(finder, column)) &&
    finder.levels(column).count <= Math.min(MAX_SETTING_LEVELS, table.rows.length / 2) &&
    namesModels([...new Set(cellsOf(table, column))]);
  const isFree = (column: number): boolean => !taken.includes(column);
  const column =
    finder.candidates('group').find(isFree) ?? [...table.names.keys()].filter(isFree).find(holdsModels);
  return column === undefined ? [] : [column];
}

/**
 * Returns the `models` columns, or none if their value only changes with the task: systems are compared on the same
 * tasks, so such names are a detail of one system.
 */
function checkOverlap(finder: ColumnFinder, models: readonly number[], task: readonly number[]): number[] {
  const [systems, tasks] = [finder.levels(...models), finder.levels(...task)];
  if (task.length === 0 || systems.count < 2) return [...models];
  const name = quote(finder.name(...models));
  // A "model" deep inside a row is that of one of its steps.
  const isNamed = finder.candidates('group').includes(models[0]) && name.split('.').length <= 2;
  const overlaps = divides(systems, tasks);
  if (!overlaps && !isNamed) {
    finder.doubt('group', `${name} changes with the task, so all rows were read as one system.`, [models]);
    return [];
  }
  const isPatchy = combine(tasks, systems).count < MIN_CROSSED_SHARE * tasks.count * systems.count;
  if (!overlaps || (isPatchy && !isNamed))
    finder.doubt('group', `Rows were split by ${name}, but its values were not tried on the same tasks.`, [
      [],
    ]);
  return [...models];
}

/** Without a usual name, the task is an id such as "financebench_id", or a text that tells the rows of a run apart. */
function findUnnamedTask(finder: ColumnFinder, models: readonly number[], taken: readonly number[]): number {
  const { names, rows } = finder.table;
  const free = listUndescribed(finder, [...taken, ...models]);
  const ids = free.filter((column) => /^(?:id|idx|index|uid)$/.test(wordsOf(names[column]).at(-1) ?? ''));
  const runs = [
    ...models,
    ...findRepeatColumns(finder),
    ...[...names.keys()].filter((column) => isSettingName(names[column])),
  ];
  const texts = free.filter(
    (column) =>
      taken.some((one) => one >= 0) &&
      !isNumeric(rows[0].cells[column] ?? '') &&
      finder.levels(column, ...runs).count === rows.length,
  );
  const [first = -1, ...others] = ids.length > 0 ? ids : texts;
  if (first >= 0)
    finder.doubts.push({
      role: 'task',
      reason: `No column has the usual name of a task, so ${quote(finder.name(first))} was read as one.`,
      alternatives: others.map((column) => finder.name(column)),
    });
  return first;
}

/** The columns that vary, and whose names do not say that they hold a run, a setting or a result. */
export function listUndescribed(finder: ColumnFinder, taken: readonly number[]): number[] {
  const { names } = finder.table;
  const describes = (name: string): boolean =>
    [isRepeatName, isSettingName, isReplyName, isOutcomeName].some((suits) => suits(name)) ||
    (isMeasurementName(name) && !/id$/i.test(name));
  return [...names.keys()].filter(
    (column) => !taken.includes(column) && !describes(names[column]) && finder.levels(column).count > 1,
  );
}

/** A few tasks may share a text, as "What does the picture show?". An id that never repeats then tells them apart. */
function findIdOfText(finder: ColumnFinder, text: number, models: readonly number[]): number | undefined {
  const { names, rows } = finder.table;
  const counts = countRows(finder.levels(text, ...models));
  const isSeldomShared =
    counts.length < rows.length && 2 * counts.filter((n) => n === 1).length > counts.length;
  if (!isTaskTextName(names[text]) || !isSeldomShared) return undefined;
  const id = finder
    .candidates('task')
    .find(
      (column) => !isTaskTextName(names[column]) && finder.levels(column, ...models).count === rows.length,
    );
  if (id !== undefined)
    finder.doubt(
      'task',
      `${quote(finder.name(id))} was read as the task, although a few rows share their ${quote(finder.name(text))}.`,
      [[text]],
    );
  return id;
}

/** The first column by name, unless it names a whole collection of tasks or each row. */
function chooseTask(finder: ColumnFinder, models: readonly number[], taken: readonly number[]): number {
  const { names, rows } = finder.table;
  const free = finder.candidates('task').filter((column) => ![...taken, ...models].includes(column));
  if (free.length === 0) return findUnnamedTask(finder, models, taken);
  // Keys of a JSON object such as "run1" name runs, not tasks.
  const holdsRunKeys = (column: number): boolean =>
    names[column].startsWith(ADDED.entry) && isRepeatName(rows[0].cells[column].replace(/\d/g, ''));
  const named = free.every(holdsRunKeys) ? free : free.filter((column) => !holdsRunKeys(column));
  // A column "task" with one value names the benchmark.
  const varying = named.filter((column) => finder.levels(column).count > 1);
  const [first = named.at(0) ?? -1, ...others] = varying;
  if (others.length === 0) return first;
  const neverRepeats = finder.levels(first, ...models).count === rows.length;
  return neverRepeats
    ? preferRepeatedText(finder, models, first, others)
    : preferFinerTask(finder, models, first, others);
}

/** `first` differs in every row of a system, so it may number the rows. A task's text that repeats evenly is better. */
function preferRepeatedText(
  finder: ColumnFinder,
  models: readonly number[],
  first: number,
  others: readonly number[],
): number {
  const name = quote(finder.name(first));
  const repeated = others.filter((column) => isBalanced(finder.levels(column, ...models), 2));
  const text = repeated.find((column) => isTaskTextName(finder.table.names[column]));
  if (text === undefined) {
    finder.doubt(
      'task',
      `${name} was read as the task, and never repeats.`,
      repeated.map((column) => [column]),
    );
    return first;
  }
  finder.doubt(
    'task',
    `${quote(finder.name(text))} was read as the task, because ${name} differs in every row.`,
    [[first]],
  );
  return text;
}

/** Whether `column` may tell apart the tasks within each value of `collection`. */
function namesTasksWithin(
  finder: ColumnFinder,
  models: readonly number[],
  collection: number,
  column: number,
): boolean {
  const { names, rows } = finder.table;
  const collections = finder.levels(collection).count;
  if (finder.levels(column).count <= collections) return false;
  const isRepeated = finder.levels(column, collection, ...models).count < rows.length;
  if (isRepeated) return true;
  const hasFewCollections = rows.length > 4 * collections * collections;
  return hasFewCollections && !isRepeatName(names[column]) && !/\d/.test(rows[0].cells[collection]);
}

/** `first` repeats, so it may name a collection of tasks that one of the `others` tells apart. */
function preferFinerTask(
  finder: ColumnFinder,
  models: readonly number[],
  first: number,
  others: readonly number[],
): number {
  const { names, rows } = finder.table;
  const tasks = finder.levels(first, ...models);
  const name = quote(finder.name(first));
  const finer = others.filter(
    (column) => divides(finder.levels(column), tasks) && !isSettingName(names[column]),
  );
  const repeats = findRepeatColumns(finder).filter((column) => !finer.includes(column));
  const isNumbered = repeats.length > 0 && finder.levels(first, ...models, ...repeats).count === rows.length;
  if (isNumbered || finer.length === 0) return first;
  const id = findIdOfText(finder, first, models);
  if (id !== undefined) return id;
  const mayBeCollection =
    isCollectionName(names[first]) || names[first] === ADDED.entry || /^(?:prompt|test)/i.test(names[first]);
  const inner = finer.find((column) => namesTasksWithin(finder, models, first, column));
  if (mayBeCollection && inner !== undefined) {
    const innerId = findIdOfText(finder, inner, models);
    if (innerId !== undefined) return innerId;
    finder.doubt(
      'task',
      `${quote(finder.name(inner))} was read as the task, and ${name} as a kind of task.`,
      [[first]],
    );
    return inner;
  }
  const plausible = finer.filter(
    (column) => mayBeCollection || finder.levels(column, first, ...models).count < rows.length,
  );
  finder.doubt(
    'task',
    `${name} was read as the task, but other columns tell its rows apart.`,
    plausible
      .filter((column) => !isRepeatName(names[column]) || tasks.count < finder.levels(column).count)
      .map((column) => [column]),
  );
  return first;
}

/** Whether a column only identifies runs: by a counter, a UUID or a date. */
function countsRuns(finder: ColumnFinder, column: number): boolean {
  const values = [...new Set(cellsOf(finder.table, column))];
  return (
    new Set(maskRunNumbers(values)).size === 1 ||
    values.every((value) => /^[\da-f]{8}-[\da-f-]{27}$/i.test(value)) ||
    /date|time|created|^job|^batch/i.test(finder.table.names[column])
  );
}

/**
 * Whether nearly every task was attempted under every value, and the number of attempts depends only on the value or
 * only on the task. A setting is that regular, and an outcome is not.
 */
function isCrossed(values: Levels, tasks: Levels): boolean {
  const cells = combine(tasks, values);
  if (tasks.count < MIN_CROSSED_TASKS || cells.count < MIN_CROSSED_SHARE * tasks.count * values.count)
    return false;
  const rows = countRows(cells);
  return [values, tasks].some(({ codes }) => {
    const usual = new Map<number, number>();
    const alike = cells.codes.filter((cell, row) => {
      if (!usual.has(codes[row])) usual.set(codes[row], rows[cell]);
      return usual.get(codes[row]) === rows[cell];
    });
    return alike.length >= MIN_CROSSED_SHARE * cells.codes.length;
  });
}

/** Whether a column holds a result of an attempt, or a total of a whole run such as "n_resolved". */
export const isOutcomeName = (name: string): boolean =>
  /resolved|correct|passed|failed|accuracy|success|_ids$/i.test(name) ||
  isErrorName(name) ||
  (['correct', 'answer', 'key', 'tokens', 'cost'] as const).some((role) => suitsRole(name, role));

/** A design while its remaining columns are examined. */
interface Draft extends Design {
  finder: ColumnFinder;
  taken: readonly number[];
  /** The sets of rows that count as attempts at one task by one system. */
  pools: Levels;
}

const isUnassigned = ({ taken, task, group, repeat }: Draft, column: number): boolean =>
  ![...taken, ...task, ...group, ...repeat].includes(column);

function splitsPools(draft: Draft, column: number): boolean {
  const { finder, pools } = draft;
  const hasRepeats = pools.count < finder.table.rows.length;
  return isUnassigned(draft, column) && hasRepeats && divides(finder.levels(column), pools);
}

const hasFewLevels = (finder: ColumnFinder, column: number): boolean =>
  finder.levels(column).count <= Math.min(MAX_SETTING_LEVELS, finder.table.rows.length / 2);

function isSetting({ finder, task }: Draft, column: number): boolean {
  const name = finder.table.names[column];
  if (!isSettingName(name)) return false;
  if (!hasFewLevels(finder, column) && finder.levels(...task).count !== 1) return false;
  // The agents of one team are repeats.
  return !(/^agent/i.test(name) && countsRuns(finder, column));
}

/** Adds a column to a role, and notes the doubt. A role that the user chose keeps its columns. */
function separate(draft: Draft, role: 'task' | 'group', column: number): void {
  const { finder } = draft;
  const columns = draft[role];
  const subject = role === 'task' ? 'Tasks with the same id' : 'Attempts';
  const name = quote(finder.name(column));
  if (finder.chosen[role] === undefined) {
    finder.doubt(role, `${subject} that differ in ${name} were kept apart.`, [[...columns]]);
    columns.push(column);
  } else finder.doubt(role, `${subject} that differ in ${name} were pooled.`, [[...columns, column]]);
  draft.pools = combine(draft.pools, finder.levels(column));
}

/** Data sets may use the same ids for different tasks. */
function separateCollections(draft: Draft): void {
  const { finder, repeat } = draft;
  const { names, rows } = finder.table;
  // Where the attempts at an id are numbered without a clash, uneven values are an outcome and no data set.
  const numbers = repeat.filter((column) => names[column] !== ADDED.file && hasFewLevels(finder, column));
  const variesByChance = (column: number): boolean =>
    numbers.length > 0 &&
    combine(draft.pools, finder.levels(...numbers)).count === rows.length &&
    !isBalanced(combine(draft.pools, finder.levels(column)), 1);
  // Such as "task_id" beside a question that repeats.
  const numbersRows = (column: number): boolean =>
    finder.levels(...draft.task).count > 1 && finder.levels(column, ...draft.group).count === rows.length;
  for (const column of names.keys()) {
    if (!isCollectionName(names[column]) || !splitsPools(draft, column)) continue;
    if (!variesByChance(column) && !numbersRows(column)) separate(draft, 'task', column);
  }
}

function separateNamedSettings(draft: Draft): void {
  const { names } = draft.finder.table;
  const isSeries = (column: number): boolean => names[column] === ADDED.series;
  const seriesLast = [...names.keys()].toSorted((a, b) => Number(isSeries(a)) - Number(isSeries(b)));
  for (const column of seriesLast)
    if (splitsPools(draft, column) && isSetting(draft, column)) separate(draft, 'group', column);
}

/** A column whose values were all tried on the same tasks is a setting, or else it numbers the attempts. */
function assignCrossedColumns(draft: Draft): void {
  const { finder, task, group, repeat } = draft;
  const { names, rows } = finder.table;
  for (const column of names.keys()) {
    if (isOutcomeName(names[column]) || !splitsPools(draft, column) || !hasFewLevels(finder, column))
      continue;
    const values = finder.levels(column);
    if (!isCrossed(values, finder.levels(...task))) continue;
    const isFlag = values.count === 2 && profileMarks(cellsOf(finder.table, column)).isBinary;
    const isOnlyIndex = combine(draft.pools, values).count === rows.length;
    const isRunNumber = countsRuns(finder, column);
    if (isRunNumber && isOnlyIndex) repeat.push(column);
    else if (isRunNumber && !isFlag && repeat.length > 0) {
      finder.doubt('group', `Attempts that differ in ${quote(finder.name(column))} were pooled.`, [
        [...group, column],
      ]);
      repeat.push(column);
    } else separate(draft, 'group', column);
  }
}

function separateQuestions(draft: Draft): void {
  for (const [column, name] of draft.finder.table.names.entries())
    if (isQuestionName(name) && splitsPools(draft, column)) separate(draft, 'task', column);
}

/** Notes the settings that vary within a system but never within a task, as when each setting has its own task ids. */
function doubtPooledSettings(draft: Draft): void {
  const { finder, group } = draft;
  for (const [column, name] of finder.table.names.entries()) {
    if (!isUnassigned(draft, column) || !isSetting(draft, column) || name === ADDED.series) continue;
    if (divides(finder.levels(column), finder.levels(...group)))
      finder.doubt('group', `Tasks that differ in ${quote(finder.name(column))} were pooled.`, [
        [...group, column],
      ]);
  }
}

function doubtDifferingKeys({ finder, task, pools }: Draft): void {
  const key = finder.candidates('key').find((column) => !isVagueKeyName(finder.table.names[column]));
  if (key !== undefined && !task.includes(key) && divides(finder.levels(key), pools))
    finder.doubt(
      'task',
      `Attempts at one task differ in ${quote(finder.name(key))}, so they may be different tasks, or have their options in another order.`,
      [[...task, key]],
    );
}

/** `taken` are the columns of the mark, the answer and the key. */
export function findDesign(finder: ColumnFinder, taken: readonly number[]): Design {
  const [givenTask, givenGroup] = [finder.given('task'), finder.given('group')];
  const models = givenGroup ?? findModelColumn(finder, [...taken, ...(givenTask ?? [])]);
  const task = givenTask ?? [chooseTask(finder, models, taken)].filter((column) => column >= 0);
  const group = givenGroup ?? checkOverlap(finder, models, task);
  const repeat = findRepeatColumns(finder).filter(
    (column) => !task.includes(column) && !group.includes(column),
  );
  if (task.length === 0) return { task, group, repeat };
  // The order matters: each step adds to the three lists, and sees the pools that the earlier ones left.
  const draft = { finder, taken, task, group, repeat, pools: finder.levels(...task, ...group) };
  separateCollections(draft);
  separateNamedSettings(draft);
  assignCrossedColumns(draft);
  separateQuestions(draft);
  doubtPooledSettings(draft);
  doubtDifferingKeys(draft);
  return { task, group, repeat };
}
