// Reads from the replicas' logs who voted for which version of one batch. versionsScene.ts draws the result.

import { HONEST, type Host } from '../../../../contract/host.ts';
import { hasAgent } from '../shared/agentSet.ts';
import { executedAt } from '../shared/executed.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import { NULL_BATCH } from '../shared/requests.ts';
import { primaryOfView, type Replica, type State, type VoteTally } from './state.ts';

/** A is the genuine batch, and B any that a Byzantine replica made up. */
export type Version = 'A' | 'B';

/** The votes on one sequence number, in the first view in which it was proposed. */
export interface BatchVotes {
  sequence: number;
  primary: number;
  /** By agent, the versions for which it has voted. An honest one votes for the first that it is told. */
  votes: Version[][];
  /** What the honest replicas executed. */
  executed: Version[];
  /** By agent, what it has executed. `nothing` is the null batch. */
  outcomes: (Version | 'nothing' | undefined)[];
}

export function readBatchVotes(state: State, host: Host): BatchVotes {
  const sequence = chooseSequence(state, host);
  const honest = state.replicas.filter((_, agent) => host.byzantine[agent] === HONEST);
  const view = findFirstView(honest, sequence);
  const tallies = honest
    .flatMap(({ log }) => log.get(sequence)?.tallies ?? [])
    .filter((tally) => tally.view === view);
  const votes = state.replicas.map((replica, agent) => {
    // A Byzantine replica's own log does not show what it sent, but the tallies of the honest ones do.
    if (host.byzantine[agent] !== HONEST) return toVersions(state, listCountedDigests(tallies, agent));
    const proposal = replica.log.get(sequence)?.firstProposal;
    return proposal?.view === view ? toVersions(state, [proposal.digest]) : [];
  });
  const executed = toVersions(state, listExecutedDigests(state, honest, sequence));
  const outcomes = state.replicas.map((replica) =>
    replica.lastExecuted < sequence
      ? undefined
      : (toVersions(state, listExecutedDigests(state, [replica], sequence)).at(0) ?? 'nothing'),
  );
  return { sequence, primary: primaryOfView(host.n, view), votes, executed, outcomes };
}

/**
 * The sequence number to draw: the latest executed one, or the one before while a running honest replica lags, but none
 * whose votes a checkpoint has removed. Without a running quorum, it is the one that is stuck.
 */
function chooseSequence({ replicas, history }: State, host: Host): number {
  const running = [...replicas.keys()].filter((agent) => host.alive[agent]);
  if (running.length < byzantineQuorum(host.n)) return history.length + 1;
  const honest = running.filter((agent) => host.byzantine[agent] === HONEST);
  const executedByAll = Math.min(history.length, ...honest.map((agent) => replicas[agent].lastExecuted));
  return Math.max(
    executedByAll,
    history.length - 1,
    ...replicas.map(({ stableCheckpoint }) => stableCheckpoint.sequence + 1),
  );
}

/**
 * The first view in which one of the replicas got a proposal for the sequence number, or else the current
 * view.
 */
function findFirstView(replicas: readonly Replica[], sequence: number): number {
  const proposalViews = replicas.flatMap(({ log }) => log.get(sequence)?.firstProposal?.view ?? []);
  if (proposalViews.length > 0) return Math.min(...proposalViews);
  return Math.max(0, ...replicas.map(({ view }) => view));
}

function listCountedDigests(tallies: readonly VoteTally[], voter: number): number[] {
  const counted = tallies.filter(
    ({ prepares, commits }) => hasAgent(prepares, voter) || hasAgent(commits, voter),
  );
  return counted.map(({ digest }) => digest);
}

function listExecutedDigests({ history }: State, replicas: readonly Replica[], sequence: number): number[] {
  // A replica without a commit certificate, as after a state transfer, has executed the batch in the history.
  const agreedBatch = executedAt(history, sequence)?.batch;
  const digests: number[] = [];
  for (const { log, lastExecuted } of replicas) {
    const batch = log.get(sequence)?.commitCertificate?.batch ?? agreedBatch;
    if (batch && sequence <= lastExecuted) digests.push(batch.digest);
  }
  return digests;
}

/** The distinct versions among the digests. The null batch, with which a new view fills gaps, is neither. */
function toVersions({ fakeDigests }: State, digests: readonly number[]): Version[] {
  const versions = new Set<Version>();
  for (const digest of digests)
    if (digest !== NULL_BATCH.digest) versions.add(fakeDigests.includes(digest) ? 'B' : 'A');
  return [...versions];
}
