/**
 * Runs the cases of cases.json on reinforcement learning in gridworlds. A case is a reference figure, with its
 * experiment described in the source's own terms, such as
 * { env: "cliff walking", algorithm: "Q-learning", eps: 0.1 }.
 * The pursuit cases follow Tan (1993), in which hunters learn to catch prey, and a trial is an episode.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { boards, parseMap } from '../../../engine/modules/environments/rl/gridWorld/formula.ts';
import type { QTable } from '../../../engine/modules/learners/shared/qTable.ts';
import { episodeReturns, learnerMemory, rlScenario } from '../experiments/learning/runs.ts';
import { captureNumbers, meanOf, numberIn, numberInOr, replicate, textOf } from '../summary.ts';
import { greedySteps, gridProcess, optimalValues } from '../theory/valueIteration.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';
import { startWorld } from '../simulation.ts';

/** Episodes after which Q-learning's greedy path is read. */
const EPISODES_TO_LEARN = 3000;
/** The run is abandoned if its episodes have not ended by this time. */
const MAX_SECONDS = 2e6;
/** Episodes of random hunters per world. Each starts from new positions, so they are independent. */
const HUNTS_PER_WORLD = 250;
/** The range of trials to average if a case gives none: Tan's training after its initial phase. */
const DEFAULT_TRIALS = [501, 1500];

/** Gridworld cases: cliff walking against dynamic programming and Sutton & Barto, and Tan's hunters. */
export const mdpCases: Translator = (testCase, effort) => {
  const { scenario: fields } = testCase;
  const environment = textOf(fields.env).toLowerCase();
  if (environment.includes('cliff'))
    return fields.algorithm === undefined ? cliffOptimum(fields, effort) : cliffReturn(testCase, effort);
  if (/tan 1993|hunter|prey|pursuit/.test(environment)) return pursuitCase(testCase, effort);
  return null;
};

/** Runs until agent 0 has finished `episodes` episodes. */
function runEpisodes(world: World, episodes: number): void {
  const returns = episodeReturns(world);
  world.advance(world.now + MAX_SECONDS, Infinity, () => returns.episodes[0] >= episodes);
  // On a torus with an even side, two agents that always move simultaneously may never meet.
  if (returns.episodes[0] < episodes)
    throw new RangeError(`only ${returns.episodes[0]} of ${episodes} episodes end`);
}

/** V* of the start state by value iteration, and the length of the greedy path that Q-learning learns. */
function cliffOptimum({ env }: JsonObject, { seed }: Effort): Outcome {
  const gamma = numberInOr(textOf(env), 'gamma', 1);
  const map = parseMap(boards.cliff.map);
  const process = gridProcess(map, boards.cliff);
  const values = optimalValues(process, gamma);
  const scenario = rlScenario(
    { id: 'grid-world', board: 'cliff' },
    { id: 'q-learning', alpha: 0.5, gamma, epsilon: 0.1 },
    1,
    seed,
  );
  const world = startWorld(scenario);
  runEpisodes(world, EPISODES_TO_LEARN);
  const { q } = learnerMemory<QTable>(world);
  const steps = greedySteps(process, map.start, (state, action) => q[state * process.actions + action]);
  // Rounding removes the residual error of value iteration.
  const startValue = Math.round(values[map.start] * 1e9) / 1e9;
  return {
    value: [startValue, steps],
    reps: 1,
    scenario,
    reading: 'value iteration; the path is Q-learning’s in the engine',
  };
}

/** Translates the textbook's algorithm names into learner parameters. */
function parseLearner({ algorithm, eps, alpha, gamma, n, lambda, planning }: JsonObject): JsonObject | null {
  const text = textOf(algorithm)
    .toLowerCase()
    .replace(/[^a-z0-9λ]/g, '');
  const common = { epsilon: Number(eps ?? 0.1), alpha: Number(alpha ?? 0.5), gamma: Number(gamma ?? 1) };
  // Variants come before plain SARSA and Q-learning, whose names they contain. Expected SARSA is not supported.
  if (text.includes('expectedsarsa')) return null;
  if (text.includes('nstep')) return { id: 'n-step-sarsa', stepsBack: Number(n ?? 4), ...common };
  if (text.includes('doubleq')) return { id: 'double-q', ...common };
  if (text.includes('dyna')) return { id: 'dyna-q', planning: Number(planning ?? n ?? 10), ...common };
  if (/q(lambda|λ)/.test(text)) return { id: 'q-lambda', lambda: Number(lambda ?? 0.9), ...common };
  if (text.includes('sarsa')) return { id: 'sarsa', ...common };
  if (text.startsWith('q')) return { id: 'q-learning', ...common };
  return null;
}

/** The mean return per episode over the last episodes of training. */
function cliffReturn({ scenario: fields, metric }: Case, { reps, seed }: Effort): Outcome | null {
  const learner = parseLearner(fields);
  if (learner === null || !metric.includes('return')) return null;
  const episodes = Number(fields.episodes ?? 500);
  const last = numberInOr(metric, 'last', 100);
  const scenarioFor = (replicateSeed: number) =>
    rlScenario({ id: 'grid-world', board: 'cliff' }, learner, 1, replicateSeed);
  const values = replicate(reps, seed, (replicateSeed) => {
    const world = startWorld(scenarioFor(replicateSeed));
    runEpisodes(world, episodes - last);
    const before = episodeReturns(world).totalReturn[0];
    runEpisodes(world, episodes);
    return (episodeReturns(world).totalReturn[0] - before) / last;
  });
  return { ...meanOf(values), scenario: scenarioFor(seed) };
}

