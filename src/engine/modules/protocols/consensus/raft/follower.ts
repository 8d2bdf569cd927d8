// The receivers of AppendEntries (Figure 2) and InstallSnapshot (Figure 13).

import { sendAfterSync } from '../../shared/replicatedLog/disk.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { copySessions, markApplied } from '../../shared/replicatedLog/sessions.ts';
import { resubmitPending } from './clients.ts';
import { COMMAND_ENTRY, compact, createLog, lastLogIndex, lastMatchingIndex, termAt } from './log.ts';
import { RULES } from './explanation.ts';
import {
  APPEND_ENTRIES,
  APPEND_ENTRIES_REPLY,
  type AppendEntries,
  type AppendEntriesReply,
  HEARTBEAT_REPLY,
  INSTALL_SNAPSHOT_REPLY,
  type InstallSnapshot,
  type InstallSnapshotReply,
  NO_CONFLICT,
  REPLY_BYTES,
} from './messages.ts';
import { recordOverwrite } from './overwrites.ts';
import type { Raft } from './rules.ts';
import {
  applyCommitted,
  becomeFollower,
  deliverCommand,
  maybeTakeSnapshot,
  persist,
  persistSnapshot,
  resetElectionTimer,
} from './server.ts';
import { FOLLOWER } from './state.ts';

export function handleAppendEntries(
  raft: Raft,
  agent: number,
  leaderId: number,
  kind: number,
  term: number,
  request: AppendEntries,
): void {
  const { rules, host } = raft;
  const server = raft.state.servers[agent];
  const { prevLogIndex, prevLogTerm } = request;

  // 1. Reply false if term < currentTerm.
  if (!rules.acceptsTerm(server, term)) {
    // The reply's term makes the stale leader step down, so its indices are only placeholders.
    reply(raft, agent, leaderId, kind, {
      success: false,
      prevLogIndex: -1,
      matchIndex: 0,
      conflictTerm: NO_CONFLICT,
    });
    return;
  }
  host.log?.followed(agent, RULES.appendEntries);
  const isNewLeader = server.leaderId !== leaderId;
  followLeader(raft, agent, leaderId);

  if (!rules.matchesPrevEntry(server.log, prevLogIndex, prevLogTerm)) {
    // 2. Reply false if the log has no entry at prevLogIndex whose term is prevLogTerm.
    reply(raft, agent, leaderId, kind, createRejection(raft, agent, prevLogIndex));
  } else {
    const matchIndex = acceptEntries(raft, agent, request);
    reply(raft, agent, leaderId, kind, {
      success: true,
      prevLogIndex,
      matchIndex,
      conflictTerm: NO_CONFLICT,
    });
  }
  if (isNewLeader) resubmitPending(raft, agent);
}

/** The steps for a request that follows on from the log. Returns the last index that now matches the leader's. */
function acceptEntries(
  raft: Raft,
  agent: number,
  { prevLogIndex, entries, leaderCommit }: AppendEntries,
): number {
  const { rules, host } = raft;
  const server = raft.state.servers[agent];
  const { log } = server;

  // 3 and 4. Delete conflicting entries, and append those that are not already in the log.
  // The log already agrees with the request up to `keptIndex`, and will up to `matchIndex` once it is stored.
  const matchIndex = prevLogIndex + entries.length;
  const keptIndex = lastMatchingIndex(log, prevLogIndex, entries);
  if (keptIndex < matchIndex) persist(raft, agent, keptIndex);
  const hasConflict = keptIndex < Math.min(matchIndex, lastLogIndex(log));
  if (hasConflict) recordOverwrite(raft, agent, keptIndex + 1, entries[keptIndex - prevLogIndex].term);
  if (entries.length > 0) rules.storeEntries(log, prevLogIndex, entries);

  // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
  const commitIndex = rules.followerCommitIndex(log, leaderCommit, matchIndex);
  if (commitIndex > server.commitIndex) {
    server.commitIndex = commitIndex;
    applyCommitted(raft, agent);
    maybeTakeSnapshot(raft, agent);
  } else if (entries.length === 0) host.redundant();
  return matchIndex;
}

