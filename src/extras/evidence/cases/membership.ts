/**
 * Runs the cases of cases.json on failure detection. A case is a reference figure, with its experiment described in
 * the source's own terms, such as { protocol: "SWIM", n: 10, loss: 0 }.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import {
  currentPhi,
  type PhiAccrualState,
} from '../../../engine/modules/protocols/membership/phiAccrual/monitors.ts';
import type { Values } from '../../../engine/modules/protocols/membership/phiAccrual/params.ts';
import type { SwimCounts, SwimState } from '../../../engine/modules/protocols/membership/swim/state.ts';
import {
  addRttSample,
  createRttEstimate,
  estimateTimeout,
} from '../../../engine/modules/remedies/shared/roundTrip.ts';
import { layerState } from '../layerState.ts';
import { defaultScenario, runFor, startWorld } from '../simulation.ts';
import { meanOf, proportionOf, replicate } from '../summary.ts';
import { failedProbe, messagesPerProbe } from '../theory/falseSuspicion.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';
import { lifeguardRatio } from './lifeguard.ts';

const PERIOD_SECONDS = 1;
const LATENCY_SECONDS = 0.05;
/** A run ends this long before the next period, so that none of that period's messages are counted. */
const INSTANT_SECONDS = 1e-6;
/** A run that estimates a probability is long enough to expect this many of the events. */
const EXPECTED_FAILED_PROBES = 6400;
const EXPECTED_FALSE_SUSPICIONS = 800;
const MIN_PROBES_FOR_LOAD = 60_000;

/**
 * Failure detection and membership: SWIM, Lifeguard, heartbeats, φ accrual and the RFC 6298 timeout
 * estimator.
 */
export const membershipCases: Translator = (testCase, effort) => {
  const { scenario: fields } = testCase;
  const protocol = String(fields.protocol ?? '').toLowerCase();
  if (protocol.includes('lifeguard')) return lifeguardRatio(testCase, effort);
  if (protocol.startsWith('swim')) return swimCase(testCase, effort);
  if (protocol.includes('heartbeat')) return heartbeatCase(testCase, effort);
  if (/phi/.test(String(fields.detector ?? ''))) return phiAccrualCase(testCase, effort);
  if (/6298/.test(String(fields.estimator ?? ''))) return retransmissionTimeoutCase(fields);
  return null;
};

const createSwimScenario = (n: number, protocol: JsonObject, network: JsonObject = {}): JsonObject => ({
  ...defaultScenario,
  agents: n,
  network: { id: 'constant', meanSeconds: LATENCY_SECONDS, ...network },
  protocol: {
    id: 'swim',
    periodSeconds: PERIOD_SECONDS,
    timeoutSeconds: 0.3,
    phases: 'together',
    ...protocol,
  },
});

function swimCase(testCase: Case, effort: Effort): Outcome | null {
  const { scenario: fields, metric } = testCase;
  const n = Number(fields.n ?? 20);
  const isRoundRobin = /round-robin|in turn/.test(String(fields.selection ?? ''));
  if (metric.includes('first detection')) return measureFirstPing(n, isRoundRobin, effort);
  if (metric.includes('max periods between')) return measureLongestGap(n, isRoundRobin, effort);
  const loss = Number(fields.loss_per_message ?? fields.loss ?? 0);
  const setup = { n, loss, indirect: Number(fields.k_indirect ?? 3) };
  if (metric.includes('P(false positive per probe)')) return measureFailedProbes(setup, effort);
  if (metric.includes('E[messages sent per probe]')) return measureMessagesPerProbe(setup, effort);
  if (metric.includes('messages per member per period'))
    return measureLoad(createSwimScenario(n, {}), { seed: effort.seed, periods: 3 });
  return null;
}

/** SWIM under message loss. After a lost ping, a member asks `indirect` others to probe the target. */
interface ProbeSetup {
  n: number;
  loss: number;
  indirect: number;
}

