/**
 * Runs the cases of cases.json on epidemics. A case is a reference figure, with its experiment described in the
 * source's own terms. An outbreak is simulated as the spread of one fact. The environment's `witnesses` is the fraction
 * of agents that start infective, where 0 means a single agent.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { World } from '../../../engine/kernel/world.ts';
import type { EpidemicState } from '../../../engine/modules/protocols/epidemics/compartments.ts';
import { layerState } from '../layerState.ts';
import { defaultScenario, singleUpdate, startWorld } from '../simulation.ts';
import { captureNumbers, meanOf, numberIn, replicate, replicateWithin, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';
import { readArrivalTimes } from './spread.ts';

type SizedScenario = JsonObject & { agents: number };

/**
 * The mean infectious period. It is far above the latency, so that contacts are effectively instantaneous.
 */
const INFECTIVE_SECONDS = 100;
/** The population, initial infective fraction and replicates that approximate the deterministic limit. */
const LIMIT_AGENTS = 20_000;
const LIMIT_INITIAL_FRACTION = 0.001;
const LIMIT_REPS = 20;
/** Estimating a probability needs many runs. */
const PROBABILITY_REPS = 4000;
/** The endemic level is averaged after a warm-up. Both durations are in mean infectious periods. */
const WARM_UP_PERIODS = 20;
const MEASURED_PERIODS = 60;
/** Each run already averages over many periods, so few are needed. */
const MAX_ENDEMIC_REPS = 40;
/** These only end a run whose outbreak never dies out. */
const MAX_SECONDS = 1e9;
const MAX_WORK = 1e9;

const network = { id: 'constant', meanSeconds: 0.0001 };

/** Epidemics: SIR, SIS, Reed–Frost, and an independent cascade on a tree. */
export const epidemicCases: Translator = (testCase, effort) => {
  if (testCase.family !== 'epidemic') return null;
  const model = textOf(testCase.scenario.model).toLowerCase();
  if (/reed.?frost/.test(model)) return reedFrostCase(testCase, effort);
  if (/cascade|branching/.test(model)) return cascadeCase(testCase, effort);
  if (/\bsis\b/.test(model)) return sisCase(testCase, effort);
  if (/\bsir\b/.test(model)) return sirCase(testCase, effort, model);
  return null;
};

/**
 * A complete graph on which each pair meets at the mass-action rate R₀ / (n × infectious period). In the
 * textbook model an agent can contact itself. Here it cannot, so the contact rate is scaled by (n − 1) / n.
 */
function createWellMixedScenario(
  id: string,
  agents: number,
  r0: number,
  initialFraction: number,
): SizedScenario {
  return {
    ...defaultScenario,
    agents,
    network,
    protocol: {
      id,
      contactRate: (r0 * (agents - 1)) / agents / INFECTIVE_SECONDS,
      recoverySeconds: INFECTIVE_SECONDS,
    },
    environment: { ...singleUpdate, witnesses: initialFraction },
  };
}

const runToExtinction = (scenario: SizedScenario, seed: number): World => {
  const world = startWorld({ ...scenario, seed });
  const isExtinct = () => layerState<EpidemicState>(world).infective === 0 && world.transport.inFlight === 0;
  world.advance(MAX_SECONDS, MAX_WORK, isExtinct);
  return world;
};