/** A message from the current leader ends a candidacy and postpones the next election. */
function followLeader(raft: Raft, agent: number, leaderId: number): void {
  const server = raft.state.servers[agent];
  if (server.role !== FOLLOWER) becomeFollower(raft, agent);
  server.leaderId = leaderId;
  server.leaderContactAt = raft.host.now;
  resetElectionTimer(raft, agent);
}

/**
 * Tells the leader where to retry: one entry back or, with fast backtracking, at the first entry of the
 * conflicting term (end of section 5.3). A rejection's `matchIndex` is that index.
 */
function createRejection({ state, values }: Raft, agent: number, prevLogIndex: number): AppendEntriesReply {
  const { log } = state.servers[agent];
  if (!values.fastBackup)
    return { success: false, prevLogIndex, matchIndex: prevLogIndex, conflictTerm: NO_CONFLICT };
  const last = lastLogIndex(log);
  if (prevLogIndex > last)
    return { success: false, prevLogIndex, matchIndex: last + 1, conflictTerm: NO_CONFLICT };
  const conflictTerm = termAt(log, prevLogIndex);
  let first = prevLogIndex;
  while (first - 1 > log.baseIndex && termAt(log, first - 1) === conflictTerm) first -= 1;
  return { success: false, prevLogIndex, matchIndex: first, conflictTerm };
}

function reply(raft: Raft, agent: number, to: number, requestKind: number, result: AppendEntriesReply): void {
  const replyKind = requestKind === APPEND_ENTRIES ? APPEND_ENTRIES_REPLY : HEARTBEAT_REPLY;
  sendAfterSync(raft, agent, to, replyKind, raft.state.servers[agent].currentTerm, result, REPLY_BYTES);
}

export function handleInstallSnapshot(
  raft: Raft,
  agent: number,
  leaderId: number,
  term: number,
  request: InstallSnapshot,
): void {
  const server = raft.state.servers[agent];
  const isStale = term < server.currentTerm;
  if (!isStale) {
    followLeader(raft, agent, leaderId);
    if (request.lastIncludedIndex > server.commitIndex) installSnapshot(raft, agent, request);
  }
  const result: InstallSnapshotReply = { matchIndex: isStale ? -1 : request.lastIncludedIndex };
  sendAfterSync(raft, agent, leaderId, INSTALL_SNAPSHOT_REPLY, server.currentTerm, result, REPLY_BYTES);
}

/** Brings the state machine up to the snapshot by replaying the missing entries from the shared history. */
function installSnapshot(
  raft: Raft,
  agent: number,
  { lastIncludedIndex: index, lastIncludedTerm: term, configuration }: InstallSnapshot,
): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  const { log } = server;
  // Step 6: if the log contains the snapshot's last entry, retain what follows it. Otherwise discard the log.
  const hasLastEntry = index <= lastLogIndex(log) && termAt(log, index) === term;
  // The old and the new log agree up to this index: entirely if the log is retained, else on what is committed.
  persistSnapshot(raft, agent, hasLastEntry ? lastLogIndex(log) : server.commitIndex);
  if (hasLastEntry) {
    // A copy, because a crash before the disk write ends must restore the old log.
    server.log = { ...log, entries: log.entries.slice(), configurations: log.configurations.slice() };
    compact(server.log, index);
  } else server.log = { ...createLog(configuration), baseIndex: index, baseTerm: term };
  server.commitIndex = index;
  while (server.lastApplied < index) {
    // `history` counts from 0 and the log from 1, so this is the entry after `lastApplied`.
    const entry = historyAt(state.history, server.lastApplied);
    server.lastApplied += 1;
    if (entry === undefined || entry.kind !== COMMAND_ENTRY) continue;
    if (markApplied(server.sessions, entry.client, entry.sequence))
      deliverCommand(raft, agent, entry.command, entry.submittedAt);
  }
  server.snapshot = {
    index,
    commandsApplied: server.commandsApplied,
    sessions: copySessions(server.sessions),
  };
  host.note('snapshot', `Agent ${agent} installs the leader’s snapshot of ${index} entries.`, agent);
}
