// Rules for leaders (Figure 2): replicating the log, advancing commitIndex and changing the membership.
// Figures and sections are those of the Raft paper. `agent` is always the leader, and `peer` or `from` another server.
// Beyond the paper, `inFlightIndex[peer]` is the last index sent to a peer and not yet acknowledged, or 0 if none is.
// C_old and C_new are the voters before and after a membership change; in between, C_old,new needs a majority of both.

import { sendAfterSync } from '../../shared/replicatedLog/disk.ts';
import { type ClientRequest, requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import {
  append,
  COMMAND_ENTRY,
  type Configuration,
  CONFIGURATION_ENTRY,
  configurationAt,
  entryAt,
  isVoter,
  lastLogIndex,
  latestConfiguration,
  type Log,
  termAt,
} from './log.ts';
import { RULES } from './explanation.ts';
import {
  APPEND_BYTES,
  APPEND_ENTRIES,
  APPEND_ENTRIES_REPLY,
  type AppendEntries,
  type AppendEntriesReply,
  ENTRY_HEADER_BYTES,
  HEARTBEAT,
  INSTALL_SNAPSHOT,
  type InstallSnapshot,
  type InstallSnapshotReply,
  NO_CONFLICT,
  NO_ENTRIES,
  VOTER_BYTES,
} from './messages.ts';
import { targetVoterCount } from './params.ts';
import { isQuorum, type Raft } from './rules.ts';
import {
  applyCommitted,
  becomeFollower,
  maybeTakeSnapshot,
  persist,
  resetElectionTimer,
  trackCurrentLeader,
} from './server.ts';
import { createConfiguration, HEARTBEAT_TIMER, LEADER } from './state.ts';

/** Unacknowledged entries are retransmitted after this many heartbeats. */
const HEARTBEATS_BEFORE_RETRANSMIT = 3;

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

/**
 * Sends AppendEntries to every server to prevent election timeouts (section 5.2). It carries entries if the
 * server lacks some and none are in flight.
 */
export function sendHeartbeats(raft: Raft, agent: number): void {
  const { state, host, values } = raft;
  const server = state.servers[agent];
  if (server.role !== LEADER) return;
  host.log?.followed(agent, RULES.heartbeat);
  host.after(agent, HEARTBEAT_TIMER, values.heartbeatSeconds);
  for (let peer = 0; peer < host.n; peer++) {
    if (peer === agent) continue;
    const isAwaitingAck = server.inFlightIndex[peer] > 0;
    if (isAwaitingAck && server.heartbeatsSinceSend[peer] < HEARTBEATS_BEFORE_RETRANSMIT)
      sendHeartbeat(raft, agent, peer);
    else sendAppendEntries(raft, agent, peer);
  }
  recordQuorumContact(raft, agent);
}

/** For the verdict on a stalled run: notes the time if a majority has replied to this leader recently. */
function recordQuorumContact(raft: Raft, agent: number): void {
  const { state, host, values } = raft;
  const server = state.servers[agent];
  const since = host.now - Math.max(values.electionTimeoutMax, 2 * values.heartbeatSeconds);
  const repliedRecently = (voter: number) => voter === agent || server.lastReplyAt[voter] >= since;
  if (isQuorum(raft, latestConfiguration(server.log), repliedRecently)) state.lastQuorumAt = host.now;
}

/** If a command is received from a client: append an entry to the local log. Duplicates are skipped. */
export function appendCommands(raft: Raft, agent: number, requests: readonly ClientRequest[]): void {
  const server = raft.state.servers[agent];
  let hasAppended = false;
  for (const { command, client, sequence, via, submittedAt, bytes } of requests) {
    const key = requestKey(client, sequence);
    if (server.unappliedRequests.has(key) || wasApplied(server.sessions, client, sequence)) continue;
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
 * If last log index ≥ nextIndex for a follower: send AppendEntries starting at nextIndex. Only one is in
 * flight per follower, so entries that arrive meanwhile are batched.
 */
function replicate(raft: Raft, agent: number): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  const last = lastLogIndex(server.log);
  for (let peer = 0; peer < host.n; peer++)
    if (peer !== agent && server.inFlightIndex[peer] === 0 && server.nextIndex[peer] <= last)
      sendAppendEntries(raft, agent, peer);
  acknowledgeOwnEntries(raft, agent);
}

/**
 * The leader writes to its disk in parallel with the followers, and counts towards the majority once the
 * write completes (dissertation, section 10.2.1).
 */
export function acknowledgeOwnEntries(raft: Raft, agent: number): void {
  const { log, currentTerm } = raft.state.servers[agent];
  const matchIndex = lastLogIndex(log);
  const reply: AppendEntriesReply = {
    success: true,
    prevLogIndex: matchIndex,
    matchIndex,
    conflictTerm: NO_CONFLICT,
  };
  sendAfterSync(raft, agent, agent, APPEND_ENTRIES_REPLY, currentTerm, reply);
}

function sendAppendEntries(raft: Raft, agent: number, peer: number): void {
  const { state, host, values } = raft;
  const { log, nextIndex, inFlightIndex, heartbeatsSinceSend, needsCommitNotice, currentTerm, commitIndex } =
    state.servers[agent];
  const firstIndex = nextIndex[peer];
  if (firstIndex <= log.baseIndex) {
    sendInstallSnapshot(raft, agent, peer);
    return;
  }
  const offset = firstIndex - log.baseIndex - 1;
  const hasEntriesToSend = offset < log.entries.length;
  const entries = hasEntriesToSend ? log.entries.slice(offset, offset + values.batch) : NO_ENTRIES;
  const request: AppendEntries = {
    prevLogIndex: firstIndex - 1,
    prevLogTerm: termAt(log, firstIndex - 1),
    entries,
    leaderCommit: commitIndex,
  };
  let bytes = APPEND_BYTES;
  for (const entry of entries) bytes += ENTRY_HEADER_BYTES + entry.bytes;
  inFlightIndex[peer] = entries.length > 0 ? firstIndex - 1 + entries.length : 0;
  heartbeatsSinceSend[peer] = 0;
  needsCommitNotice[peer] = 0;
  host.route(agent, peer, entries.length > 0 ? APPEND_ENTRIES : HEARTBEAT, currentTerm, request, bytes);
}

/** An empty AppendEntries, sent while entries are in flight. */
function sendHeartbeat({ state, host }: Raft, agent: number, peer: number): void {
  const { log, nextIndex, heartbeatsSinceSend, currentTerm, commitIndex } = state.servers[agent];
  heartbeatsSinceSend[peer] += 1;
  const prevLogIndex = Math.max(nextIndex[peer] - 1, log.baseIndex);
  const prevLogTerm = termAt(log, prevLogIndex);
  const request: AppendEntries = {
    prevLogIndex,
    prevLogTerm,
    entries: NO_ENTRIES,
    leaderCommit: commitIndex,
  };
  host.route(agent, peer, HEARTBEAT, currentTerm, request, APPEND_BYTES);
}

/** For a follower that needs entries which the leader has compacted (section 7). */
function sendInstallSnapshot(raft: Raft, agent: number, peer: number): void {
  const { state, host, values } = raft;
  const { log, snapshot, currentTerm, inFlightIndex, heartbeatsSinceSend } = state.servers[agent];
  const request: InstallSnapshot = {
    lastIncludedIndex: snapshot.index,
    lastIncludedTerm: termAt(log, snapshot.index),
    configuration: configurationAt(log, snapshot.index),
  };
  inFlightIndex[peer] = snapshot.index;
  heartbeatsSinceSend[peer] = 0;
  host.route(agent, peer, INSTALL_SNAPSHOT, currentTerm, request, values.snapshotBytes);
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
    // Committing a configuration without this server makes it step down.
    if (server.role !== LEADER || from === agent) return;
  } else {
    const answersLatestAttempt = reply.prevLogIndex === server.nextIndex[from] - 1;
    if (!answersLatestAttempt) return;
    // Go back by at least one entry, but not beyond the first.
    const earlierIndex = Math.min(retryIndex(server.log, reply), reply.prevLogIndex);
    server.nextIndex[from] = Math.max(1, earlierIndex);
    server.inFlightIndex[from] = 0;
  }
  const isBehind = server.nextIndex[from] <= lastLogIndex(server.log);
  const needsUpdate = isBehind || server.needsCommitNotice[from] === 1;
  if (needsUpdate && server.inFlightIndex[from] === 0) sendAppendEntries(raft, agent, from);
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
  const entriesWereLost =
    server.heartbeatsSinceSend[follower] > 0 &&
    prevLogIndex === server.nextIndex[follower] - 1 &&
    matchIndex === prevLogIndex;
  if (entriesWereLost || matchIndex >= server.inFlightIndex[follower]) server.inFlightIndex[follower] = 0;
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
  if (matchIndex >= server.inFlightIndex[from]) server.inFlightIndex[from] = 0;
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
  if (newVoters.length > 0) index = Math.min(index, majorityMatchIndex(raft, newVoters, server.matchIndex));
  if (index <= server.commitIndex || !rules.mayCommit(server, index)) return;
  raft.host.log?.followed(agent, RULES.commit);
  server.commitIndex = index;
  // A server that forwarded a command learns of its commit now, instead of at the next heartbeat.
  for (const forwarder of applyCommitted(raft, agent)) {
    if (server.inFlightIndex[forwarder] > 0) server.needsCommitNotice[forwarder] = 1;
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

/** Whether a configuration that excludes this server has been committed. */
function isRemoved({ state }: Raft, agent: number): boolean {
  const server = state.servers[agent];
  const { configurations } = server.log;
  const isCommitted = configurations[configurations.length - 1].index <= server.commitIndex;
  return isCommitted && !isVoter(latestConfiguration(server.log), agent);
}

function stepDownAfterRemoval(raft: Raft, agent: number): void {
  raft.host.note('stepped down', `Agent ${agent} steps down: it is no longer a voting server.`, agent);
  // Tell the followers that C_new is committed before stepping down.
  sendHeartbeats(raft, agent);
  becomeFollower(raft, agent);
  resetElectionTimer(raft, agent);
}

/**
 * Takes the next step of a membership change (section 6): from C_old to C_old,new when the `servers`
 * parameter changes, and on to C_new once C_old,new is committed.
 */
export function advanceConfiguration(raft: Raft, agent: number): void {
  const { state, host, values } = raft;
  const server = state.servers[agent];
  if (server.role !== LEADER) return;
  const { configurations } = server.log;
  const latest = configurations[configurations.length - 1];
  if (latest.index > server.commitIndex) return;
  const { voters, newVoters } = latest.configuration;
  if (newVoters.length > 0) {
    appendConfiguration(raft, agent, Object.freeze({ voters: newVoters, newVoters: Object.freeze([]) }));
    return;
  }
  const targetCount = targetVoterCount(host.n, values);
  if (targetCount === voters.length) return;
  host.note(
    'membership',
    `Agent ${agent} begins joint consensus: from ${voters.length} to ${targetCount} voting servers.`,
    agent,
  );
  appendConfiguration(
    raft,
    agent,
    Object.freeze({ voters, newVoters: createConfiguration(targetCount).voters }),
  );
}

function appendConfiguration(raft: Raft, agent: number, configuration: Configuration): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  const bytes = VOTER_BYTES * (configuration.voters.length + configuration.newVoters.length);
  persist(raft, agent);
  append(
    server.log,
    Object.freeze({
      term: server.currentTerm,
      kind: CONFIGURATION_ENTRY,
      command: configuration,
      client: 0,
      sequence: 0,
      via: agent,
      submittedAt: host.now,
      bytes,
    }),
  );
  replicate(raft, agent);
}
