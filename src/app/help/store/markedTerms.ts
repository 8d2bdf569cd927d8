import terms from './markedTerms.json';

/**
 * The glossary terms that are marked in text, with their other spellings. Frequent or ambiguous words are left out.
 * They are kept apart from the definitions, which a page needs only when somebody asks for one.
 */
export const markedTerms: Readonly<Partial<Record<string, readonly string[]>>> = terms;

const bySpelling = new Map(
  Object.entries(markedTerms).flatMap(([term, aliases = []]) =>
    [term, ...aliases].map((text) => [text.toLowerCase(), term] as const),
  ),
);
const longestFirst = [...bySpelling.keys()].sort((a, b) => b.length - a.length);
/** Matches a term as whole words. Its group makes `split` keep the matches as segments. */
const anyTerm = new RegExp(`(?<![\\w-])(${longestFirst.join('|')})(?![\\w-])`, 'i');

export interface TextSegment {
  text: string;
  /** The glossary's term for the text. */
  term?: string;
}

/** Splits a text so that the first mention of each marked term is a segment of its own. */
export function splitAtTerms(text: string): TextSegment[] {
  const explained = new Set<string>();
  return text.split(anyTerm).map((segment) => {
    const term = bySpelling.get(segment.toLowerCase());
    if (!term || explained.has(term)) return { text: segment };
    explained.add(term);
    return { text: segment, term };
  });
}
