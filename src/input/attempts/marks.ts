/**
 * Reads the cells of a table of attempts: marks, which say whether an attempt was correct, and answers, which are
 * compared with a key (the right answer).
 */

import { isMissing, parseNumber } from '../numbers.ts';

const RIGHT =
  /^(?:true|t|yes|y|c|correct(?:[ _]answer)?|right|pass(?:ed)?|success|succeeded|accepted|resolved|solved|ok|100%|(?:judge?ment: )yes|[✓✔✅]\uFE0F?(?: ?(?:pass(?:ed)?|correct|yes))?)$/iu;
const WRONG =
  /^(?:false|f|no|n|i|(?:incorrect|wrong)(?:[ _]answer)?|refus(?:al|ed)|fail(?:ed|ure)?|unresolved|unsolved|not[ _]attempted|0%|(?:judge?ment: )no|[✗✘❌]\uFE0F?(?: ?(?:fail(?:ed)?|incorrect|wrong|no))?)$|^failed:/iu;
const ERROR =
  /^(?:(?:[a-z]{1,12}[ _]?)?(?:error|exception)|errored|time[ _]?out|timed[ _]out|time limit exceeded)$/i;
/** Words that grade an attempt whatever their column is called, unlike "true" or "yes". */
const VERDICT = /^(?:(?:in)?correct|wrong|pass|fail|refus|(?:un)?(?:re)?solved)/i;
const UNMARKED = /^(?:None|skip(?:ped)?|pending|ungraded|unscored|[-–—])$/i;
/** What scripts write where they found no answer. */
const NO_ANSWER =
  /^[[<(]?(?:none|null|nan|n\/a|invalid(?:answer)?|no[ _]answer(?: found)?|unparse?able|parse[ _](?:error|failed)|error)?[\]>)]?$/i;

/** A column holds marks if this share of its filled cells can be read as a grade. */
const MIN_MARKED_SHARE = 0.8;
/** Longer texts, at the median, are prose that no comparison can grade. */
const MAX_ANSWER_LENGTH = 40;
/** If this share of the replies state their answer, the prompt asked for that. */
const MIN_STATED_SHARE = 0.2;
/** A column of verdicts names at most this many ways to fail. */
const MAX_FAILURE_KINDS = 12;

export const isUnmarked = (cell: string): boolean => isMissing(cell) || UNMARKED.test(cell);
export const isVerdict = (cell: string): boolean => VERDICT.test(cell);
export const isErrorMark = (cell: string): boolean => ERROR.test(cell);
export const isNoAnswerMarker = (cell: string): boolean => NO_ANSWER.test(cell);

/** 1 if a cell says that the attempt was correct, 0 if it was wrong, or partial credit. NaN for anything else. */
export function parseGrade(cell: string): number {
  if (RIGHT.test(cell)) return 1;
  if (WRONG.test(cell) || ERROR.test(cell)) return 0;
  if (/^partial(?:ly[ _]correct)?$/i.test(cell)) return 0.5;
  const number = cell === '' ? Number.NaN : Number(cell.replace(',', '.'));
  return number >= 0 && number <= 1 ? number : Number.NaN;
}

/** In a column of verdicts such as "correct", "off_by_one" and "made_up", the values that name a way to fail. */
export function listFailureKinds(cells: readonly string[]): string[] {
  const values = [...new Set(cells)].filter((cell) => !isUnmarked(cell));
  const unknown = values.filter((cell) => Number.isNaN(parseGrade(cell)));
  const hasSuccess = values.some((cell) => isVerdict(cell) && parseGrade(cell) === 1);
  const areNames = unknown.every(
    (cell) => /^[a-z][\w -]{2,40}$/i.test(cell) && !/^(?:correct|pass)/i.test(cell),
  );
  return hasSuccess && areNames && unknown.length <= MAX_FAILURE_KINDS ? unknown : [];
}

/** Reads the cells of one column, whose other values show whether it is scored out of 100, −1 and 1, or C, P and I. */
export function createGrader(cells: readonly string[]): (cell: string) => number {
  const values = [...new Set(cells)].filter((cell) => !isUnmarked(cell));
  const numbers = values.map(Number);
  const isSigned = numbers.every((number) => Math.abs(number) === 1);
  const isPercent = numbers.includes(100) && numbers.every((number) => number >= 0 && number <= 100);
  const hasLetterGrades = values.includes('C') || values.includes('I');
  const failures = listFailureKinds(values);
  const gradeOf = (cell: string): number => {
    if (failures.includes(cell)) return 0;
    if (isSigned) return Number(Number(cell) === 1);
    if (isPercent) return Number(cell) / 100;
    return hasLetterGrades && cell === 'P' ? 0.5 : parseGrade(cell);
  };
  const grades = new Map(values.map((cell) => [cell, gradeOf(cell)]));
  return (cell) => grades.get(cell) ?? Number.NaN;
}

