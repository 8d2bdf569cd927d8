/**
 * Reshapes a table with one row per task to one row per attempt. The attempts may be written as lists in cells, as a
 * column per run or system, or as counts. A "mark" says whether an attempt was correct, and a "key" is the right
 * answer.
 */

import { cleanCell, columnKey } from '../delimited.ts';
import { listSome, quote } from '../report.ts';
import { type CellTable, cellsOf, withColumn } from '../tables/cells.ts';
import { checkRowCount } from '../tables/rowLimit.ts';
import { canCompare, profileMarks } from './marks.ts';
import {
  ADDED,
  type AttemptColumns,
  findCandidates,
  isReplyName,
  isTallyName,
  isVagueKeyName,
  namesModels,
  REPEAT_WORDS,
  suitsRole,
  wordsOf,
} from './names.ts';

export const MAX_ATTEMPTS = 1_000_000;

const PYTHON_LITERAL = /'(?:[^'\\]|\\.)*'?|"(?:[^"\\]|\\.)*"?|True|False|None|nan/g;
const JSON_WORDS: Record<string, string> = { True: 'true', False: 'false', None: 'null', nan: 'null' };
const MAX_PYTHON_LIST_LENGTH = 100_000;
/** These lists mark the parts of one attempt. */
const PART_WORD = /^(?:tests?|cases?|steps?|turns?|inst)$/;
/** Captures an optional prefix, what the column holds, and an optional suffix: "cot_correct", "answer_direct". */
const SYSTEM_COLUMN =
  /^(?:(.{1,40}?)[ _.-])?((?:is.)?correct|passed|score|answer|pred(?:iction)?|response|output|tokens|cost)(?:[ _.-](.{1,40}))?$/i;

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

/** Columns that take one value per attempt, by row. */
interface Expansion {
  columns: { name: string; values: string[][] }[];
  /** The positions of the columns that they replace. */
  replaced: number[];
  note: string;
}

export const hasBinaryMark = (table: CellTable): boolean =>
  findCandidates(table.names, 'correct').some((column) => profileMarks(cellsOf(table, column)).isBinary);

/** Names of a list with one item per attempt. In the singular, they would number the attempts. */
const isReplyList = (name: string): boolean =>
  /^(?:samples|attempts|rollouts|candidates|runs|trials)$/i.test(name) || isTallyName(name);

/** A list of marks, or of answers beside a key, with the other lists that are as long in every row. */
function findLists(table: CellTable, chosen: AttemptColumns): Expansion | null {
  const { names, rows } = table;
  const lists = names.flatMap((name, column) => {
    if (!rows.some(({ cells }) => cells[column]?.startsWith('['))) return [];
    const values = cellsOf(table, column).map((cell) => parseList(cell) ?? (cell ? [cell] : []));
    return 2 * values.filter(({ length }) => length > 1).length >= rows.length
      ? { name, column, values }
      : [];
  });
  const parallelTo = (lead: (typeof lists)[number]) =>
    lists.filter(({ values }) => values.every(({ length }, row) => length === lead.values[row].length));
  const suited = (role: 'correct' | 'answer') =>
    lists.filter(({ name }) => (chosen[role] === undefined ? suitsRole(name, role) : name === chosen[role]));
  const isAnswers = ({ name }: { name: string }): boolean => suitsRole(name, 'answer') || isReplyName(name);
  const hasRowMark = hasBinaryMark(table);
  // A list such as "attempts" may hold nothing but marks.
  const flags = lists.filter(
    ({ name, values }) => isReplyList(name) && values.flat().every((cell) => /^(?:true|false)$/.test(cell)),
  );
  function holdsMarks(list: (typeof lists)[number]): boolean {
    if (!profileMarks(list.values.flat()).isMarks) return false;
    if (list.name === chosen.correct) return true;
    const marksParts = wordsOf(list.name).some((word) => PART_WORD.test(word));
    return !marksParts && (!hasRowMark || parallelTo(list).some(isAnswers));
  }
  const mayUseFlags = !hasRowMark && chosen.correct === undefined;
  const marks = [...suited('correct'), ...(mayUseFlags ? flags : [])].find(holdsMarks);
  // A column "correct" may hold the key, but not if the rows have a mark: then it is that mark.
  const key = findCandidates(names, 'key').find(
    (column) =>
      !lists.some((one) => one.column === column) && !(hasRowMark && suitsRole(names[column], 'correct')),
  );
  function holdsAttempts({ name, values }: (typeof lists)[number]): boolean {
    // Lists of lists are log-likelihoods.
    if (key === undefined || values[0][0]?.startsWith('[')) return false;
    if (name === chosen.answer) return true;
    // "answers" are the accepted ones, unless another column is clearly the key.
    const leaf = name.split('.').at(-1) ?? '';
    if (/^choices$/i.test(leaf) || (/^answers?$/i.test(leaf) && isVagueKeyName(names[key]))) return false;
    // If the answers can be compared with the key, the row's one mark is taken to grade their majority vote.
    const keys = values.flatMap((own, row) => own.map(() => rows[row].cells[key] ?? ''));
    return !hasRowMark || (chosen.correct === undefined && canCompare(values.flat(), keys));
  }
  const replies = chosen.answer === undefined ? lists.filter(({ name }) => isReplyList(name)) : [];
  const answers = [...suited('answer'), ...replies].find(holdsAttempts);
  const lead = marks ?? answers;
  if (!lead) return null;
  const columns = parallelTo(lead);
  const roleName = lead === marks ? 'correct' : 'response';
  const name = replies.includes(lead) ? roleName : lead.name;
  return {
    columns: columns.map((one) => (one === lead ? { ...one, name } : one)),
    replaced: columns.map(({ column }) => column),
    note: `Each item of the lists in ${quote(lead.name)} was read as one attempt.`,
  };
}

