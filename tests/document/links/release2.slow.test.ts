/** What release 0.2 accepted must still be accepted. Its files are frozen in corpus/release-0.2. */
import { describe, expect, it } from 'vitest';
import { loadLink } from '../../../src/document/links/load.ts';
import { loadLesson, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import * as library from '../../../src/node/package/index.ts';
import * as testing from '../../../src/node/package/testing.ts';
import { flagsOf, murmuration } from '../../helpers/command.ts';
import { read } from '../../helpers/source.ts';
import {
  BUILD_TIMEOUT_MS,
  expectLessons,
  expectModules,
  expectSavedResults,
  listKeys,
  openRelease,
} from './releases.ts';

const { file, pathTo, readText, readJson, importProtocol } = openRelease('0.2');
const names = readJson('names');
const links: Record<string, string> = readJson('links');

describe('names', () => {
  it('all modules keep their parameters and metrics', () => expectModules(readJson('parts')));

  it('the library keeps its exports, types and common metrics', () => {
    expect(Object.keys(library)).toEqual(expect.arrayContaining(names.library));
    expect(Object.keys(testing)).toEqual(expect.arrayContaining(names.testing));
    expect(Object.keys(library.define)).toEqual(expect.arrayContaining(names.define));
    const { measures } = library.run(pathTo('scenario.json'), { seconds: 0 });
    expect(Object.keys(measures)).toEqual(expect.arrayContaining(names.worldMeasures));
    const declarations = read('tests/reference/__snapshots__/index.declarations.txt');
    expect(declarations.match(/\w+/g)).toEqual(expect.arrayContaining(names.types));
  });

  it('examples, questions and lessons keep their ids', () => {
    for (const link of [
      ...names.examples.map((id: string) => `playground?example=${id}`),
      ...names.questions,
    ])
      expect(loadLink(`#${link}`).document.scenario.agents, link).toBeGreaterThan(0);
    expectLessons(names.lessons);
  });

  // `evidence` is a separate program, which the test build of the command line does not include.
  it.each(Object.entries<string[]>(readJson('flags')).filter(([command]) => command !== 'evidence'))(
    'the command "%s" keeps its flags',
    async (command, flags) => {
      expect(await flagsOf(command)).toEqual(expect.arrayContaining(flags));
    },
    BUILD_TIMEOUT_MS,
  );
});

describe('saved work', () => {
  it.each(Object.entries({ gossip: 15, raft: 2, team: 30, graph: 10, table: 3, tasks: 30, long: 5 }))(
    'the %s file and its link give the results of their scenarios and commands',
    (name, seconds) => {
      // The link of the long document points into browser storage.
      const sources = [pathTo(`saved-${name}.json`), ...(name === 'long' ? [] : [links[name]])];
      expectSavedResults(readJson(`saved-${name}`), sources, seconds);
    },
  );

  it.each(['embed', 'wall'])('the %s link opens with its pinned run', (name) => {
    const { document } = loadLink(`https://example.org/${links[name]}`);
    expect([document, ...document.pinned].map(({ scenario }) => scenario.agents)).toEqual([60, 60]);
  });

  it('a lesson opens from its file and from its link', () => {
    const saved = readJson('lesson-saved-by-page');
    const { lesson } = loadLesson(saved);
    expect(lesson.steps).toMatchObject(
      saved.steps.map((step: object) => ({ ...step, ...('playground' in step && { playground: {} }) })),
    );
    expect(lesson.steps[1].playground?.scenario).toEqual(saved.steps[1].playground.scenario);
    expect(loadPackedLesson(links.lesson.split('/')[1]).lesson).toEqual(lesson);
  });

  it.each(['half-finished.csv', 'half-finished.jsonl'])('%s resumes and keeps its rows', async (name) => {
    const out = file(name, readText(name));
    const { rows } = await library.study({
      scenario: pathTo('scenario.json'),
      vary: { agents: [4, 8] },
      designs: { ring: { 'topology.id': 'ring' }, star: { 'topology.id': 'star' } },
      measure: ['world.sent', 'environment.delay'],
      seeds: 6,
      seconds: 10,
      threads: 0,
      out,
    });
    const earlier = library.read(pathTo(name)).rows;
    expect([earlier.length, rows.length]).toEqual([12, 24]);
    expect(rows).toEqual(expect.arrayContaining(earlier));
  });
});

it('a trace summary keeps its keys and totals', async () => {
  const summary = JSON.parse((await murmuration('trace', pathTo('trace.json'), '--json')).out);
  expect(listKeys(summary)).toEqual(expect.arrayContaining(names.traceKeys));
  expect(summary).toMatchObject({
    format: 'otlp',
    agents: [{ name: 'planner' }, { name: 'writer' }],
    totals: { llmCalls: 3, toolCalls: 1, inputTokens: 600, outputTokens: 100, durationSeconds: 10 },
  });
});

it('a custom protocol runs and keeps the contract', async () => {
  const checks = testing.contract(await importProtocol('shout'));
  expect(checks.length).toBeGreaterThan(0);
  for (const { check } of checks) check();
});
