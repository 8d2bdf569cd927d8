import type { GradientPlayMemory } from '../../../engine/modules/learners/games/gradientPlay.ts';
import type { Experiment } from '../../types.ts';
import {
  defineExperiment,
  type Json,
  learnerMemory,
  rlScenario,
  rlState,
  startWorld,
} from '../learning/runs.ts';

const pennies = { id: 'matrix-game', game: 'matching-pennies' };
const START = [
  [0.6, 0.4],
  [0.5, 0.5],
];
const STEP = 0.01;

const penniesScenario = (overrides: Json, seed: number): Json =>
  rlScenario(pennies, { id: 'gradient-play', start: START, step: STEP, ...overrides }, 2, seed);

/**
 * The distance from the uniform equilibrium. Entries 0 and 2 of `strategies` are the players' probabilities
 * of heads.
 */
function distanceAfter(scenario: Json, steps: number): number {
  const world = startWorld(scenario);
  world.advance(steps + 0.5);
  const { strategies } = learnerMemory<GradientPlayMemory>(world);
  return Math.sqrt((strategies[0] - 0.5) ** 2 + (strategies[2] - 0.5) ** 2);
}

/** The steps until the strategies have gone once around the equilibrium. NaN if they have not after 1000. */
function measurePeriod(scenario: Json): number {
  const world = startWorld(scenario);
  const { strategies } = learnerMemory<GradientPlayMemory>(world);
  let wasSecondAbove = false;
  for (let step = 1; step < 1000; step++) {
    world.advance(step + 0.5);
    const isFirstAbove = strategies[0] > 0.5;
    const isSecondAbove = strategies[2] > 0.5;
    // An orbit is complete when player 2 crosses 0.5 while player 1 is above it, as at the start.
    if (step > 100 && isFirstAbove && isSecondAbove !== wasSecondAbove) return step;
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
    expected: 0.1 * (1 + 16 * STEP * STEP) ** 250,
    tol: { type: 'abs', value: 1e-9 },
    kind: 'closed form',
    source:
      'Singh, Kearns & Mansour, UAI 2000, section 3: strategies orbit the equilibrium; each finite step multiplies the distance by √(1 + (4η)²)',
    setup: { table: 'matching pennies', eta: STEP, steps: 500 },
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
    expected: (2 * Math.PI) / Math.atan(4 * STEP),
    tol: { type: 'abs', value: 1 },
    kind: 'closed form',
    source: 'Singh, Kearns & Mansour, UAI 2000, section 3: the angle of a step is arctan 4η',
    setup: { table: 'matching pennies', eta: STEP },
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
    setup: { table: 'matching pennies', eta: STEP, steps: 3000 },
    run(seed) {
      const scenario = { ...penniesScenario({}, seed), agents: 800 };
      const world = startWorld(scenario);
      world.advance(3000.5);
      const { totalReward, stepCounts } = rlState(world);
      let mean = 0;
      for (let agent = 0; agent < 800; agent += 2) mean += totalReward[agent] / stepCounts[agent] / 400;
      return { value: mean, reps: 400, scenario: penniesScenario({}, seed) };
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
