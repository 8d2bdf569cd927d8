import type { Command } from '../../engine/contract/command.ts';
import type { Protocol } from '../../engine/contract/protocol.ts';
import { kindOf, layerOf } from '../../engine/kernel/queue/events.ts';
import type { World } from '../../engine/kernel/world.ts';
import { Chance } from '../../engine/math/chance.ts';
import { createRaft } from '../../engine/modules/protocols/consensus/raft/index.ts';
import {
  APPEND_ENTRIES,
  APPEND_ENTRIES_REPLY,
  REQUEST_VOTE,
  REQUEST_VOTE_REPLY,
} from '../../engine/modules/protocols/consensus/raft/messages.ts';
import { LEADER, type State } from '../../engine/modules/protocols/consensus/raft/state.ts';
import { openWorld } from '../../engine/open.ts';
import { layerState } from '../layerState.ts';
import { meanOf, quantileOf, replicate, replicateWithin, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';
import { partitionCases } from './raftPartition.ts';

type Fields = Record<string, unknown>;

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
const PROTOCOL_LAYER = 0;

const raftState = (world: World): State => layerState<State>(world);

const hasLeader = (world: World): boolean =>
  raftState(world).servers.some(({ role }, agent) => role === LEADER && world.alive[agent] === 1);

/** A cluster with almost no background client load. Cases inject the commands they need. */
const clusterScenario = (
  n: number,
  protocol: Fields,
  network: Fields = { id: 'constant', meanSeconds: 0.0075 },
): Fields => ({
  version: 1,
  seed: 1,
  agents: n,
  topology: { id: 'complete' },
  network,
  protocol: { id: 'raft', ...protocol },
  environment: { id: 'records', rate: 0.01, writeShare: 1 },
});

/**
 * Raft: downtime after a leader crash (Figure 16 of Ongaro & Ousterhout 2014), messages per entry and per
 * election, crash tolerance and partitions.
 */
export const raftCases: Translator = (testCase, effort) => {
  const { scenario, metric } = testCase;
  if (scenario.protocol === 'Raft election' || scenario.paper_setup !== undefined)
    return measureDowntime(testCase, effort);
  if (scenario.live_followers !== undefined) return measureElectionTimers(testCase, effort);
  if (/^Raft n=/.test(textOf(scenario.protocol))) return partitionCases(testCase, effort);
  if (scenario.protocol !== 'Raft') return null;
  const n = Number(scenario.n);
  if (/AppendEntries/.test(metric)) return countEntryMessages(n);
  if (/RequestVote/.test(metric)) return countElectionMessages(n);
  return /crashes/.test(metric) ? findCrashTolerance(n) : null;
};

/**
 * The two delay models for Figure 16: S has a constant delay, and A has exponential network and disk delays.
 */
function delayModel(model: string): { network: Fields; protocol: Fields; reading: string } {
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
function runFailover(scenario: Fields, minTimeout: number, seed: number): Failover {
  const crashAt = (new Chance(seed, 'evidence/raft').uniform() * minTimeout) / 2;
  const world = openWorld({ ...scenario, seed }, [{ time: crashAt, do: 'crash', agent: 0 }], {
    checks: false,
    protocol: referenceModelRaft,
  });
  world.advance(crashAt);
  world.advance(crashAt + MAX_DOWNTIME_SECONDS, Infinity, () => hasLeader(world));
  return { downtimeSeconds: world.now - crashAt, candidacies: raftState(world).elections };
}

/** The range of election timeouts in ms, from a setup such as "150-300 ms, 5 servers" or from its own key. */
function parseTimeoutRange({ paper_setup: setup, timeout_ms: range }: Fields): number[] | undefined {
  if (textOf(setup) === '') return range as number[] | undefined;
  return /(\d+)-(\d+)/.exec(textOf(setup))?.slice(1).map(Number);
}

function parseServerCount({ n, paper_setup: setup }: Fields): number {
  const stated = /(\d+) servers/.exec(textOf(setup))?.[1];
  return Number(n ?? (Number(stated) || DEFAULT_SERVERS));
}

/** After a leader crash: the chance of a second candidacy, or the mean, median or minimum downtime in ms. */
function measureDowntime({ scenario, metric, tol }: Case, effort: Effort): Outcome | null {
  const rangeMs = parseTimeoutRange(scenario);
  const hasEqualLogs = scenario.variant === undefined || scenario.variant === 'equal logs';
  if (!rangeMs || !hasEqualLogs) return null;
  const { network, protocol, reading } = delayModel(scenario.delay_model === 'S' ? 'S' : 'A');
  const [minTimeout, maxTimeout] = rangeMs.map((ms) => ms / 1000);
  const simulated = clusterScenario(
    parseServerCount(scenario),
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
    replicate(reps, effort.seed, (seed) => read(runFailover(simulated, minTimeout, seed)));
  const description = { scenario: { ...simulated, seed: effort.seed }, reading };
  if (/^P\(/.test(metric))
    return { ...meanOf(sample(({ candidacies }) => Number(candidacies > 1))), ...description };
  const downtimeMs = ({ downtimeSeconds }: Failover): number => downtimeSeconds * 1000;
  if (/^mean/.test(metric)) return { ...meanOf(sample(downtimeMs)), ...description };
  // A published lower bound is compared with the shortest downtime, and any other figure with the median.
  const { reps, quantile } =
    tol.type === 'ge'
      ? { reps: LOWER_BOUND_REPS, quantile: 0 }
      : { reps: Math.max(effort.reps, QUANTILE_REPS), quantile: 0.5 };
  const values = sample(downtimeMs, reps);
  return { value: quantileOf(values, quantile), reps, sd: meanOf(values).sd, ...description };
}

/**
 * The mean time until the first follower times out or, for a case with `timeout_range_ms`, the chance that
 * its vote requests would arrive before the second does. The latency is so long that no message resets a timer.
 */
function measureElectionTimers(testCase: Case, effort: Effort): Outcome {
  const { scenario } = testCase;
  const followers = Number(scenario.live_followers);
  const [minTimeout, maxTimeout] = (scenario.timeout_ms as [number, number] | undefined) ?? [
    DEFAULT_TIMEOUT_MS,
    DEFAULT_TIMEOUT_MS + Number(scenario.timeout_range_ms),
  ];
  const timeouts = {
    electionTimeoutMin: minTimeout / 1000,
    electionTimeoutMax: maxTimeout / 1000,
    leaderAtStart: 0,
  };
  const simulated = clusterScenario(followers + 1, timeouts, { id: 'constant', meanSeconds: 10 });
  const firstTwoTimeoutsMs = (seed: number): [number, number] => {
    const world = openWorld({ ...simulated, seed }, [{ time: 0, do: 'crash', agent: 0 }], { checks: false });
    const times: number[] = [];
    for (const candidacies of [1, 2]) {
      world.advance(1, Infinity, () => raftState(world).elections >= candidacies);
      times.push(world.now * 1000);
    }
    return [times[0], times[1]];
  };
  const oneWayDelayMs = Number(scenario.one_way_delay_ms);
  const reps = Math.max(effort.reps, MIN_TIMER_REPS);
  const values = replicateWithin(testCase, { ...effort, reps }, (seed) => {
    const [first, second] = firstTwoTimeoutsMs(seed);
    return scenario.timeout_range_ms === undefined ? first : Number(second - first > oneWayDelayMs);
  });
  return { ...meanOf(values), scenario: { ...simulated, seed: effort.seed } };
}

/** Advances the simulation to `until`, counting protocol messages of the given kinds as they arrive. */
function countMessages(world: World, kinds: readonly number[], until: number): number {
  let count = 0;
  world.onArrival = ({ meta }) => {
    if (layerOf(meta) === PROTOCOL_LAYER && kinds.includes(kindOf(meta))) count += 1;
  };
  world.advance(until);
  world.onArrival = null;
  return count;
}

/** Counts the messages that commit one command, which is submitted at the leader just after a heartbeat. */
function countEntryMessages(n: number): Outcome {
  const simulated = clusterScenario(n, { leaderAtStart: 0 });
  const commands: Command[] = [{ time: 0.16, do: 'inject', agent: 0 }];
  const world = openWorld(simulated, commands);
  world.advance(0.15);
  const value = countMessages(world, [APPEND_ENTRIES, APPEND_ENTRIES_REPLY], 0.19);
  if (raftState(world).committed !== 1) throw new Error('the command was not committed');
  return { value, reps: 1, scenario: simulated };
}

/** Counts the messages of one election. It uses the first seed whose election has a single candidate. */
function countElectionMessages(n: number): Outcome {
  const scenario = clusterScenario(n, { electionTimeoutMin: 0.15, electionTimeoutMax: 1 });
  for (let seed = 1; ; seed++) {
    const world = openWorld({ ...scenario, seed });
    const value = countMessages(world, [REQUEST_VOTE, REQUEST_VOTE_REPLY], 1.1);
    if (raftState(world).elections === 1) return { value, reps: 1, scenario: { ...scenario, seed } };
  }
}

/** Crashes more and more servers, starting with the leader, until a command is no longer committed. */
function findCrashTolerance(n: number): Outcome {
  const scenario = clusterScenario(n, { leaderAtStart: 0 });
  for (let crashes = 1; crashes <= n; crashes++) {
    const commands: Command[] = Array.from({ length: crashes }, (_, agent) => ({
      time: 0.2,
      do: 'crash',
      agent,
    }));
    if (crashes < n) commands.push({ time: 3, do: 'inject', agent: n - 1 });
    const world = openWorld(scenario, commands);
    world.advance(10);
    if (raftState(world).committed === 0) return { value: crashes - 1, reps: 1, scenario };
  }
  return { value: n, reps: 1, scenario };
}
