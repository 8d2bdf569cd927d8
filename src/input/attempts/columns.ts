/**
 * Decides how a table of attempts is graded: by a column of marks, which say whether an attempt was correct, or by
 * comparing each answer with the key (the right answer). Columns are given by their position from 0.
 */

import { greatest, mean } from 'd3';
import { type CellTable, cellsOf } from '../tables/cells.ts';
import { ABSENT, type ColumnFinder } from './finder.ts';
import { variesWithin, levelsOf } from './levels.ts';
import { canCompare, compareWithKeys } from './answers.ts';
import { createGrader, isVerdict, profileMarks } from './marks.ts';
import { isErrorName, isRequestStatusName } from './columnKinds.ts';
import { findCandidates, suitsRole, wordsOf } from './names.ts';

/** A name with one of these words may be a mark. Such a column is only tried if none has a usual name. */
const MARK_WORD =
  /^(?:correct|correctness|pass|passed|resolved|solved|verified|success|match|acc|accuracy|score|reward|grade|verdict|ok)$/;
/** As in "pass@4" or "best_score_idx", which sum up attempts or point at one. */
const SUMMARY_NAME = /[@^]|(?:idx|index|count)$/i;
/** A column is a producer's own mark if it agrees with the comparison of answers and keys in this share of the rows. */
const MIN_AGREEMENT = 0.9;

const hasMarkWord = (name: string): boolean =>
  wordsOf(name).some((word) => MARK_WORD.test(word)) && !SUMMARY_NAME.test(name) && !suitsRole(name, 'key');

/** Either the column of marks, or those of the answer and the key that are compared instead. The rest are `ABSENT`. */
export interface Marking {
  correct: number;
  answer: number;
  key: number;
}

const markedBy = (correct: number): Marking => ({ correct, answer: ABSENT, key: ABSENT });

/**
 * Decides how attempts are graded. In order of preference: the user's choice, a column named like a mark, a column
 * that behaves like one, and a comparison of answers with keys.
 */
export function chooseMarking(finder: ColumnFinder): Marking {
  const given = finder.chosenFor('correct');
  if (given?.length) return markedBy(given[0]);
  // The user has turned the marks off, or has chosen a key.
  if (given || finder.chosenFor('key')?.length) return findComparison(finder) ?? markedBy(ABSENT);

  const named = listNamedMarks(finder);
  const best = findBestMark(named);
  // A comparison stands in for a missing mark, and is offered as an alternative to one that gives partial credit.
  const comparison = best?.isBinary ? undefined : findComparison(finder);
  if (!best) {
    const unnamed = findUnnamedMark(finder, comparison);
    if (unnamed !== undefined) return markedBy(unnamed);
    if (comparison) return comparison;
  }
  const mark = best ?? findFallbackMark(named);
  if (!mark) return markedBy(ABSENT);
  const column = preferAgreeing(finder, mark.column);
  doubtMark(finder, column, named, comparison);
  return markedBy(column);
}

/** The first pair of an answer column and a key column whose cells can be compared for equality. */
function findComparison(finder: ColumnFinder): Marking | undefined {
  const { table } = finder;
  const keys = finder.chosenFor('key') ?? finder.namedLike('key');
  const answers = finder.chosenFor('answer') ?? finder.namedLike('answer');
  const pairs = answers.flatMap((answer) =>
    keys.filter((key) => key !== answer).map((key) => ({ correct: ABSENT, answer, key })),
  );
  if (finder.chosen.key !== undefined) return pairs.at(0);
  return pairs.find(({ answer, key }) => {
    // Two columns that are equal in every row both hold the key.
    const everDiffer = table.rows.some(({ cells }) => cells[answer] !== cells[key]);
    return everDiffer && canCompare(cellsOf(table, answer), cellsOf(table, key));
  });
}

/** For each row, the mark in this column as a number: 1 if right, 0 if wrong, and NaN if it is no mark. */
export function gradesOf(table: CellTable, column: number): number[] {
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
  const tasks = finder.levels(...finder.namedLike('task').slice(0, 1));
  const variesInTask = (grades: readonly number[]): boolean => variesWithin(levelsOf(grades), tasks);
  const rated = columns.flatMap((column) => {
    const grades = gradesOf(table, column);
    const agreement = mean(grades, (grade, row) => Number(grade === matchesKey[row])) ?? 0;
    // A column that is constant within each task, although the answers' correctness is not, marks the task's vote.
    const marksVote = !variesInTask(grades) && variesInTask(matchesKey);
    const hasBothGrades = grades.includes(0) && grades.includes(1);
    if (column === answer || column === key || marksVote || !hasBothGrades) return [];
    return agreement >= MIN_AGREEMENT ? { column, agreement } : [];
  });
  return greatest(rated, ({ agreement }) => agreement)?.column;
}

