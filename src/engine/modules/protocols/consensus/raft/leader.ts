// Rules for leaders (Figure 2 of the Raft paper): append clients' commands, track the followers' replies and advance
// commitIndex. replication.ts sends the log, and membership.ts changes the voters. `agent` is always the leader.
// Beyond the paper, `inFlightIndex[peer]` is the last index sent to a peer and not yet acknowledged.
// `unappliedRequests` has the client requests that are in the log but not applied yet, so that a retry adds no entry.

import { type ClientRequest, requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import {
  append,
  COMMAND_ENTRY,
  entryAt,
  lastLogIndex,
  latestConfiguration,
  type Log,
  termAt,
} from './log.ts';
import { RULES } from './explanation.ts';
import { advanceConfiguration, isRemoved, stepDownAfterRemoval } from './membership.ts';
import { type AppendEntriesReply, type InstallSnapshotReply, NO_CONFLICT } from './messages.ts';
import { isAwaitingAck, NOTHING_IN_FLIGHT, replicate, sendAppendEntries } from './replication.ts';
import type { Raft } from './rules.ts';
import { applyCommitted, maybeTakeSnapshot, persist, trackCurrentLeader } from './server.ts';
import { LEADER } from './state.ts';

/** Reinitializes the volatile state on leaders after an election. */
export function initLeaderState(raft: Raft, agent: number): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  const last = lastLogIndex(server.log);
  server.role = LEADER;
  server.leaderId = agent;
  server.nextIndex = new Float64Array(host.n).fill(last + 1);
  server.matchIndex = new Float64Array(host.n);
  server.matchIndex[agent] = last;
  server.inFlightIndex = new Float64Array(host.n);
  server.heartbeatsSinceSend = new Uint8Array(host.n);
  server.needsCommitNotice = new Uint8Array(host.n);
  server.lastReplyAt = new Float64Array(host.n).fill(-Infinity);
  server.unappliedRequests = new Set();
  for (let index = server.lastApplied + 1; index <= last; index++) {
    const entry = entryAt(server.log, index);
    if (entry?.kind === COMMAND_ENTRY) server.unappliedRequests.add(requestKey(entry.client, entry.sequence));
  }
  state.lastQuorumAt = host.now;
  trackCurrentLeader(raft);
}

/** If a command is received from a client: append an entry to the local log. Duplicates are skipped. */
export function appendCommands(raft: Raft, agent: number, requests: readonly ClientRequest[]): void {
  const server = raft.state.servers[agent];
  let hasAppended = false;
  for (const { command, client, sequence, via, submittedAt, bytes } of requests) {
    const key = requestKey(client, sequence);
    if (server.unappliedRequests.has(key) || wasApplied(server.sessions, client, sequence)) continue;
    // One disk write covers all of these requests.
    if (!hasAppended) persist(raft, agent);
    server.unappliedRequests.add(key);
    const term = server.currentTerm;
    append(
      server.log,
      Object.freeze({ term, kind: COMMAND_ENTRY, command, client, sequence, via, submittedAt, bytes }),
    );
    hasAppended = true;
  }
  if (hasAppended) replicate(raft, agent);
}

/**
 * If successful: update nextIndex and matchIndex. If it failed: decrement nextIndex and retry (section 5.3).
 */
export function handleAppendEntriesReply(
  raft: Raft,
  agent: number,
  from: number,
  term: number,
  reply: AppendEntriesReply,
): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  if (server.role !== LEADER || term !== server.currentTerm) return;
  server.lastReplyAt[from] = host.now;
  if (reply.success) {
    recordMatch(raft, agent, from, reply);
    // Committing a configuration without this server makes it step down. A reply from the leader itself only says
    // that its own entries are on disk.
    if (server.role !== LEADER || from === agent) return;
  } else {
    const answersLatestAttempt = reply.prevLogIndex === server.nextIndex[from] - 1;
    if (!answersLatestAttempt) return;
    // Go back by at least one entry, but not beyond the first.
    const earlierIndex = Math.min(retryIndex(server.log, reply), reply.prevLogIndex);
    server.nextIndex[from] = Math.max(1, earlierIndex);
    server.inFlightIndex[from] = NOTHING_IN_FLIGHT;
  }
  const isBehind = server.nextIndex[from] <= lastLogIndex(server.log);
  const needsUpdate = isBehind || server.needsCommitNotice[from] === 1;
  if (needsUpdate && !isAwaitingAck(server, from)) sendAppendEntries(raft, agent, from);
}

