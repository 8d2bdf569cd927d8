/**
 * Runs the cases of cases.json on federated learning. A case is a reference figure, with its experiment described
 * in the source's own terms. In them, W names the mixing weights, n counts the agents and f the Byzantine ones.
 */
import { atOnce } from '../../../engine/contract/resumable.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import {
  krumAdmits,
  krumOrder,
  krumScores,
} from '../../../engine/modules/learners/federated/aggregation/krum.ts';
import { mean } from '../../../engine/modules/learners/federated/aggregation/mean.ts';
import { median } from '../../../engine/modules/learners/federated/aggregation/median.ts';
import type { AggregationRule } from '../../../engine/modules/learners/federated/aggregation/rule.ts';
import { trimmedMean } from '../../../engine/modules/learners/federated/aggregation/trimmedMean.ts';
import { fedAvg } from '../../../engine/modules/learners/federated/fedAvg.ts';
import { agentModel } from '../../../engine/modules/learners/federated/shared/models.ts';
import { fromEdges } from '../../../engine/modules/topologies/build/edges.ts';
import type { Graph } from '../../../engine/contract/graph.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { openWorld } from '../../../engine/open.ts';
import { federatedScenario, modelState } from '../experiments/federated/runs.ts';
import { meanOf, numberIn, replicate } from '../summary.ts';
import { secondLargestModulus } from '../theory/graphs/spectrum.ts';
import { maximumDegreeWeights } from '../theory/graphs/weights.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';
import { buildCaseGraph } from './graphs.ts';

/** Rounds after which a run without noise has converged, unless the case states a number. */
const FEDAVG_ROUNDS = 2000;
const DECENTRALIZED_ROUNDS = 5000;
/** A run with noise is averaged over many rounds, after a warm-up. */
const WARM_UP_ROUNDS = 1000;
const MEASURED_ROUNDS = 300_000;
const MIN_ATTACK_REPS = 2000;
/** To test a rule, attackers send `OUTLIER`. The rule has broken down if its result exceeds `BOUND`. */
const OUTLIER = 1e15;
const BOUND = 1e6;

/** Federated cases: FedAvg, decentralized SGD (D-PSGD) and robust aggregation. */
export const federated: Translator = (testCase, effort) => {
  const { family, scenario: fields, metric } = testCase;
  if (family !== 'fed') return null;
  const method = String(fields.method ?? '');
  if (method.startsWith('FedAvg')) return fedAvgCase(testCase);
  if (method.startsWith('D-PSGD')) return decentralizedSgdCase(testCase);
  if (metric.includes('spectral gap')) return spectralGap(String(fields.W), Number(fields.n));
  if (fields.attack !== undefined) return attackCase(testCase, effort);
  if (Array.isArray(fields.rules)) return breakdownCase(fields.rules.map(String), Number(fields.n));
  return fields.rule === undefined ? null : aggregationCase(testCase);
};

const toNumbers = (value: unknown): number[] => (Array.isArray(value) ? value.map(Number) : [Number(value)]);

/** Each agent's objective is a parabola in one variable. The cases call its curvature a and its minimum b. */
interface Objectives {
  curvatures: number[];
  minima: number[];
  /** The standard deviation of the noise in a gradient. */
  noise?: number;
  /** The initial model, x0. */
  start?: number;
}

/** A round takes one second, and latency is a tenth of it. */
function quadraticScenario(
  agents: number,
  { curvatures, minima, noise = 0, start = 0 }: Objectives,
  learner: JsonObject,
): JsonObject {
  const environment = { id: 'quadratics', curvature: [curvatures], target: [minima], noise, start };
  return federatedScenario(agents, learner, environment);
}

/** The server is agent 0, and a model is a single number. */
const readGlobalModel = (world: World): number => agentModel(modelState(world), 0)[0];

/** The global model after each round, or after the last. */
function fedAvgCase({ scenario: fields, metric }: Case): Outcome {
  const curvatures = toNumbers(fields.a);
  const learner = {
    id: fedAvg.id,
    localSteps: Number(fields.local_steps),
    rate: Number(fields.lr),
    weights: 'uniform',
    serverTrains: true,
  };
  const objectives = { curvatures, minima: toNumbers(fields.b), start: Number(fields.x0 ?? 0) };
  const scenario = quadraticScenario(curvatures.length, objectives, learner);
  const world = openWorld(scenario);
  const rounds = Number(fields.rounds ?? FEDAVG_ROUNDS);
  const values: number[] = [];
  for (let round = 1; round <= rounds; round++) {
    // The server aggregates at the start of the next round.
    world.advance(round);
    values.push(readGlobalModel(world));
  }
  const trajectory = metric.includes('after each round');
  return {
    value: trajectory ? values : values[values.length - 1],
    reps: 1,
    scenario,
    reading: 'run in the engine; agent 0 is the server and a client',
  };
}

/** On a ring with weights of 1/3: the models' fixed point or, with noise, their stationary variances. */
function decentralizedSgdCase({ scenario: fields, metric }: Case): Outcome | null {
  if (!/ring 1\/3/.test(String(fields.W))) return null;
  const noise = Number(fields.noise_sd ?? 0);
  const objectives = { curvatures: [Number(fields.a)], minima: toNumbers(fields.b), noise };
  const learner = { id: 'decentralized-sgd', rate: Number(fields.eta) };
  const scenario = {
    ...quadraticScenario(Number(fields.n), objectives, learner),
    topology: { id: 'ring' },
  };
  const world = openWorld(scenario);
  if (noise > 0) return metric.includes('E[mean_i') ? measureVariances(world, scenario) : null;
  world.advance(DECENTRALIZED_ROUNDS);
  return { value: [...modelState(world).models], reps: 1, scenario };
}

