/** How Search and the gallery's filter read a text. */

const ACCENT_OR_POSSESSIVE = /\p{M}|['’]s\b/gu;
const NOT_LETTER_OR_DIGIT = /[^\p{L}\p{N}]/u;
const greekLetters: Record<string, string> = { α: 'alpha', β: 'beta', γ: 'gamma', ε: 'epsilon', λ: 'lambda' };

/** "colours" becomes "color", and "optimise" "optimize". The lookbehinds spare short words, such as "hour" and "rise". */
const normalizeSpelling = (word: string): string =>
  word
    .replace(/(?<=..[^s])s$/, '')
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

/** Words that frame a question and say nothing about its subject. */
const stopWords = new Set(
  tokenize(`a about am an and any are as at be been but by can could did do does doesn don each for from get go goes going had happen has
    have how i if in into is isn it its just make me much my of on or other our really see should show so some something t than that the
    their them then there these they thing this to too us use very vs versus want was we were what when where which while who why
    will with would you your`),
);

export const isStopWord = (word: string): boolean => stopWords.has(word);

/** Words that may be the subject of a short query, but in a sentence are mostly incidental. */
export const fillerWords =
  tokenize(`actually after again all also always anything back bit bunch d day else end even ever every
  everything first give good got half he help here idea keep kind know last least let like little ll look lot m maybe minute need next
  night no not now off once one only out over own please put re right run she still stuff sure take tell think through today took try
  two up ve way week well whether whole wonder year yesterday`);

/** Gives "scale", "scaled" and "scaling" one form. An ending that is still being typed, as in "learnin", counts too. */
export const stem = (word: string): string =>
  word
    .replace(/^([dl])(ying|ied)$/, '$1ie')
    .replace(/(?<=...)(ied?|y)$/, 'i')
    .replace(/(?<=...)(ing|ed|e)$|(?<=....)(in|ion?|ure|er|est)$/, '')
    .replace(/(?<=..)([bgmnpt])\1$/, '$1');
