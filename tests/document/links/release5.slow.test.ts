/** What release 0.5 added must still be accepted. Its files are frozen in corpus/release-0.5. */
import { describe, expect, it } from 'vitest';
import { scoreOf } from '../../../src/app/lessons/results/store/grades.ts';
import { buildRoster } from '../../../src/app/lessons/results/store/roster.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { readResult } from '../../../src/app/lessons/store/resultFile.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { releasedLessons } from '../../../src/teaching/lessons/released.ts';
import { add } from '../../../src/engine/catalog.ts';
import * as library from '../../../src/node/package/index.ts';
import { flagsOf } from '../../helpers/command.ts';
import { filesUnder, read } from '../../helpers/source.ts';
import {
  BUILD_TIMEOUT_MS,
  expectModules,
  expectNear,
  expectSavedResults,
  openRelease,
  runJson,
} from './releases.ts';

const { pathTo, readJson, importProtocol } = openRelease('0.5');
const [names, links] = ['names', 'links'].map(readJson);

const scenarioWith = (changes: Partial<library.Scenario>): library.Scenario => ({
  version: 1,
  seed: 1,
  agents: 4,
  topology: { id: 'complete' },
  network: { id: 'constant' },
  protocol: { id: 'flooding' },
  environment: { id: 'facts', limit: 1 },
  ...changes,
});

describe('names', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('all modules keep their parameters and metrics', () => expectModules(readJson('parts')));

  it('the library keeps its exports and types', () => {
    expect(Object.keys(library)).toEqual(expect.arrayContaining(names.library));
    const declarations = read('tests/reference/__snapshots__/index.declarations.txt');
    expect(declarations.match(/(?<=^export )\w+/gm)).toEqual(expect.arrayContaining(names.types));
  });

  it.each(Object.entries<string[]>(names.flags))('"%s" keeps its flags', async (command, flags) => {
    expect(await flagsOf(command)).toEqual(expect.arrayContaining(flags));
  });

  it('the titles that are stored in view.panel are still known', () => {
    const source = filesUnder('src', /\.ts$/).map(read).join('\n');
    expect(names.panels.filter((title: string) => !source.includes(`'${title}'`))).toEqual([]);
  });

  it('a module with the new fields of scenes runs', async () => {
    add('protocol', await importProtocol('pictured', 'mts'));
    const { measures } = library.run(scenarioWith({ protocol: { id: 'pictured' } }), { seconds: 1 });
    expect(measures['protocol.seven']).toBe(7);
  });
});

describe('saved work', () => {
  it.each(Object.entries({ relay: 100, stage: 50, server: 60, panel: 2 }))(
    '%s opens whole',
    (name, seconds) => {
      const saved = readJson(`saved-${name}`);
      expectSavedResults(saved, [pathTo(`saved-${name}.json`), links[name]], seconds);
      expect(loadLink(links[name]).document.view).toMatchObject(saved.view);
    },
  );

  it('a file from a question keeps its run', () =>
    expectSavedResults(readJson('saved-question'), [pathTo('saved-question.json')], 3));

  it.each(Object.entries<Record<string, unknown[]>>(readJson('questions')))(
    'the question %s accepts every size, design and preset',
    (id, choices) => {
      const [[sizeKey, sizes], ...others] = Object.entries(choices);
      const largest = `${sizeKey}=${sizes.at(-1)}`;
      const queries = [
        ...sizes.map((size) => `${sizeKey}=${size}`),
        ...others.flatMap(([key, values]) => values.map((value) => `${largest}&${key}=${value}`)),
      ];
      for (const query of queries) expect(loadLink(`#${id}?${query}`).notices, query).toEqual([]);
    },
  );

  it.each<{ link: string; seconds: number; alive: number; means: Record<string, number | string> }>(
    readJson('question-links'),
  )('$link sets the same values', ({ link, seconds, alive, means }) => {
    const { measures } = library.run(link, { seconds });
    expect(measures).toEqual(library.run(link, { seconds, set: means }).measures);
    expect(measures['world.alive']).toBe(alive);
  });
});