/** Splits "run_1", "Try B", "answer 3" or "seed2_correct" into what the column holds (`stem`) and which run it is. */
function splitRunName(name: string): { stem: string; run: string } | null {
  const words = wordsOf(name.replace(/(?<=\p{L})(?=\d)/gu, ' '));
  const at = words.findIndex(
    (word, i) => /^\d+$/.test(word) || (/^[a-z]$/.test(word) && REPEAT_WORDS.includes(words[i - 1])),
  );
  if (at < 0 || /[@^]|pass.?(?:at.?)?\d/i.test(name)) return null;
  const stem = words.filter((word, i) => i !== at && !REPEAT_WORDS.includes(word)).join(' ');
  const isKnown = (['correct', 'answer', 'tokens', 'cost'] as const).some((role) => suitsRole(stem, role));
  return stem === '' || (isKnown && !/choice|option|test|judge/.test(stem)) ? { stem, run: words[at] } : null;
}

/** "gpt-4o" or "Claude answer" as what it holds and which model it is. */
function splitModelName(name: string): { stem: string; run: string } | null {
  const [, run = name, stem = ''] =
    /^(.+?)[ _.-]((?:is.)?correct|score|answer|prediction)$/i.exec(name) ?? [];
  return namesModels([run]) ? { stem: stem.toLowerCase(), run } : null;
}

/** "cot_correct" or "answer_direct" as what it holds and a word that may name a system. */
function splitSystemName(name: string): { stem: string; run: string } | null {
  const [, before, stem = '', after] = SYSTEM_COLUMN.exec(name) ?? [];
  const run = before ?? after;
  return run && !(before && after) ? { stem: stem.toLowerCase(), run } : null;
}

/** Keeps the systems with both a mark and an answer. "format_correct" alone is a second mark, not a system "format". */
function keepWholeSystems<T extends { stem: string; run: string }>(members: readonly T[]): T[] {
  const has = (run: string, role: 'correct' | 'answer'): boolean =>
    members.some((one) => one.run === run && suitsRole(one.stem, role));
  return members.filter(({ run }) => has(run, 'correct') && has(run, 'answer'));
}

const SPLITTERS = { run: splitRunName, model: splitModelName, system: splitSystemName };

/** Columns that hold the same thing for each run, model or other system. */
function findWideColumns(
  table: CellTable,
  chosen: AttemptColumns,
  per: keyof typeof SPLITTERS,
): Expansion | null {
  const { names, rows } = table;
  const named = names.flatMap((name, column) => {
    const parts = SPLITTERS[per](name);
    return parts ? { ...parts, name, column } : [];
  });
  const members = per === 'system' ? keepWholeSystems(named) : named;
  const runs = [...new Set(members.map(({ run }) => run))];
  if (runs.length < 2 || members.some(({ name }) => name === chosen.correct || name === chosen.answer))
    return null;
  const keys = findCandidates(names, 'key')
    .slice(0, 1)
    .flatMap((column) => cellsOf(table, column));
  const columns = [...new Set(members.map(({ stem }) => stem))].flatMap((stem) => {
    const own = runs.map((run) => members.find((one) => one.stem === stem && one.run === run)?.column ?? -1);
    if (own.filter((column) => column >= 0).length < 2) return [];
    const values = rows.map(({ cells }) => own.map((column) => cells[column] ?? ''));
    const isMarks = profileMarks(values.flat()).isMarks && !profileMarks(keys).isMarks;
    return { name: stem || (isMarks ? 'correct' : 'prediction'), values };
  });
  const holds = (role: 'correct' | 'answer'): boolean => columns.some(({ name }) => suitsRole(name, role));
  if (!holds('correct') && !(holds('answer') && keys.length > 0)) return null;
  return {
    columns: per === 'run' ? columns : [...columns, { name: per, values: rows.map(() => runs) }],
    replaced: members.map(({ column }) => column),
    note: `The columns ${listSome(
      members.map(({ name }) => quote(name)),
      3,
    )} were read as ${per === 'run' ? 'repeated attempts' : `the attempts of different ${per}s`}.`,
  };
}

