// Random protocol parameters for one swarm run, and the conditions under which liveness can be expected.

import type { Chance } from '../../../src/engine/contract/chance.ts';
import type { Value } from '../../../src/engine/contract/params.ts';

/**
 * Some runs use election timeouts shorter than the message delay. They make little progress, but reach rare
 * interleavings.
 */
const SHORT_TIMEOUT_PROBABILITY = 0.3;

/** The shortest election timeouts, in seconds, that leave time for an election at the swarm's delays. */
const RAFT_STABLE_TIMEOUT = 0.08;
const PAXOS_STABLE_TIMEOUT = 0.12;

/** Two runs in three have slow disks, so that a crash can lose unsynced writes. */
const diskOptions = (chance: Chance): Record<string, Value> => ({
  diskSeconds: chance.flip(2 / 3) ? 0.015 * chance.uniform() : 0,
  diskLaw: chance.flip(0.3) ? 'constant' : 'exponential',
});

/**
 * Fast backtracking stays on. Without it, repairing the log of a long-isolated leader takes longer than a
 * run.
 */
export function raftOptions(chance: Chance): Record<string, Value> {
  const hasShortTimeout = chance.flip(SHORT_TIMEOUT_PROBABILITY);
  const electionTimeoutMin = hasShortTimeout
    ? 0.03 + 0.04 * chance.uniform()
    : RAFT_STABLE_TIMEOUT + 0.07 * chance.uniform();
  return {
    electionTimeoutMin,
    electionTimeoutMax: electionTimeoutMin * (1.2 + 1.3 * chance.uniform()),
    heartbeatSeconds: electionTimeoutMin * (0.2 + 0.3 * chance.uniform()),
    batch: hasShortTimeout ? 1 + chance.below(2) : [4, 16, 64][chance.below(3)],
    snapshotEntries: [0, 10, 50, 1000][chance.below(4)],
    preVote: chance.flip(0.25),
    disregardRivals: chance.flip(0.15),
    noOp: chance.flip(0.5),
    ...diskOptions(chance),
  };
}

export const raftExpectsProgress = (scenario: Record<string, unknown>): boolean =>
  ((scenario.protocol as Record<string, unknown>).electionTimeoutMin as number) >= RAFT_STABLE_TIMEOUT;

export function paxosOptions(chance: Chance): Record<string, Value> {
  const hasShortTimeout = chance.flip(SHORT_TIMEOUT_PROBABILITY);
  const timeoutMin = hasShortTimeout
    ? 0.03 + 0.04 * chance.uniform()
    : PAXOS_STABLE_TIMEOUT + 0.1 * chance.uniform();
  return {
    timeoutMin,
    timeoutMax: timeoutMin * (1.2 + 1.3 * chance.uniform()),
    heartbeatSeconds: timeoutMin * (0.2 + 0.3 * chance.uniform()),
    batch: hasShortTimeout ? 1 + chance.below(4) : [8, 64][chance.below(2)],
    ...diskOptions(chance),
  };
}

export const paxosExpectsProgress = (scenario: Record<string, unknown>): boolean =>
  ((scenario.protocol as Record<string, unknown>).timeoutMin as number) >= PAXOS_STABLE_TIMEOUT;

/** Small batches and checkpoint periods, so that checkpoints overlap with view changes. */
export const pbftOptions = (chance: Chance): Record<string, Value> => ({
  batch: [1, 2, 16][chance.below(3)],
  pipeline: 1 + chance.below(6),
  checkpointPeriod: [1, 2, 4, 16][chance.below(4)],
  timeoutDelays: 8 + 12 * chance.uniform(),
});

export const hotstuffOptions = (chance: Chance): Record<string, Value> => ({
  batch: [1, 2, 16][chance.below(3)],
  tenure: 4 + chance.below(2),
  timeoutDelays: 8 + 6 * chance.uniform(),
});

/** Basic HotStuff has four phases per view, so it needs a longer timeout. */
export const basicHotstuffOptions = (chance: Chance): Record<string, Value> => ({
  batch: [1, 2, 16][chance.below(3)],
  tenure: 1 + chance.below(2),
  timeoutDelays: 14 + 10 * chance.uniform(),
});

export const binaryAgreementOptions = (chance: Chance): Record<string, Value> => ({
  ones: [0, 0.3, 0.5, 1][chance.below(4)],
  coin: chance.flip(0.5) ? 'local' : 'common',
});

/** Seconds between the last fault and the final sixth of a run, in which progress is measured. */
const RECOVERY_SECONDS = 10;

/** The largest timeout backoff factor: 2⁴ in PBFT and 2³ in HotStuff. */
const MAX_BACKOFF = 16;

/** A commit is guaranteed within f + 2 maximal timeouts of the last fault, which must fit in the run. */
export function bftExpectsProgress(scenario: Record<string, unknown>): boolean {
  const { network, protocol, agents } = scenario as {
    network: { meanSeconds: number };
    protocol: { timeoutDelays: number };
    agents: number;
  };
  const maxTimeout = network.meanSeconds * protocol.timeoutDelays * MAX_BACKOFF;
  const f = Math.floor((agents - 1) / 3);
  return (f + 2) * maxTimeout < RECOVERY_SECONDS;
}
