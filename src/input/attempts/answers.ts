/**
 * Grades attempts in a table that has no marks, by comparing each answer with its key (the right answer). An answer
 * may be a model's whole reply, from which the final answer is extracted first.
 */
import { parseNumber } from '../numbers.ts';

/** A final answer is looked for in this many characters at the end of a reply. */
const REPLY_END = 400;
/** Longer texts, at the median, are prose that no comparison can grade. */
const MAX_ANSWER_LENGTH = 40;
/** If this share of the replies state their answer, the prompt asked for that. */
const MIN_STATED_SHARE = 0.2;
/** An answer that contains its key and is longer by more than this many characters is taken for a sentence. */
const MAX_EXTRA_LENGTH = 5;

/** What scripts write where they found no answer, such as "[invalid]", "N/A" or nothing. */
const NO_ANSWER =
  /^[[<(]?(?:none|null|nan|n\/a|invalid(?:answer)?|no[ _]answer(?: found)?|unparse?able|parse[ _](?:error|failed)|error)?[\]>)]?$/i;

/** "The answer is" or "Answer:", possibly with the asterisks of bold text. */
const ANSWER_IS = /\banswer(?: is\b:?|\**:)[ *]*/;
const AFTER_ANSWER_IS = [
  // An option's letter: "(B)" or "B.".
  /\([A-J]\)|[A-J](?=[.*)]|$)/,
  // A number such as "$1,200.50" that does not start a fraction or a power.
  /\$?-?\d[\d,]*(?:\.\d+)?(?![\d/^])/,
  // A short text that ends the reply.
  /[^*]{1,40}(?=\**\.?$)/,
];

/** The ways in which prompts ask for a final answer, the most explicit first. Each captures the answer. */
const STATED_ANSWERS = [
  // LaTeX's \boxed{…}, with up to two levels of braces inside.
  /\\boxed\{((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\}/g,
  /<answer>([^<]*)<\/answer>/gi,
  // A JSON object at the end, such as {"answer": "18"}.
  /"(?:final_)?answer": ?"?((?:[^"\\]|\\.)*?)"? ?\}[ `]*$/g,
  // The convention of GSM8K: "#### 18".
  /#### ?(\S+)$/g,
  new RegExp(`${ANSWER_IS.source}(${AFTER_ANSWER_IS.map(({ source }) => source).join('|')})`, 'gi'),
];

const DOLLARS_AND_FULL_STOP = /^\$|\$?\.?$/g;
/** Matches \text{x}, "x" or **x**. */
const WRAPPED = /^(?:\\text\{(?<inLatex>.*)\}|(?<quote>["'`]|\*\*)(?<inQuotes>.+?)\.?\k<quote>)$/;
const LETTER_IN_PARENTHESES = /^\(([a-z])\)$/i;
const NUMBER = /^[+-]?[\d.,]{1,15}$/;
/** As in "1,5", which may be a decimal or a list, and so stays text. */
const AMBIGUOUS_COMMA = /^\d+,\d\d?$/;

export const isNoAnswerMarker = (cell: string): boolean => NO_ANSWER.test(cell);

/** The last answer that a reply states as such, as in "The answer is 18." */
export function findStatedAnswer(reply: string): string | undefined {
  const end = reply.slice(-REPLY_END);
  for (const pattern of STATED_ANSWERS) {
    const lastMatch = [...end.matchAll(pattern)].at(-1);
    const answer = lastMatch?.[1].trim();
    if (answer) return answer;
  }
  return undefined;
}

/** The form in which answers and keys are compared: "\boxed{1,000}" equals "1000.0", and "(b)" equals "B". */
export function normalizeAnswer(cell: string): string {
  const text = (findStatedAnswer(cell) ?? cell)
    .replace(DOLLARS_AND_FULL_STOP, '')
    .replace(WRAPPED, '$<inLatex>$<inQuotes>')
    .replace(LETTER_IN_PARENTHESES, '$1')
    .toLowerCase();
  const number = NUMBER.test(text) && !AMBIGUOUS_COMMA.test(text) ? parseNumber(text) : Number.NaN;
  return Number.isNaN(number) ? text.replaceAll(' ', '') : String(number);
}

/** Whether most of the filled cells are short enough to be final answers, and not prose or code. */
export function isShortText(cells: readonly string[]): boolean {
  const filled = cells.filter(Boolean);
  const short = filled.filter((cell) => cell.length <= MAX_ANSWER_LENGTH);
  return short.length > filled.length / 2;
}

/** 1 where an answer equals its key, and otherwise 0. */
export const compareWithKeys = (answers: readonly string[], keys: readonly string[]): number[] =>
  answers.map((answer, row) => Number(normalizeAnswer(answer) === normalizeAnswer(keys[row])));

/** Whether a reply stops in mid-sentence without a final answer, as when its tokens ran out. */
export const isCutOff = (reply: string): boolean =>
  reply.length > REPLY_END && !/[.!?]$/.test(reply) && findStatedAnswer(reply) === undefined;

/**
 * Whether equality with the keys is a fair way to grade the answers. Both must be short, and exact matches must far
 * outnumber the answers that hold their key inside a sentence, which equality would grade as wrong.
 */
export function canCompare(answers: readonly string[], keys: readonly string[]): boolean {
  const statesAnswers = answers.filter(findStatedAnswer).length >= MIN_STATED_SHARE * answers.length;
  const pairs = answers.flatMap((answer, row) => {
    // A reply that was cut off before its answer is simply wrong, and is no sign that the others are prose.
    if (statesAnswers && isCutOff(answer)) return [];
    return { answer: normalizeAnswer(answer), key: normalizeAnswer(keys[row]) };
  });
  const withKey = pairs.filter(({ key }) => key !== '');
  const exact = withKey.filter(({ answer, key }) => answer === key);
  const inSentence = withKey.filter(
    ({ answer, key }) => answer.length > key.length + MAX_EXTRA_LENGTH && answer.includes(key),
  );
  if (exact.length <= 2 * inSentence.length) return false;
  return isShortText(pairs.map(({ answer }) => answer)) && isShortText(pairs.map(({ key }) => key));
}
