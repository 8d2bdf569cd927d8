import entries from './glossary.json';
import { markedTerms } from './markedTerms.ts';

export interface GlossaryEntry {
  term: string;
  definition: string;
  /** Other spellings, which Search finds too. */
  aliases?: readonly string[];
}

export const glossary: readonly GlossaryEntry[] = entries.map((entry) => ({
  ...entry,
  aliases: markedTerms[entry.term],
}));
