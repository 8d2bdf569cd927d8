/** What release 0.9 added must still be accepted. Its files are frozen in corpus/release-0.9. */
import { describe, expect, it } from 'vitest';
import { buildRoster } from '../../../src/app/lessons/results/store/roster.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { readResult } from '../../../src/app/lessons/store/resultFile.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import * as library from '../../../src/node/package/index.ts';
import { expectSavedResults, openRelease } from './releases.ts';

const { file, readJson } = openRelease('0.9');
const [names, cards, systems, processes] = ['names', 'cards', 'systems', 'process'].map(readJson);

it('the library keeps its exports, and a process its defaults', () => {
  expect(Object.keys(library)).toEqual(expect.arrayContaining(names.exports));
  const { params } = library.describe().find(({ id }) => id === 'process')!;
  expect(Object.fromEntries(params.map((param) => [param.path, param.default]))).toMatchObject(
    names.defaults,
  );
});

it.each(Object.keys(processes))('a process keeps the meaning of %s', (name) => {
  const { agents, seconds, set, commands, expect: expected } = processes[name];
  const { measures } = library.run(
    { ...systems['One blank step'].file.scenario, agents, environment: { id: 'process', ...set } },
    { seconds, commands },
  );
  for (const [metric, value] of Object.entries<number>(expected))
    expect(Math.abs(measures[`environment.${metric}`] - value), metric).toBeLessThanOrEqual(0.05 * value);
});

describe('saved work', () => {
  it.each(Object.keys(systems))(
    'the system “%s” gives the same results from its file and its link',
    (name) => {
      const { link, file: saved } = systems[name];
      expectSavedResults(saved, [file('system.json', JSON.stringify(saved)), link], 36_000);
    },
  );

  it.each(Object.keys(cards))('a link and a file from %s keep their results', (id) => {
    const { link, file: saved, seconds, metric, values } = cards[id];
    for (const source of [link, file(`${id}.json`, JSON.stringify(saved))]) {
      const outcome = library.run(source, { seconds });
      expect([outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures[metric])).toEqual(values);
    }
  });

  it('homework on those examples is accepted', () => {
    const versions = loadLesson(readJson('homework.lesson')).named?.versions ?? [];
    const handedIn = { fileName: 'homework.result.json', result: readResult(readJson('homework.result')) };
    expect(buildRoster([handedIn], versions)).toMatchObject({ students: [handedIn], problems: [] });
  });

  it('stored progress is found from its link', () => {
    const { link, storage } = readJson('progress');
    expect(Object.keys(storage)).toContain(
      `murmuration.lesson-progress.${formerProgressKey(link.split('/')[1])}`,
    );
  });
});