// tests/browser/lessons/releasedHomework.spec.ts runs the solutions again.
describe('homework', () => {
  const loadOwnLesson = () => loadLesson(readJson('homework/week-three.lesson')).lesson;

  it.each(Object.entries<Record<string, { correct: number }>>(readJson('homework/scores')))(
    'for %s is accepted without the present lessons',
    (id, scores) => {
      const files = Object.keys(scores).map((name) => {
        const fileName = `homework/${id}-${name.slice(-1).toLowerCase()}.result`;
        return { fileName, result: readResult(readJson(fileName)) };
      });
      const { students } = buildRoster(files, id === 'week-three' ? [loadOwnLesson()] : releasedLessons);
      expect(students.map((student) => scoreOf(student, new Map()).correct)).toEqual(
        Object.values(scores).map(({ correct }) => correct),
      );
    },
  );

  it('that was stored is found from the lesson’s link and from its file', () => {
    for (const id of [links.lesson.split('/')[1], packLesson(loadOwnLesson())])
      expect(Object.keys(readJson('storage').localStorage)).toContain(
        `murmuration.lesson-progress.${formerProgressKey(id)}`,
      );
  });
});

describe('documented results', { timeout: BUILD_TIMEOUT_MS }, () => {
  it.each<[library.ReplayChanges, number]>([
    [{}, 12],
    [{ speed: { Reader: 2, lookup: 3 } }, 8],
    [{ concurrency: 1 }, 20],
    [{ parallel: [['critic']] }, 11],
    [{ parallel: [['reader', 'lookup']] }, 9],
  ])('a replay with %j takes %d s', async (changes, seconds) => {
    const [trace] = (await library.readTraces(pathTo('one-run.json'))).traces;
    expect(library.replayTrace(trace, changes).prediction.medianSeconds.value).toBeCloseTo(seconds);
  });

  it('trace --predict replays one run, and learns a shared server from many', async () => {
    const one = await runJson('trace', pathTo('one-run.json'), '--predict reader.speed=4,concurrency=2');
    expect(one.prediction.medianSeconds.value).toBeCloseTo(10);
    const many = await runJson(
      'trace',
      pathTo('own-server'),
      '--predict width=8,requestsPerMinute=6000,requestBurst=50',
    );
    expect(many.workflow.server.measuredCalls).toBe(4);
    expectNear(many.prediction.medianSeconds.value, 7.5, 0.1);
  });

  const server = {
    server: 'custom',
    prefillMs: 1,
    stepMs: 10,
    slowdownMs: 5,
    slowdownExponent: 1,
    measuredCalls: 4,
  };
  it.each([
    ['a request limit', 5, { requestsPerMinute: 60, requestBurst: 2 }, 5],
    ['a shared server', 4, server, 6.2],
    ['a server that batches well', 4, { ...server, slowdownExponent: 0.5 }, 5.2],
  ])('%s follows its formula', (_, agents, settings, seconds) => {
    const work = { copies: 'width', input: 900, output: 100, seconds: 2 };
    const graph = JSON.stringify({ nodes: { start: { next: [{ to: ['work'] }] }, work } });
    const environment = { id: 'workflow', pattern: 'custom', graph, limit: 3, ...settings };
    expectNear(
      library.run(scenarioWith({ agents, environment })).measures['environment.seconds'],
      seconds,
      0.01,
    );
  });

  it('a relay follows its formula', () => {
    const { scenario } = readJson('saved-relay');
    const architecture = {
      ...scenario.architecture,
      handoffModel: 'custom',
      handoffLoss: 0.3,
      handoffVariation: 0,
    };
    const environment = { ...scenario.environment, limit: 600 };
    const { measures } = library.run({ ...scenario, agents: 4, architecture, environment }, { seconds: 1e6 });
    expectNear(measures['architecture.intact'], 100 * 0.7 ** 3, 0.2);
  });

  it('attempts marks answers by a key', async () => {
    const options = '--task aa,bb --group cc,dd --answer ee --key ff --at 7 --catches 1 --alarms 0';
    expect((await runJson('attempts', pathTo('answers.csv'), options)).models).toMatchObject(
      [0.5, 0.7].map((accuracy) => ({
        at: 7,
        checker: { catches: 1, alarms: 0 },
        parameters: { accuracy: expect.closeTo(accuracy) },
      })),
    );
  });
});
