/**
 * Runs the bundled cases on two-player matrix games. A case describes its learner, dynamics and metric in
 * free text, from which regular expressions pick the words that matter: for example, { game: "hawk-dove", dynamics:
 * "replicator from x0=0.9" }. A `Game` has the payoff matrices of the `row` player and of the `column` player.
 */
import type { JsonObject } from '../../engine/contract/values.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { ReplicatorMemory } from '../../engine/modules/learners/games/replicator.ts';
import { openWorld } from '../../engine/open.ts';
import { greedyAction, learnerMemory, rlScenario } from '../experiments/learning/runs.ts';
import { advanceToStep } from '../simulation.ts';
import { numberInOr, textOf } from '../summary.ts';
import { additiveProjection, greedyJointAction, twoStepAdditiveChoice } from '../theory/additiveValues.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';
import { type Game, isMatrix, parseGame } from './gameSpecs.ts';

/** Plays before the greedy joint action is read, if a case gives no number. */
const DEFAULT_PLAYS = 2000;
/** Each pair is a replicate. */
const PAIRS_PER_WORLD = 500;
/** The sampling interval of a replicator orbit. */
const SAMPLE_SECONDS = 0.01;
/** How far from the equilibrium at 0.5 an "infinitesimal" orbit starts. */
const SMALL_ORBIT_RADIUS = 1e-3;
const DEFAULT_INITIAL_FRACTION = 0.9;
const SECONDS_TO_SETTLE = 60;

/** Matrix game cases: what learners converge to, replicator orbits, and additive value factorization. */
export const gameCases: Translator = (testCase, effort) => {
  const { scenario: fields, family } = testCase;
  if (family !== 'games') return null;
  const dynamics = textOf(fields.dynamics).toLowerCase();
  const method = textOf(fields.method).toLowerCase();
  if (dynamics.includes('replicator')) return replicatorCase(testCase, dynamics);
  if (method.includes('vdn') || /vdn/i.test(testCase.metric)) return additiveCase(testCase);
  if (fields.learner !== undefined && fields.game !== undefined) return convergenceCase(testCase, effort);
  return null;
};

/** The learner module that a case names, with Boltzmann exploration. Null if the name is unknown. */
function parseLearner(fields: JsonObject): JsonObject | null {
  const text = textOf(fields.learner).toLowerCase();
  const common = {
    exploration: 'boltzmann',
    alpha: Number(fields.alpha ?? 0.1),
    temperature: Number(fields.tau0 ?? 16),
    decay: Number(fields.decay ?? 0.995),
    // The temperature τ decays to this floor.
    least: Number(fields.tau_min ?? 0.05),
    roundSeconds: 1,
  };
  if (/^iql|independent/.test(text)) return { id: 'q-learning', ...common };
  if (/^jal|joint/.test(text)) return { id: 'joint-action', ...common };
  if (text.includes('hyster')) return { id: 'hysteretic-q', beta: Number(fields.beta ?? 0.01), ...common };
  if (text.includes('lenient')) return { id: 'lenient-q', ...common };
  return null;
}

/** The actions of the prisoner's dilemma by the names that a metric may use. */
const ACTIONS: Record<string, number> = { cooperate: 0, c: 0, defect: 1, d: 1 };
/** Matches the two action names in a text such as "= (defect, defect)". */
const JOINT_ACTION = /=\s*\(?(\w+)\s*,\s*(\w+)\)?/;

type JointActionTest = (rowAction: number, columnAction: number) => boolean;

/** Tests for the joint action that the metric names, or else for one with the highest total payoff. */
function parseTarget(metric: string, { row, column }: Game): JointActionTest {
  const named = JOINT_ACTION.exec(metric.toLowerCase());
  if (named && named[1] in ACTIONS) {
    const [, rowName, columnName] = named;
    return (i, j) => i === ACTIONS[rowName] && j === ACTIONS[columnName];
  }
  const totals = row.map((payoffs, i) => payoffs.map((payoff, j) => payoff + column[i][j]));
  const bestTotal = Math.max(...totals.flat());
  return (i, j) => totals[i][j] === bestTotal;
}

