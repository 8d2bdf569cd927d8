/**
 * Runs the cases of cases.json on multi-armed bandits. A case is a reference figure, with its experiment described
 * in the source's own terms, such as { arms: [0.9, 0.6], algorithm: "eps0.1", T: 1000 }: each arm's mean reward, the
 * learner and the number of steps.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { World } from '../../../engine/kernel/world.ts';
import type { BanditState } from '../../../engine/modules/environments/rl/bandit/index.ts';
import { ucbRegretBound } from '../../../engine/modules/environments/rl/bandit/theory.ts';
import { layerState } from '../layerState.ts';
import {
  captureNumbers,
  meanOf,
  numberIn,
  numberInOr,
  replicate,
  replicateWithin,
  textOf,
} from '../summary.ts';
import { laiRobbinsConstant } from '../theory/bandits.ts';
import { advanceToStep, defaultScenario, startWorld } from '../simulation.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';

/** The arms of the cooperative cases, used if a case gives none. */
const DEFAULT_ARMS = [0.7, 0.5, 0.5, 0.4];
const DEFAULT_STEPS = 1000;
/** The default range of steps over which the slope of regret is measured. */
const SLOPE_FROM = 5000;
const SLOPE_TO = 10_000;
/** Independent agents run in one world, each as a replicate. */
const AGENTS_PER_WORLD = 100;

/** Bandit cases: the regret of ε-greedy, UCB1, Thompson sampling and EXP3, with and without sharing. */
export const banditCases: Translator = (testCase, effort) => {
  const { scenario: fields, metric, family } = testCase;
  if (family !== 'bandit' && !Array.isArray(fields.arms)) return null;
  if (/lai.?robbins/i.test(metric)) return { value: laiRobbinsConstant(parseArms(fields)), reps: 1 };
  if (/independent of N/i.test(metric)) return invarianceCase(fields, effort);
  if (/bound/i.test(metric)) return boundCase(testCase, effort);
  if (/per step/i.test(metric)) return slopeCase(testCase, effort);
  // This test comes last, because the metrics above may mention regret too.
  if (/regret/i.test(metric)) return regretCase(testCase, effort);
  return null;
};

const parseArms = ({ arms }: JsonObject): number[] => (Array.isArray(arms) ? arms.map(Number) : DEFAULT_ARMS);

/**
 * Translates "eps0.1", "eps-greedy 0.1", "UCB1 …", "Thompson" or "EXP3 gamma=0.1" into learner parameters.
 */
function parseLearner(fields: JsonObject): JsonObject | null {
  const text = textOf(fields.algorithm ?? fields.learner) || 'UCB1';
  if (/^(eps|ε)/i.test(text)) {
    // The number after "eps", "epsilon" or "ε", with or without "-greedy".
    const epsilon = numberInOr(text, '(?:eps|ε)(?:ilon)?(?:-?greedy)?[ _-]*', 0.1);
    return { id: 'epsilon-greedy', epsilon };
  }
  if (/^ucb/i.test(text)) {
    return {
      id: 'ucb1',
      // The factor under the root in "sqrt(2 ln t / n)".
      width: numberInOr(text, 'sqrt\\(', 2),
      untried: text.includes('random order') ? 'at random' : 'in order',
    };
  }
  if (/^thompson/i.test(text)) return { id: 'thompson', belief: isGaussian(fields) ? 'normal' : 'beta' };
  if (/^exp3/i.test(text)) return { id: 'exp3', gamma: numberInOr(text, '(?:gamma|γ)', 0.1) };
  return null;
}

const isGaussian = ({ reward }: JsonObject): boolean => /gauss|normal/i.test(textOf(reward));

function banditScenario(fields: JsonObject, learner: JsonObject, agents: number, seed: number): JsonObject {
  const deviation = numberIn(textOf(fields.reward), '(?:sd|sigma|deviation)');
  const loss = Number(fields.loss ?? 0);
  return {
    ...defaultScenario,
    seed,
    agents,
    network: { id: 'constant', meanSeconds: 0.1, loss: loss > 0 ? loss : 0 },
    protocol: { id: 'broadcast' },
    environment: {
      id: 'bandit',
      arms: [parseArms(fields)],
      reward: isGaussian(fields) ? 'gaussian' : 'bernoulli',
      ...(Number.isNaN(deviation) ? {} : { deviation }),
    },
    learner,
  };
}

/** Advances the world, and returns each agent's regret after this many steps in all. */
function regretsAfter(world: World, steps: number): Float64Array {
  advanceToStep(world, steps);
  return layerState<BanditState>(world, 'environment').regret;
}

