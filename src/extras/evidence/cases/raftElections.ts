/**
 * Runs the cases of cases.json that time Raft's elections: the downtime after a leader crash (Figure 16 of Ongaro &
 * Ousterhout 2014), and when the followers' election timers fire.
 */
import type { Protocol } from '../../../engine/contract/protocol.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { Chance } from '../../../engine/math/chance.ts';
import { createRaft } from '../../../engine/modules/protocols/consensus/raft/index.ts';
import { REQUEST_VOTE } from '../../../engine/modules/protocols/consensus/raft/messages.ts';
import { LEADER } from '../../../engine/modules/protocols/consensus/raft/state.ts';
import { openWorld } from '../../../engine/open.ts';
import { captureNumbers, meanOf, quantileOf, replicate, replicateWithin, textOf } from '../summary.ts';
import type { Case, Effort, Outcome } from '../types.ts';
import { startWorld } from '../simulation.ts';
import { clusterScenario, raftState } from './raftCluster.ts';

/** A run stops waiting for a new leader after this long. */
const MAX_DOWNTIME_SECONDS = 10;
/** Minimum replicates for a median, or for a probability published without a standard deviation. */
const QUANTILE_REPS = 4000;
/** Replicates for a lower bound on downtime. Each can last until `MAX_DOWNTIME_SECONDS`. */
const LOWER_BOUND_REPS = 40;
const MIN_TIMER_REPS = 10_000;
/** The cluster size and the shortest election timeout in the Raft paper, for cases that do not state them. */
const DEFAULT_SERVERS = 5;
const DEFAULT_TIMEOUT_MS = 150;

const hasLeader = (world: World): boolean =>
  raftState(world).servers.some(({ role }, agent) => role === LEADER && world.alive[agent] === 1);

/**
 * The message delays of the reference values. cases.json calls the models "S" (constant delays) and "A" (exponential
 * network and disk delays). `reading` tells the user how the source was interpreted.
 */
function delayModel(model: 'S' | 'A'): { network: JsonObject; protocol: JsonObject; reading: string } {
  const reading =
    'Agent 0 starts as leader, just after a heartbeat. Downtime ends when a candidate has a majority.';
  if (model === 'S') return { network: { id: 'constant', meanSeconds: 0.0075 }, protocol: {}, reading };
  // Exp(4 ms) of network delay, plus a disk delay of 0 with probability 4/11 and Exp(11 ms) otherwise, is
  // exactly Exp(11 ms) in total.
  const protocol = { diskSeconds: 0.011, diskLaw: 'exponential', diskCached: 4 / 11 };
  return {
    network: { id: 'exponential', meanSeconds: 0.004 },
    protocol,
    reading: `${reading} As in the reference model, a candidate requests votes before persisting its own; real Raft waits and takes longer.`,
  };
}

/** In the reference models only voters wait for their disks; candidates do not. */
const referenceModelRaft = createRaft({
  waitsForDisk: (kind) => kind !== REQUEST_VOTE,
}) as unknown as Protocol;

interface Failover {
  downtimeSeconds: number;
  candidacies: number;
}

/**
 * Crashes the leader at a random time after a heartbeat, and measures the time and candidacies until the next
 * leader.
 */
function runFailover(scenario: JsonObject, minTimeout: number, seed: number): Failover {
  // The crash is uniform within one heartbeat interval, which is half the shortest election timeout.
  const crashAt = (new Chance(seed, 'evidence/raft').uniform() * minTimeout) / 2;
  const world = openWorld({ ...scenario, seed }, [{ time: crashAt, do: 'crash', agent: 0 }], {
    checks: false,
    protocol: referenceModelRaft,
  });
  world.advance(crashAt);
  world.advance(crashAt + MAX_DOWNTIME_SECONDS, Infinity, () => hasLeader(world));
  return { downtimeSeconds: world.now - crashAt, candidacies: raftState(world).elections };
}

interface Cluster {
  servers: number;
  /** The shortest and the longest election timeout. */
  timeoutRangeMs?: number[];
}

/** A case has the keys `n` and `timeout_ms`, or quotes the paper, as in "150-155 ms, 5 servers". */
function parseCluster(fields: JsonObject): Cluster {
  const quoted = textOf(fields.paper_setup);
  const stated = captureNumbers(/(?<servers>\d+) servers/, quoted);
  const servers = Number(fields.n ?? (stated.servers || DEFAULT_SERVERS));
  if (quoted === '') return { servers, timeoutRangeMs: fields.timeout_ms as number[] | undefined };
  const { min, max } = captureNumbers(/(?<min>\d+)-(?<max>\d+)/, quoted);
  if (min === undefined || max === undefined) return { servers };
  return { servers, timeoutRangeMs: [min, max] };
}

