// Infinitesimal gradient ascent (IGA): each player moves its mixed strategy along the gradient of its payoff.
// WoLF-IGA ("win or learn fast") takes larger steps while it is losing.

import { pow } from '../../../../engine/math/index.ts';
import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import type { GradientPlayMemory } from '../../../../engine/modules/learners/games/gradientPlay.ts';
import type { Experiment } from '../../types.ts';
import { runFor, startWorld } from '../../simulation.ts';
import { defineExperiment, learnerMemory, rlScenario, rlState } from '../learning/runs.ts';

const pennies = { id: 'matrix-game', game: 'matching-pennies' };
/** Each player's initial probabilities of heads and tails, at a distance of 0.1 from the equilibrium. */
const START = [
  [0.6, 0.4],
  [0.5, 0.5],
];
/** The step size η. */
const ETA = 0.01;
/** An orbit takes about 157 steps. The lower limit skips the crossing at the very start. */
const MIN_PERIOD = 100;
const MAX_PERIOD = 1000;
const PAIRS = 400;

const penniesScenario = (overrides: JsonObject, seed: number): JsonObject =>
  rlScenario(pennies, { id: 'gradient-play', start: START, step: ETA, ...overrides }, 2, seed);

/** Advances to just after a step, and returns how far each player's probability of heads is above 0.5. */
function offsetsAfter(world: World, step: number): { first: number; second: number } {
  world.advance(step + 0.5);
  const [firstHeads, , secondHeads] = learnerMemory<GradientPlayMemory>(world).strategies;
  return { first: firstHeads - 0.5, second: secondHeads - 0.5 };
}

/** The distance from the uniform equilibrium. */
function distanceAfter(scenario: JsonObject, steps: number): number {
  const { first, second } = offsetsAfter(startWorld(scenario), steps);
  return Math.sqrt(first ** 2 + second ** 2);
}

/** The steps until the strategies have gone once around the equilibrium. NaN if they have not by `MAX_PERIOD`. */
function measurePeriod(scenario: JsonObject): number {
  const world = startWorld(scenario);
  let wasSecondAbove = false;
  for (let step = 1; step < MAX_PERIOD; step++) {
    const { first, second } = offsetsAfter(world, step);
    const isSecondAbove = second > 0;
    // An orbit is complete when player 2 crosses 0.5 while player 1 is above it, as at the start.
    if (step > MIN_PERIOD && first > 0 && isSecondAbove !== wasSecondAbove) return step;
    wasSecondAbove = isSecondAbove;
  }
  return Number.NaN;
}

/** Gradient play in matching pennies: IGA orbits the equilibrium, and WoLF-IGA converges to it. */
export const gradientCases: readonly Experiment[] = [
  defineExperiment({
    id: 'IGA-pennies-distance',
    family: 'games',
    metric:
      'distance of the mixed strategies from equilibrium after 500 steps of gradient play, η = 0.01, from 0.1',
    expected: 0.1 * pow(1 + 16 * ETA * ETA, 250),
    tol: { type: 'abs', value: 1e-9 },
    kind: 'closed form',
    source:
      'Singh, Kearns & Mansour, UAI 2000, section 3: strategies orbit the equilibrium; each finite step multiplies the distance by √(1 + (4η)²)',
    setup: { table: 'matching pennies', eta: ETA, steps: 500 },
    run: (seed) => ({
      value: distanceAfter(penniesScenario({}, seed), 500),
      reps: 1,
      scenario: penniesScenario({}, seed),
    }),
  }),
  defineExperiment({
    id: 'IGA-pennies-period',
    family: 'games',
    metric: 'steps per orbit in matching pennies, η = 0.01',
    expected: (2 * Math.PI) / Math.atan(4 * ETA),
    tol: { type: 'abs', value: 1 },
    kind: 'closed form',
    source: 'Singh, Kearns & Mansour, UAI 2000, section 3: the angle of a step is arctan 4η',
    setup: { table: 'matching pennies', eta: ETA },
    run(seed) {
      const scenario = penniesScenario({}, seed);
      return { value: measurePeriod(scenario), reps: 1, scenario };
    },
  }),
  defineExperiment({
    id: 'IGA-pennies-mean',
    family: 'games',
    metric: 'mean payoff of the first player over 20 orbits',
    expected: 0,
    tol: { type: 'abs', value: 0.02 },
    kind: 'theorem',
    source:
      'Singh, Kearns & Mansour, UAI 2000, theorem 1: average payoffs converge to equilibrium payoffs even if the strategies do not',
    note: '3000 steps of η = 0.01 in 400 pairs, whose draws leave a standard error of 0.001',
    setup: { table: 'matching pennies', eta: ETA, steps: 3000 },
    run(seed) {
      const scenario = { ...penniesScenario({}, seed), agents: 2 * PAIRS };
      const world = runFor(scenario, 3000.5);
      const { totalReward, stepCounts } = rlState(world);
      let mean = 0;
      for (let agent = 0; agent < 2 * PAIRS; agent += 2)
        mean += totalReward[agent] / stepCounts[agent] / PAIRS;
      return { value: mean, reps: PAIRS, scenario: penniesScenario({}, seed) };
    },
  }),
  defineExperiment({
    id: 'WOLF-IGA-pennies',
    family: 'games',
    metric: 'distance from equilibrium after 8000 steps with a 4 times larger learning rate when losing',
    expected: 0,
    tol: { type: 'abs', value: 0.01 },
    kind: 'theorem',
    source:
      'Bowling & Veloso, Artificial Intelligence 136, 2002, theorem 5: WoLF-IGA converges to the equilibrium of 2 × 2 games',
    setup: { table: 'matching pennies', eta: 0.002, ratio: 4 },
    run(seed) {
      const scenario = penniesScenario({ pace: 'wolf', step: 0.002 }, seed);
      return { value: distanceAfter(scenario, 8000), reps: 1, scenario };
    },
  }),
];
