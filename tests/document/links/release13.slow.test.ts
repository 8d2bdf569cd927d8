/** What release 0.13 added must keep its meaning. Its files are frozen in corpus/release-0.13. */
import { csvParse } from 'd3';
import { describe, expect, it } from 'vitest';
import { identifyLesson } from '../../../src/app/lessons/store/identity.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { encodeResultFile } from '../../../src/app/lessons/store/resultFile.ts';
import { workOf } from '../../../src/app/lessons/store/work.ts';
import { mapTable } from '../../../src/app/views/sweep/draw/table.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { listChoices } from '../../../src/document/choices.ts';
import { locateOption } from '../../../src/document/comparison.ts';
import { followRestart } from '../../../src/document/linkedRuns.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson, MODEL_REVISION } from '../../../src/document/links/savedFile.ts';
import { add } from '../../../src/engine/catalog.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { planMap, readMap } from '../../../src/findings/map/plan.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import * as library from '../../../src/node/package/index.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { loadLesson, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { releasedLessons } from '../../../src/teaching/lessons/released.ts';
import { tick } from '../../findings/compare/lists.ts';
import { gradeResult } from './marks.ts';
import { expectSavedResults, openRelease } from './releases.ts';

const { file, readText, readJson, importProtocol } = openRelease('0.13');
const [documents, questions, storage] = ['documents', 'questions', 'storage'].map(readJson);
const catalog = describeCatalog();

type Run = { scenario: unknown; commands?: readonly library.Command[] };

const resultOf = ({ scenario, commands }: Run, seconds: number) =>
  library.run(scenario, { seconds, commands }).measures;
const resultsOf = (runs: readonly Run[], seconds: number) => runs.map((run) => resultOf(run, seconds));

function open(name: string): PlaygroundDocument {
  const { opens, link, file: saved } = documents[name];
  return (opens[0] === 'link' ? loadLink(link) : loadJson(saved)).document;
}

describe.each(Object.keys(documents))('a link and a file of %s', (name) => {
  const { link, file: saved, seconds, values } = documents[name];

  it('give the same runs, with their results', () => {
    expectSavedResults(saved, [file(`${name}.json`, JSON.stringify(saved)), link], seconds);
    const outcome = library.run(link, { seconds });
    const results = [outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures);
    expect(results).toHaveLength(values.length);
    for (const [i, measures] of results.entries())
      for (const [metric, value] of Object.entries<number>(values[i]))
        expect(measures[metric], metric).toBeCloseTo(value, 6);
  });

  it('are saved again with their runs, their ticks, their open list and their map', () => {
    const { format: _format, version: _version, models: _models, display: _display, ...kept } = saved;
    for (const { document } of [loadJson(saved), loadLink(link)])
      expect(documentToJson(document)).toMatchObject(kept);
  });
});

/** Expects the list to offer these options, each with the run at its position, or unticked at -1. */
function expectList(document: PlaygroundDocument, path: string, positions: Record<string, number>): void {
  const offered = listChoices(catalog, document.scenario).find((choice) => choice.path === path)?.options;
  expect(offered?.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(positions)));
  for (const [id, position] of Object.entries(positions))
    expect(locateOption(catalog, document, path, id), id).toBe(position);
}

const PROTOCOLS = { raft: 0, 'multi-paxos': 1, pbft: 2, hotstuff: -1 };

describe('ticks', () => {
  it.each<[string, string, Record<string, number>]>([
    ['ticks-protocol', 'protocol', PROTOCOLS],
    ['ticks-rival', 'topology', { ring: 1, star: -1 }],
    ['ticks-parameter', 'protocol.mode', { push: 0, pull: 1, 'push-pull': 2 }],
    ['ticks-variant', 'architecture', { 'single:variant': 2, hybrid: -1 }],
    ['ticks-fault', 'faults.crash', { with: 0, without: 1 }],
  ])('of %s come back in the list %s', (name, path, positions) => expectList(open(name), path, positions));

  it('follow a change', () => {
    const { file: saved, follows, seconds } = documents['ticks-protocol'];
    const document = open('ticks-protocol');
    const followed = followRestart(catalog, document, { ...document.scenario, ...follows });
    const expected = saved.pinned.map(({ scenario }: { scenario: object }) => ({
      scenario: { ...scenario, ...follows },
    }));
    expect(resultsOf(followed, seconds)).toEqual(resultsOf(expected, seconds));
  });

  it('give way to the example’s rival, at the reader’s size', () => {
    const { afterUnticking, seconds } = documents['ticks-rival'];
    const unticked = tick(open('ticks-rival'), 'topology', 'ring');
    expect(resultsOf([unticked, ...unticked.pinned], seconds)).toEqual(resultsOf(afterUnticking, seconds));
  });

  it('are not needed for an address to open a list', () => {
    const address = '#playground?example=gossip';
    const { document } = loadLink(`${address}&compare=protocol.mode`);
    expect(document.view.compare).toBe('protocol.mode');
    expect(document.scenario).toEqual(loadLink(address).document.scenario);
  });
});

