import { describe, expect, it } from 'vitest';
import type { Play } from '../../../../../src/engine/contract/play.ts';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';
import { Chance } from '../../../../../src/engine/math/chance.ts';
import type { ComaMemory } from '../../../../../src/engine/modules/learners/cooperative/coma/credit.ts';
import {
  jointValue,
  type QmixMemory,
} from '../../../../../src/engine/modules/learners/cooperative/qmix/index.ts';
import {
  backpropagate,
  createActivations,
  createGradient,
  createMixer,
  forward,
} from '../../../../../src/engine/modules/learners/cooperative/qmix/mixer.ts';
import type { QTable } from '../../../../../src/engine/modules/learners/shared/qTable.ts';
import {
  episodeReturns,
  learnerMemory,
} from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { additiveProjection } from '../../../../../src/extras/evidence/theory/additiveValues.ts';
import { openCheckedWorld } from '../../../../../src/analysis/conformance/worlds.ts';
import { commonPayoffGame, rlScenario, train } from '../helpers.ts';

describe('the mixing network', () => {
  const chance = new Chance(5, 'mixer');
  const mixer = atOnce(createMixer(3, 4, 6, chance));
  // Perturb the weights, so that both branches of |x| and of the ELU are exercised.
  for (const weights of [mixer.hyperWeights, mixer.readout])
    for (let i = 0; i < weights.length; i++) weights[i] += chance.normal(0, 0.6);
  const features = [0, 3, 5];
  const q = Float64Array.of(1.5, -2, 0.7);

  it('is monotonic in every agent’s value', () => {
    const activations = createActivations(mixer);
    for (let position = 0; position < 3; position++) {
      const before = atOnce(forward(mixer, features, q, activations));
      const increased = q.slice();
      increased[position] += 0.5;
      expect(atOnce(forward(mixer, features, increased, activations))).toBeGreaterThanOrEqual(before);
    }
  });

  it('has a gradient that matches finite differences', () => {
    const activations = createActivations(mixer);
    const gradient = createGradient(mixer);
    atOnce(forward(mixer, features, q, activations));
    const squaredNorm = backpropagate(mixer, features, q, activations, gradient);
    const h = 1e-6;
    /** The derivative of Q_tot with respect to one weight or input. */
    const finiteDifference = (weights: Float64Array, at: number): number => {
      const valueWith = (offset: number): number => {
        const original = weights[at];
        weights[at] += offset;
        const value = atOnce(forward(mixer, features, q, createActivations(mixer)));
        weights[at] = original;
        return value;
      };
      return (valueWith(h) - valueWith(-h)) / (2 * h);
    };
    gradient.values.forEach((d, position) => expect(finiteDifference(q, position)).toBeCloseTo(d, 6));
    gradient.readout.forEach((d, i) => expect(finiteDifference(mixer.readout, i)).toBeCloseTo(d, 6));
    for (const feature of features)
      gradient.hyperWeights.forEach((d, i) =>
        expect(finiteDifference(mixer.hyperWeights, feature * mixer.blockSize + i)).toBeCloseTo(d, 6),
      );
    const sumOfSquares = (weights: Float64Array): number => weights.reduce((sum, d) => sum + d * d, 0);
    expect(squaredNorm).toBeCloseTo(
      sumOfSquares(gradient.values) +
        sumOfSquares(gradient.readout) +
        3 * sumOfSquares(gradient.hyperWeights),
      9,
    );
  });

  it('computes its final bias through a ReLU', () => {
    const bias = (hiddenInput: number): number => {
      const smallMixer = atOnce(createMixer(1, 1, 1, new Chance(1, 'bias')));
      smallMixer.hyperWeights.set([0, 0, 0, hiddenInput]);
      smallMixer.readout.set([2, 0.5]);
      return atOnce(forward(smallMixer, [0], Float64Array.of(0), createActivations(smallMixer)));
    };
    expect([-3, 0, 1, 2].map(bias)).toEqual([0.5, 0.5, 2.5, 4.5]);
  });
});

