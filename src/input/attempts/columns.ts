/**
 * Chooses the columns of a table of attempts that hold the mark (whether an attempt was correct), the answer and the
 * key (the right answer). Each uncertain choice is recorded as a `Doubt`, which the user can correct.
 * Columns are given by their position from 0, and -1 means none.
 */

import { greatest, mean } from 'd3';
import { columnKey, findColumn, splitColumnNames } from '../delimited.ts';
import { quote } from '../report.ts';
import { type CellTable, cellsOf } from '../tables/cells.ts';
import { combine, divides, type Levels, levelsOf } from './levels.ts';
import {
  canCompare,
  compareWithKeys,
  createGrader,
  isShortText,
  isUnmarked,
  isVerdict,
  profileMarks,
} from './marks.ts';
import {
  type AttemptColumns,
  type AttemptRole,
  findCandidates,
  isErrorName,
  isRepeatName,
  isReplyName,
  isRequestStatusName,
  NO_COLUMN,
  suitsRole,
  wordsOf,
} from './names.ts';

/** A guess about a column, and the values of its option that would change it. */
export interface Doubt {
  reason: string;
  role: AttemptRole;
  alternatives: string[];
}

/** A table whose columns are being given their roles. */
export class ColumnFinder {
  readonly doubts: Doubt[] = [];
  readonly table: CellTable;
  readonly chosen: AttemptColumns;
  private readonly known = new Map<number, Levels>();

  constructor(table: CellTable, chosen: AttemptColumns) {
    this.table = table;
    this.chosen = chosen;
  }

  /** Numbers the rows by their combination of values in these columns. Without columns, all rows get one number. */
  levels(...columns: readonly number[]): Levels {
    const [first, ...others] = (columns.length > 0 ? columns : [-1]).map((column) => {
      const levels = this.known.get(column) ?? levelsOf(cellsOf(this.table, column));
      this.known.set(column, levels);
      return levels;
    });
    return combine(first, ...others);
  }

  /** The columns that the user chose, or undefined. Throws a RangeError if one does not exist. */
  given(role: AttemptRole): number[] | undefined {
    const { names } = this.table;
    const value = this.chosen[role];
    if (value === undefined) return undefined;
    if (value === NO_COLUMN) return [];
    const isList = (role === 'task' || role === 'group') && !names.includes(value);
    return (isList ? splitColumnNames(value) : [value]).map((name) => findColumn(names, name, role));
  }

  /** The columns with a suitable name and any value. */
  candidates(role: AttemptRole): number[] {
    const { names, rows } = this.table;
    return findCandidates(names, role).filter((column) => rows.some(({ cells }) => cells[column]));
  }

  /** The columns as the user would write them in an option: "model,temperature", or "none". */
  name(...columns: readonly number[]): string {
    return columns.map((column) => this.table.names[column] || String(column + 1)).join() || NO_COLUMN;
  }

  /** Records a doubt, unless there is no alternative. Each alternative is a list of columns. */
  doubt(role: AttemptRole, reason: string, alternatives: readonly (readonly number[])[]): void {
    if (alternatives.length > 0)
      this.doubts.push({ role, reason, alternatives: alternatives.map((columns) => this.name(...columns)) });
  }
}

/** A name with one of these words may be a mark. Such a column is only tried if none has a usual name. */
const MARK_WORD =
  /^(?:correct|correctness|pass|passed|resolved|solved|verified|success|match|acc|accuracy|score|reward|grade|verdict|ok)$/;
/** As in "pass@4" or "best_score_idx", which sum up attempts or point at one. */
const NO_MARK = /[@^]|(?:idx|index|count)$/i;
/** A column is a producer's own mark if it agrees with the comparison of answers and keys in this share of the rows. */
const MIN_AGREEMENT = 0.9;

const hasMarkWord = (name: string): boolean =>
  wordsOf(name).some((word) => MARK_WORD.test(word)) && !NO_MARK.test(name) && !suitsRole(name, 'key');