export interface MarkProfile {
  isMarks: boolean;
  /** All of its marks are right or wrong, without partial credit. */
  isBinary: boolean;
  isAlwaysRight: boolean;
  filled: number;
}

export function profileMarks(cells: readonly string[]): MarkProfile {
  const filled = cells.filter((cell) => !isUnmarked(cell));
  const grades = filled.map(createGrader(filled)).filter((grade) => grade >= 0);
  const isMarks = grades.length > 0 && grades.length >= MIN_MARKED_SHARE * filled.length;
  return {
    isMarks,
    isBinary: isMarks && grades.every((grade) => grade === 0 || grade === 1),
    isAlwaysRight: isMarks && grades.every((grade) => grade === 1),
    filled: filled.length,
  };
}

/** The ways in which prompts ask for a final answer, the most explicit first. */
const STATED_ANSWERS = [
  /\\boxed\{((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\}/g,
  /<answer>([^<]*)<\/answer>/gi,
  // A JSON object at the end, such as {"answer": "18"}.
  /"(?:final_)?answer": ?"?((?:[^"\\]|\\.)*?)"? ?\}[ `]*$/g,
  // The convention of GSM8K: "#### 18".
  /#### ?(\S+)$/g,
  // "The answer is" or "Answer:", then an option's letter, a number, or a short text that ends the reply.
  /\banswer(?: is\b:?|\**:)[ *]*(\([A-J]\)|[A-J](?=[.*)]|$)|\$?-?\d[\d,]*(?:\.\d+)?(?![\d/^])|[^*]{1,40}(?=\**\.?$))/gi,
];
/** A final answer is looked for in this many characters at the end of a reply. */
const REPLY_END = 400;

/** The last answer that a reply states as such, as in "The answer is 18." */
export function findStatedAnswer(reply: string): string | undefined {
  const end = reply.slice(-REPLY_END);
  return STATED_ANSWERS.map((pattern) => [...end.matchAll(pattern)].at(-1)?.[1].trim()).find(Boolean);
}

/** The form in which an answer is compared with its key: "\boxed{1,000}" equals "1000.0", "(b)" equals "B", and quotes do not count. */
export function normalizeAnswer(cell: string): string {
  // Remove dollar signs and a full stop, then \text{}, quotes or bold type, then the parentheses of "(b)".
  const text = (findStatedAnswer(cell) ?? cell)
    .replace(/^\$|\$?\.?$/g, '')
    .replace(/^(?:\\text\{(.*)\}|(["'`]|\*\*)(.+?)\.?\2)$/, '$1$3')
    .replace(/^\(([a-z])\)$/i, '$1')
    .toLowerCase();
  // "1,5" stays text, because it may be a decimal or a list.
  const number =
    /^[+-]?[\d.,]{1,15}$/.test(text) && !/^\d+,\d\d?$/.test(text) ? parseNumber(text) : Number.NaN;
  return Number.isNaN(number) ? text.replaceAll(' ', '') : String(number);
}

/** Whether the cells are final answers, and not prose or code. */
export function isShortText(cells: readonly string[]): boolean {
  const filled = cells.filter(Boolean);
  return 2 * filled.filter(({ length }) => length <= MAX_ANSWER_LENGTH).length > filled.length;
}

/** 1 where an answer equals its key, and otherwise 0. */
export const compareWithKeys = (answers: readonly string[], keys: readonly string[]): number[] =>
  answers.map((answer, row) => Number(normalizeAnswer(answer) === normalizeAnswer(keys[row])));

/** Whether a reply stops in mid-sentence without a final answer, as when its tokens ran out. */
export const isCutOff = (reply: string): boolean =>
  reply.length > REPLY_END && !/[.!?]$/.test(reply) && findStatedAnswer(reply) === undefined;

/** Whether equality with the keys can mark the answers: some are equal, and few hold their key inside a sentence. */
export function canCompare(answers: readonly string[], keys: readonly string[]): boolean {
  const statesAnswers = answers.filter(findStatedAnswer).length >= MIN_STATED_SHARE * answers.length;
  const pairs = answers.flatMap((answer, row) =>
    statesAnswers && isCutOff(answer) ? [] : [[normalizeAnswer(answer), normalizeAnswer(keys[row])]],
  );
  const equal = pairs.filter(([answer, key]) => key !== '' && answer === key).length;
  const inside = pairs.filter(
    ([answer, key]) => key !== '' && answer.length > key.length + 5 && answer.includes(key),
  );
  return equal > 2 * inside.length && [0, 1].every((side) => isShortText(pairs.map((pair) => pair[side])));
}