describe('the two-step game', () => {
  const fullExploration = { epsilon: 1, gamma: 0.99 };
  const pairs = 20;

  it('is learned by VDN as its additive projection, whose greedy return is 7', () => {
    const table = learnerMemory<QTable>(
      train({ id: 'two-step-game' }, { id: 'vdn', alpha: 0.02, ...fullExploration }, 2 * pairs, 8000),
    );
    const value = (pair: number, state: number, a: number, b: number): number =>
      table.q[(2 * pair * 3 + state) * 2 + a] + table.q[((2 * pair + 1) * 3 + state) * 2 + b];
    const projection = additiveProjection([
      [0, 1],
      [1, 8],
    ]);
    for (let a = 0; a < 2; a++)
      for (let b = 0; b < 2; b++) {
        let mean = 0;
        for (let pair = 0; pair < pairs; pair++) mean += value(pair, 2, a, b) / pairs;
        expect(Math.abs(mean - projection[a][b])).toBeLessThan(0.25);
      }
    for (let pair = 0; pair < pairs; pair++)
      expect(value(pair, 0, 0, 0)).toBeGreaterThan(value(pair, 0, 1, 0));
  });

  it('is learned by QMIX exactly, with a greedy return of 8', () => {
    const world = train(
      { id: 'two-step-game' },
      { id: 'qmix', alpha: 0.5, width: 4, ...fullExploration },
      2 * pairs,
      6000,
    );
    const memory = learnerMemory<QmixMemory>(world);
    const play = world.layer('learner')?.host.play as Play;
    const value = (team: number, state: number, a: number, b: number): number => {
      const states = new Map([state, state].map((s, i) => [team + i, s]));
      const actions = new Map([a, b].map((x, i) => [team + i, x]));
      const byAgent = (from: Map<number, number>): number[] =>
        Array.from({ length: world.n }, (_, agent) => from.get(agent) ?? 0);
      return atOnce(jointValue(memory, play, team, [team, team + 1], byAgent(states), byAgent(actions)));
    };
    for (let team = 0; team < world.n; team += 2) {
      expect(value(team, 2, 0, 0)).toBeCloseTo(0, 1);
      expect(value(team, 2, 0, 1)).toBeCloseTo(1, 1);
      expect(value(team, 2, 1, 0)).toBeCloseTo(1, 1);
      expect(value(team, 2, 1, 1)).toBeCloseTo(8, 1);
      expect(value(team, 0, 0, 0)).toBeCloseTo(0.99 * 7, 1);
      expect(value(team, 0, 1, 1)).toBeCloseTo(0.99 * 8, 1);
    }
  });
});

describe('a team with a frozen member', () => {
  it.each(['vdn', 'qmix'])('still includes that member in the team value: %s', (id) => {
    const world = train(
      commonPayoffGame([
        [5, 5],
        [5, 5],
      ]),
      { id, alpha: 0.2, epsilon: 0 },
      2,
      300,
    );
    world.addCommand({ time: 300.5, do: 'freeze', agent: 0 });
    world.advance(301.2);
    const { q } = learnerMemory<QTable>(world);
    const before = [...q];
    expect(Math.max(...before)).toBeGreaterThan(0);
    world.advance(900);
    // The team value had converged, so the other member gets no TD error.
    [...q].forEach((value, i) => expect(value).toBeCloseTo(before[i], 3));
  });
});

describe('parameter sharing', () => {
  const learners = ['q-learning', 'sarsa', 'n-step-sarsa', 'double-q', 'hysteretic-q', 'lenient-q'];
  it.each(learners)('learns the maze faster than separate tables: %s', (id) => {
    const countEpisodes = (tables: string): number => {
      const world = train(
        { id: 'grid-world', board: 'maze' },
        { id, tables, alpha: 0.5, exploration: 'epsilon' },
        10,
        500,
      );
      const { episodes } = episodeReturns(world);
      return episodes.reduce((sum, count) => sum + count, 0);
    };
    expect(countEpisodes('common')).toBeGreaterThan(1.3 * countEpisodes('own'));
  });
});

describe('traits', () => {
  it.each([
    ['vdn', 'q'],
    ['qmix', 'q'],
    ['coma', 'preference'],
    ['policy-distillation', 'q'],
  ] as const)('apply per agent in %s: an agent with learning rate 0 learns nothing', (id, table) => {
    const world = openCheckedWorld(rlScenario({ id: 'two-step-game' }, { id }, { seed: 3, agents: 2 }));
    world.traits.stepSize[1] = 0;
    world.advance(100);
    const learned = learnerMemory<QTable & ComaMemory>(world)[table];
    const half = learned.length / 2;
    expect(learned.subarray(0, half).some((x) => x !== 0)).toBe(true);
    expect([...learned.subarray(half)]).toEqual(new Array(half).fill(0));
  });
});
