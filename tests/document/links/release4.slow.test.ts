/** What release 0.4 added must still be accepted. Its files are frozen in corpus/release-0.4. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { loadLink } from '../../../src/document/links/load.ts';
import { catalog } from '../../../src/engine/catalog.ts';
import * as library from '../../../src/node/package/index.ts';
import * as testing from '../../../src/node/package/testing.ts';
import { flagsOf } from '../../helpers/command.ts';
import { read } from '../../helpers/source.ts';
import { BUILD_TIMEOUT_MS, expectModules, expectNear, listKeys, openRelease, runJson } from './releases.ts';

const { file, pathTo, readText, readJson, importProtocol } = openRelease('0.4');
/** The release's exports, types, example ids and flags. */
const names = readJson('names');
/** The keys of each command's JSON output. */
const outputKeys = readJson('keys');
/** The link that the release wrote for each saved file. */
const links = readJson('links');

describe('names', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('all modules keep their parameters and metrics', () => expectModules(readJson('parts')));

  it('the library keeps its exports and types', () => {
    expect(Object.keys(library)).toEqual(expect.arrayContaining(names.library));
    const declarations = read('tests/reference/__snapshots__/index.declarations.txt');
    const exportedNames = declarations.match(/(?<=^export )\w+/gm);
    expect(exportedNames).toEqual(expect.arrayContaining(names.types));
  });

  it.each<string>(names.examples)('the example %s keeps its id', (id) =>
    expect(loadLink(`#playground?example=${id}`).document.scenario.agents).toBeGreaterThan(0),
  );

  it.each(Object.entries<string[]>(names.flags))('"%s" keeps its flags', async (command, flags) => {
    expect(await flagsOf(command)).toEqual(expect.arrayContaining(flags));
  });
});

describe('saved work', () => {
  const secondsToRun = {
    mermaid: 100,
    workflow: 30,
    learned: 30,
    evaluation: 300,
    demo: 5,
    groups: 1,
    map: 300,
  };

  it.each(Object.entries(secondsToRun))('the %s file and its link give their results', (name, seconds) => {
    const saved = readJson(`saved-${name}`);
    const expected = [saved, ...(saved.pinned ?? [])].map(
      ({ scenario, commands }) => library.run(scenario, { seconds, commands }).measures,
    );
    for (const source of [pathTo(`saved-${name}.json`), links[name]]) {
      const outcome = library.run(source, { seconds });
      expect([outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures)).toEqual(expected);
    }
  });

  it.each([...Object.keys(secondsToRun), 'counterexample'])(
    'the %s link keeps its scenario and view',
    (name) => {
      const { scenario, commands = [], view } = readJson(`saved-${name}`);
      const linkedFields = ['charts', 'scaling', 'measured', 'subject', 'panel'];
      const linkedView = Object.fromEntries(
        Object.entries(view).filter(([key]) => linkedFields.includes(key)),
      );
      expect(loadLink(links[name]).document).toMatchObject({
        scenario,
        commands,
        view: linkedView,
      });
    },
  );
});

describe('workflows', { timeout: BUILD_TIMEOUT_MS }, () => {
  const runToEnd = (source: unknown, set: library.ByPath) =>
    library.run(source, { set, seconds: 1e5 }).measures;

  it('every field gives the time, tokens and calls that follow by hand', () => {
    const measures = runToEnd(pathTo('workflow.json'), { agents: 4, 'environment.limit': 3 });
    // Readers take 2.5 s and the lookup 3 s; then the writer 1 s, and the critic three times 0.5 s.
    expect(measures['environment.seconds']).toBeCloseTo(5.5);
    expect(measures).toMatchObject({ 'environment.tokens': 4660, 'environment.calls': 10 });
  });

  it.each<{ name: string; set: library.ByPath; calls: number; tolerance: number }>([
    // Two equally likely branches, of 2 and 14 calls.
    { name: 'langgraph.mmd', set: { agents: 9 }, calls: (2 + 14) / 2, tolerance: 0.12 },
    // Four calls, and a loop of two that repeats with probability 1/4, for at most three rounds.
    { name: 'by-hand.mmd', set: {}, calls: 4 + 2 * (1 + 1 / 4 + 1 / 16), tolerance: 0.04 },
  ])('$name keeps its branches and loops', ({ name, set, calls, tolerance }) => {
    const measures = runToEnd({ file: pathTo(name), kind: 'workflow' }, { ...set, 'environment.limit': 600 });
    expectNear(measures['environment.calls'], calls, tolerance);
  });

  it('trace --predict keeps its keys, and is within 2% of the true values', async () => {
    const options = `--predict width=8,concurrency=2 --price input=1,output=2 --workflow ${file('learned.json')}`;
    const summary = await runJson('trace', pathTo('pilot'), options);
    expect(listKeys(summary)).toEqual(expect.arrayContaining(outputKeys.predict));
    const truth = { medianSeconds: 10.5, meanTokens: 3780, meanDollars: 0.00462 };
    for (const [name, value] of Object.entries(truth))
      expectNear(summary.prediction[name].value, value, 0.02);
    const learned = library.run(file('learned.json'), { seconds: 100 });
    expectNear(learned.measures['environment.seconds'], truth.medianSeconds, 0.02);
  });
});

