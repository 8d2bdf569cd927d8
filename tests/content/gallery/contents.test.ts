import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import {
  filterTopics,
  type ItemKind,
  itemKinds,
  listContents,
  listRelated,
} from '../../../src/content/gallery/contents.ts';
import { topics } from '../../../src/content/gallery/topics.ts';
import { builtInLessons } from '../../../src/content/lessons/library/index.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { questionEntries } from '../../../src/content/questions/index.ts';
import { filesUnder } from '../../helpers/source.ts';

const idsOf = (items: readonly { id: string }[]): string[] => items.map(({ id }) => id);
const existing = {
  example: idsOf(examples),
  question: idsOf(questionEntries),
  lesson: idsOf(builtInLessons),
};
const rows = topics.flatMap((topic) => topic.examples);
const listed = (kind: ItemKind): string[] => topics.flatMap((topic) => idsOf(listContents(topic)[kind]));

it.each(itemKinds)('the topics name only %ss that exist', (kind) => {
  const extra = kind === 'lesson' ? topics.flatMap(({ extraLessons = [] }) => extraLessons) : [];
  const named = [...rows.map((row) => row[itemKinds.indexOf(kind)]), ...extra];
  expect(named.filter((id) => !existing[kind].includes(id))).toEqual([]);
});

it('every example and question is listed once, and every lesson at least once', () => {
  expect(listed('example').toSorted()).toEqual(existing.example.toSorted());
  expect(listed('question').toSorted()).toEqual(existing.question.toSorted());
  expect(new Set(listed('lesson'))).toEqual(new Set(existing.lesson));
});

it('an example, its question and its lesson link to each other', () => {
  expect.hasAssertions();
  for (const row of rows)
    for (const [from, kind] of itemKinds.entries())
      for (const [to, other] of itemKinds.entries()) {
        if (from === to) continue;
        expect(idsOf(listRelated(kind, row[from])[other])).toContain(row[to]);
      }
});

it('a question without an example links to its topic, and an unknown lesson to nothing', () => {
  expect(idsOf(listRelated('question', 'privacy').example)).toContain('fedavg');
  expect(listRelated('lesson', 'shared.abc')).toEqual({ example: [], question: [], lesson: [] });
});

const catalog = describeCatalog();
const find = (query: string) =>
  filterTopics(query, catalog).flatMap(({ contents }) => idsOf(contents.example));

it('the filter finds examples by their modules, and puts matching titles first', () => {
  expect(find('Multi-Paxos').toSorted()).toEqual(['partition', 'paxos-duel']);
  expect(find('byzantine')[0]).toBe('pbft');
  expect(find('flooding')).not.toContain('healthcare');
  expect(find('aft')).not.toContain('raft');
});

it('the filter needs every word, in any case, and reads keywords', () => {
  expect(find(' WATTS ring ')).toEqual(['small-world-gossip']);
  expect(find('watts raft')).toEqual([]);
  expect(find('')).toEqual(listed('example'));
});

it('every example has a thumbnail in both themes (npm run generate takes them)', () => {
  const folder = 'src/app/gallery/thumbnails';
  const wanted = existing.example.flatMap((id) => [
    `${folder}/${id}-light.webp`,
    `${folder}/${id}-dark.webp`,
  ]);
  expect(filesUnder(folder, /./).toSorted()).toEqual(wanted.toSorted());
});

it('a list of one kind leaves out the others, and a list of findings keeps the topics that match', () => {
  const questions = filterTopics('raft', catalog, ['question']);
  expect(questions.flatMap(({ contents }) => idsOf(contents.question))).toContain('leader');
  expect(questions.flatMap(({ contents }) => [...contents.example, ...contents.lesson])).toEqual([]);
  expect(filterTopics('paxos', catalog, [])[0].topic.title).toBe('Consensus and replication');
  expect(filterTopics('', catalog, [])).toHaveLength(topics.length);
});
