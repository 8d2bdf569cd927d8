/** Reads an evaluation's results, one row per attempt at a task, from delimited text, JSON or JSON Lines. */
import {
  cleanCell,
  columnKey,
  countFilled,
  detectDelimiter,
  isComment,
  padHeader,
  readRows,
  splitRecord,
  type TextRow,
} from '../delimited.ts';
import { type CellTable, tableOfRecords } from '../measurements/cells.ts';
import { flatten, objectsIn, parseJsonOrLines } from '../measurements/json.ts';
import { isMissing, parseNumber } from '../numbers.ts';
import { countOf, createReport, listSome, quote, reportSkipped } from '../report.ts';
import {
  type AttemptColumns,
  chooseColumns,
  findCandidates,
  nameColumns,
  parseGrade,
  TASK_NAMES,
} from './columns.ts';

const MAX_ATTEMPTS = 1_000_000;
const MAX_TITLE_LINES = 10;
/** A table under unknown names is taken for an evaluation only within these limits. */
const UNNAMED = { minTasks: 8, minAttempts: 3, maxColumns: 15 };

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
}

function readJsonTable(text: string): CellTable {
  const records = objectsIn([parseJsonOrLines(text)].flat()).map((object, i) => {
    const fields = flatten(object);
    // An answer may be a list.
    for (const [key, value] of Object.entries(object))
      if (Array.isArray(value)) fields.set(key, JSON.stringify(value));
    for (const [key, value] of fields) fields.set(key, cleanCell(value));
    return { line: i + 1, fields };
  });
  return tableOfRecords(records);
}

/** The delimiter comes from the header alone, since answers may hold any character. */
function readDelimitedTable(text: string): CellTable {
  const headers = text.split('\n', MAX_TITLE_LINES).flatMap((line, index) => {
    const delimiter = detectDelimiter([line]);
    const names = (splitRecord(line, delimiter) ?? []).map(cleanCell);
    return delimiter !== ' ' && names.filter(Boolean).length > 1 ? { line: index + 1, delimiter, names } : [];
  });
  const header =
    headers.find(({ names }) => findCandidates(names, 'task').length > 0) ??
    headers.find(({ names }) => !isComment(names[0]));
  if (!header) throw new RangeError('no table; expected a header and one row per attempt');
  // A task's id may start with "#", so only a line that fills one cell is a comment.
  const rows = readRows(text, header.delimiter, () => false).filter(
    (row) => row.line > header.line && !(countFilled(row) === 1 && isComment(row.cells[0])),
  );
  // Files that were joined repeat the header.
  const body = rows.filter(({ cells }) => header.names.some((name, i) => name !== cells[i]));
  return { names: padHeader(header.names, body), rows: body, warnings: [] };
}

