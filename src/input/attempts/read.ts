/** Turns a table of an evaluation's results into attempts, and reports every guess and every row that it leaves out. */
import { columnKey, type TextRow } from '../delimited.ts';
import { detectDecimalMark, isMissing, isNumeric, parseNumber } from '../numbers.ts';
import { countOf, createReport, type ImportReport, listSome, quote, reportSkipped } from '../report.ts';
import { type CellTable, cellsOf } from '../tables/cells.ts';
import { parseQuantity } from '../tables/quantity.ts';
import { ColumnFinder, chooseAnswer, chooseMarking, type Doubt, type Marking } from './columns.ts';
import { withOptionKeys, withTestMarks } from './derived.ts';
import { type Design, findDesign } from './design.ts';
import { isBalanced } from './levels.ts';
import {
  createGrader,
  findStatedAnswer,
  isCutOff,
  isErrorMark,
  isNoAnswerMarker,
  isUnmarked,
  listFailureKinds,
  normalizeAnswer,
  profileMarks,
} from './marks.ts';
import {
  ADDED,
  ATTEMPT_ROLES,
  type AttemptColumns,
  type AttemptRole,
  findCandidates,
  isAverageName,
  isCrashName,
  isErrorName,
  isRepeatName,
  TASK_NAMES,
} from './names.ts';
import { doubtPooling, numberTasks } from './pooled.ts';
import { dropLaterRounds, dropReruns, dropRetries } from './repeats.ts';
import { expandAttempts } from './reshape.ts';

/** A table under unknown names is taken for an evaluation only within these limits. */
const UNNAMED = { minTasks: 8, minAttempts: 3, maxColumns: 15 };
const MAX_FRACTION_SHARE = 0.8;
/** The value of one unit in dollars. */
const DOLLARS = new Map([
  ['', 1],
  ['$', 1],
  ['usd', 1],
  ['dollars', 1],
  ['cents', 0.01],
]);

/** One attempt at a task. */
export interface Attempt {
  task: string;
  correct: boolean;
  /** An attempt without an answer casts no vote. */
  answer?: string;
  model?: string;
  tokens?: number;
  /** In dollars. */
  cost?: number;
}

export interface AttemptSet {
  attempts: Attempt[];
  /** The names of the columns that were used. */
  columns: AttemptColumns;
  warnings: string[];
  doubts?: Doubt[];
}

/** A table with one row per attempt, and the roles of its columns. */
export interface AttemptLayout {
  table: CellTable;
  /** The positions of the columns by role. -1 or an empty list means that the table has none. */
  at: Marking & Design & { tokens: number; cost: number };
  columns: AttemptColumns;
  doubts: Doubt[];
  /** The user did not choose the column of marks. */
  isGuessed: boolean;
}

/**
 * Reshapes a table to one row per attempt and gives its columns their roles. Throws a RangeError if a chosen column
 * does not exist.
 */
export function findLayout(written: CellTable, chosen: AttemptColumns = {}): AttemptLayout {
  const expanded = withOptionKeys(withTestMarks(expandAttempts(written, chosen), chosen), chosen);
  const report = createReport();
  const rows = dropLaterRounds(expanded, report);
  const table = { ...expanded, rows, warnings: [...expanded.warnings, ...report.warnings] };
  const finder = new ColumnFinder(table, chosen);
  const marking = chooseMarking(finder);
  const marked = [marking.correct, marking.answer, marking.key];
  const design = findDesign(finder, marked);
  const numbered = chosen.task === undefined ? numberTasks(finder, design, marked) : undefined;
  if (numbered) {
    // Each row is a task of its own: start again with the added column, and keep the doubt that explains it.
    const task = [...design.task.map((column) => finder.name(column)), ADDED.occurrence].join();
    const layout = findLayout(numbered, { ...chosen, task });
    return { ...layout, doubts: [...finder.doubts.slice(-1), ...layout.doubts] };
  }
  const [tokens, cost] = (['tokens', 'cost'] as const).map(
    (role) => (finder.given(role) ?? finder.candidates(role)).at(0) ?? -1,
  );
  const identity = [...design.task, ...design.group];
  const answer =
    marking.key >= 0
      ? marking.answer
      : chooseAnswer(finder, marking.correct, finder.levels(...identity), [
          ...identity,
          marking.correct,
          tokens,
          cost,
        ]);
  doubtPooling(finder, design, [marking.correct, marking.key, answer, tokens, cost]);
  const at = { ...marking, ...design, answer, tokens, cost };
  const columns = Object.fromEntries(
    ATTEMPT_ROLES.flatMap((role) => {
      const own = [at[role]].flat().filter((column) => column >= 0);
      return own.length > 0 ? [[role, finder.name(...own)]] : [];
    }),
  );
  return { table, at, columns, doubts: finder.doubts, isGuessed: chosen.correct === undefined };
}

