// Checks Raft's safety properties from outside the protocol. `state.touched` lists the servers that the latest event
// changed, and `state.observed` has each server as it was at its previous check. `state.history` has every entry that
// any server has committed, counted from 0, so log index i is at i - 1.

import { historyAt } from '../../shared/replicatedLog/history.ts';
import {
  type Configuration,
  configurationAt,
  type Entry,
  entryAt,
  lastLogIndex,
  latestConfiguration,
  type Log,
  termAt,
} from './log.ts';
import type { Raft } from './rules.ts';
import { lastDurableIndex } from './server.ts';
import { FOLLOWER, LEADER, MIN_PRUNE_THRESHOLD, type Server, type State } from './state.ts';

/** 2²². The map key of an entry is index × TERMS_PER_INDEX + term. */
const TERMS_PER_INDEX = 4194304;

/**
 * Checks the safety properties of Figure 3, and those of etcd's specification, after every event. It examines
 * only what the event changed. It does not use `raft.rules`, which a mutation test may have broken.
 */
export function checkInvariants(raft: Raft): void {
  const { state } = raft;
  for (const agent of state.touched) {
    state.isTouched[agent] = 0;
    const server = state.servers[agent];
    if (server.role === LEADER) {
      checkElectionSafety(raft, agent, server);
      checkLeaderAppendOnly(raft, agent, server);
      checkLeaderCompleteness(raft, agent, server);
    }
    checkLogMatching(raft, agent, server);
    checkDurability(raft, agent, server);
    checkStateMachineSafety(raft, agent, server);
    updateObservation(state, agent, server);
  }
  // Setting the length to 0 would free the array's storage after every event.
  while (state.touched.length > 0) state.touched.pop();
}

/** Remembers the server's state, so that the next check can tell what has changed. */
function updateObservation(state: State, agent: number, server: Server): void {
  const observed = state.observed[agent];
  observed.role = server.role;
  observed.term = server.currentTerm;
  observed.lastLogIndex = lastLogIndex(server.log);
  observed.lastEntry = entryAt(server.log, observed.lastLogIndex) ?? null;
  observed.commitIndex = server.commitIndex;
  observed.lastApplied = server.lastApplied;
}

/** A crash legitimately resets volatile state, so the next check compares with what survived. */
export function resetObservation({ state }: Raft, agent: number): void {
  const { snapshot, log } = state.servers[agent];
  const observed = state.observed[agent];
  observed.role = FOLLOWER;
  observed.lastLogIndex = lastLogIndex(log);
  observed.commitIndex = snapshot.index;
  observed.lastApplied = snapshot.index;
}

/** Election Safety: at most one leader can be elected in a given term. */
function checkElectionSafety({ state, host }: Raft, agent: number, { currentTerm: term }: Server): void {
  const other = state.leaderByTerm.get(term);
  if (other === undefined) state.leaderByTerm.set(term, agent);
  else if (other !== agent)
    host.violate('Election safety', `agent ${other} and agent ${agent} both lead term ${term}.`);
}

/** Leader Append-Only: a leader never overwrites or deletes entries in its log. */
function checkLeaderAppendOnly(
  { state, host }: Raft,
  agent: number,
  { currentTerm: term, log }: Server,
): void {
  const observed = state.observed[agent];
  if (observed.role !== LEADER || observed.term !== term || observed.lastLogIndex <= log.baseIndex) return;
  const entry = entryAt(log, observed.lastLogIndex);
  if (entry === undefined || (observed.lastEntry !== null && !isSameEntry(entry, observed.lastEntry)))
    host.violate(
      'Leader append-only',
      `agent ${agent}, leader of term ${term}, changed entry ${observed.lastLogIndex} of its own log.`,
    );
}

/** Leader Completeness: an entry committed in a term is in the logs of the leaders of all higher terms. */
function checkLeaderCompleteness(
  { state, host }: Raft,
  agent: number,
  { currentTerm: term, log }: Server,
): void {
  const observed = state.observed[agent];
  const wasCheckedInThisTerm = observed.role === LEADER && observed.term === term;
  if (wasCheckedInThisTerm) return;
  const index = lastCommittedBeforeTerm(state, term);
  if (index > log.baseIndex && termAt(log, index) !== historyAt(state.history, index - 1)?.term)
    host.violate(
      'Leader completeness',
      `agent ${agent} leads term ${term} without entry ${index}, which was committed before.`,
    );
}

/**
 * The highest index that was committed in an earlier term, or 0. `commitTerms` divides the history into ascending
 * stretches: the entries from index `from` on were committed in `term`.
 */
function lastCommittedBeforeTerm({ commitTerms, history }: State, term: number): number {
  let lastIndex = history.length;
  for (let i = commitTerms.length - 1; i >= 0; i--) {
    if (commitTerms[i].term < term) return lastIndex;
    lastIndex = commitTerms[i].from - 1;
  }
  return 0;
}

