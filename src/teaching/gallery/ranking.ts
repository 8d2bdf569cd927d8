/** Ranks items for a query, in Search and in the filter of the Examples page. An item's id is its index. */
import MiniSearch, { type SearchResult } from 'minisearch';
import { fillerWords, isStopWord, stem, tokenize } from './words.ts';

const MAX_RESULTS = 20;
/** A full-text match is left out if its score is below this share of the best. */
const MIN_RELATIVE_SCORE = 0.1;

/** One wrong letter in a word of five or more, and two from ten. More would turn it into another word. */
const allowedEdits = (word: string): number => Math.min(2, Math.floor(word.length / 5));

/** A query of this many words is a sentence. Its filler words, and matches outside a name, count for a share only. */
const SENTENCE = { minWords: 6, fillerShare: 0.2, textShare: 0.5 };
const nameFields = ['title', 'otherTitle', 'keywords'];

/** Things that can be run come before things that can be read. */
const kindWeights = {
  Agent: 2,
  Command: 2,
  Section: 1.5,
  Example: 1.5,
  Module: 1.3,
  Lesson: 1,
  Parameter: 1,
  Glossary: 0.6,
  Help: 0.5,
};
/** Several words often include one of some parameter's label, and seldom mean that parameter. */
const phraseWeights = { ...kindWeights, Parameter: 0.7 };
const sentenceWeights = { ...kindWeights, Module: 0.9, Parameter: 0.4, Glossary: 0.4, Help: 0.35 };

export interface Searchable {
  kind: keyof typeof kindWeights;
  title: string;
  /** A second name, which counts as much as the title. */
  otherTitle?: string;
  /** Its id in links, which finds it like a title. */
  slug?: string;
  /** Shown under the title. */
  description: string;
  /** Synonyms and abbreviations, separated by commas. */
  keywords: string;
  /** Words that it shares with related items. */
  subject?: string;
  /** Searched but not shown. */
  text?: string;
}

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

const namesOf = ({ title, otherTitle, slug = title, keywords }: Searchable): Names => ({
  titleWords: tokenize(otherTitle ?? title),
  titles: [title, otherTitle ?? shortTitle(title), slug].map(phraseOf),
  keywords: keywords.split(',').map(phraseOf),
});

/** 2 if the words are the title, 1.2 if they are in it, 1 if they are a synonym, otherwise 0. */
function nameMatch({ titleWords, titles, keywords }: Names, words: readonly string[]): number {
  const phrase = words.join('');
  if (titles.includes(phrase)) return 2;
  if (words.every((word) => titleWords.includes(word))) return 1.2;
  return keywords.includes(phrase) ? 1 : 0;
}

/**
 * Ranks exact names and synonyms first, and then the items that have the most and the rarest of the query's words.
 * A word that no item has is taken for a typing error in a name.
 */
export function createSearch<Item extends Searchable>(items: readonly Item[]): (query: string) => Item[] {
  const names = items.map(namesOf);
  const index = new MiniSearch({
    fields: [...nameFields, 'description', 'subject', 'text'],
    tokenize,
    processTerm: (word) => (isStopWord(word) ? null : stem(word)),
    searchOptions: {
      boost: { title: 4, otherTitle: 4, keywords: 4, description: 1.5, subject: 2, text: 1.5 },
    },
  });
  index.addAll(items.map((item, id) => ({ ...item, id })));

  /** The ids of the items that the words name, best first. */
  function matchNames(words: readonly string[]): number[] {
    const scores = items.map(({ kind }, id) => kindWeights[kind] * nameMatch(names[id], words));
    return [...items.keys()].filter((id) => scores[id] > 0).sort((a, b) => scores[b] - scores[a]);
  }

  /** Each item's score for one word. Only the last word can still be incomplete. */
  function scoreWord(word: string, words: readonly string[]): SearchResult[] {
    const whole = words.length > 1 ? index.search(word) : [];
    const found = whole.length > 0 ? whole : index.search(word, { prefix: word === words.at(-1) });
    if (found.length > 0 || isStopWord(word)) return found;
    return index.search(word, {
      fields: nameFields,
      fuzzy: allowedEdits,
      // A misspelt word must still have the right first letter.
      filter: ({ terms }) => terms.every((term) => term.startsWith(word[0])),
    });
  }

  /**
   * Each word adds more the fewer items have it, and most to the item that it suits best. The root keeps one word in
   * a short title from outweighing two others.
   */
  function matchText(words: readonly string[]): number[] {
    const isSentence = words.length >= SENTENCE.minWords;
    const sums = items.map(() => 0);
    for (const word of new Set(words)) {
      const found = scoreWord(word, words);
      const rarity = Math.log(1 + items.length / found.length);
      const weight = isSentence && fillerWords.includes(word) ? rarity * SENTENCE.fillerShare : rarity;
      for (const { id, score, match } of found) {
        const isInName = Object.values(match).some((fields) => fields.some((f) => nameFields.includes(f)));
        const share = isSentence && !isInName ? SENTENCE.textShare : 1;
        sums[id] += weight * share * Math.sqrt(score / found[0].score);
      }
    }
    const weights = isSentence ? sentenceWeights : phraseWeights;
    const scores = items.map(({ kind }, id) => sums[id] ** 2 * weights[kind]);
    const threshold = MIN_RELATIVE_SCORE * Math.max(...scores);
    return [...items.keys()].filter((id) => scores[id] > threshold).sort((a, b) => scores[b] - scores[a]);
  }

  return (query) => {
    const words = tokenize(query);
    if (words.length === 0) return [];
    const byName = matchNames(words);
    // The best of each kind go first, so that many examples with one keyword do not hide its module.
    const bestOfEachKind = byName.filter(
      (id) => id === byName.find((other) => items[other].kind === items[id].kind),
    );
    const ids = new Set([...bestOfEachKind, ...byName, ...matchText(words)]);
    return [...ids].slice(0, MAX_RESULTS).map((id) => items[id]);
  };
}