/** Whether one column marks every row right or wrong, and another repeats each of its ids equally often. */
function isShapedLikeAttempts(table: CellTable): boolean {
  const { names, rows } = table;
  if (names.length > UNNAMED.maxColumns) return false;
  const finder = new ColumnFinder(table, {});
  const isMarks = (_: string, column: number): boolean =>
    finder.levels(column).count === 2 && profileMarks(cellsOf(table, column)).isBinary;
  const isTasks = (name: string, column: number): boolean =>
    // Repeated numbers are more often sizes or nodes.
    (TASK_NAMES.includes(columnKey(name)) || Number.isNaN(Number(rows[0]?.cells[column]))) &&
    finder.levels(column).count >= UNNAMED.minTasks &&
    isBalanced(finder.levels(column), UNNAMED.minAttempts);
  return names.some(isMarks) && names.some(isTasks);
}

/** Whether a table names tasks and marks each row right or wrong. With ids of traces or sizes, it is another kind. */
export function holdsAttempts(written: CellTable): boolean {
  if (
    written.names.some((name) => /^(?:traceid|(?:n|num)?(?:agents|workers|threads))$/.test(columnKey(name)))
  )
    return false;
  const { table, at } = findLayout(written);
  const namesTask = findCandidates(table.names, 'task').length > 0;
  if (!namesTask || (at.correct < 0 && at.key < 0)) return isShapedLikeAttempts(table);
  const isTask =
    table.rows.length > written.rows.length ||
    table.names.some(
      (name) =>
        isRepeatName(name) ||
        name === ADDED.entry ||
        TASK_NAMES.includes(columnKey(name.split('.').at(-1) ?? '')),
    );
  if (at.key >= 0) return isTask;
  const cells = cellsOf(table, at.correct);
  const marked = cells.map(createGrader(cells)).filter((grade) => grade === 0 || grade === 1);
  return isTask && 2 * marked.length > cells.length;
}

/** Returns a function that reads a row's tokens, or its cost in dollars. */
function createAmountReader({ table, at }: AttemptLayout, role: 'tokens' | 'cost', report: ImportReport) {
  const quantitiesOf = (column: number) =>
    new Map([...new Set(cellsOf(table, column))].map((cell) => [cell, parseQuantity(cell)]));
  const digits = [at.tokens, at.cost].map((column) => ({
    cells: [...quantitiesOf(column).values()].map((one) => one?.digits ?? ''),
  }));
  const decimalMark = table.delimiter === undefined ? '.' : detectDecimalMark(digits, table.delimiter);
  const amounts = new Map<string, number>();
  const unreadable: string[] = [];
  for (const [cell, quantity] of quantitiesOf(at[role])) {
    const { digits: written = '', scale = 1, unit = '' } = quantity ?? {};
    // Tokens are whole numbers, so a point or comma before three digits separates thousands.
    const isGrouped =
      role === 'tokens' &&
      scale === 1 &&
      table.delimiter !== undefined &&
      /^[1-9]\d{0,2}[.,]\d{3}$/.test(written);
    const number = isGrouped
      ? Number(written.replace(/[.,]/, ''))
      : parseNumber(written, decimalMark === 'unknown' ? '.' : decimalMark);
    const amount = number * scale * (role === 'cost' ? (DOLLARS.get(unit.toLowerCase()) ?? Number.NaN) : 1);
    if (amount >= 0) amounts.set(cell, amount);
    else if (!isUnmarked(cell)) unreadable.push(cell);
  }
  if (unreadable.length > 0)
    report.warnings.push(
      `Left out cells of ${quote(table.names[at[role]])} such as ${quote(unreadable[0])}; expected ${role === 'cost' ? 'dollars' : 'a number'}.`,
    );
  return ({ cells }: TextRow): number | undefined => amounts.get(cells[at[role]]);
}

