/**
 * Runs the cases of cases.json on redundancy and error-correcting codes. A case is a reference figure, with its
 * experiment described in the source's own terms, such as { code: "repetition 3 majority", bit_error: 0.001 }.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import { metricValues } from '../../../engine/kernel/outcome.ts';
import { Chance } from '../../../engine/math/chance.ts';
import type { DeploymentState } from '../../../engine/modules/architectures/services/state.ts';
import type { RequestState } from '../../../engine/modules/environments/workloads/requests/metrics.ts';
import { fountainDecodeProbability, reedSolomonFailure, repetitionError } from '../theory/codes.ts';
import { decodableFraction } from '../theory/erasureCode.ts';
import { hammingBitError, hammingBlockError } from '../theory/hamming.ts';
import { kOutOfNReliability, relayAccuracy } from '../theory/reliability.ts';
import { summarizeRuns, type ServiceSetup, serviceScenario, measureReplicates, WARM_UP } from './serving.ts';
import { layerState } from '../layerState.ts';
import { defaultScenario, runFor, startWorld } from '../simulation.ts';
import { captureNumbers, meanOf, numberIn, replicate, replicateWithin, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';

const REPLICATES = 8;
/** The failures and repairs in one replicate of the availability case. */
const REPAIR_CYCLES = 2500;
/** The length of one replicate of the churn case, in mean sessions. */
const CHURN_SESSIONS = 4000;
const STOP_AND_WAIT_MESSAGES = 100_000;

/** Translates the reliability cases. Failures and repairs are simulated, and codes use their formulas. */
export const reliabilityCases: Translator = (testCase, effort) => {
  if (testCase.family !== 'reliab') return null;
  const { scenario: fields, metric } = testCase;
  if (/^MTTF|^mean time to data loss/.test(metric)) return timeToFailureCase(testCase, effort);
  if (fields.mtbf !== undefined) return availabilityCase(fields, effort);
  if (fields.session_mean_s !== undefined) return churnCase(fields, effort);
  if (/^stop-and-wait/.test(textOf(fields.protocol))) return stopAndWaitCase(fields, effort);
  if (metric.startsWith('E[extra packets')) return fountainOverheadCase(testCase, effort);
  const value = closedForm(fields, metric);
  return value === null ? null : { value, reps: 1 };
};

function closedForm(fields: JsonObject, metric: string): number | null {
  const system = textOf(fields.system);
  const code = textOf(fields.code);
  const error = Number(fields.bit_error ?? fields.symbol_error);
  // The first numbers in a name such as "Reed-Solomon(255,223)". TMR is triple modular redundancy.
  const [n, k] = (code.match(/\d+/g) ?? []).map(Number);
  if (system.startsWith('TMR')) return kOutOfNReliability(2, 3, Number(fields.module_reliability));
  if (system.startsWith('k-out-of-n'))
    return kOutOfNReliability(Number(fields.k), Number(fields.n), Number(fields.p));
  if (code.startsWith('repetition')) return repetitionError(n, error);
  if (code.startsWith('Hamming(7,4)'))
    return (metric.includes('block') ? hammingBlockError : hammingBitError)(error);
  if (code.startsWith('Reed-Solomon')) return reedSolomonFailure(n, k, error);
  if (code.includes('erasure')) return decodableFraction(numberIn(code, 'n'), numberIn(code, 'k'));
  // `received` is written as "k+2", which means two packets beyond the k unknowns.
  if (code.includes('fountain'))
    return fountainDecodeProbability(Number(fields.k), numberIn(textOf(fields.received), '\\+'));
  // A bit is relayed over d hops, each of which flips it with probability e.
  if (fields.e !== undefined && fields.d !== undefined)
    return relayAccuracy(Number(fields.d), Number(fields.e));
  return null;
}

/** Idle agents that crash at random. If `downSeconds` is null, they are never repaired. */
const crashScenario = (agents: number, betweenSeconds: number, downSeconds: number | null) => ({
  ...defaultScenario,
  agents,
  faults: [{ id: 'crash', betweenSeconds, lastsSeconds: downSeconds ?? 0 }],
});

/** The k and n of a system that works while at least k of its n agents do. */
function parseRedundancy({ scenario: fields, id }: Case): { needed: number; agents: number } {
  const system = textOf(fields.system);
  const { replicas } = captureNumbers(/^(?<replicas>\d+) replicas/, system);
  if (replicas !== undefined) return { needed: 1, agents: replicas };
  if (system.startsWith('TMR')) return { needed: 2, agents: 3 };
  // If the scenario has no keys k and n, they are at the end of the case's id.
  const inId = captureNumbers(/-(?<k>\d+)-(?<n>\d+)$/, id);
  return { needed: Number(fields.k ?? inId.k), agents: Number(fields.n ?? inId.n) };
}

/** The mean time until fewer than k of n agents are alive. */
function timeToFailureCase(testCase: Case, effort: Effort): Outcome | null {
  const system = textOf(testCase.scenario.system);
  const { needed, agents } = parseRedundancy(testCase);
  // `numberIn` gives NaN for a phrase that is absent. The bare "rate" comes last, because it matches "repair rate" too.
  const failRate =
    numberIn(system, 'fail rate') || numberIn(system, 'failure rate') || numberIn(system, 'rate');
  const repairRate = numberIn(system, 'repair rate');
  if (!(agents > 0 && needed > 0 && failRate > 0)) return null;
  // The simulated seconds per unit of the case's time. High rates are slowed, to keep the fault interval in its range.
  const secondsPerUnit = failRate * agents > 10 ? failRate * agents : 1;
  const repairSeconds = Number.isFinite(repairRate) ? secondsPerUnit / repairRate : null;
  const scenario = crashScenario(agents, secondsPerUnit / (agents * failRate), repairSeconds);
  const values = replicateWithin(testCase, effort, (seed) => {
    const world = startWorld({ ...scenario, seed });
    world.advance(1e15, Infinity, () => agents - world.outages.down < needed);
    return world.now / secondsPerUnit;
  });
  return { ...meanOf(values), scenario: { ...scenario, seed: effort.seed } };
}