/** The time averages of the variance among the agents' models, and of the square of their mean. */
function measureVariances(world: World, scenario: JsonObject): Outcome {
  const { n } = world;
  let consensusError = 0;
  let meanModelSquare = 0;
  world.advance(WARM_UP_ROUNDS);
  for (let round = 1; round <= MEASURED_ROUNDS; round++) {
    world.advance(WARM_UP_ROUNDS + round);
    const { models } = modelState(world);
    const meanModel = models.reduce((sum, x) => sum + x, 0) / n;
    meanModelSquare += meanModel * meanModel;
    for (const x of models) consensusError += ((x - meanModel) * (x - meanModel)) / n;
  }
  return {
    value: [consensusError / MEASURED_ROUNDS, meanModelSquare / MEASURED_ROUNDS],
    reps: MEASURED_ROUNDS,
    scenario,
    reading: 'time average of one run after 1,000 rounds',
  };
}

/**
 * The mean squared error after one round of FedAvg under attack. Honest updates are exactly N(0, 1), because
 * the gradient at 0 is pure noise and the learning rate is 1.
 */
function attackCase({ scenario: fields }: Case, { reps, seed }: Effort): Outcome {
  const n = Number(fields.n);
  const liars = Number(fields.byzantine);
  const attack = numberIn(String(fields.attack), 'value');
  const learner = {
    id: fedAvg.id,
    localSteps: 1,
    rate: 1,
    weights: 'uniform',
    serverTrains: true,
    merging: String(fields.rule),
    liars,
    attack,
  };
  const scenario = {
    ...quadraticScenario(n, { curvatures: [1], minima: [0], noise: 1 }, learner),
    faults: [{ id: 'byzantine', liars, behaviour: 'lying' }],
  };
  const errors = replicate(Math.max(reps, MIN_ATTACK_REPS), seed, (replicateSeed) => {
    const world = openWorld({ ...scenario, seed: replicateSeed });
    world.advance(1);
    return readGlobalModel(world) ** 2;
  });
  return { ...meanOf(errors), scenario };
}

/** Applies a rule that expects `liars` Byzantine vectors. */
function aggregate(rule: AggregationRule, vectors: number[][], liars: number): number[] {
  const models = vectors.map((vector) => Float64Array.from(vector));
  const into = new Float64Array(models[0].length);
  rule.aggregate(models, liars, into);
  return [...into];
}

/**
 * The largest number of arbitrary values, out of n, for which a rule's result stays bounded. `trimmed` is the number
 * that the rule is told to expect, which a trimmed mean drops at each end.
 */
function breakdown(rule: AggregationRule, n: number, trimmed: number): number {
  let tolerated = 0;
  for (let liars = 1; liars < n; liars++) {
    const values = Array.from({ length: n }, (_, i) => [i < liars ? OUTLIER : i / n]);
    if (Math.abs(aggregate(rule, values, trimmed)[0]) > BOUND) break;
    tolerated = liars;
  }
  return tolerated;
}

/** The breakdown point of each rule: "mean", "median" or one such as "20% trimmed mean". */
function breakdownCase(rules: readonly string[], n: number): Outcome {
  const value = rules.map((rule) => {
    if (rule.includes('trimmed')) return breakdown(trimmedMean, n, Math.floor((numberIn(rule) / 100) * n));
    return breakdown(rule.includes('median') ? median : mean, n, 0);
  });
  return { value, reps: 1 };
}

/** Applies a rule to the case's vectors. Without vectors, the case asks whether Krum tolerates f of n. */
function aggregationCase({ scenario: fields }: Case): Outcome | null {
  const rule = String(fields.rule);
  if (!Array.isArray(fields.vectors)) {
    if (!/^krum$/i.test(rule)) return null;
    return { value: krumAdmits(Number(fields.n), Number(fields.f)), reps: 1 };
  }
  const vectors = fields.vectors as number[][];
  if (/krum/i.test(rule)) {
    const models = vectors.map((vector) => Float64Array.from(vector));
    const f = Number(fields.f);
    const [selected] = krumOrder(models, f);
    // The index of the vector that Krum selects, and every vector's score.
    return { value: [selected, [...krumScores(models, f)]], reps: 1 };
  }
  if (rule.includes('trimmed'))
    return { value: aggregate(trimmedMean, vectors, numberIn(rule, 'drop')), reps: 1 };
  return rule.includes('median') ? { value: aggregate(median, vectors, 0), reps: 1 } : null;
}

/** Two separate rings, each with half of the agents. */
function buildTwoRings(n: number): Graph {
  const half = Math.floor(n / 2);
  const next = (i: number): number => (i < half ? (i + 1) % half : half + ((i + 1 - half) % (n - half)));
  const agents = Int32Array.from({ length: n }, (_, i) => i);
  return atOnce(fromEdges(n, agents, agents.map(next)));
}

/** 1 − |λ₂| of the averaging weights 1 / (1 + largest degree), on the named topology. */
function spectralGap(name: string, n: number): Outcome {
  const graph =
    name === 'disconnected' ? buildTwoRings(n) : buildCaseGraph({ agents: n, topology: { id: name } }, 1);
  return { value: 1 - secondLargestModulus(maximumDegreeWeights(graph)), reps: 1 };
}
