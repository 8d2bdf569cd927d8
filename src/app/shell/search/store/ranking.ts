/** Ranks the items of the Search dialog for a query. An item's id is its index. */
import MiniSearch, { type SearchResult } from 'minisearch';
import { tokenize } from '../../../../content/gallery/words.ts';
import type { SearchItem, SearchKind } from './items.ts';

const MAX_RESULTS = 20;
/** A full-text match is left out if its score is below this share of the best. */
const MIN_RELATIVE_SCORE = 0.05;

/** One wrong letter in a word of five or more, and two from ten. More would turn it into another word. */
const allowedEdits = (word: string): number => Math.min(2, Math.floor(word.length / 5));

/** Things that can be run come before things that can be read. */
const kindWeights: Record<SearchKind, number> = {
  Agent: 2,
  Command: 2,
  Section: 1.5,
  Example: 1.5,
  Module: 1.3,
  Question: 1.3,
  Lesson: 1,
  Parameter: 1,
  Glossary: 0.6,
  Help: 0.4,
};

/** Makes "fan-out", "fan out" and "fanout" equal. */
const phraseOf = (text: string): string => tokenize(text).join('');

interface Names {
  titleWords: string[];
  /** The whole title and its short form. These and the keywords have been through `phraseOf`. */
  titles: string[];
  keywords: string[];
}

/** Drops a trailing remark in parentheses or Greek symbol: "Learning rate α" becomes "Learning rate". */
const shortTitle = (title: string): string => title.split(/ [(α-ω]/)[0];

const namesOf = ({ title, keywords }: SearchItem): Names => ({
  titleWords: tokenize(title),
  titles: [title, shortTitle(title)].map(phraseOf),
  keywords: keywords.split(',').map(phraseOf),
});

/** 2 if the words are the title, 1.2 if they are in it, 1 if they are a synonym, otherwise 0. */
function nameMatch({ titleWords, titles, keywords }: Names, words: readonly string[]): number {
  const phrase = words.join('');
  if (titles.includes(phrase)) return 2;
  if (words.every((word) => titleWords.includes(word))) return 1.2;
  return keywords.includes(phrase) ? 1 : 0;
}

export type Search = (query: string) => SearchItem[];

/** Ranks exact names and synonyms first, then full-text matches; tolerates typing errors in a name if nothing else matches. */
export function createSearch(items: readonly SearchItem[]): Search {
  const names = items.map(namesOf);
  const index = new MiniSearch({
    fields: ['title', 'keywords', 'description', 'text'],
    tokenize,
    searchOptions: {
      combineWith: 'AND',
      // Only the last word can still be incomplete.
      prefix: (_, position, words) => position === words.length - 1,
      boost: { title: 6, keywords: 4, text: 0.5 },
      boostDocument: (id: number) => kindWeights[items[id].kind],
    },
  });
  index.addAll(items.map((item, id) => ({ ...item, id })));

  /** The ids of the items that the words name, best first. */
  function matchNames(words: readonly string[]): number[] {
    const scores = items.map(({ kind }, id) => kindWeights[kind] * nameMatch(names[id], words));
    return [...items.keys()].filter((id) => scores[id] > 0).sort((a, b) => scores[b] - scores[a]);
  }

  const matchMisspelt = (query: string, words: readonly string[]): SearchResult[] =>
    index.search(query, {
      fields: ['title', 'keywords'],
      fuzzy: allowedEdits,
      // A misspelt word must still have the right first letter.
      filter: ({ terms }) => terms.every((term) => words.some(([initial]) => term.startsWith(initial))),
    });

  return (query) => {
    const words = tokenize(query);
    if (words.length === 0) return [];
    const byName = matchNames(words);
    // The best of each kind go first, so that many questions with one keyword do not hide its example and module.
    const bestOfEachKind = byName.filter(
      (id) => id === byName.find((other) => items[other].kind === items[id].kind),
    );
    const exact = index.search(query);
    const byText = byName.length + exact.length > 0 ? exact : matchMisspelt(query, words);
    const relevant = byText.filter(({ score }) => score >= MIN_RELATIVE_SCORE * byText[0].score);
    const ids = new Set<number>([...bestOfEachKind, ...byName, ...relevant.map(({ id }) => id)]);
    return [...ids].slice(0, MAX_RESULTS).map((id) => items[id]);
  };
}