/** After a leader crash: the chance of a second candidacy, or the mean, median or minimum downtime in ms. */
export function measureDowntime({ scenario: fields, metric, tol }: Case, effort: Effort): Outcome | null {
  const { servers, timeoutRangeMs } = parseCluster(fields);
  // Variants in which the servers' logs differ are not simulated here.
  const hasEqualLogs = fields.variant === undefined || fields.variant === 'equal logs';
  if (!timeoutRangeMs || !hasEqualLogs) return null;
  const { network, protocol, reading } = delayModel(fields.delay_model === 'S' ? 'S' : 'A');
  const [minTimeout, maxTimeout] = timeoutRangeMs.map((ms) => ms / 1000);
  const scenario = clusterScenario(
    servers,
    {
      ...protocol,
      electionTimeoutMin: minTimeout,
      electionTimeoutMax: maxTimeout,
      heartbeatSeconds: minTimeout / 2,
      leaderAtStart: 0,
    },
    network,
  );
  const sample = (read: (failover: Failover) => number, reps = effort.reps) =>
    replicate(reps, effort.seed, (seed) => read(runFailover(scenario, minTimeout, seed)));
  const description = { scenario: { ...scenario, seed: effort.seed }, reading };
  const asksProbability = metric.startsWith('P(');
  if (asksProbability)
    return { ...meanOf(sample(({ candidacies }) => Number(candidacies > 1))), ...description };
  const downtimeMs = ({ downtimeSeconds }: Failover): number => downtimeSeconds * 1000;
  if (metric.startsWith('mean')) return { ...meanOf(sample(downtimeMs)), ...description };
  // A published lower bound is compared with the shortest downtime, and any other figure with the median.
  const isLowerBound = tol.type === 'ge';
  const reps = isLowerBound ? LOWER_BOUND_REPS : Math.max(effort.reps, QUANTILE_REPS);
  const values = sample(downtimeMs, reps);
  return { value: quantileOf(values, isLowerBound ? 0 : 0.5), reps, sd: meanOf(values).sd, ...description };
}

/** Crashes the leader at time 0, and returns the times in ms at which the first two followers time out. */
function runUntilTwoTimeouts(scenario: JsonObject, seed: number): { firstMs: number; secondMs: number } {
  const world = startWorld({ ...scenario, seed }, [{ time: 0, do: 'crash', agent: 0 }]);
  world.advance(1, Infinity, () => raftState(world).elections >= 1);
  const firstMs = world.now * 1000;
  world.advance(1, Infinity, () => raftState(world).elections >= 2);
  return { firstMs, secondMs: world.now * 1000 };
}

/**
 * The mean time until the first follower times out or, for a case with `timeout_range_ms`, the chance that
 * its vote requests would arrive before the second does. The latency is so long that no message resets a timer.
 */
export function measureElectionTimers(testCase: Case, effort: Effort): Outcome {
  const { scenario: fields } = testCase;
  const followers = Number(fields.live_followers);
  const [minTimeout, maxTimeout] = (fields.timeout_ms as [number, number] | undefined) ?? [
    DEFAULT_TIMEOUT_MS,
    DEFAULT_TIMEOUT_MS + Number(fields.timeout_range_ms),
  ];
  const timeouts = {
    electionTimeoutMin: minTimeout / 1000,
    electionTimeoutMax: maxTimeout / 1000,
    leaderAtStart: 0,
  };
  const scenario = clusterScenario(followers + 1, timeouts, { id: 'constant', meanSeconds: 10 });
  const oneWayDelayMs = Number(fields.one_way_delay_ms);
  const reps = Math.max(effort.reps, MIN_TIMER_REPS);
  const values = replicateWithin(testCase, { ...effort, reps }, (seed) => {
    const { firstMs, secondMs } = runUntilTwoTimeouts(scenario, seed);
    if (fields.timeout_range_ms === undefined) return firstMs;
    return secondMs - firstMs > oneWayDelayMs ? 1 : 0;
  });
  return { ...meanOf(values), scenario: { ...scenario, seed: effort.seed } };
}