/** Of these columns, one whose cells are mostly words such as "correct" and "wrong", or else one named with such a word. */
function findByWording(table: CellTable, columns: readonly number[]): number | undefined {
  const holdsVerdicts = (column: number): boolean =>
    cellsOf(table, column).filter(isVerdict).length > table.rows.length / 2;
  const named = columns.filter((column) => hasMarkWord(table.names[column]));
  const namedCorrect = named.find((column) => /correct/i.test(table.names[column]));
  return columns.find(holdsVerdicts) ?? namedCorrect ?? named.at(0);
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
  const column = comparison ? findAgreeing(finder, binary, comparison) : findByWording(table, binary);
  if (column === undefined) return undefined;
  const reason = `No column has the usual name of a mark, so ${finder.quoted(column)} was read as one.`;
  const rivals = findRivalMarks(finder, column);
  const noColumn: number[] = [];
  finder.doubt('correct', reason, comparison ? [...rivals, noColumn] : rivals);
  return column;
}

/** The other columns of marks that disagree with this one. */
function findRivalMarks({ table }: ColumnFinder, column: number): number[] {
  const grades = gradesOf(table, column);
  const named = findCandidates(table.names, 'correct');
  return [...table.names.keys()].filter((other) => {
    const name = table.names[other];
    if (other === column || SUMMARY_NAME.test(name) || !(named.includes(other) || hasMarkWord(name)))
      return false;
    const { isBinary, isAlwaysRight } = profileMarks(cellsOf(table, other));
    if (!isBinary || (isAlwaysRight && isRequestStatusName(name))) return false;
    return gradesOf(table, other).some((grade, row) => !Number.isNaN(grade) && grade !== grades[row]);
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
function isRequestStatus(table: CellTable, column: number, isAlwaysRight: boolean): boolean {
  if (!isRequestStatusName(table.names[column])) return false;
  const saysWrong = (cell: string): boolean => /^(?:false|fail|0|no|incorrect|wrong|un)/i.test(cell);
  return isAlwaysRight || !cellsOf(table, column).some(saysWrong);
}

/** A column that is named like a mark. */
interface NamedMark {
  column: number;
  /** Its cells can be read as marks. */
  isMarks: boolean;
  /** It gives no partial credit. */
  isBinary: boolean;
  /** It holds marks that may only say whether the request worked. */
  isStatus: boolean;
  /** The number of rows with a value. */
  filled: number;
}

function listNamedMarks(finder: ColumnFinder): NamedMark[] {
  return finder.namedLike('correct').map((column) => {
    const { isMarks, isBinary, isAlwaysRight, filled } = profileMarks(cellsOf(finder.table, column));
    const isStatus = isMarks && isRequestStatus(finder.table, column, isAlwaysRight);
    return { column, isMarks, isBinary, isStatus, filled };
  });
}

/** Of the columns that grade attempts and are more than half as full as the fullest, a binary one if there is any. */
function findBestMark(named: readonly NamedMark[]): NamedMark | undefined {
  const marks = named.filter(({ isMarks }) => isMarks);
  const fullest = Math.max(0, ...marks.map(({ filled }) => filled));
  const usable = marks.filter(({ isStatus, filled }) => !isStatus && filled > fullest / 2);
  return usable.find(({ isBinary }) => isBinary) ?? usable.at(0);
}

/** The last resort may hold no marks at all. Reading the table then fails with its first such cell. */
function findFallbackMark(named: readonly NamedMark[]): NamedMark | undefined {
  const marks = named.filter(({ isMarks }) => isMarks);
  return marks.find(({ isStatus }) => !isStatus) ?? marks.at(0) ?? named.at(0);
}

/** Records why `column` may be the wrong choice. `comparison` is the way to grade without it, if there is one. */
function doubtMark(
  finder: ColumnFinder,
  column: number,
  named: readonly NamedMark[],
  comparison?: Marking,
): void {
  const name = finder.quoted(column);
  const rivals = findRivalMarks(finder, column);
  if (rivals.length > 0)
    finder.doubt(
      'correct',
      `${name} was read as the mark, but other columns mark the attempts differently.`,
      rivals,
    );
  if (comparison) {
    const reason = `${name} gives partial credit. Answers can be compared with a key instead.`;
    finder.doubt('key', reason, [comparison.key]);
  }
  const isStatus = named.some((mark) => mark.column === column && mark.isStatus);
  if (isStatus && rivals.length === 0 && finder.table.rows.length > 1) {
    const reason = `${name} marks no attempt wrong, so it may only say that the request worked.`;
    finder.doubt('correct', reason);
  }
}
