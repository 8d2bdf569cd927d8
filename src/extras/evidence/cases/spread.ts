/**
 * Runs the cases of cases.json on gossip. A case is a reference figure, with its experiment described in the
 * source's own terms. A run spreads a single update, so `world.items.reached[0]` counts the agents that have it.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { readReceivedAt } from '../../../engine/modules/environments/workloads/facts/arrivalTimes.ts';
import type { FactsState } from '../../../engine/modules/environments/workloads/facts/state.ts';
import { layerState } from '../layerState.ts';
import { singleUpdate, startWorld } from '../simulation.ts';
import { captureNumbers, meanOf, numberIn, quantileOf, replicateWithin, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';

/** When each agent received the newest update, or Infinity if it has not. */
export const readArrivalTimes = (world: World): Float64Array =>
  readReceivedAt(layerState<FactsState>(world, 'environment'));

type SizedScenario = JsonObject & { agents: number };

/** The latency is far below the period, because the theory assumes that contacts are instantaneous. */
const PERIOD_SECONDS = 1;
/** Asynchronous times are not rounded to whole rounds, so a longer period makes the latency negligible. */
const ASYNCHRONOUS_PERIOD_SECONDS = 60;
const network = { id: 'constant', meanSeconds: 0.0001 };
/** Tail percentiles need many runs. */
const PERCENTILE_REPS = 10_000;

/**
 * Dissemination of one update: push, pull and push-pull gossip, infect-and-die, and rounds of anti-entropy.
 */
export const spreadCases: Translator = (testCase, effort) => {
  const { scenario: fields } = testCase;
  if (testCase.family !== 'spread') return null;
  switch (fields.protocol) {
    case 'spread':
      return gossipCase(testCase, effort);
    case 'infect-and-die':
      return infectAndDieCase(testCase, effort);
    case 'anti-entropy':
      return antiEntropyCase(testCase, effort);
    default:
      return null;
  }
};

const parseMode = ({ mode }: JsonObject): string =>
  /push.?pull/.test(textOf(mode)) ? 'push-pull' : textOf(mode);

/** A scenario without a protocol, with the case's graph (complete by default) and source agent. */
function createBaseScenario(fields: JsonObject): SizedScenario {
  const text = textOf(fields.graph ?? 'complete').toLowerCase();
  const agents = Number(fields.n ?? numberIn(text, 'n'));
  const id = ['star', 'ring', 'path', 'line', 'grid', 'complete'].find((name) => text.includes(name));
  if (id === undefined || !(agents > 0))
    throw new RangeError(`graph: ${text}, n: ${agents}; expected a known graph and a size`);
  const topology: JsonObject = { id: id === 'line' ? 'path' : id };
  const ringDegree = numberIn(text, 'degree');
  if (id === 'ring' && ringDegree >= 2) topology.eachSide = Math.floor(ringDegree / 2);
  // Agent 0 is the centre of a star.
  const origin = id === 'star' && /leaf/.test(textOf(fields.source)) ? 1 : 0;
  return { version: 1, agents, topology, network, environment: { ...singleUpdate, origin } };
}

function gossipCase(testCase: Case, effort: Effort): Outcome | null {
  const { scenario: fields, metric } = testCase;
  const isSynchronous = !/async|poisson/i.test(textOf(fields.timing ?? ''));
  const periodSeconds = isSynchronous ? PERIOD_SECONDS : ASYNCHRONOUS_PERIOD_SECONDS;
  const scenario: SizedScenario = {
    ...createBaseScenario(fields),
    protocol: {
      id: 'gossip',
      mode: parseMode(fields),
      timing: isSynchronous ? 'rounds' : 'poisson',
      periodSeconds,
      contactLoss: Number(fields.loss ?? 0),
      fanout: Number(fields.fanout ?? 1),
    },
  };
  const sample = (read: (world: World) => number, reps = effort.reps) =>
    replicateWithin(testCase, { ...effort, reps }, (seed) => read(startWorld({ ...scenario, seed })));
  const example = { ...scenario, seed: effort.seed };
  const estimateMean = (read: (world: World) => number): Outcome => ({
    ...meanOf(sample(read)),
    scenario: example,
  });
  // The time T until every agent has the update: in rounds, or in mean clock periods if asynchronous.
  const completionTime = (world: World) => {
    runUntilFullCoverage(world);
    // Round 1 starts at time 0.
    return isSynchronous ? Math.floor(world.now / periodSeconds) + 1 : world.now / periodSeconds;
  };
  if (metric.startsWith('E[T]') || /^T\b/.test(metric)) return estimateMean(completionTime);
  const { percentile } = captureNumbers(/^(?<percentile>\d+)th percentile of T/, metric);
  if (percentile !== undefined) {
    const values = sample(completionTime, Math.max(effort.reps, PERCENTILE_REPS));
    return { value: quantileOf(values, percentile / 100), reps: values.length, scenario: example };
  }
  const { round } = captureNumbers(/^E\[informed after round (?<round>\d+)\]/, metric);
  if (round !== undefined) return estimateMean((world) => countReachedBefore(world, round * periodSeconds));
  if (metric.startsWith('E[push messages until completion]/n')) return estimateMean(countMessagesPerAgent);
  return null;
}

function countMessagesPerAgent(world: World): number {
  runUntilFullCoverage(world);
  return world.transport.sent / world.n;
}

function runUntilFullCoverage(world: World): void {
  // The time limit is far above any completion time. It only stops runs in which some agent is unreachable.
  world.advance(1e5 * ASYNCHRONOUS_PERIOD_SECONDS, 1e9, () => world.items.reached[0] === world.n);
}

/** The number of informed agents just before the round that starts at time `seconds`. */
function countReachedBefore(world: World, seconds: number): number {
  world.advance(seconds - PERIOD_SECONDS / 10);
  return world.items.reached[0];
}

function infectAndDieCase(testCase: Case, effort: Effort): Outcome | null {
  const { scenario: fields, metric } = testCase;
  if (!metric.startsWith('E[fraction reached]')) return null;
  const scenario: SizedScenario = {
    ...createBaseScenario(fields),
    protocol: { id: 'infect-and-die', fanout: Number(fields.fanout ?? 3) },
  };
  const values = replicateWithin(testCase, effort, (seed) => {
    const world = startWorld({ ...scenario, seed });
    world.advance(1e6, 1e9, () => world.transport.inFlight === 0);
    return world.items.reached[0] / world.n;
  });
  return { ...meanOf(values), scenario: { ...scenario, seed: effort.seed } };
}

function antiEntropyCase(testCase: Case, effort: Effort): Outcome | null {
  const { scenario: fields, metric } = testCase;
  if (!/^E\[susceptible fraction after \d+ rounds?\]/.test(metric)) return null;
  const setting = createBaseScenario(fields);
  // Susceptible agents lack the update at the start. The others are the environment's `witnesses`.
  const susceptible = Number(fields.susceptible_fraction);
  const scenario: SizedScenario = {
    ...setting,
    protocol: { id: 'anti-entropy', mode: parseMode(fields), periodSeconds: PERIOD_SECONDS },
    environment: { ...(setting.environment as JsonObject), witnesses: 1 - susceptible },
  };
  const rounds = Number(fields.rounds ?? numberIn(metric, 'after'));
  const values = replicateWithin(testCase, effort, (seed) => {
    const world = startWorld({ ...scenario, seed });
    return 1 - countReachedBefore(world, rounds * PERIOD_SECONDS) / world.n;
  });
  return { ...meanOf(values), scenario: { ...scenario, seed: effort.seed } };
}