/** Returns a function that gives a row's grade, or undefined if it has none. */
function createRowGrader({ table, at }: AttemptLayout): (row: TextRow) => number | undefined {
  if (at.key >= 0)
    return ({ cells }) =>
      isMissing(cells[at.key] ?? '')
        ? undefined
        : Number(normalizeAnswer(cells[at.answer] ?? '') === normalizeAnswer(cells[at.key]));
  const gradeOf = createGrader(cellsOf(table, at.correct));
  const crashes = [...table.names.keys()].filter((column) => isCrashName(table.names[column]));
  return ({ line, cells }) => {
    const mark = cells[at.correct] ?? '';
    if (isUnmarked(mark)) return crashes.some((column) => cells[column]) ? 0 : undefined;
    if (Number.isNaN(gradeOf(mark)))
      throw new RangeError(
        `line ${line}, column ${quote(table.names[at.correct])}: ${quote(mark)}; expected 1 or 0, true or false, or pass or fail`,
      );
    return gradeOf(mark);
  };
}

/** "small, temperature = 0.7". A number alone would not say what it is. */
function nameModel({ table, at }: AttemptLayout, { cells }: TextRow): string | undefined {
  const parts = at.group.flatMap((column, i) => {
    const cell = cells[column] ?? '';
    if (isMissing(cell)) return [];
    const isPlain =
      (isNumeric(cell) || /^(?:true|false)$/i.test(cell)) && (i > 0 || !/model/i.test(table.names[column]));
    return isPlain ? `${table.names[column]} = ${cell}` : cell;
  });
  return parts.join(', ') || undefined;
}

/** An answer that is compared with a key is normalized, and counts as missing if the reply was cut off. */
function readAnswer(cell: string, hasKey: boolean): string | undefined {
  if (isMissing(cell)) return undefined;
  if (!hasKey) return cell;
  return isCutOff(cell) ? undefined : normalizeAnswer(cell);
}

function describeErrors({ table, at }: AttemptLayout, wrong: readonly TextRow[]): string[] {
  const columns = [...table.names.keys()].filter((column) => isErrorName(table.names[column]));
  const hasError = ({ cells }: TextRow): boolean =>
    isErrorMark(cells[at.correct] ?? '') ||
    columns.some((column) => !isUnmarked(cells[column] ?? '') && !/^(?:unset|false|0)$/i.test(cells[column]));
  return describeCountedErrors(wrong.filter(hasError).length);
}

function describeStatedAnswers(replies: readonly string[]): string[] {
  const count = replies.filter(findStatedAnswer).length;
  const text = `In ${count} of ${replies.length} replies, only the last stated answer was compared, as in \\boxed{18} or “The answer is 18”.`;
  const cutOff = replies.filter(isCutOff).length;
  const others =
    cutOff > 0 ? [`Replies that stop without a final answer, which count as wrong: ${cutOff}.`] : [];
  return count > 0 ? [text, ...others] : [];
}

function describeFailureKinds({ table, at }: AttemptLayout): string[] {
  const kinds = listFailureKinds(cellsOf(table, at.correct)).map(quote);
  return kinds.length > 0 ? [`Marks that were read as wrong: ${kinds.join(', ')}.`] : [];
}