/** Either the column of marks, or those of the answer and the key that are compared instead. -1 for none. */
export interface Marking {
  correct: number;
  answer: number;
  key: number;
}

/** The first pair of an answer column and a key column whose cells can be compared for equality. */
function findComparison(finder: ColumnFinder): Marking | undefined {
  const { table } = finder;
  const keys = finder.given('key') ?? finder.candidates('key');
  const answers = finder.given('answer') ?? finder.candidates('answer');
  const pairs = answers.flatMap((answer) =>
    keys.flatMap((key) => (key === answer ? [] : { correct: -1, answer, key })),
  );
  // Two columns that are equal in every row both hold the key.
  return pairs.find(
    ({ answer, key }) =>
      finder.chosen.key !== undefined ||
      (table.rows.some(({ cells }) => cells[answer] !== cells[key]) &&
        canCompare(cellsOf(table, answer), cellsOf(table, key))),
  );
}

function gradesOf(table: CellTable, column: number): number[] {
  const cells = cellsOf(table, column);
  return cells.map(createGrader(cells));
}

/** The columns that say right or wrong in most rows, whatever their names. */
function findBinaryColumns({ table }: ColumnFinder): number[] {
  return [...table.names.keys()].filter((column) => {
    const { isBinary, isAlwaysRight, filled } = profileMarks(cellsOf(table, column));
    const isStatus = isAlwaysRight && isRequestStatusName(wordsOf(table.names[column]).at(-1) ?? '');
    return isBinary && !isStatus && 2 * filled > table.rows.length && !isErrorName(table.names[column]);
  });
}

/** Of these columns, the one whose marks agree best with comparing each answer with its key. */
function findAgreeing(finder: ColumnFinder, columns: readonly number[], { answer, key }: Marking) {
  const { table } = finder;
  const matchesKey = compareWithKeys(cellsOf(table, answer), cellsOf(table, key));
  const tasks = finder.levels(...finder.candidates('task').slice(0, 1));
  const variesInTask = (grades: readonly number[]): boolean => divides(levelsOf(grades), tasks);
  const rated = columns.flatMap((column) => {
    const grades = gradesOf(table, column);
    const agreement = mean(grades, (grade, row) => Number(grade === matchesKey[row])) ?? 0;
    // The mark of a task's vote is the same for all of its attempts.
    const varies =
      grades.includes(0) && grades.includes(1) && (variesInTask(grades) || !variesInTask(matchesKey));
    return varies && column !== answer && column !== key && agreement >= MIN_AGREEMENT
      ? { column, agreement }
      : [];
  });
  return greatest(rated, ({ agreement }) => agreement)?.column;
}

/**
 * Finds a column of marks with an unusual name: by its agreement with the keys if there are any, or else by cells
 * such as "correct" and "wrong", or by a word in its name.
 */
function findUnnamedMark(finder: ColumnFinder, comparison?: Marking): number | undefined {
  const { table } = finder;
  const binary = findBinaryColumns(finder).filter(
    (column) => column !== comparison?.answer && column !== comparison?.key,
  );
  const column = comparison
    ? findAgreeing(finder, binary, comparison)
    : (binary.find((one) => 2 * cellsOf(table, one).filter(isVerdict).length > table.rows.length) ??
      binary.find((one) => hasMarkWord(table.names[one]) && /correct/i.test(table.names[one])) ??
      binary.find((one) => hasMarkWord(table.names[one])));
  if (column === undefined) return undefined;
  finder.doubts.push({
    role: 'correct',
    reason: `No column has the usual name of a mark, so ${quote(finder.name(column))} was read as one.`,
    alternatives: [
      ...findRivalMarks(finder, column).map((rival) => finder.name(rival)),
      ...(comparison ? [NO_COLUMN] : []),
    ],
  });
  return column;
}

