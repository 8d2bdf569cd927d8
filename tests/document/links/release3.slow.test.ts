/** What release 0.3 added must still be accepted. Its files are frozen in corpus/release-0.3. */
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

const { file, pathTo, readText, readJson, importProtocol } = openRelease('0.3');
const [names, keys, links] = ['names', 'keys', 'links'].map(readJson);

async function runJson(...options: string[]) {
  const { out, error } = await murmuration(...options, '--json');
  expect(out, error).not.toBe('');
  return JSON.parse(out);
}

const base: library.Scenario = {
  version: 1,
  seed: 1,
  agents: 5,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.05 },
  protocol: { id: 'broadcast' },
  environment: { id: 'facts', limit: 1 },
};

describe('names', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('all modules keep their parameters and metrics', () => expectModules(readJson('parts')));

  it('the library keeps its exports and types', () => {
    expect(Object.keys(library)).toEqual(expect.arrayContaining(names.library));
    const declarations = read('tests/reference/__snapshots__/index.declarations.txt');
    expect(declarations.match(/(?<=^export )\w+/gm)).toEqual(expect.arrayContaining(names.types));
  });

  it('examples and lessons keep their ids', () => {
    for (const id of names.examples)
      expect(loadLink(`#playground?example=${id}`).document.scenario.agents, id).toBeGreaterThan(0);
    expectLessons(names.lessons);
  });

  it.each(Object.entries<string[]>(readJson('flags')))('"%s" keeps its flags', async (command, flags) => {
    expect(await flagsOf(command)).toEqual(expect.arrayContaining(flags));
  });
});

// Each program throws if a member of the API no longer behaves as documented.
describe('programs', { timeout: BUILD_TIMEOUT_MS }, () => {
  const program = (name: string) => ({ id: 'custom', source: readText(`${name}.txt`) });
  const scenario = { ...base, protocol: { ...program('protocol'), delay: 2 } };

  it('a protocol keeps its messages, timers, parameters and metrics', () => {
    expect(library.run(scenario, { seconds: 30 }).measures).toMatchObject({
      'environment.spread': 100,
      'protocol.duplicates': 0,
      'protocol.decided': 100,
      'protocol.largestError': 0,
      'protocol.hasLeader': 1,
      'protocol.leaderTerm': 1,
      'protocol.starts': 5,
      'protocol.greetings': 5,
      'protocol.echoes': 5,
      'protocol.copies': 16,
      'protocol.last-greetings': 2,
    });
  });

  it('a crash keeps only the disk', () => {
    const commands: library.Command[] = [
      { time: 1, do: 'crash', agent: 0 },
      { time: 3, do: 'restart', agent: 0 },
    ];
    expect(library.run(scenario, { seconds: 30, commands }).measures).toMatchObject({
      'protocol.starts': 7,
      'protocol.leaderTerm': 2,
      'protocol.greetings': 5,
      'protocol.last-greetings': 5,
    });
  });

  it('a protocol commits requests', async () => {
    const store = { ...base, protocol: program('protocol'), environment: { id: 'records', rate: 2 } };
    const { passed } = await library.check(store, { goal: 'replication', faults: [], runs: 2, threads: 0 });
    expect(passed).toBe(true);
  });

  it('a learner in TypeScript and a team’s rule run', () => {
    const maze = { ...base, agents: 3, environment: { id: 'grid-world', board: 'maze' } };
    const { measures } = library.run({ ...maze, learner: program('learner') }, { seconds: 5000 });
    for (const name of ['acts', 'lessons', 'goals', 'heard', 'last-heard'])
      expect(measures[`learner.${name}`], name).toBeGreaterThan(0);
    const team = { ...base, environment: { id: 'tasks' }, architecture: program('team') };
    const worked = library.run(team, { seconds: 300 }).measures;
    expect(Math.min(worked['architecture.steps'], worked['environment.stepsRight'])).toBeGreaterThan(0);
  });

  it('check passes a correct program and names its properties', async () => {
    const budgets = '--fault-seconds 4 --settle-seconds 12 --max-messages 5000 --max-latency 10';
    const options = `--goal average --runs 3 --faults duplication ${budgets} --threads 1`.split(' ');
    const result: library.CheckResult = await runJson(
      'check',
      file('protocol.js', readText('protocol.txt')),
      ...options,
    );
    expect(result).toMatchObject({ passed: true, runs: 3, settings: { goal: 'average', faultSeconds: 4 } });
    expect(result.properties.map(({ id }) => id)).toEqual(expect.arrayContaining(names.properties));
  });

  it('check fails a wrong program with exit code 1 and the same keys', async () => {
    const options = '--runs 5 --faults loss,duplication,crash,partition --threads 1 --json'.split(' ');
    const { code, out } = await murmuration('check', file('selfish.js', readText('selfish.txt')), ...options);
    expect(code).toBe(1);
    expect(listKeys(JSON.parse(out))).toEqual(expect.arrayContaining(keys.check));
  });

  it('check uses the settings of a saved file', async () => {
    const result = await library.check(pathTo('saved-protocol.json'), { threads: 0 });
    expect(result).toMatchObject({ passed: true, settings: readJson('saved-protocol').view.check });
  });

  it('a custom protocol with an action, rules, a glyph and a scene keeps the contract', async () => {
    for (const { check } of testing.contract(await importProtocol('relay'))) check();
    const countSent = (commands: library.Command[]): number =>
      library.run({ ...base, protocol: { id: 'relay' } }, { seconds: 30, commands }).measures['world.sent'];
    const muted = countSent([0, 1, 2, 3, 4].map((agent) => ({ time: 0, do: 'act', agent, action: 'mute' })));
    expect(muted).toBeLessThan(countSent([]));
  });
});

