import { NO_AGENT } from '../../../../contract/host.ts';
import type { DiskContext, DiskRules } from '../../shared/replicatedLog/disk.ts';
import {
  append,
  type Configuration,
  type Entry,
  lastLogIndex,
  lastLogTerm,
  lastMatchingIndex,
  type Log,
  termAt,
  truncate,
} from './log.ts';
import type { RequestVote } from './messages.ts';
import type { Values } from './params.ts';
import type { Server, State, Undo } from './state.ts';

/** The context that every handler receives. */
export interface Raft extends DiskContext<Undo> {
  readonly state: State;
  readonly values: Values;
  readonly rules: Rules;
}

/**
 * The conditions in Figure 2 that Raft's safety depends on. Handlers call them through `raft.rules`, so that
 * a mutation test can break one at a time.
 */
export interface Rules extends DiskRules {
  /** RequestVote step 2: the candidate's log is at least as up-to-date as the receiver's (section 5.4.1). */
  logIsUpToDate(log: Log, request: RequestVote): boolean;
  /** RequestVote step 2: votedFor is null or the candidate. */
  mayVote(server: Server, candidate: number): boolean;
  /** The size of a majority of `size` servers. */
  majority(size: number): number;
  /** Candidates: count only votes from the current term. */
  countsVote(server: Server, term: number): boolean;
  /** All servers: a message with a higher term converts the receiver to a follower. */
  adoptsHigherTerm(server: Server, isAppendEntries: boolean): boolean;
  /** AppendEntries step 1: reply false if term < currentTerm. */
  acceptsTerm(server: Server, term: number): boolean;
  /**
   * AppendEntries step 2: the log has an entry at prevLogIndex whose term is prevLogTerm. Compacted entries
   * are committed, so they always match.
   */
  matchesPrevEntry(log: Log, prevLogIndex: number, prevLogTerm: number): boolean;
  /**
   * AppendEntries steps 3 and 4: delete a conflicting entry and all that follow it, then append new entries.
   */
  storeEntries(log: Log, prevLogIndex: number, entries: readonly Entry[]): void;
  /** AppendEntries step 5: min(leaderCommit, index of last new entry). */
  followerCommitIndex(log: Log, leaderCommit: number, lastNewIndex: number): number;
  /**
   * Leaders: only entries of the current term are committed by counting replicas (section 5.4.2, Figure 8).
   */
  mayCommit(server: Server, index: number): boolean;
  /** Lets a mutant lose persistent state in a crash. Does nothing in correct Raft. */
  afterCrash(server: Server): void;
}

export const standardRules: Rules = {
  logIsUpToDate: (log, request) =>
    request.lastLogTerm > lastLogTerm(log) ||
    (request.lastLogTerm === lastLogTerm(log) && request.lastLogIndex >= lastLogIndex(log)),

  mayVote: (server, candidate) => server.votedFor === NO_AGENT || server.votedFor === candidate,

  majority: (size) => Math.floor(size / 2) + 1,

  countsVote: (server, term) => term === server.currentTerm,

  adoptsHigherTerm: () => true,

  acceptsTerm: (server, term) => term >= server.currentTerm,

  matchesPrevEntry: (log, prevLogIndex, prevLogTerm) =>
    prevLogIndex < log.baseIndex || termAt(log, prevLogIndex) === prevLogTerm,

  storeEntries(log, prevLogIndex, entries) {
    const keptIndex = lastMatchingIndex(log, prevLogIndex, entries);
    if (keptIndex === prevLogIndex + entries.length) return;
    truncate(log, keptIndex);
    for (const entry of entries.slice(keptIndex - prevLogIndex)) append(log, entry);
  },

  followerCommitIndex: (_log, leaderCommit, lastNewIndex) => Math.min(leaderCommit, lastNewIndex),

  mayCommit: (server, index) => termAt(server.log, index) === server.currentTerm,

  waitsForDisk: () => true,

  afterCrash: () => {},
};

/** Whether the voters that satisfy `agrees` are a majority. Joint consensus needs one in both sets. */
export function isQuorum(
  { rules }: Raft,
  { voters, newVoters }: Configuration,
  agrees: (voter: number) => boolean,
): boolean {
  return (
    hasAtLeast(voters, rules.majority(voters.length), agrees) &&
    (newVoters.length === 0 || hasAtLeast(newVoters, rules.majority(newVoters.length), agrees))
  );
}

function hasAtLeast(voters: readonly number[], needed: number, agrees: (voter: number) => boolean): boolean {
  let count = 0;
  for (const voter of voters) if (agrees(voter)) count += 1;
  return count >= needed;
}
