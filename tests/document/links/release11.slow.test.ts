/** What release 0.11 added must still be accepted. Its files are frozen in corpus/release-0.11. */
import { describe, expect, it } from 'vitest';
import { buildRoster } from '../../../src/app/lessons/results/store/roster.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { readResult } from '../../../src/app/lessons/store/resultFile.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { releasedLessons } from '../../../src/teaching/lessons/released.ts';
import { add } from '../../../src/engine/catalog.ts';
import * as library from '../../../src/node/package/index.ts';
import { expectNear, openRelease } from './releases.ts';

const { file, readJson, importProtocol } = openRelease('0.11');
const [cards, documents, tables, traces, storage] = ['cards', 'documents', 'tables', 'traces', 'storage'].map(
  readJson,
);

describe.each(Object.keys({ ...cards, ...documents }))('a link and a file of %s', (name) => {
  const { link, file: saved, seconds, metric, values } = cards[name] ?? documents[name];

  it('keep their results', () => {
    for (const source of [link, file(`${name}.json`, JSON.stringify(saved))]) {
      const outcome = library.run(source, { seconds });
      expect([outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures[metric])).toEqual(
        values.map((value: number) => expect.closeTo(value, 6)),
      );
    }
  });

  it('are saved again with their runs, their start, their charts and their axes', () => {
    const { scenario, pinned, view, start } = saved;
    const kept = { scenario, view, ...(pinned && { pinned }), ...(start && { start }) };
    for (const { document } of [loadJson(saved), loadLink(link)]) {
      expect(documentToJson(document)).toMatchObject(kept);
      expect(document.view.xAxis).toBe(view.xAxis);
    }
  });
});

describe('the start-up time of a batch', () => {
  const shards = { id: 'process', steps: 1, seconds1: 3, steady1: true, startSeconds: 360, tasks: 600 };
  const timeOf = (agents: number, commands: library.Command[] = []): number =>
    library.run(
      { ...documents.batch.file.scenario, agents, environment: shards },
      { seconds: 5000, commands },
    ).measures['environment.batchSeconds'];

  it('is paid once', () => expectNear(timeOf(4), 360 + (600 * 3) / 4, 0.001));

  it('is paid again after a crash', () => {
    const outage: library.Command[] = [
      { time: 100, do: 'crash', agent: 0 },
      { time: 150, do: 'restart', agent: 0 },
    ];
    expectNear(timeOf(1, outage), 150 + 360 + 600 * 3, 0.001);
  });

  it('comes back from a tab’s storage', () => {
    const { document } = loadLink(`#${storage.session['murmuration-your-system']}`);
    expect(document.scenario).toEqual(loadLink(documents.batch.link).document.scenario);
  });
});

it.each(Object.keys(tables))('fit reads %s as its bare numbers', (form) => {
  const { text, pairs, kind } = tables[form];
  expect(library.fit(file('table.csv', text)).points).toEqual(library.fit(pairs, { kind }).points);
});

it.each(Object.keys(traces))('in a trace, %s', (title) => {
  const { files, expect: expected } = traces[title];
  const texts = Object.entries<object[]>(files).map(([name, lines]) => ({
    name,
    content: lines.map((line) => JSON.stringify(line)).join('\n'),
  }));
  expect(library.summarizeTraces(library.parseTraces(texts))).toMatchObject(expected);
});

it('a custom protocol with a menu of designs runs', async () => {
  add('protocol', await importProtocol('choir', 'mts'));
  const scenario = { ...documents.start.file.scenario, protocol: { id: 'choir', style: 'canon' } };
  expect(library.run(scenario, { seconds: 1 }).measures['protocol.parts']).toBe(3);
});

describe('lessons', () => {
  it('homework on the learning examples is accepted', () => {
    const versions = loadLesson(readJson('homework.lesson')).named?.versions ?? [];
    const handedIn = { fileName: 'homework.result.json', result: readResult(readJson('homework.result')) };
    expect(buildRoster([handedIn], versions)).toMatchObject({ students: [handedIn], problems: [] });
  });

  it('a result of the built-in lesson on learning is accepted', () => {
    const handedIn = { fileName: 'learning.result.json', result: readResult(readJson('learning.result')) };
    expect(buildRoster([handedIn], releasedLessons)).toMatchObject({ students: [handedIn], problems: [] });
  });

  it.each(['learning', 'homework'])('the stored progress of %s is found from its link', (name) => {
    const { link, local } = storage[name];
    expect(Object.keys(local)).toContain(
      `murmuration.lesson-progress.${formerProgressKey(link.split('/')[1])}`,
    );
  });
});