function measureFailedProbes(setup: ProbeSetup, { reps, seed }: Effort): Outcome {
  const closedForm = failedProbe(setup.loss, setup.indirect);
  const { counts, scenario } = runProbes(setup, Math.max(reps, EXPECTED_FAILED_PROBES / closedForm), seed);
  return {
    ...proportionOf(counts.failedProbes / counts.probes, counts.probes),
    scenario,
    reading: `Members that fail a probe are suspected but never declared dead, so every probe targets a live member. Closed form ${closedForm.toPrecision(6)}.`,
  };
}

function measureMessagesPerProbe(setup: ProbeSetup, { reps, seed }: Effort): Outcome {
  const closedForm = messagesPerProbe(setup.loss, setup.indirect);
  const { counts, scenario } = runProbes(setup, Math.max(reps, MIN_PROBES_FOR_LOAD), seed);
  return {
    value: counts.sent / counts.probes,
    reps: counts.probes,
    scenario,
    reading: `Closed form ${closedForm.toPrecision(6)}.`,
  };
}

/** Messages per member and period, over a whole number of periods. */
function measureLoad(scenario: JsonObject, { seed, periods }: { seed: number; periods: number }): Outcome {
  const seeded = { ...scenario, seed };
  const world = runFor(seeded, periods * PERIOD_SECONDS - INSTANT_SECONDS);
  return { value: world.transport.sent / (world.n * periods), reps: 1, scenario: seeded };
}

function heartbeatCase({ scenario: fields, metric }: Case, { seed }: Effort): Outcome | null {
  if (!metric.includes('messages per member per period')) return null;
  const protocol = { id: 'heartbeat', periodSeconds: PERIOD_SECONDS, timeoutSeconds: 3 };
  return measureLoad({ ...createSwimScenario(Number(fields.n), {}), protocol }, { seed, periods: 2 });
}

/** The number of the first period after a crash in which the crashed member is pinged, counting from 1. */
function measureFirstPing(n: number, isRoundRobin: boolean, { reps, seed }: Effort): Outcome {
  const scenario = createSwimScenario(n, { selection: isRoundRobin ? 'round-robin' : 'random' });
  // The crash comes after two full periods, so that members are partway through their round-robin order.
  const crashAt = 2.5 * PERIOD_SECONDS;
  const crash = { time: crashAt, do: 'crash', agent: n - 1 } as const;
  const run = (runSeed: number): number => {
    const world = startWorld({ ...scenario, seed: runSeed }, [crash]);
    const state = layerState<SwimState>(world);
    // `pingedAt` is Infinity until the crashed member is first pinged.
    world.advance(1000 * n * PERIOD_SECONDS, Infinity, () => state.pingedAt[n - 1] < Infinity);
    return Math.ceil((state.pingedAt[n - 1] - crashAt) / PERIOD_SECONDS);
  };
  return { ...meanOf(replicate(reps, seed, run)), scenario: { ...scenario, seed } };
}

/** The longest time between two pings of the same target by one member, in periods. */
function measureLongestGap(n: number, isRoundRobin: boolean, { seed }: Effort): Outcome {
  const scenario = {
    ...createSwimScenario(n, { selection: isRoundRobin ? 'round-robin' : 'random' }),
    seed,
  };
  const world = startWorld(scenario);
  const { target } = layerState<SwimState>(world);
  const lastProbedIn = new Map<number, number>();
  // Forty passes over the members, and more in a small group, where periods are cheap to simulate.
  const periods = Math.ceil(Math.max(40 * n, 20_000 / n));
  let longest = 0;
  for (let period = 0; period < periods; period++) {
    // Targets are chosen at the start of a period.
    world.advance((period + 0.01) * PERIOD_SECONDS);
    // The member that agent 0 probes in this period.
    const member = target[0];
    const previous = lastProbedIn.get(member);
    if (previous !== undefined) longest = Math.max(longest, period - previous);
    lastProbedIn.set(member, period);
  }
  return { value: longest, reps: 1, scenario };
}

