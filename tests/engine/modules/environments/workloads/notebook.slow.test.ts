import { deviation, mean, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { MISSING_NOTE, WRONG_NOTE } from '../../../../../src/engine/contract/flowPicture.ts';
import { defaultsOf } from '../../../../../src/engine/contract/params.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import { predictSuccess } from '../../../../../src/engine/modules/environments/workloads/notebook/markovChain.ts';
import {
  params,
  type Values,
} from '../../../../../src/engine/modules/environments/workloads/notebook/params.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { drive } from '../../../../app/session/helpers.ts';

const SEEDS = 60;
const PRIVATE = { topology: { id: 'gnp', by: 'probability', probability: 0 } };
const LIAR = { faults: [{ id: 'byzantine', behaviour: 'lying', liars: 1 }] };

const scenarioOf = (agents: number, values: Partial<Values>, rest: Partial<Scenario> = {}): Scenario => ({
  version: 1,
  seed: 1,
  agents,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.98 },
  protocol: { id: 'broadcast' },
  environment: { id: 'notebook', ...values },
  ...rest,
});

function finish(scenario: Scenario) {
  const world = openWorld(scenario);
  world.advance(200);
  return metricValues(world);
}

const listSolved = (scenario: Scenario, seeds = SEEDS): number[] =>
  range(seeds).map((seed) => finish({ ...scenario, seed })['environment.solved']);

const predict = (n: number, values: Partial<Values>): number[] =>
  predictSuccess(n, { ...defaultsOf(params), ...values });

describe('the closed form', () => {
  it.each<[string, number, Partial<Values>, Partial<Scenario>?]>([
    ['notes that are never rewritten', 16, {}],
    ['a small team that rewrites', 4, { rewrites: true }],
    ['a large team that rewrites', 16, { rewrites: true }],
    ['rewrites that mend', 8, { rewrites: true, mends: 0.2 }],
    ['private notes, as for one agent', 16, { rewrites: true }, PRIVATE],
  ])('matches the mean of the runs with %s', (_, agents, values, rest) => {
    const solved = listSolved(scenarioOf(agents, values, rest));
    const expected = 100 * mean(predict(rest ? 1 : agents, values))!;
    expect(Math.abs(mean(solved)! - expected)).toBeLessThan((3 * deviation(solved)!) / Math.sqrt(SEEDS));
  });

  it('gives the first tasks as worked out by hand', () => {
    // One of two agents writes the only note with probability 3/4, and a fifth of those notes are wrong.
    const [first, second] = predict(2, { kinds: 1, unaided: 0.5, wrongFirst: 0.2 });
    expect(first).toBe(0.5);
    expect(second).toBeCloseTo(0.75 * 0.8 + 0.25 * 0.5, 12);
  });

  it.each([1, 64])('ends at m/(m + s), or at 1 − w without rewriting, with %i agents', (n) => {
    expect(predict(n, { tasks: 10_000, rewrites: true }).at(-1)).toBeCloseTo(0.02 / (0.02 + 0.05), 6);
    expect(predict(n, { tasks: 10_000 }).at(-1)).toBeCloseTo(0.9, 6);
  });
});

it('lets one liar harm rewritten notes far more if they are shared', () => {
  const harm = (rest: Partial<Scenario>): number =>
    mean(listSolved(scenarioOf(16, { rewrites: true }, rest), 12))! -
    mean(listSolved(scenarioOf(16, { rewrites: true }, { ...rest, ...LIAR }), 12))!;
  expect(harm({})).toBeGreaterThan(15);
  expect(harm(PRIVATE)).toBeLessThan(4);
});

it('admits no wrong note past a perfect check, and charges for every check', () => {
  const perfect = { checks: true, catches: 1, falseAlarms: 0 };
  const metrics = finish(scenarioOf(4, { ...perfect, rewrites: true, unaided: 1 }, LIAR));
  expect(metrics).toMatchObject({
    'environment.wrong': 0,
    'environment.solved': 100,
    'environment.cost': 1.5,
  });
});

it('spoils a right note with each rewrite if every rewrite spoils', () => {
  // The first task is solved unaided, and the second with its note. The other eight follow a spoiled one.
  const values = { kinds: 1, tasks: 10, unaided: 1, wrongFirst: 0, rewrites: true, spoils: 1, mends: 0 };
  expect(finish(scenarioOf(1, values))).toMatchObject({ 'environment.solved': 20, 'environment.misled': 80 });
});

it('makes the writer of a note wait for its check', () => {
  const world = openWorld(
    scenarioOf(1, { unaided: 1, rewrites: true, checks: true, checkCost: 0.25, taskSeconds: 2 }),
  );
  // A task and its check take 2.5 s, so the fourth task ends at 9.5 s.
  world.advance(9.4);
  expect(metricValues(world)['environment.finished']).toBe(3);
  world.advance(9.6);
  expect(metricValues(world)['environment.finished']).toBe(4);
});

it('ends without a crashed agent', () => {
  const world = openWorld(scenarioOf(4, { tasks: 10 }), [{ time: 2.5, do: 'crash', agent: 0 }]);
  world.advance(20);
  expect(verdictOf(world)).toMatchObject({ state: 'done', text: expect.stringMatching(/ of 32 tasks/) });
});

describe('what the page shows', () => {
  it.each([0, 1])('marks messages as wrong if their notes are, with %i wrong first notes', (wrongFirst) => {
    const { data, seek } = drive(scenarioOf(4, { wrongFirst, unaided: 1 }));
    seek(3);
    const { wrong, count } = data.recording.messages;
    expect(count).toBeGreaterThan(0);
    expect(new Set(wrong.slice(0, count))).toEqual(new Set([wrongFirst]));
  });

  it.each([
    [0.1, 0.05, /^One bad rewrite/],
    [0.1, 0.2, /may spoil or mend/],
    [0.7, 0.05, /^One good rewrite/],
  ])('says what rewrites do to %d wrong first notes if %d of them mend', (wrongFirst, mends, text) => {
    const { data, seek } = drive(scenarioOf(3, { wrongFirst, mends, rewrites: true }));
    seek(1);
    expect(data.scenesAt(1)[0]).toMatchObject({ note: { text: expect.stringMatching(text) } });
  });

  it('has a note in every notebook once it has arrived, and not before', () => {
    const { data, seek } = drive(scenarioOf(3, { kinds: 100, wrongFirst: 1, unaided: 1 }));
    function notebooksAt(time: number) {
      seek(time);
      const [scene] = data.scenesAt(time);
      const notebooks = scene.kind === 'flow' && scene.layout === 'notebooks' ? scene.notebooks : [];
      return notebooks.map((grades) => grades.filter((grade) => grade !== MISSING_NOTE));
    }
    expect(notebooksAt(1.5)).toEqual(range(3).map(() => [WRONG_NOTE]));
    expect(notebooksAt(1.99)).toEqual(range(3).map(() => [WRONG_NOTE, WRONG_NOTE, WRONG_NOTE]));
  });
});