export function readAttemptTable(text: string): CellTable {
  const table = /^\s*[{[]/.test(text) ? readJsonTable(text) : readDelimitedTable(text);
  if (table.rows.length > MAX_ATTEMPTS)
    throw new RangeError(
      `${countOf(table.rows.length, 'rows')}; expected at most ${MAX_ATTEMPTS.toLocaleString('en-US')}`,
    );
  return table;
}

/** Whether one column marks every row right or wrong, and another repeats each of its ids equally often. */
function isShapedLikeAttempts({ names, rows }: CellTable): boolean {
  if (names.length > UNNAMED.maxColumns) return false;
  const columns = names.map((_, column) => rows.map(({ cells }) => cells[column] ?? ''));
  const isMarks = (cells: readonly string[]): boolean => {
    const grades = new Set(cells.map(parseGrade));
    return grades.size === 2 && grades.has(0) && grades.has(1);
  };
  const isTasks = (cells: readonly string[], column: number): boolean => {
    // Repeated numbers are more often sizes or nodes.
    if (!TASK_NAMES.includes(columnKey(names[column])) && !Number.isNaN(Number(cells[0]))) return false;
    const counts = new Map<string, number>();
    for (const id of cells) counts.set(id, (counts.get(id) ?? 0) + 1);
    const [repeats, ...others] = new Set(counts.values());
    return counts.size >= UNNAMED.minTasks && repeats >= UNNAMED.minAttempts && others.length === 0;
  };
  return columns.some(isMarks) && columns.some(isTasks);
}

/** Whether a table names tasks and marks each row right or wrong. With ids of traces or sizes, it is another kind. */
export function holdsAttempts(table: CellTable): boolean {
  const keys = table.names.map(columnKey);
  const { task, correct } = chooseColumns(table, {});
  if (keys.some((key) => /^(?:traceid|(?:n|num)?(?:agents|workers|threads))$/.test(key))) return false;
  const isNamed = (['task', 'correct'] as const).every(
    (role) => findCandidates(table.names, role).length > 0,
  );
  if (!isNamed) return isShapedLikeAttempts(table);
  const isTask = TASK_NAMES.includes(keys[task]) || keys.some((key) => /^(?:epoch|attempt|trial)$/.test(key));
  const marks = table.rows.filter(({ cells }) => [0, 1].includes(parseGrade(cells[correct] ?? '')));
  return isTask && 2 * marks.length > table.rows.length;
}

/** In a debate, only the first round is independent of the other agents. */
function splitOffLaterRounds({ names, rows }: CellTable): [first: TextRow[], later: TextRow[]] {
  const keys = names.map(columnKey);
  const round = keys.indexOf('round');
  if (round < 0 || !keys.includes('agent')) return [rows, []];
  const first = rows.reduce((min, { cells }) => Math.min(min, Number(cells[round])), Infinity);
  const isLater = ({ cells }: TextRow): boolean => Number(cells[round]) > first;
  return [rows.filter((row) => !isLater(row)), rows.filter(isLater)];
}

function parseAmount(cell: string | undefined): number | undefined {
  const amount = cell === undefined ? Number.NaN : parseNumber(cell.replace('$', '').trim());
  return amount >= 0 ? amount : undefined;
}

/** Throws a RangeError if the table has no column of tasks or of results, or a result cannot be read. */
export function readAttempts(table: CellTable, chosen: AttemptColumns = {}): AttemptSet {
  const { names } = table;
  const at = chooseColumns(table, chosen);
  const required = { task: 'names the task', correct: 'says whether an attempt was correct' };
  for (const role of ['task', 'correct'] as const)
    if (at[role] < 0)
      throw new RangeError(
        `${role}: found no column that ${required[role]}; choose one of ${listSome(names.map(quote), 20)}`,
      );
  const [rows, laterRounds] = splitOffLaterRounds(table);
  const attempts: Attempt[] = [];
  const incomplete: TextRow[] = [];
  let partial = 0;
  for (const row of rows) {
    const valueAt = (column: number): string | undefined =>
      column < 0 || isMissing(row.cells[column] ?? '') ? undefined : row.cells[column];
    const [task, mark] = [row.cells[at.task], valueAt(at.correct)];
    if (!task || mark === undefined) {
      incomplete.push(row);
      continue;
    }
    const grade = parseGrade(mark);
    if (Number.isNaN(grade))
      throw new RangeError(
        `line ${row.line}, column ${quote(names[at.correct])}: ${quote(mark)}; expected 1 or 0, true or false, or pass or fail`,
      );
    if (grade > 0 && grade < 1) partial += 1;
    attempts.push({
      task,
      correct: grade === 1,
      answer: valueAt(at.answer),
      model: valueAt(at.group),
      tokens: parseAmount(valueAt(at.tokens)),
      cost: parseAmount(valueAt(at.cost)),
    });
  }
  const report = createReport();
  reportSkipped(report, incomplete, 'without a task or a result');
  reportSkipped(report, laterRounds, 'of later rounds, which are not independent attempts');
  return {
    attempts,
    columns: nameColumns(names, at),
    warnings: [...report.warnings, ...describePartialCredit(partial)],
  };
}

export const describePartialCredit = (count: number): string[] =>
  count > 0 ? [`Attempts with partial credit, which count as wrong: ${count}.`] : [];