/** The other columns of marks that disagree with this one. */
function findRivalMarks({ table }: ColumnFinder, column: number): number[] {
  const grades = gradesOf(table, column);
  const named = findCandidates(table.names, 'correct');
  return [...table.names.keys()].filter((other) => {
    const name = table.names[other];
    if (other === column || NO_MARK.test(name) || !(named.includes(other) || hasMarkWord(name))) return false;
    const { isBinary, isAlwaysRight } = profileMarks(cellsOf(table, other));
    if (!isBinary || (isAlwaysRight && isRequestStatusName(name))) return false;
    return gradesOf(table, other).some((grade, row) => grade >= 0 && grade !== grades[row]);
  });
}

/** A mark of one part of a reply, such as "citation.exact_match", gives way to a rival that agrees with the keys. */
function preferAgreeing(finder: ColumnFinder, column: number): number {
  if (!finder.table.names[column].includes('.')) return column;
  const rivals = findRivalMarks(finder, column);
  const comparison = rivals.length > 0 ? findComparison(finder) : undefined;
  if (!comparison || findAgreeing(finder, [column], comparison) !== undefined) return column;
  return findAgreeing(finder, rivals, comparison) ?? column;
}

/** Whether a column such as "status" never says that an attempt was wrong, and so may only describe the request. */
const isRequestStatus = (table: CellTable, column: number, isAlwaysRight: boolean): boolean =>
  isRequestStatusName(table.names[column]) &&
  (isAlwaysRight ||
    !table.rows.some(({ cells }) => /^(?:false|fail|0|no|incorrect|wrong|un)/i.test(cells[column] ?? '')));

/**
 * Decides how attempts are graded. In order of preference: the user's choice, a column named like a mark, a column
 * that behaves like one, and a comparison of answers with keys.
 */
export function chooseMarking(finder: ColumnFinder): Marking {
  const { table } = finder;
  const byColumn = (correct = -1): Marking => ({ correct, answer: -1, key: -1 });
  const given = finder.given('correct');
  if (given?.length) return byColumn(given[0]);
  if (given || finder.given('key')?.length) return findComparison(finder) ?? byColumn();
  const named = finder
    .candidates('correct')
    .map((column) => ({ column, ...profileMarks(cellsOf(table, column)) }));
  const fullest = Math.max(0, ...named.map(({ isMarks, filled }) => (isMarks ? filled : 0)));
  const isStatus = ({ column, isAlwaysRight }: (typeof named)[number]): boolean =>
    isRequestStatus(table, column, isAlwaysRight);
  const marks = named.filter(({ isMarks }) => isMarks);
  const usable = marks.filter((one) => !isStatus(one) && 2 * one.filled > fullest);
  const best = usable.find(({ isBinary }) => isBinary) ?? usable.at(0);
  const comparison = best?.isBinary ? undefined : findComparison(finder);
  const unnamed = best ? undefined : findUnnamedMark(finder, comparison);
  if (unnamed !== undefined) return byColumn(unnamed);
  if (comparison && !best) return comparison;
  // A column that is named like a mark and holds something else is refused with its first such cell.
  const first = best ?? marks.find((one) => !isStatus(one)) ?? marks.at(0) ?? named.at(0);
  if (!first) return byColumn();
  const column = preferAgreeing(finder, first.column);
  const name = quote(finder.name(column));
  const rivals = findRivalMarks(finder, column);
  finder.doubt(
    'correct',
    `${name} was read as the mark, but other columns mark the attempts differently.`,
    rivals.map((rival) => [rival]),
  );
  if (comparison)
    finder.doubt('key', `${name} gives partial credit. Answers can be compared with a key instead.`, [
      [comparison.key],
    ]);
  if (
    rivals.length === 0 &&
    table.rows.length > 1 &&
    marks.some((one) => one.column === column && isStatus(one))
  )
    finder.doubts.push({
      role: 'correct',
      reason: `${name} marks no attempt wrong, so it may only say that the request worked.`,
      alternatives: [],
    });
  return byColumn(column);
}