/** Translates a description such as "10x10 grid, 1 hunter 1 prey, visual depth 4" into an environment. */
function parsePursuit(fields: JsonObject): { environment: JsonObject; agents: number } {
  const text = textOf(fields.env).toLowerCase();
  const rules = [text, fields.borders, fields.order, fields.capture].map(textOf).join(' ').toLowerCase();
  const { hunterCount = 1 } = captureNumbers(/(?<hunterCount>\d+) hunter/, text);
  const { preyCount = 1 } = captureNumbers(/(?<preyCount>\d+) prey/, text);
  const { size = 10 } = captureNumbers(/(?<size>\d+)\s*[x×]\s*\d+/, text);
  const { depth = 4 } = captureNumbers(/depth\s*(?<depth>\d+)/, text);
  const hunters = Number(fields.hunters ?? hunterCount);
  const prey = Number(fields.prey ?? preyCount);
  const isJointCapture = /joint|both hunters|by two|two hunters next/.test(rules);
  const environment = {
    id: 'pursuit',
    size,
    prey,
    depth: Number(fields.depth ?? depth),
    captors: isJointCapture ? 'two' : 'one',
    borders: /torus|wrap/.test(rules) ? 'torus' : 'walls',
    order: /simultaneous|at once|together/.test(rules) ? 'at once' : 'in turn',
    senses: parseSenses(textOf(fields.policy).toLowerCase(), isJointCapture),
  };
  return { environment, agents: hunters + prey };
}

/** What a hunter observes: also what its partner sees, both its partner and the prey, or the prey alone. */
function parseSenses(policy: string, isJointCapture: boolean): string {
  if (/scout|sensation shared|shared sensation/.test(policy)) return 'shared';
  return isJointCapture ? 'both' : 'prey';
}

/** The mean steps to a capture: for random hunters if the case has no policy, or over a range of trials. */
function pursuitCase({ scenario: fields, metric }: Case, effort: Effort): Outcome | null {
  const { environment, agents } = parsePursuit(fields);
  if (fields.policy === undefined) {
    // With ε = 1, every move is random.
    const learner = { id: 'q-learning', exploration: 'epsilon', epsilon: 1 };
    const scenarioFor = (seed: number) => rlScenario(environment, learner, agents, seed);
    return { ...meanOf(randomCaptureTimes(scenarioFor, effort)), scenario: scenarioFor(effort.seed) };
  }
  const policy = textOf(fields.policy).toLowerCase();
  const [defaultFrom, defaultTo] = DEFAULT_TRIALS;
  const { from = defaultFrom, to = defaultTo } = captureNumbers(/trials (?<from>\d+)\D+(?<to>\d+)/, metric);
  const sharesTable = /same|common|one table|shared (policy|q|table)/.test(policy);
  const learner = {
    ...tanLearner(fields),
    ...parseSharing(policy),
    tables: sharesTable ? 'common' : 'own',
  };
  const scenarioFor = (seed: number) => rlScenario(environment, learner, agents, seed);
  const values = replicate(effort.reps, effort.seed, (seed) => {
    const world = startWorld(scenarioFor(seed));
    runEpisodes(world, from - 1);
    const before = episodeReturns(world).totalSteps[0];
    runEpisodes(world, to);
    return (episodeReturns(world).totalSteps[0] - before) / (to - from + 1);
  });
  return { ...meanOf(values), scenario: scenarioFor(effort.seed) };
}

/** Tan's learner settings, unless the case overrides them. Its β is the learning rate, and T the temperature. */
const tanLearner = ({ beta, alpha, gamma, T, temperature }: JsonObject): JsonObject => ({
  id: 'q-learning',
  exploration: 'boltzmann',
  temperature: Number(temperature ?? T ?? 0.4),
  decay: 1,
  alpha: Number(alpha ?? beta ?? 0.8),
  gamma: Number(gamma ?? 0.9),
});

/** Translates a case's policy description into sharing parameters. */
function parseSharing(policy: string): JsonObject {
  if (policy.includes('episode')) return { shares: 'episode' };
  const every = numberIn(policy, 'every');
  if (/averag|exchange/.test(policy))
    return { shares: 'policy', ...(Number.isNaN(every) ? {} : { shareEvery: every }) };
  return { shares: 'nothing' };
}

/** The steps to a capture in each of `reps` episodes, which are run in batches to save opening a world for each. */
function randomCaptureTimes(scenarioFor: (seed: number) => JsonObject, { reps, seed }: Effort): Float64Array {
  const steps = new Float64Array(reps);
  for (let first = 0; first < reps; first += HUNTS_PER_WORLD) {
    const world = startWorld(scenarioFor(seed + first));
    const returns = episodeReturns(world);
    const last = Math.min(HUNTS_PER_WORLD, reps - first);
    for (let k = 0; k < last; k++) {
      runEpisodes(world, k + 1);
      steps[first + k] = returns.lastSteps[0];
    }
  }
  return steps;
}