/** The fraction of pairs of learners whose greedy joint action, after training, is the target. */
function convergenceCase({ scenario: fields, metric }: Case, { reps, seed }: Effort): Outcome | null {
  const game = parseGame(fields);
  const learner = parseLearner(fields);
  if (game === null || learner === null) return null;
  const plays = Number(fields.T ?? DEFAULT_PLAYS);
  const isTarget = parseTarget(metric, game);
  let matches = 0;
  for (let done = 0; done < reps; done += PAIRS_PER_WORLD) {
    const pairs = Math.min(PAIRS_PER_WORLD, reps - done);
    const batch = rlScenario(game.environment, learner, 2 * pairs, seed + done);
    const world = openWorld(batch, [], { checks: false });
    // Agents 2k and 2k + 1 play each other.
    advanceToStep(world, plays);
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

/** For each population, the fraction that plays the first action at the start. */
function parseInitialFractions(fields: JsonObject, dynamics: string): number[] {
  if (dynamics.includes('infinitesimal')) return [0.5 + SMALL_ORBIT_RADIUS, 0.5];
  if (Array.isArray(fields.x0)) return fields.x0.map(Number);
  return [Number(fields.x0 ?? numberInOr(dynamics, 'x0', DEFAULT_INITIAL_FRACTION))];
}

/** Replicator dynamics in a game with two actions. */
function replicatorCase({ scenario: fields, metric }: Case, dynamics: string): Outcome | null {
  const game = parseGame(fields);
  if (game === null || game.row.length !== 2) return null;
  const initial = parseInitialFractions(fields, dynamics);
  if (!initial.every((x) => x >= 0 && x <= 1)) return null;
  const hasTwoPopulations = dynamics.includes('two') || /pennies/.test(textOf(fields.game));
  const learner = {
    id: 'replicator',
    population: hasTwoPopulations ? 'two' : 'one',
    start: initial.map((x) => [x, 1 - x]),
    roundSeconds: SAMPLE_SECONDS,
    substeps: 1,
  };
  // One run of two agents, with seed 1.
  const scenario = rlScenario(game.environment, learner, 2, 1);
  const world = openWorld(scenario, [], { checks: false });
  return { value: measureOrbit(world, metric), reps: 1, scenario };
}

/** The fractions of the first population (x) and of the second (y) that play the first action. */
function readFractions(world: World): { x: number; y: number } {
  // `strategies` is [x, 1 − x, y, 1 − y].
  const { strategies } = learnerMemory<ReplicatorMemory>(world);
  return { x: strategies[0], y: strategies[2] };
}

/** The orbit's period, the product that matching pennies conserves, or else the final x. */
function measureOrbit(world: World, metric: string): number {
  if (metric.includes('period')) return measurePeriod(world);
  world.advance(SECONDS_TO_SETTLE);
  const { x, y } = readFractions(world);
  return metric.includes('x(1-x)y(1-y)') ? x * (1 - x) * y * (1 - y) : x;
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

/**
 * What a value decomposition network (VDN) learns: the closest sum of one value per agent to the joint
 * payoffs. It is computed, not simulated.
 */
function additiveCase({ scenario: fields, metric }: Case): Outcome | null {
  if (isMatrix(fields.payoff)) {
    const fitted = additiveProjection(fields.payoff);
    if (metric.includes('greedy')) {
      const [i, j] = greedyJointAction(fitted);
      return { value: fields.payoff[i][j], reps: 1 };
    }
    return { value: fitted, reps: 1, reading: 'least squares over uniform joint actions' };
  }
  if (/two-?step/i.test(textOf(fields.game))) return { value: twoStepAdditiveChoice(), reps: 1 };
  return null;
}