/** The mean regret of the agents in one run. */
const meanRegret = (scenario: JsonObject, steps: number): number =>
  meanOf(regretsAfter(startWorld(scenario), steps)).value;

/** The regret of each of `reps` independent agents after each number of steps. */
function independentRegrets(
  fields: JsonObject,
  learner: JsonObject,
  steps: readonly number[],
  { reps, seed }: Effort,
): Float64Array[] {
  const regrets = steps.map(() => new Float64Array(reps));
  for (let first = 0; first < reps; first += AGENTS_PER_WORLD) {
    const agents = Math.min(AGENTS_PER_WORLD, reps - first);
    const world = startWorld(banditScenario(fields, learner, agents, seed + first));
    for (const [i, count] of steps.entries()) regrets[i].set(regretsAfter(world, count), first);
  }
  return regrets;
}

/** The mean regret per agent after T steps. */
function regretCase({ scenario: fields }: Case, effort: Effort): Outcome | null {
  const learner = parseLearner(fields);
  if (learner === null) return null;
  const steps = Number(fields.T ?? DEFAULT_STEPS);
  const agents = Number(fields.agents ?? 1);
  if (agents === 1) {
    const [values] = independentRegrets(fields, learner, [steps], effort);
    return { ...meanOf(values), scenario: banditScenario(fields, learner, 1, effort.seed) };
  }
  const sharing = textOf(fields.sharing);
  const shares = sharing === '' || /^(none|no\b)/i.test(sharing) ? 'nothing' : 'experience';
  const createScenario = (seed: number) => banditScenario(fields, { ...learner, shares }, agents, seed);
  const values = replicate(effort.reps, effort.seed, (seed) => meanRegret(createScenario(seed), steps));
  return {
    ...meanOf(values),
    scenario: createScenario(effort.seed),
    reading: 'One simulation per replicate. Agents that share broadcast every observation.',
  };
}

/** The mean regret, which the case compares with UCB1's upper bound. */
function boundCase({ scenario: fields }: Case, effort: Effort): Outcome | null {
  const learner = parseLearner(fields);
  if (learner === null) return null;
  const steps = Number(fields.T ?? SLOPE_TO);
  const [values] = independentRegrets(fields, learner, [steps], effort);
  const limit = ucbRegretBound(parseArms(fields), steps);
  return {
    ...meanOf(values),
    scenario: banditScenario(fields, learner, 1, effort.seed),
    reading: `mean regret of UCB1; the bound evaluates to ${limit}`,
  };
}

/** The regret per step late in a run. The case's note can give the range, as in "T=5000 and 10000". */
function slopeCase(testCase: Case, effort: Effort): Outcome | null {
  const { scenario: fields, note = '' } = testCase;
  const learner = parseLearner(fields);
  if (learner === null) return null;
  const { from = SLOPE_FROM, to = SLOPE_TO } = captureNumbers(/T=(?<from>\d+)\D+(?<to>\d+)/, note);
  const slopesFrom = (seed: number): number[] => {
    const [before, after] = independentRegrets(fields, learner, [from, to], {
      reps: AGENTS_PER_WORLD,
      seed,
    });
    return Array.from(after, (regret, agent) => (regret - before[agent]) / (to - from));
  };
  // One world yields many replicates. They are asked for one at a time, with consecutive seeds.
  const slopes: number[] = [];
  const values = replicateWithin(testCase, effort, (seed) => {
    const index = seed - effort.seed;
    if (index === slopes.length) slopes.push(...slopesFrom(seed));
    return slopes[index];
  });
  return { ...meanOf(values), scenario: banditScenario(fields, learner, 1, effort.seed) };
}

/** The relative range of mean regret across group sizes, for agents that share nothing. */
function invarianceCase(fields: JsonObject, { reps, seed }: Effort): Outcome | null {
  const learner = parseLearner(fields);
  const sizes = Array.isArray(fields.agents) ? fields.agents.map(Number) : [1, 4, 16];
  if (learner === null) return null;
  const steps = Number(fields.T ?? DEFAULT_STEPS);
  // As in the cooperative cases, UCB1 first tries the arms in random order.
  const chosen = learner.id === 'ucb1' ? { ...learner, untried: 'at random' } : learner;
  const means = sizes.map((agents, k) => {
    const run = (runSeed: number): number =>
      meanRegret(banditScenario(fields, chosen, agents, runSeed), steps);
    // Each size has its own seeds.
    return meanOf(replicate(reps, seed + k * reps, run)).value;
  });
  const overallMean = meanOf(means).value;
  return {
    value: (Math.max(...means) - Math.min(...means)) / overallMean,
    reps,
    scenario: banditScenario(fields, chosen, sizes[0], seed),
  };
}