/** Records that the log of `follower` matches the leader's up to `matchIndex`, which may commit entries. */
function recordMatch(
  raft: Raft,
  agent: number,
  follower: number,
  { prevLogIndex, matchIndex }: AppendEntriesReply,
): void {
  const server = raft.state.servers[agent];
  // A heartbeat sent after the entries was acknowledged without them: they were lost or overtaken.
  const answersLaterHeartbeat =
    server.heartbeatsSinceSend[follower] > 0 && prevLogIndex === server.nextIndex[follower] - 1;
  const entriesWereLost = answersLaterHeartbeat && matchIndex === prevLogIndex;
  if (entriesWereLost || matchIndex >= server.inFlightIndex[follower])
    server.inFlightIndex[follower] = NOTHING_IN_FLIGHT;
  server.nextIndex[follower] = Math.max(server.nextIndex[follower], matchIndex + 1);
  if (matchIndex <= server.matchIndex[follower]) return;
  server.matchIndex[follower] = matchIndex;
  if (matchIndex > server.commitIndex) advanceCommitIndex(raft, agent);
}

/**
 * Retries after the leader's last entry of the conflicting term if it has one, else at the index that the
 * follower suggests in `matchIndex`.
 */
function retryIndex(log: Log, { matchIndex, conflictTerm, prevLogIndex }: AppendEntriesReply): number {
  if (conflictTerm === NO_CONFLICT) return matchIndex;
  let index = prevLogIndex - 1;
  while (index >= matchIndex && termAt(log, index) > conflictTerm) index -= 1;
  return termAt(log, index) === conflictTerm ? index + 1 : matchIndex;
}

/** The follower has installed the snapshot, so replication continues after its last index. */
export function handleInstallSnapshotReply(
  raft: Raft,
  agent: number,
  from: number,
  term: number,
  { matchIndex }: InstallSnapshotReply,
): void {
  const server = raft.state.servers[agent];
  const wasRejected = matchIndex < 0;
  if (server.role !== LEADER || term !== server.currentTerm || wasRejected) return;
  if (matchIndex >= server.inFlightIndex[from]) server.inFlightIndex[from] = NOTHING_IN_FLIGHT;
  server.lastReplyAt[from] = raft.host.now;
  if (matchIndex + 1 > server.nextIndex[from]) server.nextIndex[from] = matchIndex + 1;
  if (matchIndex > server.matchIndex[from]) server.matchIndex[from] = matchIndex;
}

/**
 * If there is an N > commitIndex such that a majority of matchIndex[i] ≥ N and log[N].term = currentTerm: set
 * commitIndex = N (sections 5.3 and 5.4).
 */
function advanceCommitIndex(raft: Raft, agent: number): void {
  const { rules } = raft;
  const server = raft.state.servers[agent];
  if (server.role !== LEADER) return;
  const { voters, newVoters } = latestConfiguration(server.log);
  let index = majorityMatchIndex(raft, voters, server.matchIndex);
  // During a membership change, an entry also needs a majority of the new voters.
  if (newVoters.length > 0) index = Math.min(index, majorityMatchIndex(raft, newVoters, server.matchIndex));
  if (index <= server.commitIndex || !rules.mayCommit(server, index)) return;
  raft.host.log?.followed(agent, RULES.commit);
  server.commitIndex = index;
  const forwarders = applyCommitted(raft, agent);
  // A server that forwarded a command learns of its commit now, instead of at the next heartbeat.
  for (const forwarder of forwarders) {
    if (isAwaitingAck(server, forwarder)) server.needsCommitNotice[forwarder] = 1;
    else sendAppendEntries(raft, agent, forwarder);
  }
  maybeTakeSnapshot(raft, agent);
  if (isRemoved(raft, agent)) stepDownAfterRemoval(raft, agent);
  else advanceConfiguration(raft, agent);
}

/** The highest index that a majority of `voters` has stored. */
function majorityMatchIndex({ rules }: Raft, voters: readonly number[], matchIndex: Float64Array): number {
  // A descending insertion sort, because there are few voters and this runs on every reply.
  const sorted: number[] = [];
  for (const voter of voters) {
    const index = matchIndex[voter];
    let i = sorted.length;
    sorted.push(index);
    for (; i > 0 && sorted[i - 1] < index; i--) sorted[i] = sorted[i - 1];
    sorted[i] = index;
  }
  return sorted[rules.majority(voters.length) - 1];
}
