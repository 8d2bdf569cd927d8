// How a Raft leader sends its log to the other servers: AppendEntries, heartbeats and InstallSnapshot. leader.ts
// handles the replies. Sections are those of the Raft paper. `agent` is always the leader, and `peer` another server.
// Beyond the paper, at most one batch of entries or one snapshot is in flight to each peer.

import { sendAfterSync } from '../../shared/replicatedLog/disk.ts';
import { configurationAt, lastLogIndex, latestConfiguration, termAt } from './log.ts';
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
  NO_CONFLICT,
  NO_ENTRIES,
} from './messages.ts';
import { isQuorum, type Raft } from './rules.ts';
import { HEARTBEAT_TIMER, LEADER, type Server } from './state.ts';

/** Unacknowledged entries are retransmitted after this many heartbeats. */
const HEARTBEATS_BEFORE_RETRANSMIT = 3;

/** `inFlightIndex[peer]` is the last index sent to a peer and not yet acknowledged, or this if there is none. */
export const NOTHING_IN_FLIGHT = 0;

export const isAwaitingAck = (leader: Server, peer: number): boolean =>
  leader.inFlightIndex[peer] !== NOTHING_IN_FLIGHT;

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
    if (isAwaitingAck(server, peer) && server.heartbeatsSinceSend[peer] < HEARTBEATS_BEFORE_RETRANSMIT)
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

/**
 * If last log index ≥ nextIndex for a follower: send AppendEntries starting at nextIndex. Only one is in
 * flight per follower, so entries that arrive meanwhile are batched.
 */
export function replicate(raft: Raft, agent: number): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  const last = lastLogIndex(server.log);
  for (let peer = 0; peer < host.n; peer++)
    if (peer !== agent && !isAwaitingAck(server, peer) && server.nextIndex[peer] <= last)
      sendAppendEntries(raft, agent, peer);
  acknowledgeOwnEntries(raft, agent);
}

/**
 * The leader writes to its disk in parallel with the followers, and counts towards the majority once the
 * write completes (dissertation, section 10.2.1). It does so by sending a successful reply to itself.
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

/** Sends the next batch of entries that a peer lacks. If it lacks none, the message is a heartbeat. */
export function sendAppendEntries(raft: Raft, agent: number, peer: number): void {
  const { state, host, values } = raft;
  const { log, nextIndex, inFlightIndex, heartbeatsSinceSend, needsCommitNotice, currentTerm, commitIndex } =
    state.servers[agent];
  const firstIndex = nextIndex[peer];
  const wasCompacted = firstIndex <= log.baseIndex;
  if (wasCompacted) {
    sendInstallSnapshot(raft, agent, peer);
    return;
  }
  // `log.entries` starts after `baseIndex`, the last entry that compaction has discarded.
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
  inFlightIndex[peer] = entries.length > 0 ? firstIndex - 1 + entries.length : NOTHING_IN_FLIGHT;
  heartbeatsSinceSend[peer] = 0;
  // The message carries the commit index, which a peer that forwarded a command is waiting for.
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