/**
 * Log Matching: two logs with an entry of the same index and term are identical up to that entry. By
 * induction, it is enough to compare the entry and the term of its predecessor.
 */
function checkLogMatching({ state, host }: Raft, agent: number, { log }: Server): void {
  const hasNewWrites = log.firstUncheckedIndex !== Infinity;
  if (!hasNewWrites) return;
  const last = lastLogIndex(log);
  for (let index = Math.max(log.firstUncheckedIndex, log.baseIndex + 1); index <= last; index++) {
    const entry = entryAt(log, index) as Entry;
    const prevLogTerm = termAt(log, index - 1);
    const key = index * TERMS_PER_INDEX + (entry.term % TERMS_PER_INDEX);
    const known = state.entryByIndexAndTerm.get(key);
    if (known === undefined) state.entryByIndexAndTerm.set(key, Object.freeze({ entry, prevLogTerm }));
    else if (known.prevLogTerm !== prevLogTerm || !isSameEntry(known.entry, entry))
      host.violate(
        'Log matching',
        `the log of agent ${agent} differs from another server’s up to entry ${index} of term ${entry.term}.`,
      );
    if (entry.term < prevLogTerm)
      host.violate(
        'Log matching',
        `agent ${agent} has an entry of term ${entry.term} after one of term ${prevLogTerm}.`,
      );
  }
  log.firstUncheckedIndex = Infinity;
  if (state.entryByIndexAndTerm.size > state.pruneThreshold) pruneCompactedEntries(state);
}

function pruneCompactedEntries(state: State): void {
  let lowestBaseIndex = Infinity;
  for (const { log } of state.servers) lowestBaseIndex = Math.min(lowestBaseIndex, log.baseIndex);
  for (const key of state.entryByIndexAndTerm.keys())
    if (key < lowestBaseIndex * TERMS_PER_INDEX) state.entryByIndexAndTerm.delete(key);
  state.pruneThreshold = Math.max(MIN_PRUNE_THRESHOLD, 2 * state.entryByIndexAndTerm.size);
}

/** A committed entry is on the disks of a majority, in the latest configuration or the one at its index. */
function checkDurability({ state, host }: Raft, agent: number, { role, log, commitIndex }: Server): void {
  if (role !== LEADER || commitIndex <= state.observed[agent].commitIndex) return;
  const term = termAt(log, commitIndex);
  const isStored = (voter: number) => hasOnDisk(state.servers[voter], commitIndex, term);
  const isDurableIn = ({ voters, newVoters }: Configuration): boolean =>
    isMajority(voters, isStored) && (newVoters.length === 0 || isMajority(newVoters, isStored));
  if (isDurableIn(latestConfiguration(log)) || isDurableIn(configurationAt(log, commitIndex))) return;
  host.violate(
    'Durability',
    `agent ${agent} commits entry ${commitIndex}, which is not on the disks of a majority.`,
  );
}

function isMajority(voters: readonly number[], isStored: (voter: number) => boolean): boolean {
  let count = 0;
  for (const voter of voters) if (isStored(voter)) count += 1;
  return 2 * count > voters.length;
}

/** An entry before `baseIndex` is in a snapshot, and so was committed. */
const hasOnDisk = (server: Server, index: number, term: number): boolean =>
  lastDurableIndex(server) >= index && (server.log.baseIndex > index || termAt(server.log, index) === term);

/**
 * State Machine Safety: no two servers apply different entries at the same index, and commitIndex never
 * decreases.
 */
function checkStateMachineSafety(
  { state, host }: Raft,
  agent: number,
  { log, commitIndex, lastApplied }: Server,
): void {
  const observed = state.observed[agent];
  if (commitIndex < observed.commitIndex)
    host.violate(
      'State machine safety',
      `agent ${agent} lowers its commit index from ${observed.commitIndex} to ${commitIndex}.`,
    );
  if (commitIndex > lastLogIndex(log))
    host.violate(
      'State machine safety',
      `agent ${agent} commits entry ${commitIndex}, but its log ends at ${lastLogIndex(log)}.`,
    );
  for (let index = observed.lastApplied + 1; index <= lastApplied; index++) {
    if (!matchesHistory(state, log, index))
      host.violate('State machine safety', `agent ${agent} applies a conflicting entry at index ${index}.`);
  }
}

/** Whether a log has the entry that was first applied at `index`, as far as compaction lets one tell. */
function matchesHistory({ history }: State, log: Log, index: number): boolean {
  const applied = historyAt(history, index - 1);
  const entry = entryAt(log, index);
  if (entry) return applied !== undefined && isSameEntry(entry, applied);
  // Of the compacted entries, only the term of the last one is still known.
  return index !== log.baseIndex || log.baseTerm === applied?.term;
}

const isSameEntry = (a: Entry, b: Entry): boolean =>
  a === b || (a.term === b.term && a.kind === b.kind && a.client === b.client && a.sequence === b.sequence);
