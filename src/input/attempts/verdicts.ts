/** Reads a reviewer's verdicts on attempts. Unlike a mark, a verdict may be mistaken. */
import type { TextRow } from '../delimited.ts';
import { quote } from '../report.ts';
import { type CellTable, cellsOf } from '../tables/cells.ts';
import { ABSENT, type ColumnFinder, findRepeatColumns } from './finder.ts';
import { isUnmarked, parseGrade, profileMarks } from './marks.ts';

const APPROVAL = /^(?:approved?|accept(?:ed)?|lgtm)$/i;
const REJECTION =
  /^(?:reject(?:ed)?|denied|declined|revise|retry|(?:needs|request)[ _](?:revision|changes|work)|changes[ _]requested)$/i;

/** Whether a cell rejects, or undefined if it is no verdict. In a column such as "rejected", "yes" does. */
function parseRejection(cell: string, name: string): boolean | undefined {
  if (APPROVAL.test(cell) || REJECTION.test(cell)) return REJECTION.test(cell);
  const grade = parseGrade(cell);
  if (grade !== 0 && grade !== 1) return undefined;
  return /reject/i.test(name) ? grade === 1 : grade === 0;
}

const listFilled = (table: CellTable, column: number): string[] =>
  [...new Set(cellsOf(table, column))].filter((cell) => !isUnmarked(cell));

const hasReviewWords = (table: CellTable, column: number): boolean =>
  listFilled(table, column).some((cell) => APPROVAL.test(cell) || REJECTION.test(cell));

/** Whether a column that is named like a mark holds a reviewer's words instead. */
export const holdsOnlyVerdicts = (table: CellTable, column: number): boolean =>
  hasReviewWords(table, column) && !profileMarks(cellsOf(table, column)).isMarks;

/** Without a reviewer's words or numbered attempts, a column such as "verdict" is only another grader's mark. */
export function chooseVerdict(finder: ColumnFinder, mark: number): number {
  const { table } = finder;
  const isNumbered = findRepeatColumns(finder).length > 0;
  const holdsVerdicts = (column: number): boolean =>
    column !== mark &&
    (hasReviewWords(table, column) ||
      (isNumbered && listFilled(table, column).every((cell) => parseRejection(cell, '') !== undefined)));
  return (finder.chosenFor('verdict') ?? finder.namedLike('verdict').filter(holdsVerdicts)).at(0) ?? ABSENT;
}

/** Undefined for a row without a verdict. Throws a RangeError if the cell cannot be read. */
export function readRejection(
  { names }: CellTable,
  column: number,
  { line, cells }: TextRow,
): boolean | undefined {
  const cell = cells[column] ?? '';
  if (column === ABSENT || isUnmarked(cell)) return undefined;
  const isRejected = parseRejection(cell, names[column]);
  if (isRejected !== undefined) return isRejected;
  throw new RangeError(
    `line ${line}, column ${quote(names[column])}: ${quote(cell)}; expected approved or rejected`,
  );
}
