/** Reads the spellings of one mathematical answer, in LaTeX or plain text, so that they compare as equal. */
import { parseNumber } from '../numbers.ts';

/** Each pattern with its replacement, in order. */
const LATEX_SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/^\\[([] ?(.*?) ?\\[)\]]$/, '$1'],
  // Spacing, the sizes of brackets, and dollar signs. Two backslashes end a row of a matrix.
  [/(?<!\\)\\(?:[!,;] ?|[ $]|(?:left|right)(?![a-z])|displaystyle)/g, ''],
  [/\{,\}/g, ','],
  [/\\[dt]frac/g, '\\frac'],
  // An argument of one character needs no braces, as in "\frac34" and "\sqrt2".
  [/(\\frac|\\sqrt) ?(\w)/g, '$1{$2}'],
  [/(\\frac\{[^{}]*\}) ?(\w)/g, '$1{$2}'],
  [/([_^])\{(\w|\\circ)\}/g, '$1$2'],
];

/** What may stand around a number without changing it: "x = 5", "40^\circ", "12\%" or "3\text{ cm}^2". */
const AROUND_NUMBER =
  /^[a-z] ?= ?| ?(?:\^\\circ|°|\\?%|\\(?:text|mbox)\{(?![^}]*(?:illion|thousand|[ap]\.?m\b))[a-z. ]+\}(?:\^\d)?)$/g;
const NUMBER = /^[+-]?[\d.,]{1,15}$/;
/** As in "1,5", which may be a decimal or a list, and so stays text. */
const AMBIGUOUS_COMMA = /^\d+,\d\d?$/;
const FRACTION = /^(-?)(?:\\frac\{([^{}]+)\}\{([^{}]+)\}|([\d.]+) ?\/ ?([\d.]+))$/;

export const simplifyLatex = (text: string): string =>
  LATEX_SPELLINGS.reduce((simpler, [pattern, replacement]) => simpler.replace(pattern, replacement), text);

const readPlainNumber = (text: string): number =>
  NUMBER.test(text) && !AMBIGUOUS_COMMA.test(text) ? parseNumber(text) : Number.NaN;

/** The value of a decimal number or a fraction in simplified LaTeX, or NaN. */
export function readAnswerNumber(text: string): number {
  const bare = text.replace(AROUND_NUMBER, '');
  const fraction = FRACTION.exec(bare);
  if (!fraction) return readPlainNumber(bare);
  const [numerator, denominator] = fraction.slice(2).filter(Boolean).map(readPlainNumber);
  return ((fraction[1] ? -1 : 1) * numerator) / denominator;
}
