/**
 * Works out which column of an evaluation's results holds what, and whether a table is such a result at all. A mark
 * says whether an attempt was correct, and a key is the right answer. `read.ts` then reads the rows.
 */

import { columnKey } from '../delimited.ts';
import { createReport } from '../report.ts';
import { cellsOf, type CellTable } from '../tables/cells.ts';
import { chooseAnswer } from './answerColumn.ts';
import { chooseMarking, type Marking } from './columns.ts';
import { withOptionKeys, withTestMarks, withTotalTokens } from './derived.ts';
import { type Design, findDesign } from './design.ts';
import { ABSENT, ColumnFinder, type Doubt } from './finder.ts';
import { isBalanced } from './levels.ts';
import { createGrader, profileMarks } from './marks.ts';
import { isRepeatName } from './columnKinds.ts';
import {
  ADDED,
  ATTEMPT_ROLES,
  type AttemptColumns,
  findCandidates,
  NO_COLUMN,
  TASK_NAMES,
  wordsOf,
} from './names.ts';
import { askForSystems, doubtPooling, numberTasks } from './pooled.ts';
import { dropLaterRounds, withFirstMarks } from './repeats.ts';
import { expandAttempts } from './reshape.ts';
import { chooseVerdict, holdsOnlyVerdicts } from './verdicts.ts';

/** A table under unknown names is taken for an evaluation only within these limits. */
const UNNAMED = { minTasks: 8, minAttempts: 3, maxColumns: 15 };
const TRACE_OR_SIZE_NAME = /^(?:traceid|(?:n|num)?(?:agents|workers|threads))$/;
const COST_WORD = /^(?:costs?|usd|dollars|spend)$/;

/** A table with one row per attempt, and the roles of its columns. */
export interface AttemptLayout {
  table: CellTable;
  /** The positions of the columns by role. `ABSENT` or an empty list means that the table has none. */
  at: Marking & Design & { tokens: number; cost: number; verdict: number };
  /** The same columns by name. */
  columns: AttemptColumns;
  doubts: Doubt[];
  /** A doubt that the user must settle before the rows are read. */
  question?: Doubt;
  /** The user did not choose the column of marks. */
  isGuessed: boolean;
}

/** Stacking listed columns moves the others, so a position given beside such a list is replaced by its name. */
function namePositions({ names }: CellTable, given: AttemptColumns): AttemptColumns {
  if (![given.correct, given.answer].some((value) => value?.includes(','))) return given;
  const chosen = { ...given };
  for (const role of ATTEMPT_ROLES)
    if (!names.includes(given[role] ?? NO_COLUMN))
      chosen[role] = names[Number(given[role]) - 1] || given[role];
  return chosen;
}

/**
 * Reshapes a table to one row per attempt and gives its columns their roles. Throws a RangeError if a chosen column
 * does not exist.
 */
export function findLayout(written: CellTable, given: AttemptColumns = {}): AttemptLayout {
  const chosen = namePositions(written, given);
  const byAttempt = withTotalTokens(expandAttempts(written, chosen));
  // Marks may follow from counts of passed tests, and keys from the positions of multiple-choice options.
  const {
    table: expanded,
    mark,
    doubt,
  } = withFirstMarks(withOptionKeys(withTestMarks(byAttempt, chosen), chosen));
  const report = createReport();
  const rows = dropLaterRounds(expanded, report);
  const table = { ...expanded, rows, warnings: [...expanded.warnings, ...report.warnings] };
  const finder = new ColumnFinder(table, chosen);
  const isRetried = mark !== undefined && chosen.correct === undefined && chosen.key === undefined;
  const marking = chooseMarking(isRetried ? new ColumnFinder(table, { correct: mark }) : finder);
  if (isRetried && doubt) finder.doubts.push(doubt);
  if (chosen.correct === undefined && holdsOnlyVerdicts(table, marking.correct)) marking.correct = ABSENT;
  const verdict = chooseVerdict(finder, marking.correct);
  const marked = [marking.correct, marking.answer, marking.key, verdict];
  // The columns of the task, of the system (`group`) and of the attempt's number (`repeat`).
  const design = findDesign(finder, marked);
  const numbered = chosen.task === undefined ? numberTasks(finder, design, marked) : undefined;
  if (numbered) {
    // Each row is a task of its own: start again with the added column, and keep the doubt that explains it.
    const task = [...design.task.map((column) => finder.name(column)), ADDED.occurrence].join();
    const numberingDoubt = finder.doubts.slice(-1);
    const layout = findLayout(numbered, { ...chosen, task });
    return { ...layout, doubts: [...numberingDoubt, ...layout.doubts] };
  }
  const [tokens, cost] = (['tokens', 'cost'] as const).map(
    (role) => (finder.chosenFor(role) ?? finder.namedLike(role)).at(0) ?? ABSENT,
  );
  if (cost === ABSENT && chosen.cost === undefined) offerCosts(finder);
  const identity = [...design.task, ...design.group];
  const taken = [...identity, marking.correct, tokens, cost, verdict];
  const isGradedByKey = marking.key !== ABSENT;
  const answer = isGradedByKey
    ? marking.answer
    : chooseAnswer(finder, marking.correct, finder.levels(...identity), taken);
  doubtPooling(finder, design, [marking.correct, marking.key, answer, tokens, cost, verdict]);
  const at = { ...marking, ...design, answer, tokens, cost, verdict };
  return {
    table,
    at,
    columns: nameColumns(finder, at),
    doubts: finder.doubts.filter((one) => !offersOnly(one, finder, verdict)),
    question: askForSystems(finder, design),
    isGuessed: chosen.correct === undefined,
  };
}