/** Expects the cells of the present settings, and one of another row in their column. Each is a size and a mean. */
async function expectMap(document: PlaygroundDocument, { dot, others }: Record<string, number[][]>) {
  expect(document.view.when).toBe(true);
  const runner = runnerFor(document);
  const plan = planMap(await runner.setUp(document), document.view.mapRows!)!;
  const { rows } = mapTable(readMap(plan, await runner.measure(plan.studies, 'view')));
  const isShown = ([size, mean]: number[]) =>
    rows.some(([, column, , value]) => column === size && Math.abs(Number(value) / mean - 1) < 1e-4);
  expect(dot.filter(isShown)).toEqual(dot);
  expect(others.filter(isShown)).not.toEqual([]);
}

it.each(['map-example', 'map-obstacles', 'map-own'])('%s keeps its cells', (name) =>
  expectMap(open(name), documents[name].cells),
);

describe('faults', () => {
  it('take a share of the agents for their count, and a tiny maximum for one', () => {
    const { scenario } = documents.shares.file;
    const [byzantine, crash] = scenario.faults;
    const resultWith = (liars: number, atMost: number) =>
      resultOf(
        {
          scenario: {
            ...scenario,
            faults: [
              { ...byzantine, liars },
              { ...crash, atMost },
            ],
          },
        },
        10,
      );
    expect(resultWith(0.5, 0.1)).toEqual(resultWith(20, 4));
    expect(resultWith(0.5, 0.001)).toEqual(resultWith(20, 1));
    for (const other of [resultWith(1, 4), resultWith(20, 0)]) expect(other).not.toEqual(resultWith(20, 4));
  });

  it('hit the orchestrator, or the leader of the moment', () => {
    const { file: team } = documents.leader;
    const [byRole, raft] = team.pinned;
    const naming = ({ scenario }: typeof team, named: string) =>
      resultOf({ scenario: { ...scenario, faults: [{ ...scenario.faults[0], who: 'named', named }] } }, 10);
    for (const run of [team, byRole]) expect(resultOf(run, 10)).toEqual(naming(team, '0'));
    expect(resultOf(raft, 10)).toEqual(naming(raft, 'leader'));
    expect(resultOf(raft, 10)).not.toEqual(naming(raft, '0'));
  });
});

it('a custom protocol takes a share for a whole number with a `shareLabel`', async () => {
  add('protocol', await importProtocol('quota', 'mts'));
  const resultWith = (callers: number) =>
    resultOf({ scenario: { ...documents['map-own'].file.scenario, protocol: { id: 'quota', callers } } }, 1);
  expect(resultWith(0.25)['protocol.callers']).toBe(0.25);
  expect(() => resultWith(2.5)).toThrow(RangeError);
});

it.each(Object.keys(questions))('the address %s gives its run', (link) => {
  const { run, seconds } = questions[link];
  expect(library.run(link, { seconds }).measures).toEqual(resultOf(run, seconds));
});

describe('the steps of homework', () => {
  const stepAt = (index: number) =>
    loadPackedLesson(storage.homework.link.split('/')[1]).lesson.steps[index].playground!;

  it('keep their ticks', () => expectList(stepAt(0), 'protocol', PROTOCOLS));

  it('keep their map', () => expectMap(stepAt(1), documents['map-example'].cells));
});

const knownLessons = (name: string) =>
  name === 'homework'
    ? (loadLesson(readJson('homework.lesson')).named?.versions ?? [])
    : [...builtInLessons.map(({ lesson }) => lesson), ...releasedLessons];

describe.each(['gossip', 'consensus', 'homework'])('the marks of %s', (name) => {
  const { link, local } = storage[name];
  const id = link.split('/')[1];

  async function expectMarks(json: unknown): Promise<void> {
    const [stored] = csvParse(readText(`${name}.gradebook.csv`));
    expect(await gradeResult(`${name}.result.json`, json, knownLessons(name))).toMatchObject(stored);
  }

  it('are earned by its result file', () => expectMarks(readJson(`${name}.result`)));

  it('are earned by the progress that is stored for its link', async () => {
    const { lesson } = builtInLessons.find((entry) => entry.id === id) ?? loadPackedLesson(id);
    const progress = JSON.parse(local[`murmuration.lesson-progress.${formerProgressKey(id)}`]);
    await expectMarks(
      JSON.parse(encodeResultFile('Student 1', identifyLesson(lesson), workOf(lesson, progress))),
    );
  });
});

it('a solution of this release that no longer passes is not verified, and only a present one fails', async () => {
  const result = readJson('homework.result');
  result.steps[3].solution.set = {};
  const markWith = async (models: number) =>
    (await gradeResult('homework.result.json', { ...result, models }, knownLessons('homework')))[
      'Step 4 result'
    ];
  expect(await markWith(result.models)).toMatch(/not verified/i);
  expect(await markWith(MODEL_REVISION)).toMatch(/fail/i);
});
