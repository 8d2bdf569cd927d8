/**
 * Grades attempts in a table that has no marks, by comparing each answer with its key (the right answer). An answer
 * may be a model's whole reply, from which the final answer is extracted first.
 */
import { readAnswerNumber, simplifyLatex } from './mathAnswers.ts';

/** A final answer is looked for in this many characters at the end of a reply. */
const REPLY_END = 400;
/** A reply may also open with its answer, within this many characters. */
const REPLY_START = 40;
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
  // A short text that ends the reply, unless it states an answer itself.
  /(?!.{0,40}\banswer(?: is\b|\*{0,2}:))[^*]{1,40}(?=\**\.?$)/,
];

/**
 * Captures the capital of "Answer: B, because…". It is no answer in "B or C" or "B, C", and neither is the first word
 * of "A lot" or "I think".
 */
const LETTER_BEFORE_REASON =
  /\b(?:[Aa]nswer|ANSWER)(?: is\b:?|\**:)[\s*$(]*(?:[Oo]ption )?([A-J])(?![\w'’])(?!(?:,| and| or| &) ?[A-J]\b)(?!(?<=[AI]) (?!because|since|as )[a-z])/g;

/** The ways in which prompts ask for a final answer, the most explicit first. Each captures the answer. */
const STATED_ANSWERS = [
  // LaTeX's \boxed{…}, with up to two levels of braces inside.
  /\\boxed\{((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\}/g,
  /<answer>([^<]*)<\/answer>/gi,
  // A JSON object at the end, such as {"answer": "18"}.
  /"(?:final_)?answer": ?"?((?:[^"\\]|\\.)*?)"? ?\}[ `]*$/g,
  // The convention of GSM8K: "#### 18".
  /#### ?(\S+)$/g,
];
const ANSWER_IN_PROSE = new RegExp(
  `${ANSWER_IS.source}(${AFTER_ANSWER_IS.map(({ source }) => source).join('|')})`,
  'gi',
);

const DOLLARS_AND_FULL_STOP = /^\$|\$?\.?$/g;
/** Matches \text{x}, "x" or **x**. */
const WRAPPED =
  /^(?:\\(?:text|textbf|mathrm)\{(?<inLatex>.*)\}|(?<quote>["'`]|\*\*)(?<inQuotes>.+?)\.?\k<quote>)$/;
const LETTER_IN_PARENTHESES = /^\(([a-z])\)$/i;
const OPTION_LETTER = /^\(?[A-J]\)?$/i;

export const isNoAnswerMarker = (cell: string): boolean => NO_ANSWER.test(cell);

function findLast(reply: string, patterns: readonly RegExp[]): string | undefined {
  const end = reply.slice(-REPLY_END);
  for (const pattern of patterns) {
    const answer = [...end.matchAll(pattern)].at(-1)?.[1].trim();
    if (answer) return answer;
  }
  return undefined;
}

/** The last answer that a reply states as such, as in "The answer is 18." */
export const findStatedAnswer = (reply: string): string | undefined =>
  findLast(reply, [...STATED_ANSWERS, ANSWER_IN_PROSE]);

/** The letter that a reply chooses, at its end or in its first words. Any reason may follow it. */
function findChosenLetter(reply: string): string | undefined {
  const first = [...reply.slice(0, REPLY_START).matchAll(LETTER_BEFORE_REASON)].at(0)?.[1];
  return findLast(reply, [...STATED_ANSWERS, LETTER_BEFORE_REASON, ANSWER_IN_PROSE]) ?? first;
}

/**
 * The form in which answers and keys are compared: "\boxed{1,000}" equals "1000.0", and "(b)" equals "B". The `key`
 * only says whether the question is multiple choice.
 */
export function normalizeAnswer(cell: string, key = ''): string {
  const stated = OPTION_LETTER.test(key) ? findChosenLetter(cell) : findStatedAnswer(cell);
  const text = simplifyLatex(stated ?? cell)
    .replace(DOLLARS_AND_FULL_STOP, '')
    .replace(WRAPPED, '$<inLatex>$<inQuotes>')
    .replace(LETTER_IN_PARENTHESES, '$1')
    .toLowerCase();
  const number = readAnswerNumber(text);
  return Number.isFinite(number) ? String(number) : text.replaceAll(' ', '');
}

/** Whether most of the filled cells are short enough to be final answers, and not prose or code. */
export function isShortText(cells: readonly string[]): boolean {
  const filled = cells.filter(Boolean);
  const short = filled.filter((cell) => cell.length <= MAX_ANSWER_LENGTH);
  return short.length > filled.length / 2;
}

/** 1 where an answer equals its key, and otherwise 0. */
export const compareWithKeys = (answers: readonly string[], keys: readonly string[]): number[] =>
  answers.map((answer, row) => Number(normalizeAnswer(answer, keys[row]) === normalizeAnswer(keys[row])));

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
    return { answer: normalizeAnswer(answer, keys[row]), key: normalizeAnswer(keys[row]) };
  });
  const withKey = pairs.filter(({ key }) => key !== '');
  const exact = withKey.filter(({ answer, key }) => answer === key);
  const inSentence = withKey.filter(
    ({ answer, key }) => answer.length > key.length + MAX_EXTRA_LENGTH && answer.includes(key),
  );
  if (exact.length <= 2 * inSentence.length) return false;
  return isShortText(pairs.map(({ answer }) => answer)) && isShortText(pairs.map(({ key }) => key));
}
