/** How Search and the gallery's filter read a text. */

const ACCENT_OR_POSSESSIVE = /\p{M}|['’]s\b/gu;
const NOT_LETTER_OR_DIGIT = /[^\p{L}\p{N}]/u;
const greekLetters: Record<string, string> = { α: 'alpha', β: 'beta', γ: 'gamma', ε: 'epsilon', λ: 'lambda' };

/** "colours" becomes "color", and "optimise" "optimize". The lookbehinds spare short words, such as "hour" and "rise". */
const normalizeSpelling = (word: string): string =>
  word
    .replace(/(?<=...)s$/, '')
    .replace(/(?<=...)our/, 'or')
    .replace(/(?<=...)is(?=e|ation)/, 'iz');

/** Words without case, accents, plural endings or the differences between British and American spelling. */
export function tokenize(text: string): string[] {
  return text
    .toLowerCase()
    .normalize('NFD')
    .replace(ACCENT_OR_POSSESSIVE, '')
    .replace(/[αβγελ]/g, (letter) => greekLetters[letter])
    .split(NOT_LETTER_OR_DIGIT)
    .filter((word) => word !== '')
    .map(normalizeSpelling);
}
