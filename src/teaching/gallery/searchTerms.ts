/** The words by which Search and the filter of the Examples page find each entry of the catalogue. */
import { plainScenario } from '../../engine/contract/demo.ts';
import type { FamilyDescription } from '../../engine/contract/description.ts';
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import { examples } from '../../content/examples/index.ts';
import { questionEntries } from '../../content/questions/index.ts';
import { chapterOf, entries, type Entry } from './chapters.ts';
import { chapterWords, entryWords } from './everydayWords.ts';
import type { Searchable } from './ranking.ts';

/** By example, the unlisted questions that it comes nearest to. A listed question has an entry of its own id. */
export const nearestQuestions: Readonly<Record<string, readonly string[]>> = {
  'team-designs': ['price'],
  'strong-model': ['my-task'],
  'sequential-task': ['recording'],
  'llm-relay': ['check'],
  'majority-vote': ['redundancy', 'colleagues'],
  specialists: ['experts', 'assign'],
  incentives: ['pay'],
  'scale-free-gossip': ['hubs'],
  'small-world-gossip': ['four-villages'],
  'push-sum': ['crowd-average'],
  raft: ['leader'],
  pbft: ['liars', 'votes-to-one'],
  quorums: ['how-many-copies'],
  swim: ['who-is-still-there'],
  'shared-q-learning': ['learn'],
  'value-factorization': ['climbing'],
  'predator-prey': ['hunters'],
  'shared-learning': ['neighbours'],
  fedavg: ['data', 'privacy'],
  'hidden-picture': ['no-server'],
  'model-poisoning': ['poisoned'],
  'training-stragglers': ['stragglers'],
  'retry-storm': ['why-fall', 'turn-away'],
  microservices: ['ask-twice'],
  'self-healing': ['one-point', 'mend-itself'],
  'erasure-coding': ['receipts', 'repeat-or-correct'],
  herding: ['analysts'],
  finance: ['payments'],
  entertainment: ['posts'],
};

/** The ids and labels of the modules that a document's runs choose, other than their network. */
function listModuleNames(document: PlaygroundDocument, catalog: readonly FamilyDescription[]): string[] {
  const runs = [document, ...document.pinned];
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

export function searchableEntries(catalog: readonly FamilyDescription[]): (Searchable & { entry: Entry })[] {
  return entries.map((entry) => {
    const example = examples.find(({ id }) => id === entry.id);
    const chapter = chapterOf(entry);
    const questionIds = [entry.id, ...(nearestQuestions[entry.id] ?? [])];
    const questions = questionEntries.filter(({ id }) => questionIds.includes(id));
    return {
      entry,
      kind: 'Example',
      title: entry.question,
      otherTitle: entry.title,
      slug: entry.id,
      description: entry.summary,
      subject: chapter && `${chapter.title} ${chapterWords[chapter.id]}`,
      keywords: [
        entryWords[entry.id],
        ...(example ? [example.keywords, ...listModuleNames(example.document, catalog)] : []),
        // Without their commas, borrowed keywords match as text, and do not outrank an example that has them as its own.
        ...questions.flatMap(({ id, title, keywords }) => [
          title,
          id === entry.id ? keywords : keywords.replaceAll(',', ' '),
        ]),
      ].join(),
      text: [example?.description, ...questions.map(({ subtitle }) => subtitle)].join(),
    };
  });
}