/** A marker such as "None" casts no vote, unless it is also a correct answer. */
function dropNoAnswerMarkers(attempts: readonly Attempt[], report: ImportReport): void {
  const right = new Set(attempts.flatMap(({ correct, answer }) => (correct ? [answer] : [])));
  const marked = attempts.filter(
    ({ answer }) => answer !== undefined && !right.has(answer) && isNoAnswerMarker(answer),
  );
  if (marked.length === 0) return;
  const markers = listSome([...new Set(marked.map(({ answer }) => quote(answer ?? '')))], 3);
  report.warnings.push(
    `${markers} in ${countOf(marked.length, 'attempts')} was read as no answer, which casts no vote.`,
  );
  for (const attempt of marked) attempt.answer = undefined;
}

/** A summary of an evaluation has a row for each benchmark or model, and would pass for attempts that all failed. */
function refuseAverages(name: string, grades: readonly number[]): void {
  const fractions = grades.filter((grade) => grade > 0 && grade < 1);
  if (isAverageName(name) && fractions.length > MAX_FRACTION_SHARE * grades.length)
    throw new RangeError(
      `correct: ${quote(name)} holds averages such as ${fractions[0]}; expected a file with a mark for each attempt`,
    );
}

/** Throws a RangeError if the table has no column of tasks or of results, or a result cannot be read. */
export function readLayout(layout: AttemptLayout): AttemptSet {
  const { table, at, columns, doubts } = layout;
  const refuse = (role: AttemptRole, purpose: string): never => {
    throw new RangeError(
      `${role}: found no column that ${purpose}; choose one of ${listSome(table.names.map(quote), 20)}`,
    );
  };
  if (at.task.length === 0) refuse('task', 'names the task');
  if (at.correct < 0 && at.key < 0)
    refuse('correct', 'says whether an attempt was correct, and no answer and key to compare');
  const report = createReport();
  const gradeOf = createRowGrader(layout);
  const isComplete = (row: TextRow): boolean => Boolean(row.cells[at.task[0]]) && gradeOf(row) !== undefined;
  reportSkipped(
    report,
    table.rows.filter((row) => !isComplete(row)),
    'without a task or a result',
  );
  const rows = dropReruns({ ...table, rows: table.rows.filter(isComplete) }, at, report);
  const grades = rows.map((row) => gradeOf(row) ?? 0);
  if (layout.isGuessed) refuseAverages(columns.correct ?? '', grades);
  const [tokensOf, costOf] = (['tokens', 'cost'] as const).map((role) =>
    createAmountReader(layout, role, report),
  );
  const all = rows.map(
    (row, i): Attempt => ({
      task: at.task.map((column) => row.cells[column]).join(' '),
      correct: grades[i] === 1,
      answer: readAnswer(row.cells[at.answer] ?? '', at.key >= 0),
      model: nameModel(layout, row),
      tokens: tokensOf(row),
      cost: costOf(row),
    }),
  );
  dropNoAnswerMarkers(all, report);
  const attempts = dropRetries(all, report);
  const comparison =
    at.key >= 0
      ? [
          `An attempt counts as correct if ${quote(columns.answer ?? '')} equals ${quote(columns.key ?? '')}, apart from case, spacing, quotes and the form of a number.`,
        ]
      : [];
  const warnings = [
    ...comparison,
    ...(at.key >= 0 ? describeStatedAnswers(rows.map(({ cells }) => cells[at.answer] ?? '')) : []),
    ...describeFailureKinds(layout),
    ...table.warnings,
    ...report.warnings,
    ...describeErrors(
      layout,
      rows.filter((_, i) => grades[i] === 0),
    ),
    ...describePartialCredit(grades.filter((grade) => grade > 0 && grade < 1).length),
  ];
  return { attempts, columns, warnings, doubts };
}

export const readAttempts = (table: CellTable, chosen?: AttemptColumns): AttemptSet =>
  readLayout(findLayout(table, chosen));

export const describePartialCredit = (count: number): string[] =>
  count > 0 ? [`Attempts with partial credit, which count as wrong: ${count}.`] : [];

export const describeCountedErrors = (count: number): string[] =>
  count > 0
    ? [`Attempts that are marked with an error or ran out of time, which count as wrong: ${count}.`]
    : [];
