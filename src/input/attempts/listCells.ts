/**
 * Recognizes a table whose cells list the attempts at a task, as in `[true, false, true]`, for `reshape.ts`. A mark
 * says whether an attempt was correct, and a key is the right answer.
 */

import { cleanCell } from '../delimited.ts';
import { quote } from '../report.ts';
import { cellsOf, type CellTable } from '../tables/cells.ts';
import { type Expansion, hasBinaryMark } from './expansion.ts';
import { canCompare } from './answers.ts';
import { profileMarks } from './marks.ts';
import { isReplyName, isTallyName, isVagueKeyName } from './columnKinds.ts';
import { type AttemptColumns, findCandidates, suitsRole, wordsOf } from './names.ts';

/** A quoted string, or a word that Python spells differently from JSON. */
const PYTHON_LITERAL = /'(?:[^'\\]|\\.)*'?|"(?:[^"\\]|\\.)*"?|True|False|None|nan/g;
const JSON_WORDS: Record<string, string> = { True: 'true', False: 'false', None: 'null', nan: 'null' };

const MAX_PYTHON_LIST_LENGTH = 100_000;
/** A list with one of these words in its name marks the parts of one attempt, such as its tests. */
const PART_WORD = /^(?:tests?|cases?|steps?|turns?|inst)$/;

function parseArray(text: string): unknown[] | null {
  try {
    const value: unknown = JSON.parse(text);
    return Array.isArray(value) ? value : null;
  } catch {
    return null;
  }
}

function toJsonLiteral(literal: string): string {
  if (!literal.startsWith("'")) return JSON_WORDS[literal] ?? literal;
  return JSON.stringify(literal.slice(1, -1).replace(/\\(['\\])/g, '$1'));
}

/** The items of a cell that holds a list, as JSON or as Python prints it. */
export function parseList(cell: string): string[] | null {
  if (!cell.startsWith('[') || !cell.endsWith(']')) return null;
  const items =
    parseArray(cell) ??
    (cell.length > MAX_PYTHON_LIST_LENGTH ? null : parseArray(cell.replace(PYTHON_LITERAL, toJsonLiteral)));
  const asCell = (item: unknown): string =>
    typeof item === 'object' && item !== null ? JSON.stringify(item) : cleanCell(String(item ?? ''));
  return items?.map(asCell) ?? null;
}

/** Names of a list with one item per attempt. In the singular, they would number the attempts. */
const isReplyList = (name: string): boolean =>
  /^(?:samples|attempts|rollouts|candidates|runs|trials)$/i.test(name) || isTallyName(name);

/** A column in which at least half of the cells are lists of several items. */
interface ListColumn {
  name: string;
  column: number;
  /** The items of each row. */
  values: string[][];
}

/** What the search for the list of attempts works on. */
interface ListSearch {
  table: CellTable;
  chosen: AttemptColumns;
  lists: readonly ListColumn[];
  /** Each row has one mark of its own, apart from any lists. */
  hasRowMark: boolean;
}

/** Finds a list of marks, or of answers beside a key, and expands it with the lists that are as long in every row. */
export function findLists(table: CellTable, chosen: AttemptColumns): Expansion | null {
  const lists = findListColumns(table);
  const search = { table, chosen, lists, hasRowMark: hasBinaryMark(table) };
  const marks = findMarkList(search);
  const attempts = marks ?? findAnswerList(search);
  if (!attempts) return null;
  // A name such as "attempts" does not say what the items are, so the new column is named by its role.
  const needsName = chosen.answer === undefined && isReplyList(attempts.name);
  const roleName = marks ? 'correct' : 'response';
  const expanded = filterEquallyLong(lists, attempts);
  return {
    columns: expanded.map((list) => (list === attempts && needsName ? { ...list, name: roleName } : list)),
    replaced: expanded.map(({ column }) => column),
    note: `Each item of the lists in ${quote(attempts.name)} was read as one attempt.`,
  };
}

function findListColumns(table: CellTable): ListColumn[] {
  return table.names.flatMap((name, column) => {
    if (!table.rows.some(({ cells }) => cells[column]?.startsWith('['))) return [];
    const values = cellsOf(table, column).map((cell) => parseList(cell) ?? (cell ? [cell] : []));
    const listCount = values.filter((items) => items.length > 1).length;
    return listCount >= table.rows.length / 2 ? { name, column, values } : [];
  });
}

/** The lists that have as many items as `reference` in every row, so that their items pair up with its own. */
const filterEquallyLong = (lists: readonly ListColumn[], reference: ListColumn): ListColumn[] =>
  lists.filter(({ values }) => values.every((items, row) => items.length === reference.values[row].length));

/** The list that the user chose for a role, or else those whose names suit it. */
const filterByRole = ({ lists, chosen }: ListSearch, role: 'correct' | 'answer'): ListColumn[] =>
  lists.filter(({ name }) => (chosen[role] === undefined ? suitsRole(name, role) : name === chosen[role]));

function findMarkList(search: ListSearch): ListColumn | undefined {
  const { lists, chosen, hasRowMark } = search;
  const candidates = filterByRole(search, 'correct');
  // A list such as "attempts" may hold nothing but marks.
  const holdsBooleans = ({ values }: ListColumn): boolean =>
    values.flat().every((cell) => cell === 'true' || cell === 'false');
  if (!hasRowMark && chosen.correct === undefined)
    candidates.push(...lists.filter((list) => isReplyList(list.name) && holdsBooleans(list)));
  return candidates.find((list) => {
    if (!profileMarks(list.values.flat()).isMarks) return false;
    if (list.name === chosen.correct) return true;
    if (wordsOf(list.name).some((word) => PART_WORD.test(word))) return false;
    if (!hasRowMark) return true;
    // Beside the row's own mark, the items are attempts only if each has an answer too.
    return filterEquallyLong(lists, list).some(({ name }) => suitsRole(name, 'answer') || isReplyName(name));
  });
}

/** The position of a column with one key per row. A column "correct" may hold it, unless that is the row's mark. */
function findKeyColumn({ table: { names }, lists, hasRowMark }: ListSearch): number | undefined {
  const isList = (column: number): boolean => lists.some((list) => list.column === column);
  const isRowMark = (column: number): boolean => hasRowMark && suitsRole(names[column], 'correct');
  return findCandidates(names, 'key').find((column) => !isList(column) && !isRowMark(column));
}

/** The list with the answer of each attempt. It can only be graded if the row has a key. */
function findAnswerList(search: ListSearch): ListColumn | undefined {
  const { table, lists, chosen, hasRowMark } = search;
  const key = findKeyColumn(search);
  if (key === undefined) return undefined;
  const candidates = filterByRole(search, 'answer');
  if (chosen.answer === undefined) candidates.push(...lists.filter(({ name }) => isReplyList(name)));
  return candidates.find(({ name, values }) => {
    // Lists of lists are log-likelihoods.
    if (values[0][0]?.startsWith('[')) return false;
    if (name === chosen.answer) return true;
    const lastPart = name.split('.').at(-1) ?? '';
    // "choices" are the options of a multiple-choice question.
    if (/^choices$/i.test(lastPart)) return false;
    // "answers" are the accepted ones, unless another column is clearly the key.
    if (/^answers?$/i.test(lastPart) && isVagueKeyName(table.names[key])) return false;
    if (!hasRowMark) return true;
    // If the answers can be compared with the key, the row's one mark is taken to grade their majority vote.
    const keys = values.flatMap((items, row) => items.map(() => table.rows[row].cells[key] ?? ''));
    return chosen.correct === undefined && canCompare(values.flat(), keys);
  });
}