/**
 * Runs about `probes` probes under message loss. The suspicion timeout is so long that no member is declared
 * dead.
 */
function runProbes(
  { n, loss, indirect }: ProbeSetup,
  probes: number,
  seed: number,
): { counts: SwimCounts; scenario: JsonObject } {
  const protocol = { selection: 'random', indirect, suspicionMultiplier: 1000, buddy: true };
  const scenario = { ...createSwimScenario(n, protocol, { loss }), seed };
  const world = startWorld(scenario);
  const { counts } = layerState<SwimState>(world);
  world.advance(Math.ceil(probes / n) * PERIOD_SECONDS - INSTANT_SECONDS);
  return { counts, scenario };
}

function phiAccrualCase({ scenario: fields, metric }: Case, effort: Effort): Outcome | null {
  if (metric === 'phi') return measurePhi(fields, effort);
  if (metric.includes('P(false suspicion per interval)')) return measureFalseSuspicions(fields, effort);
  return null;
}

/** Two agents that monitor each other, and know the true distribution of the heartbeat intervals. */
const createPhiScenario = (
  detector: Pick<Values, 'periodSeconds' | 'deviationSeconds' | 'threshold'>,
  seed: number,
): JsonObject => ({
  ...defaultScenario,
  seed,
  agents: 2,
  network: { id: 'constant', meanSeconds: 0.01 },
  protocol: { id: 'phi-accrual', estimate: 'known', ...detector },
});

/** The suspicion level φ at a given time after the latest heartbeat. */
function measurePhi(fields: JsonObject, { seed }: Effort): Outcome {
  const periodSeconds = Number(fields.mean_ms) / 1000;
  const deviationSeconds = Number(fields.std_ms) / 1000;
  const scenario = createPhiScenario({ periodSeconds, deviationSeconds, threshold: 16 }, seed);
  const world = startWorld(scenario);
  const state = layerState<PhiAccrualState>(world);
  const values = world.layer('protocol')?.values as Values;
  // Agent 1 crashes after its first heartbeat, so φ at agent 0 depends only on the elapsed time. `lastHeartbeatAt[0]`
  // is when that heartbeat arrived, and -Infinity before then.
  world.advance(Infinity, Infinity, () => state.lastHeartbeatAt[0] > Number.NEGATIVE_INFINITY);
  world.crash(1);
  world.advance(state.lastHeartbeatAt[0] + Number(fields.elapsed_ms) / 1000);
  return { value: currentPhi(state, world, values, 0, 1), reps: 1, scenario };
}

/** The share of heartbeat intervals with a false suspicion. In theory it is 10 to the power of −threshold. */
function measureFalseSuspicions(fields: JsonObject, { reps, seed }: Effort): Outcome {
  const threshold = Number(fields.threshold);
  const scenario = createPhiScenario({ periodSeconds: 1, deviationSeconds: 0.1, threshold }, seed);
  const world = startWorld(scenario);
  const state = layerState<PhiAccrualState>(world);
  const targetIntervals = Math.max(reps, EXPECTED_FALSE_SUSPICIONS * 10 ** threshold);
  world.advance(targetIntervals * 2, Infinity, () => state.intervals >= targetIntervals);
  return { ...proportionOf(state.mistakes / state.intervals, state.intervals), scenario };
}

/**
 * The timeouts that the engine's mitigations compute from a series of round trips. They use the RFC's
 * constants.
 */
function retransmissionTimeoutCase(fields: JsonObject): Outcome | null {
  const { alpha, beta, K } = fields;
  if (alpha !== 1 / 8 || beta !== 1 / 4 || K !== 4) return null;
  const estimator = createRttEstimate();
  const value = (fields.rtt as number[]).map((seconds) => {
    addRttSample(estimator, seconds);
    // The zeros are the timeout before the first sample and the least margin, which the case does not have.
    return estimateTimeout(estimator, 0, 0);
  });
  return { value, reps: 1 };
}