describe('saved work', () => {
  const programs = { protocol: 10, learner: 50, team: 100 };
  const edits = { network: 15, grid: 150, matrix: 12, schedule: 3, scaling: 1, table: 10 };

  it.each(Object.entries({ ...programs, ...edits }))(
    'the %s file and its link give the results of their scenarios and commands',
    (name, seconds) =>
      expectSavedResults(readJson(`saved-${name}`), [pathTo(`saved-${name}.json`), links[name]], seconds),
  );

  it.each([...Object.keys({ ...programs, ...edits }), 'counterexample'])(
    'the %s link keeps its charts, check settings, Scaling options and measured data',
    (name) => {
      const { scenario, commands = [], view } = readJson(`saved-${name}`);
      const kept = Object.entries(view).filter(([key]) => /^(charts|check|scaling|measured)$/.test(key));
      expect(loadLink(links[name]).document).toMatchObject({
        scenario,
        commands,
        view: Object.fromEntries(kept),
      });
    },
  );

  it('a lesson’s exercise starts unsolved, and its solution passes', async () => {
    const saved = readJson('lesson-saved-by-page');
    const [{ playground, exercise }] = saved.steps;
    const { lesson } = loadLesson(saved);
    expect(lesson.steps[0]).toMatchObject({ exercise });
    expect(loadPackedLesson(links.lesson.split('/')[1]).lesson.steps).toEqual(lesson.steps);
    const passes = async (set: library.ByPath): Promise<boolean> =>
      (await library.check(playground.scenario, { ...playground.view.check, threads: 0, set })).passed;
    expect([await passes({}), await passes({ 'protocol.source': exercise.solution })]).toEqual([false, true]);
  });
});

describe('data', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('fit finds the same law in a load test', async () => {
    const result = await runJson(
      'fit',
      pathTo('load-test.csv'),
      ...'--x users --y throughput --kind rate'.split(' '),
    );
    expect(listKeys(result)).toEqual(expect.arrayContaining(keys.fit));
    const [{ law, parameters, peak }] = result.fits;
    expect(law).toBe('usl');
    const { alpha, beta, gamma } = parameters;
    for (const ratio of [alpha.value / 0.02, beta.value / 0.001, gamma.value / 50, peak.n / 31.3])
      expect(ratio).toBeCloseTo(1, 1);
  });

  it('fit keeps its laws and kinds', () => {
    const pairs = [1, 2, 4, 8, 16, 32, 64].map((n): [number, number] => [n, 10 * Math.min(n, 8)]);
    for (const law of names.laws) expect(library.fit(pairs, { law, kind: 'rate' }).fits[0].law).toBe(law);
    for (const kind of names.kinds) expect(library.fit(pairs, { kind }).kind).toBe(kind);
  });

  it('fit reads a study’s table and a summary of traces', () => {
    const study = library.fit(pathTo('study.csv'), { y: 'world.sent', design: 'all' });
    expect([study.points, study.fits[0].law]).toEqual([8, 'quadratic']);
    for (const y of ['time', 'tokens', 'cost', 'score'])
      expect(library.fit(pathTo('runs-summary.json'), { y })).toMatchObject({ x: 'agents', y, points: 15 });
  });

  it('groups of traces keep their keys, scores, tokens and cost', async () => {
    const options = '--group-by folder --task-key case --baseline pair --price small:input=1,output=2';
    const summary = await runJson(
      'trace',
      pathTo('runs'),
      '--scores',
      pathTo('scores.csv'),
      ...options.split(' '),
    );
    expect(listKeys(summary)).toEqual(expect.arrayContaining(keys.trace));
    for (const [name, mean, median] of [
      ['single', 0.4, 140],
      ['pair', 0.6, 280],
      ['team', 0.8, 560],
    ])
      expect(summary.groups.find((group: { name: string }) => group.name === name)).toMatchObject({
        runs: 5,
        score: { mean },
        tokens: { median },
      });
    expect(summary.totals.cost.dollars).toBeCloseTo(0.0056, 9);
  });

  it('the kind, target and columns still choose how a table is read', () => {
    const graph = library.run(
      { file: pathTo('calls.csv'), kind: 'graph', columns: ['who', 'whom'] },
      { seconds: 0 },
    );
    expect(graph.measures['world.alive']).toBe(6);
    const train = (target: string, column: string) =>
      library.run({ file: pathTo('birds.csv'), kind: 'dataset', target, columns: [column] }, { seconds: 20 })
        .measures;
    const chosen = train('mass', 'bill');
    expect(train('mass', 'island')).not.toEqual(chosen);
    expect(train('species', 'bill')).not.toEqual(chosen);
  });
});