function sirCase(testCase: Case, effort: Effort, model: string): Outcome | null {
  const { scenario: fields, metric } = testCase;
  const r0 = Number(fields.R0);
  const isDeterministicLimit = /deterministic|ode/.test(model);
  const agents = isDeterministicLimit ? LIMIT_AGENTS : Number(fields.n ?? numberIn(model, 'n'));
  const scenario = createWellMixedScenario(
    'sir',
    agents,
    r0,
    isDeterministicLimit ? LIMIT_INITIAL_FRACTION : 0,
  );
  const estimate = (reps: number, read: (final: EpidemicState) => number): Outcome => {
    const values = replicateWithin(testCase, { ...effort, reps }, (seed) =>
      read(layerState<EpidemicState>(runToExtinction(scenario, seed))),
    );
    return { ...meanOf(values), scenario: { ...scenario, seed: effort.seed } };
  };
  const reps = isDeterministicLimit ? LIMIT_REPS : effort.reps;
  // At extinction, every agent that was ever infected has been removed.
  if (metric.startsWith('final size')) return estimate(reps, ({ removed }) => removed / agents);
  if (metric.startsWith('peak infective fraction')) return estimate(reps, ({ peak }) => peak / agents);
  if (metric.startsWith('E[final size')) return estimate(reps, ({ removed }) => removed);
  const { minorPercent } = captureNumbers(
    /^P\(minor outbreak: final size < (?<minorPercent>[\d.]+)%/,
    metric,
  );
  if (minorPercent === undefined) return null;
  const minorOutbreakSize = (minorPercent / 100) * agents;
  return estimate(Math.max(effort.reps, PROBABILITY_REPS), ({ removed }) =>
    Number(removed < minorOutbreakSize),
  );
}

function sisCase({ scenario: fields, metric }: Case, effort: Effort): Outcome | null {
  if (!metric.startsWith('quasi-stationary infective fraction')) return null;
  const agents = Number(fields.n ?? numberIn(textOf(fields.model), 'n'));
  const r0 = Number(fields.R0);
  // Runs start near the endemic level, so that few die out. Those that do are discarded, because the
  // quasi-stationary distribution is conditional on survival.
  const scenario = createWellMixedScenario('sis', agents, r0, Math.max(0.1, 1 - 1 / r0));
  const values: number[] = [];
  for (let r = 0; values.length < MAX_ENDEMIC_REPS && r < effort.reps; r++) {
    const world = startWorld({ ...scenario, seed: effort.seed + r });
    let sum = 0;
    for (let period = 1; period <= MEASURED_PERIODS; period++) {
      world.advance((WARM_UP_PERIODS + period) * INFECTIVE_SECONDS);
      sum += layerState<EpidemicState>(world).infective / agents;
    }
    if (layerState<EpidemicState>(world).infective > 0) values.push(sum / MEASURED_PERIODS);
  }
  return { ...meanOf(values), scenario: { ...scenario, seed: effort.seed } };
}

function reedFrostCase({ scenario: fields, metric }: Case, effort: Effort): Outcome | null {
  if (!metric.startsWith('E[final size')) return null;
  const agents = Number(fields.n);
  const initial = Number(fields.initial ?? 1);
  const scenario: SizedScenario = {
    ...defaultScenario,
    agents,
    network,
    protocol: { id: 'reed-frost', chance: Number(fields.p_contact ?? fields.p) },
    environment: { ...singleUpdate, witnesses: initial > 1 ? initial / agents : 0 },
  };
  const values = replicate(effort.reps, effort.seed, (seed) => {
    const { removed } = layerState<EpidemicState>(runToExtinction(scenario, seed));
    // The metric may exclude those who were infective at the start.
    return metric.includes('excl') ? removed - initial : removed;
  });
  return { ...meanOf(values), scenario: { ...scenario, seed: effort.seed } };
}

/** A cascade from the root of a b-ary tree: the mean number of leaves reached, and the chance of any. */
function cascadeCase(testCase: Case, { reps, seed }: Effort): Outcome | null {
  const { scenario: fields, metric } = testCase;
  if (!metric.startsWith('E[corrupted at depth d]; P(cascade reaches depth d)')) return null;
  const children = Number(fields.b ?? numberIn(textOf(fields.model), 'b'));
  const depth = Number(fields.depth ?? fields.d);
  let agentsAboveLeaves = 0;
  for (let level = 0, size = 1; level < depth; level++, size *= children) agentsAboveLeaves += size;
  const agents = agentsAboveLeaves + children ** depth;
  const scenario: SizedScenario = {
    ...defaultScenario,
    agents,
    topology: { id: 'tree', children },
    network,
    protocol: { id: 'reed-frost', chance: Number(fields.p) },
  };
  // Agents are numbered level by level, so the leaves come last.
  const countLeavesReached = (runSeed: number): number => {
    const leafTimes = readArrivalTimes(runToExtinction(scenario, runSeed)).subarray(agentsAboveLeaves);
    return leafTimes.filter((time) => time < Infinity).length;
  };
  // The first of the two expected values decides how many replicates are enough.
  const counts = replicateWithin(
    { ...testCase, expected: firstValue(testCase.expected) },
    { reps: Math.max(reps, PROBABILITY_REPS), seed },
    countLeavesReached,
  );
  const size = meanOf(counts);
  const reached = meanOf(counts.map((count) => (count > 0 ? 1 : 0)));
  return {
    value: [size.value, reached.value],
    reps: size.reps,
    sd: size.sd,
    se: size.se,
    scenario: { ...scenario, seed },
  };
}

const firstValue = (expected: Case['expected']): Case['expected'] =>
  typeof expected === 'object' ? expected[0] : expected;