/** How many attempts a task had, and how many of them were correct. */
function findCounts(table: CellTable, chosen: AttemptColumns): Expansion | null {
  const find = (pattern: RegExp): number => table.names.findIndex((name) => pattern.test(columnKey(name)));
  const total = find(
    /^(?:n|num|total)(?:samples|attempts|trials|runs|rollouts)?$|^(?:samples|attempts|trials|runs)$/,
  );
  const right = find(
    /^(?:n|num)(?:correct|passed|pass|success(?:es)?|solved)$|^(?:correct|pass|success)count$|^(?:c|successes|passes|correct)$/,
  );
  if (total < 0 || right < 0 || chosen.correct !== undefined || hasBinaryMark(table)) return null;
  const counts = table.rows.map(({ cells }) =>
    [total, right].map((column) => Number(cells[column] || Number.NaN)),
  );
  if (!counts.every(([n, c]) => Number.isInteger(n) && Number.isInteger(c) && c >= 0 && c <= n)) return null;
  if (
    !findCandidates(table.names, 'task').some((column) =>
      /id|idx|question|problem/i.test(table.names[column]),
    )
  )
    return null;
  checkRowCount(
    counts.reduce((sum, [n]) => sum + n, 0),
    MAX_ATTEMPTS,
  );
  // Correct attempts are spread evenly, so that the first few of a task are a fair sample.
  const spread = ([n, c]: number[]): string[] =>
    Array.from({ length: n }, (_, i) => String(Math.round(((i + 1) * c) / n) - Math.round((i * c) / n)));
  return {
    columns: [{ name: 'correct', values: counts.map(spread) }],
    replaced: [total, right],
    note: `Each task was read as ${quote(table.names[total])} attempts, of which ${quote(table.names[right])} were correct.`,
  };
}

/** A task's own mark, answer and cost sum up its attempts, and would be taken for theirs. */
function isSummary(name: string, { columns }: Expansion): boolean {
  if (columnKey(name) === 'answer' || columnKey(name) === 'correct')
    return columns.some((one) => one.name === name);
  return (['correct', 'answer', 'tokens', 'cost'] as const).some((role) => suitsRole(name, role));
}

/** Returns the table itself if it already has one row per attempt. */
export function expandAttempts(written: CellTable, chosen: AttemptColumns = {}): CellTable {
  const expansion =
    findLists(written, chosen) ??
    findWideColumns(written, chosen, 'run') ??
    findCounts(written, chosen) ??
    (hasBinaryMark(written) ? null : findWideColumns(written, chosen, 'model')) ??
    findWideColumns(written, chosen, 'system');
  if (!expansion) return written;
  const { columns, replaced, note } = expansion;
  const lengths = columns[0].values.map(({ length }) => Math.max(1, length));
  checkRowCount(
    lengths.reduce((sum, length) => sum + length, 0),
    MAX_ATTEMPTS,
  );
  const isTaskMark = (column: number): boolean =>
    suitsRole(written.names[column], 'correct') && profileMarks(cellsOf(written, column)).isMarks;
  const kept = [...written.names.keys()].filter(
    (column) =>
      !replaced.includes(column) && !isSummary(written.names[column], expansion) && !isTaskMark(column),
  );
  const origins = lengths.flatMap((length, row) =>
    Array.from({ length }, (_, attempt) => ({ row, attempt })),
  );
  const keptName = (column: number): string =>
    columnKey(written.names[column]) === 'answer' ? 'task answer' : written.names[column];
  const table = {
    ...written,
    names: [...kept.map(keptName), ...columns.map(({ name }) => name)],
    rows: origins.map(({ row, attempt }) => {
      const { line, cells } = written.rows[row];
      const own = columns.map(({ values }) => values[row][attempt] ?? '');
      return { line, cells: [...kept.map((column) => cells[column] ?? ''), ...own] };
    }),
    warnings: [...written.warnings, note],
  };
  if (findCandidates(table.names, 'task').length > 0) return table;
  return withColumn(table, ADDED.row, (at) => String(table.rows[at].line));
}