/** Verdicts are expected to differ from the marks, which is no reason to doubt those. */
const offersOnly = ({ alternatives }: Doubt, finder: ColumnFinder, verdict: number): boolean =>
  verdict !== ABSENT && alternatives.length === 1 && alternatives[0] === finder.name(verdict);

/** A column such as "judge_cost" or "cost_cents" may not be the attempt's cost in dollars, so the user decides. */
function offerCosts(finder: ColumnFinder): void {
  const { names, rows } = finder.table;
  const columns = [...names.keys()].filter(
    (column) =>
      wordsOf(names[column]).some((word) => COST_WORD.test(word)) &&
      rows.some(({ cells }) => /[1-9]/.test(cells[column])),
  );
  if (columns.length === 0) return;
  const reason = `Costs were left out, because ${finder.quoted(columns[0])} may not be an attempt’s whole cost in dollars.`;
  finder.doubt('cost', reason, columns);
}

function nameColumns(finder: ColumnFinder, at: AttemptLayout['at']): AttemptColumns {
  const names: AttemptColumns = {};
  for (const role of ATTEMPT_ROLES) {
    const columns = [at[role]].flat().filter((column) => column !== ABSENT);
    if (columns.length > 0) names[role] = finder.name(...columns);
  }
  return names;
}

/** Whether a table names tasks and marks each row right or wrong. With ids of traces or sizes, it is another kind. */
export function holdsAttempts(written: CellTable): boolean {
  if (written.names.some((name) => TRACE_OR_SIZE_NAME.test(columnKey(name)))) return false;
  const { table, at } = findLayout(written);
  const hasTaskColumn = findCandidates(table.names, 'task').length > 0;
  const canBeGraded = at.correct !== ABSENT || at.key !== ABSENT;
  // A log of reviews without marks is opened too, to say what it lacks.
  if (at.verdict !== ABSENT && at.task.length > 0 && at.repeat.length > 0) return true;
  if (!hasTaskColumn || !canBeGraded) return isShapedLikeAttempts(table);

  const wasExpanded = table.rows.length > written.rows.length;
  if (!wasExpanded && !table.names.some(suggestsAttempts)) return false;
  if (at.key !== ABSENT) return true;
  const cells = cellsOf(table, at.correct);
  const rightOrWrong = cells.map(createGrader(cells)).filter((grade) => grade === 0 || grade === 1);
  return rightOrWrong.length > cells.length / 2;
}

/** Whether a column name is typical of an evaluation, as opposed to any table with ids. */
function suggestsAttempts(name: string): boolean {
  const lastPart = name.split('.').at(-1) ?? '';
  return isRepeatName(name) || name === ADDED.entry || TASK_NAMES.includes(columnKey(lastPart));
}

/** Whether one column marks every row right or wrong, and another repeats each of its ids equally often. */
function isShapedLikeAttempts(table: CellTable): boolean {
  const { names, rows } = table;
  if (names.length > UNNAMED.maxColumns) return false;
  const finder = new ColumnFinder(table, {});
  const isMarks = (_: string, column: number): boolean =>
    finder.countDistinct(column) === 2 && profileMarks(cellsOf(table, column)).isBinary;
  const isTasks = (name: string, column: number): boolean =>
    // Repeated numbers are more often sizes or nodes.
    (TASK_NAMES.includes(columnKey(name)) || Number.isNaN(Number(rows[0]?.cells[column]))) &&
    finder.countDistinct(column) >= UNNAMED.minTasks &&
    isBalanced(finder.levels(column), { minRows: UNNAMED.minAttempts });
  return names.some(isMarks) && names.some(isTasks);
}