describe('data and programs', { timeout: BUILD_TIMEOUT_MS }, () => {
  const releasedModels: library.ModelReport[] = readJson('attempts');
  /** The serial fraction α in the fit of Amdahl's law. */
  const serialShare = ({ fits }: Pick<ReturnType<typeof library.fit>, 'fits'>): number =>
    fits.find(({ law }) => law === 'amdahl')?.parameters.alpha.value ?? Number.NaN;

  it.each([
    { name: 'evaluation.csv', options: '', modelCount: 2 },
    { name: 'evaluation.jsonl.gz', options: '', modelCount: 2 },
    {
      name: 'evaluation-unnamed.tsv',
      options: '--task aa --group 2 --answer cc --correct dd --tokens ee --cost ff',
      modelCount: 2,
    },
    { name: 'inspect-log.json', options: '', modelCount: 1 },
  ])('attempts reads the same curves from $name', async ({ name, options, modelCount }) => {
    const { models }: library.AttemptsReport = await runJson('attempts', pathTo(name), options);
    expect(models).toHaveLength(modelCount);
    for (const [i, { curve, parameters }] of models.entries()) {
      expect(parameters.accuracy).toBeCloseTo(releasedModels[i].parameters.accuracy, 9);
      expect(curve.map(({ pass }) => pass)).toEqual(
        releasedModels[i].curve.map(({ pass }) => expect.closeTo(pass, 7)),
      );
    }
  });

  it('fit finds groups and reads units', async () => {
    const result = await runJson('fit', pathTo('two-builds.csv'));
    expect(listKeys(result)).toEqual(expect.arrayContaining(outputKeys.fit));
    const [firstBuild, secondBuild] = result.groups;
    expectNear(serialShare(firstBuild), 0.2, 0.03);
    expectNear(serialShare(secondBuild), 0.05, 0.03);
  });

  it.each(['hyperfine.json', 'go-bench.txt', 'table.md'])('fit finds a serial tenth in %s', (name) => {
    expectNear(serialShare(library.fit(pathTo(name))), 0.1, 0.02);
  });

  it('a program that uses me.request and me.reply passes check', async () => {
    const options = '--goal replication --faults delay --runs 6 --threads 1';
    const result = await runJson('check', file('register.js', readText('register.txt')), options);
    expect(listKeys(result)).toEqual(expect.arrayContaining(outputKeys.check));
    expect(result.passed).toBe(true);
  });
});

describe('custom code', { timeout: BUILD_TIMEOUT_MS }, () => {
  const twoAgents = {
    version: 1,
    seed: 1,
    agents: 2,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.25 },
    environment: { id: 'facts' },
  };

  it('a program that needs ordered messages fails check only under delays', async () => {
    const program = file('ordered.js', readText('ordered.txt'));
    const options = { runs: 60, threads: 0, set: { agents: 2 } };
    expect((await library.check(program, { ...options, faults: [] })).passed).toBe(true);
    expect((await library.check(program, { ...options, faults: ['delay'] })).passed).toBe(false);
  });

  it.each(['delay', 'duplicate'] as const)('the command %s breaks that program', (name) => {
    const scenario = {
      ...twoAgents,
      protocol: { id: 'custom', source: readText('ordered.txt') },
      environment: { id: 'facts', updates: false },
    };
    // The message that is due at 0.75 s, or its copy, arrives at 2 s, after later ones.
    const commands = [{ time: 0.6, do: name, from: 0, to: 1, value: 0.75, until: 2 }];
    expect(() => library.run(scenario, { seconds: 5 })).not.toThrow();
    expect(() => library.run(scenario, { seconds: 5, commands })).toThrow('out of order');
  });

  it('a module with a demo, a plot and Scaling keeps the contract, and its profile causes a warning', async () => {
    // The file also defines a fault, which must not stay in the catalog that test files share.
    onTestFinished(() => void (catalog.faults as Map<string, unknown>).delete('hiccup'));
    for (const { check } of testing.contract(await importProtocol('echo'))) check();
    const countWarnings = (faults: { id: string }[]): number =>
      library.run({ ...twoAgents, protocol: { id: 'echo' }, faults }, { seconds: 1 }).warnings?.length ?? 0;
    // The profile declares no timers, so clock skew has no effect.
    expect(countWarnings([{ id: 'skew' }])).toBeGreaterThan(countWarnings([]));
  });
});
