/** Runs the cases of cases.json on two-player matrix games, which gameSpecs.ts reads. */
import type { World } from '../../../engine/kernel/world.ts';
import type { ReplicatorMemory } from '../../../engine/modules/learners/games/replicator.ts';
import { greedyAction, learnerMemory, rlScenario } from '../experiments/learning/runs.ts';
import { advanceToStep, startWorld } from '../simulation.ts';
import { additiveProjection, greedyJointAction, twoStepAdditiveChoice } from '../theory/additiveValues.ts';
import type { Effort, Outcome, Translator } from '../types.ts';
import { type ConvergenceSpec, parseGameCase, type ReplicatorSpec } from './gameSpecs.ts';

/** Each pair is a replicate. */
const PAIRS_PER_WORLD = 500;
/** The sampling interval of a replicator orbit. */
const SAMPLE_SECONDS = 0.01;
const SECONDS_TO_SETTLE = 60;

/** Matrix game cases: what learners converge to, replicator orbits, and additive value factorization. */
export const gameCases: Translator = (testCase, effort) => {
  const spec = testCase.family === 'games' ? parseGameCase(testCase) : null;
  if (spec === null) return null;
  switch (spec.kind) {
    case 'convergence':
      return runLearners(spec, effort);
    case 'replicator':
      return runReplicator(spec);
    case 'additive fit':
      return {
        value: additiveProjection(spec.payoffs),
        reps: 1,
        reading: 'least squares over uniform joint actions',
      };
    case 'additive choice': {
      const [row, column] = greedyJointAction(additiveProjection(spec.payoffs));
      return { value: spec.payoffs[row][column], reps: 1 };
    }
    case 'two-step choice':
      return { value: twoStepAdditiveChoice(), reps: 1 };
  }
};

/** The fraction of pairs of learners whose greedy joint action, after training, is the target. */
function runLearners({ game, learner, plays, isTarget }: ConvergenceSpec, { reps, seed }: Effort): Outcome {
  let matches = 0;
  for (let done = 0; done < reps; done += PAIRS_PER_WORLD) {
    const pairs = Math.min(PAIRS_PER_WORLD, reps - done);
    const batch = rlScenario(game.environment, learner, 2 * pairs, seed + done);
    const world = startWorld(batch);
    advanceToStep(world, plays);
    // Agents 2k and 2k + 1 play each other.
    for (let pair = 0; pair < pairs; pair++)
      if (isTarget(greedyAction(world, 2 * pair), greedyAction(world, 2 * pair + 1))) matches += 1;
  }
  const value = matches / reps;
  const sd = Math.sqrt(value * (1 - value));
  return {
    value,
    reps,
    sd,
    se: sd / Math.sqrt(reps),
    scenario: rlScenario(game.environment, learner, 2, seed),
  };
}

function runReplicator({ game, population, initialFractions, measure }: ReplicatorSpec): Outcome {
  const learner = {
    id: 'replicator',
    population,
    start: initialFractions.map((x) => [x, 1 - x]),
    roundSeconds: SAMPLE_SECONDS,
    substeps: 1,
  };
  // One run of two agents, with seed 1.
  const scenario = rlScenario(game.environment, learner, 2, 1);
  const world = startWorld(scenario);
  return { value: measureOrbit(world, measure), reps: 1, scenario };
}

/** The fractions of the first population (x) and of the second (y) that play the first action. */
function readFractions(world: World): { x: number; y: number } {
  // `strategies` is [x, 1 − x, y, 1 − y].
  const { strategies } = learnerMemory<ReplicatorMemory>(world);
  return { x: strategies[0], y: strategies[2] };
}

/** The orbit's period, the product that matching pennies conserves, or else the final x. */
function measureOrbit(world: World, measure: ReplicatorSpec['measure']): number {
  if (measure === 'period') return measurePeriod(world);
  world.advance(SECONDS_TO_SETTLE);
  const { x, y } = readFractions(world);
  return measure === 'conserved product' ? x * (1 - x) * y * (1 - y) : x;
}

/** The time between two upward crossings of 0.5, interpolated between samples. */
function measurePeriod(world: World): number {
  const crossings: number[] = [];
  let previous = Number.NaN;
  for (let k = 0; crossings.length < 2 && k < SECONDS_TO_SETTLE / SAMPLE_SECONDS; k++) {
    // Stop midway between steps, so that exactly one more has run.
    world.advance((k + 0.5) * SAMPLE_SECONDS);
    const { x } = readFractions(world);
    if (previous < 0.5 && x >= 0.5) {
      const stepsAgo = (x - 0.5) / (x - previous);
      crossings.push((k - stepsAgo) * SAMPLE_SECONDS);
    }
    previous = x;
  }
  return crossings[1] - crossings[0];
}