/** Whether, within each task, the correct attempts agree and no value is both right and wrong. */
function behavesLikeAnswers(finder: ColumnFinder, column: number, tasks: Levels, marks: Levels): boolean {
  const values = finder.levels(column);
  const pairs = combine(tasks, values);
  const { rows } = finder.table;
  if (values.count < 3 || pairs.count > 0.8 * rows.length || divides(marks, pairs)) return false;
  const outcomes = combine(tasks, marks);
  if (outcomes.count === tasks.count) return false;
  const rightAnswers = new Set(pairs.codes.filter((_, row) => marks.codes[row] === 1));
  const solved = new Set(tasks.codes.filter((_, row) => marks.codes[row] === 1));
  const acrossTasks = new Set(values.codes.filter((_, row) => marks.codes[row] === 1));
  return rightAnswers.size === solved.size && acrossTasks.size > 1;
}

/**
 * Whether a column named just "answer" holds the key: it is the same in all attempts at a task. It may still be the
 * answer if no task has mixed marks and another column holds a different key.
 */
function holdsKey(finder: ColumnFinder, column: number, tasks: Levels, marks: Levels): boolean {
  const { table } = finder;
  const isRepeated = tasks.count < table.rows.length;
  const isNamedAnswer = columnKey(table.names[column].split('.').at(-1) ?? '') === 'answer';
  if (!isRepeated || !isNamedAnswer || divides(finder.levels(column), tasks)) return false;
  const holdsOtherKey = (key: number): boolean =>
    key !== column &&
    cellsOf(table, key).some((cell, row) => !isUnmarked(cell) && cell !== table.rows[row].cells[column]);
  return divides(marks, tasks) || !finder.candidates('key').some(holdsOtherKey);
}

/** Chooses the column of answers beside the marks in `correct`. `tasks` numbers the rows by model and task. */
export function chooseAnswer(
  finder: ColumnFinder,
  correct: number,
  tasks: Levels,
  taken: readonly number[],
): number {
  const { table } = finder;
  const given = finder.given('answer');
  if (given) return given.at(0) ?? -1;
  const marks = {
    codes: Int32Array.from(gradesOf(table, correct), (grade) => Number(grade === 1)),
    count: 2,
  };
  const named = finder.candidates('answer').filter((column) => !taken.includes(column));
  const varies = (column: number): boolean => divides(finder.levels(column), tasks);
  const isKey = (column: number): boolean => holdsKey(finder, column, tasks, marks);
  const key = named.find(isKey);
  const usable = named.filter((column) => !isKey(column));
  const best = usable.find(
    (column) => key === undefined || !isReplyName(table.names[column]) || isShortText(cellsOf(table, column)),
  );
  const others = [...table.names.keys()].filter(
    (column) =>
      column !== best &&
      !taken.includes(column) &&
      !isRepeatName(table.names[column]) &&
      behavesLikeAnswers(finder, column, tasks, marks),
  );
  if (best !== undefined) {
    const differs = (column: number): boolean =>
      table.rows.some((row) => row.cells[column] !== row.cells[best]);
    const rivals = [...new Set([...usable, ...others])].filter(
      (column) =>
        differs(column) &&
        varies(column) &&
        !isReplyName(table.names[column]) &&
        isShortText(cellsOf(table, column)),
    );
    finder.doubt(
      'answer',
      `${quote(finder.name(best))} was read as the answer, but other columns may hold it.`,
      rivals.map((column) => [column]),
    );
    return best;
  }
  if (key !== undefined && others.length === 0) {
    const reason = `${quote(finder.name(key))} is the same in all attempts at a task, so it seems to hold the key and was not read as the answer.`;
    finder.doubt('answer', reason, [[key], ...usable.map((column) => [column])]);
  }
  if (others.length === 0) return -1;
  const reason = `${quote(finder.name(others[0]))} was read as the answer, because it agrees with the marks.`;
  finder.doubt('answer', reason, [...others.slice(1).map((column) => [column]), []]);
  return others[0];
}
