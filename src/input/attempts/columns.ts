/** Finds the columns of a table of attempts under the names that people and evaluation tools give them. */
import { columnKey, findColumn } from '../delimited.ts';
import type { CellTable } from '../measurements/cells.ts';

export const ATTEMPT_ROLES = ['task', 'correct', 'answer', 'group', 'tokens', 'cost'] as const;
export type AttemptRole = (typeof ATTEMPT_ROLES)[number];

/** A column's name or position from 1 for each role. "none" leaves a role unused. `group` separates models. */
export type AttemptColumns = Partial<Record<AttemptRole, string>>;

export const NO_COLUMN = 'none';

const TASK_NOUNS = ['task', 'question', 'problem', 'instance', 'doc', 'item', 'example', 'testcase', 'case'];

/** Names that can only mean a task, unlike "id" or "input". */
export const TASK_NAMES = [
  ...['id', 'idx', 'index', 'no', 'number', 'name'].flatMap((suffix) =>
    [...TASK_NOUNS, 'prompt', 'puzzle'].map((noun) => noun + suffix),
  ),
  'qid',
  ...TASK_NOUNS,
];

/** The likeliest first. A plain "answer" comes late, because it often holds the key. */
const NAMES: Record<AttemptRole, readonly string[]> = {
  task: [...TASK_NAMES, 'uniqueid', 'prompt', 'query', 'input', 'sampleid', 'id', 'idx'],
  correct: [
    ...['correct', 'iscorrect', 'correctness', 'passed', 'pass', 'ispass', 'success', 'issuccess'],
    ...['resolved', 'solved', 'exactmatch', 'em', 'acc', 'accuracy', 'ok', 'right', 'score', 'reward'],
    ...['grade', 'verdict', 'outcome', 'result', 'status'],
  ],
  answer: [
    ...['extractedanswer', 'parsedanswer', 'predictedanswer', 'modelanswer', 'finalanswer', 'extracted'],
    ...['prediction', 'predicted', 'pred', 'answer', 'choice', 'modeloutput', 'output', 'response'],
    'completion',
  ],
  group: ['model', 'modelname', 'modelid', 'modelnameorpath', 'llm', 'system', 'engine', 'config', 'variant'],
  tokens: [
    'totaltokens',
    'tokens',
    'tokensused',
    'numtokens',
    'tokencount',
    'outputtokens',
    'completiontokens',
  ],
  cost: ['cost', 'costusd', 'totalcost', 'totalcostusd', 'usd', 'dollars', 'price'],
};

/** The positions of the columns that may have a role, the likeliest first. "usage.total_tokens" counts as "total_tokens". */
export function findCandidates(names: readonly string[], role: AttemptRole): number[] {
  const keys = names.map((name) => [columnKey(name), columnKey(name.slice(name.lastIndexOf('.') + 1))]);
  return NAMES[role].flatMap((wanted) => keys.flatMap((own, column) => (own.includes(wanted) ? column : [])));
}

/**
 * For other names: one of a role's nouns, and besides it only its qualifiers. Any other word may change the meaning,
 * as in "gold_answer" or "cost_cents".
 */
const WORDS: Record<AttemptRole, { nouns: readonly string[]; qualifiers: readonly string[] }> = {
  task: { nouns: TASK_NOUNS, qualifiers: ['id', 'uid', 'uuid', 'ref', 'key', 'num', 'slug', 'eval', 'test'] },
  correct: {
    nouns: ['correct', 'ok', 'pass', 'passed', 'success', 'solved', 'resolved'],
    qualifiers: ['is', 'was', 'graded', 'judged', 'marked', 'flag', 'test', 'tests', 'all', 'eval'],
  },
  answer: {
    nouns: ['answer', 'ans', 'prediction', 'pred'],
    qualifiers: ['final', 'model', 'llm', 'extracted', 'parsed', 'predicted', 'given', 'submitted', 'text'],
  },
  group: { nouns: ['model', 'llm'], qualifiers: ['name', 'id', 'ref', 'slug', 'used'] },
  tokens: { nouns: ['tokens', 'toks'], qualifiers: ['total', 'n', 'num', 'used', 'spent'] },
  cost: { nouns: ['cost', 'usd', 'dollars'], qualifiers: ['total', 'spent', 'spend', 'price', 'api', 'in'] },
};

/** The only column whose words give it the role, or -1. */
function findByWords(names: readonly string[], role: AttemptRole): number {
  const { nouns, qualifiers } = WORDS[role];
  const matches = names.flatMap((name, column) => {
    const words = name
      .split(/[^\p{L}\p{N}]+|(?<=\p{Ll})(?=\p{Lu})/u)
      .map(columnKey)
      .filter(Boolean);
    const others = words.filter((word) => !nouns.includes(word));
    return others.length < words.length && others.every((word) => qualifiers.includes(word)) ? column : [];
  });
  return matches.length === 1 ? matches[0] : -1;
}

const RIGHT = /^(?:true|t|yes|y|c|correct|right|pass(?:ed)?|success|resolved|solved|ok|100%|[✓✔✅])$/iu;
const WRONG =
  /^(?:false|f|no|n|i|incorrect|wrong|fail(?:ed|ure)?|unresolved|unsolved|error|timeout|timed out|0%|[✗✘❌])$|^failed:/iu;

/** 1 if a cell says that the attempt was correct, 0 if it was wrong, or partial credit. NaN for anything else. */
export function parseGrade(cell: string): number {
  if (RIGHT.test(cell)) return 1;
  if (WRONG.test(cell)) return 0;
  const number = cell === '' ? Number.NaN : Number(cell.replace(',', '.'));
  return number >= 0 && number <= 1 ? number : Number.NaN;
}

/** The position of each role's column, or -1. Throws a RangeError if a chosen column does not exist. */
export function chooseColumns(
  { names, rows }: CellTable,
  chosen: AttemptColumns,
): Record<AttemptRole, number> {
  const find = (role: AttemptRole, fits: (column: number) => boolean = () => true): number => {
    const name = chosen[role];
    if (name !== undefined) return name === NO_COLUMN ? -1 : findColumn(names, name, role);
    const candidates = findCandidates(names, role);
    return candidates.find(fits) ?? candidates.at(0) ?? findByWords(names, role);
  };
  return {
    // A column "task" with one value names the benchmark.
    task: find('task', (column) => rows.some(({ cells }) => cells[column] !== rows[0].cells[column])),
    correct: find('correct', (column) => rows.some(({ cells }) => parseGrade(cells[column] ?? '') >= 0)),
    answer: find('answer'),
    group: find('group'),
    tokens: find('tokens'),
    cost: find('cost'),
  };
}

export const nameColumns = (names: readonly string[], at: Record<AttemptRole, number>): AttemptColumns =>
  Object.fromEntries(ATTEMPT_ROLES.filter((role) => at[role] >= 0).map((role) => [role, names[at[role]]]));
