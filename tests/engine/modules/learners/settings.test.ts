/** Reinforcement learners with settings that their demos do not use. */
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import type { QTable } from '../../../../src/engine/modules/learners/shared/qTable.ts';
import { learnerMemory } from '../../../../src/extras/evidence/experiments/learning/runs.ts';
import { policyView, rlScenario, train } from './helpers.ts';

function measure(
  scenario: Scenario,
  metric: `${string}.${string}`,
  seconds: number,
  commands: Command[] = [],
): number {
  const world = openWorld(scenario, commands);
  world.advance(seconds);
  return metricValues(world)[metric];
}

describe('a learning rate schedule', () => {
  it('counts the visits of Double Q-learning per table', () => {
    const world = train({ id: 'bandit', arms: [[1]] }, { id: 'double-q', stepSize: 'visits' }, 1, 30);
    expect(policyView(world, 0)?.values?.[0]).toBe(1);
  });

  it('gives each entry of a trace its own rate', () => {
    const world = openWorld(
      rlScenario({ id: 'random-walk', states: 5 }, { id: 'q-lambda', stepSize: 'visits' }, { agents: 1 }),
    );
    const { q, visits } = learnerMemory<QTable>(world);
    const start = 2;
    visits[start] = 1e9;
    world.advance(100);
    expect(Math.max(...q)).toBeGreaterThan(0.1);
    expect(q[start]).toBeCloseTo(0, 6);
  });

  it.each(['hysteretic-q', 'qmix'])('stops %s once it has reached 0', (id) => {
    const scenario = rlScenario(
      { id: 'two-step-game' },
      { id, epsilon: 1, stepSize: 'linear', stepSpan: 200, leastStep: 0 },
    );
    const [early, late] = [200, 400].map((seconds) =>
      measure(scenario, 'environment.coordinationValue', seconds),
    );
    expect(early).toBeGreaterThan(0);
    expect(late).toBe(early);
  });
});

it.each(['wolf-phc', 'minimax-q', 'nash-q'])('%s prefers no action while all have paid the same', (id) => {
  const world = train({ id: 'soccer', goal: 0 }, { id }, 2, 100);
  expect(metricValues(world)['learner.entropy']).toBeCloseTo(Math.log2(5), 9);
});

it('REINFORCE applies its initial bias once, however many features are active', () => {
  const world = train({ id: 'mountain-car' }, { id: 'reinforce', lean: Math.LN2 }, 1, 1);
  expect(policyView(world, 0)?.chances).toEqual(Float32Array.of(0.25, 0.25, 0.5));
});

it.each([1000, 100_000])('replicator dynamics solve a prisoner’s dilemma with payoffs times %i', (scale) => {
  const payoffs = [
    [3 * scale, 0],
    [5 * scale, scale],
  ];
  const game = { id: 'matrix-game', game: 'own', payoffs, column: 'symmetric' };
  expect(policyView(train(game, { id: 'replicator' }, 2, 20), 0)?.chances).toEqual(Float32Array.of(0, 1));
});

it('replicator dynamics refuse huge payoffs under which they never come to rest', () => {
  const payoffs = [
    [1e6, -1e6],
    [-1e6, 1e6],
  ];
  const columnPayoffs = payoffs.toReversed();
  const game = { id: 'matrix-game', game: 'own', payoffs, column: 'separate', columnPayoffs };
  expect(() => train(game, { id: 'replicator', start: [[0.8, 0.2]] }, 2, 2)).toThrow(
    'with payoffs that differ by 2000000; expected a product of at most 100000',
  );
});

it('replicator dynamics stay accurate with large payoffs', () => {
  const [coarse, fine] = [1, 1000].map(
    (substeps) =>
      policyView(
        train(
          { id: 'matrix-game', game: 'climbing' },
          { id: 'replicator', substeps, start: [[1, 1, 1]] },
          2,
          2,
        ),
        0,
      )?.chances ?? [],
  );
  for (const action of [0, 1, 2]) expect(coarse[action]).toBeCloseTo(fine[action], 2);
});

it('WoLF-IGA converges where the safest strategy is no equilibrium', () => {
  const game = {
    id: 'matrix-game',
    game: 'own',
    column: 'separate',
    payoffs: [
      [0, 5],
      [2, 3],
    ],
    columnPayoffs: [
      [5, 3],
      [0, 2],
    ],
  };
  expect(
    measure(
      rlScenario(game, { id: 'gradient-play', pace: 'wolf' }, { agents: 2 }),
      'environment.exploitability',
      2000,
    ),
  ).toBeLessThan(0.01);
});

it('agents with one table send each other no transitions', () => {
  expect(
    measure(
      rlScenario({ id: 'random-walk' }, { id: 'q-learning', tables: 'common', shares: 'episode' }),
      'world.sent',
      50,
    ),
  ).toBe(0);
});

it('cooperative UCB explores as if alone once it ignores or has lost its neighbours', () => {
  const regret = (learner: object, overrides: object, commands: Command[] = []): number =>
    measure(
      rlScenario({ id: 'bandit' }, { id: 'coop-ucb', ...learner }, overrides),
      'environment.regret',
      200,
      commands,
    );
  expect(regret({ mixing: 0 }, {})).toBe(
    regret({}, { topology: { id: 'gnp', by: 'probability', probability: 0 } }),
  );
  const world = openWorld(rlScenario({ id: 'bandit' }, { id: 'coop-ucb' }, { topology: { id: 'path' } }), [
    { time: 1.5, do: 'crash', agent: 2 },
  ]);
  world.advance(2);
  expect([...learnerMemory<{ groupSize: Int32Array }>(world).groupSize]).toEqual([2, 2, 1, 3, 3, 3]);
});

it.each([
  [
    'Beta prior',
    { id: 'bandit', reward: 'gaussian' },
    { id: 'thompson' },
    { id: 'thompson', belief: 'normal' },
  ],
  ['opposite goals', { id: 'soccer' }, { id: 'sarsa', tables: 'common' }, { id: 'sarsa' }],
  ['always 0', { id: 'soccer' }, { id: 'vdn' }, { id: 'minimax-q' }],
  [
    'never ends',
    { id: 'matrix-game', game: 'prisoners-dilemma', remembers: true },
    { id: 'imitation' },
    { id: 'sarsa' },
  ],
])('warns with "%s" only where that applies', (reason, environment, unsuited, suited) => {
  expect(openWorld(rlScenario(environment, unsuited)).warnings).toEqual([expect.stringContaining(reason)]);
  expect(openWorld(rlScenario(environment, suited)).warnings).toEqual([]);
});