/** The fraction of time for which one repairable agent is up. */
function availabilityCase(fields: JsonObject, { seed }: Effort): Outcome {
  const [up, down] = [Number(fields.mtbf), Number(fields.mttr)];
  const scenario = crashScenario(1, up, down);
  const shares = replicate(REPLICATES, seed, (runSeed) => {
    const world = runFor({ ...scenario, seed: runSeed }, REPAIR_CYCLES * (up + down));
    return metricValues(world)['world.available'] / 100;
  });
  return {
    ...meanOf(shares),
    scenario: { ...scenario, seed },
    reading: 'Times between failures and repairs are exponential.',
  };
}

/** Models sessions as an M/M/∞ queue, whose number in the system is the number of peers online. */
function churnCase(fields: JsonObject, { seed }: Effort): Outcome {
  const [rate, mean] = [Number(fields.arrivals_per_s), Number(fields.session_mean_s)];
  const setup: ServiceSetup = {
    agents: 1,
    environment: { rate, services: [[mean]] },
    // 0 workers means no limit, so no session waits.
    architecture: { id: 'monolith', workers: 0 },
  };
  const end = CHURN_SESSIONS * mean;
  const runs = measureReplicates(setup, seed, REPLICATES, end * WARM_UP, end);
  return { ...summarizeRuns(runs, 'meanInSystem', 'variance'), scenario: serviceScenario(setup, seed) };
}

/**
 * Stop-and-wait ARQ, as one service that retries a call to another over a lossy link. The values are the
 * transmissions per message, and the share of messages that arrive more than once.
 */
function stopAndWaitCase(fields: JsonObject, { seed }: Effort): Outcome | null {
  const loss = Number(fields.loss_data);
  if (loss !== Number(fields.loss_ack)) return null;
  const setup: ServiceSetup = {
    agents: 2,
    environment: {
      arrivals: 'closed',
      users: 1,
      thinkSeconds: 0.001,
      services: [[0, 0]],
      limit: STOP_AND_WAIT_MESSAGES,
    },
    architecture: {
      id: 'microservices',
      services: 2,
      timeoutSeconds: 0.01,
      retries: 50,
      clientRetries: false,
    },
    loss,
  };
  const world = startWorld(serviceScenario(setup, seed));
  const state = layerState<RequestState>(world, 'environment');
  const deployment = layerState<DeploymentState>(world, 'architecture');
  let answered = 0;
  // The copies of the current message that have reached the receiver, agent 1.
  let deliveries = 0;
  let duplicated = 0;
  world.onArrival = ({ to }, lost) => {
    if (!lost && to === 1) deliveries += 1;
  };
  // The stop condition runs after every event, so it can close the count of each message when it is answered.
  world.advance(1e9, Infinity, () => {
    if (state.answered === answered) return false;
    answered = state.answered;
    if (deliveries > 1) duplicated += 1;
    deliveries = 0;
    return answered >= STOP_AND_WAIT_MESSAGES;
  });
  // The client's call to the first service does not cross the link.
  const transmissions = (deployment.attempts - answered) / answered;
  return {
    value: [transmissions, duplicated / answered],
    reps: answered,
    scenario: serviceScenario(setup, seed),
  };
}

/**
 * The overhead of a random linear fountain code: equations are drawn until they determine all k unknowns.
 * Only the engine's random generator is used, not the simulator.
 */
function fountainOverheadCase(testCase: Case, effort: Effort): Outcome {
  const k = Number(testCase.scenario.k);
  const values = replicateWithin(testCase, { ...effort, reps: Math.max(effort.reps, 10_000) }, (seed) =>
    countExtraEquations(k, new Chance(seed, 'fountain')),
  );
  return {
    ...meanOf(values),
    reading:
      'Sampled with the engine’s random generator and solved by Gaussian elimination; the engine has no fountain code.',
  };
}

/** Incremental Gaussian elimination over GF(2). Returns the number of rows beyond k needed for full rank. */
function countExtraEquations(k: number, random: Chance): number {
  const words = Math.ceil(k / 32);
  // A row is k random bits, packed 32 to a word. `pivots[bit]` is the kept row whose lowest set bit is `bit`.
  const pivots: (Int32Array | undefined)[] = new Array<undefined>(k);
  for (let drawn = 0, rank = 0; ; drawn++) {
    if (rank === k) return drawn - k;
    const row = new Int32Array(words);
    for (let w = 0; w < words; w++) row[w] = random.uint32() | 0;
    for (let bit = 0; bit < k; bit++) {
      if (((row[bit >> 5] >>> (bit & 31)) & 1) === 0) continue;
      const pivot = pivots[bit];
      if (pivot === undefined) {
        pivots[bit] = row;
        rank += 1;
        break;
      }
      for (let w = 0; w < words; w++) row[w] ^= pivot[w];
    }
  }
}
