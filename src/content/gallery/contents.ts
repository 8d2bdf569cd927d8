/**
 * Lists, relates and searches the examples, questions and lessons of each topic, for the Examples page and its
 * menus.
 */
import { exampleLink } from '../documents/exampleLink.ts';
import type { FamilyDescription } from '../../engine/contract/description.ts';
import { plainScenario } from '../../engine/contract/demo.ts';
import { examples } from '../examples/index.ts';
import { builtInLessons } from '../lessons/library/index.ts';
import { lessonLink } from '../lessons/links.ts';
import { questionEntries } from '../questions/index.ts';
import { type ExampleLinks, type Topic, topics } from './topics.ts';
import { tokenize } from './words.ts';

/** In the order of the columns of `ExampleLinks`. */
export const itemKinds = ['example', 'question', 'lesson'] as const;
export type ItemKind = (typeof itemKinds)[number];

/** An example, question or lesson as the lists show it. */
export interface Item {
  id: string;
  title: string;
  summary: string;
  keywords: string;
  /** The URL fragment, without "#". */
  hash: string;
}

export type Contents = Record<ItemKind, readonly Item[]>;

const items: Contents = {
  example: examples.map(({ id, title, summary, keywords }) => ({
    id,
    title,
    summary,
    keywords,
    hash: exampleLink(id),
  })),
  question: questionEntries.map(({ id, title, subtitle, keywords }) => ({
    id,
    title,
    summary: subtitle,
    keywords,
    hash: id,
  })),
  lesson: builtInLessons.map(({ id, lesson }) => ({
    id,
    title: lesson.title,
    summary: lesson.goal ?? '',
    keywords: '',
    hash: lessonLink(id),
  })),
};

const collectByKind = (list: (kind: ItemKind) => Item[]): Contents => ({
  example: list('example'),
  question: list('question'),
  lesson: list('lesson'),
});

function findItems(kind: ItemKind, ids: readonly string[]): Item[] {
  return [...new Set(ids)].flatMap((id) => items[kind].filter((item) => item.id === id));
}

/** A topic has a row for each example: the ids of the example, and of the question and the lesson that go with it. */
function readColumn(rows: readonly ExampleLinks[], kind: ItemKind): string[] {
  return rows.map((row) => row[itemKinds.indexOf(kind)]);
}

export function listContents({ title, examples: rows, extraLessons = [] }: Topic): Contents {
  const questionIds = questionEntries.filter(({ topic }) => topic === title).map(({ id }) => id);
  return {
    example: findItems('example', readColumn(rows, 'example')),
    question: findItems('question', questionIds),
    lesson: findItems('lesson', [...readColumn(rows, 'lesson'), ...extraLessons]),
  };
}

/** The first topic that lists an item. */
export function findTopic(kind: ItemKind, id: string): Topic | undefined {
  return topics.find((topic) => listContents(topic)[kind].some((item) => item.id === id));
}

/** The items of the other two kinds that an item links to. One that no example names links to those of its topic. */
export function listRelated(kind: ItemKind, id: string): Contents {
  const ownRows = topics
    .flatMap((topic) => topic.examples)
    .filter((row) => row[itemKinds.indexOf(kind)] === id);
  const rows = ownRows.length > 0 ? ownRows : (findTopic(kind, id)?.examples ?? []);
  return collectByKind((other) => (other === kind ? [] : findItems(other, readColumn(rows, other))));
}

/** The ids and labels of the modules that an example's runs choose, other than their network. */
export function listModuleNames(id: string, catalog: readonly FamilyDescription[]): string[] {
  const document = examples.find((example) => example.id === id)?.document;
  const runs = document ? [document, ...document.pinned] : [];
  // A module that an example merely inherits from `plainScenario` is the same object, and is left out.
  const defaults: unknown[] = Object.values(plainScenario);
  const modules = catalog
    .filter(({ family }) => family !== 'network')
    .flatMap(({ family, parts }) => {
      const chosen = runs.flatMap(({ scenario }) => scenario[family] ?? []);
      return parts.filter((part) =>
        chosen.some((choice) => choice.id === part.id && !defaults.includes(choice)),
      );
    });
  return modules.flatMap((module) => [module.id, module.label]);
}

/** Where a word of a query was found. Higher is better. */
const MATCH = { none: -1, inSummary: 0, inKeywords: 1, inTitle: 2 };

/** The worst `MATCH` of any word. `modules` count as keywords, and the topic's title as part of the summary. */
function rateItem(words: readonly string[], item: Item, topic: Topic, modules: readonly string[]): number {
  const hasWord = (text: string, word: string): boolean =>
    tokenize(text).some((known) => known.startsWith(word));
  function rateWord(word: string): number {
    if (hasWord(item.title, word)) return MATCH.inTitle;
    if (hasWord(`${item.keywords} ${modules.join()}`, word)) return MATCH.inKeywords;
    return hasWord(`${topic.title} ${item.summary}`, word) ? MATCH.inSummary : MATCH.none;
  }
  return Math.min(...words.map(rateWord));
}

export interface TopicMatch {
  topic: Topic;
  contents: Contents;
}

/** A topic's matching items of the given kinds, and the best `MATCH` among them (with no kinds, among all its items). */
function searchTopic(
  topic: Topic,
  words: readonly string[],
  catalog: readonly FamilyDescription[],
  kinds: readonly ItemKind[],
): TopicMatch & { best: number } {
  function rate(kind: ItemKind, item: Item): number {
    // An empty query matches everything equally.
    if (words.length === 0) return MATCH.inSummary;
    return rateItem(words, item, topic, kind === 'example' ? listModuleNames(item.id, catalog) : []);
  }
  const all = listContents(topic);
  const contents = collectByKind((kind) => {
    if (!kinds.includes(kind)) return [];
    return all[kind]
      .filter((item) => rate(kind, item) > MATCH.none)
      .sort((a, b) => rate(kind, b) - rate(kind, a));
  });
  const ratedKinds = kinds.length > 0 ? kinds : itemKinds;
  const best = Math.max(...ratedKinds.flatMap((kind) => all[kind].map((item) => rate(kind, item))));
  return { topic, contents, best };
}

/**
 * The items in which every word of the query starts a word, by topic. Items and topics that have the words in a
 * title come first, then those with them as keywords or modules. Only items of the given kinds are listed; with no
 * kinds, the topics that have any match are.
 */
export function filterTopics(
  query: string,
  catalog: readonly FamilyDescription[] = [],
  kinds: readonly ItemKind[] = itemKinds,
): TopicMatch[] {
  const words = tokenize(query);
  return topics
    .map((topic) => searchTopic(topic, words, catalog, kinds))
    .filter(({ best }) => best > MATCH.none)
    .sort((a, b) => b.best - a.best);
}
