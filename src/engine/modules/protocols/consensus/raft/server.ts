// Rules for all servers (Figure 2): terms, applying committed entries, log compaction and persistence.

import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { beginWrite, discardPendingWrites } from '../../shared/replicatedLog/disk.ts';
import { copySessions, markApplied, requestKey } from '../../shared/replicatedLog/sessions.ts';
import {
  append,
  COMMAND_ENTRY,
  compact,
  CONFIGURATION_ENTRY,
  entryAt,
  lastLogIndex,
  latestConfiguration,
  truncate,
} from './log.ts';
import type { Raft } from './rules.ts';
import {
  createServer,
  ELECTION_TIMER,
  FOLLOWER,
  HEARTBEAT_TIMER,
  LEADER,
  recordCommitted,
  type Server,
  type State,
  type Undo,
} from './state.ts';

/**
 * Fraction of applied entries kept after a snapshot, so that a slightly lagging follower needs no snapshot.
 */
const TRAILING_FRACTION = 0.25;

/** Election timeouts are drawn uniformly from a range, to make split votes rare (section 5.2). */
export function resetElectionTimer({ state, host, values }: Raft, agent: number): void {
  const { electionTimeoutMin, electionTimeoutMax } = values;
  const range = Math.max(0, electionTimeoutMax - electionTimeoutMin);
  const server = state.servers[agent];
  server.electionTimerSetAt = host.now;
  server.electionTimeout = electionTimeoutMin + range * host.chance.at(agent).uniform();
  host.after(agent, ELECTION_TIMER, server.electionTimeout);
}

/** Adopts a higher term and converts to follower (section 5.1). */
export function stepDown(raft: Raft, agent: number, term: number): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  if (server.role === LEADER) {
    host.note('stepped down', `Agent ${agent} steps down after seeing term ${term}.`, agent);
    resetElectionTimer(raft, agent);
  }
  becomeFollower(raft, agent);
  persist(raft, agent);
  server.currentTerm = term;
  server.votedFor = NO_AGENT;
  server.leaderId = NO_AGENT;
}

/** Converts to follower within the current term. */
export function becomeFollower(raft: Raft, agent: number): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  const wasLeader = server.role === LEADER;
  if (wasLeader) {
    host.cancel(agent, HEARTBEAT_TIMER);
    server.nextIndex = new Float64Array(0);
    server.matchIndex = new Float64Array(0);
    server.inFlightIndex = new Float64Array(0);
    server.heartbeatsSinceSend = new Uint8Array(0);
    server.needsCommitNotice = new Uint8Array(0);
    server.lastReplyAt = new Float64Array(0);
    server.unappliedRequests = new Set();
  }
  server.role = FOLLOWER;
  if (wasLeader) trackCurrentLeader(raft);
}

/** Updates `currentLeader` and the leaderless time. Call whenever a server gains or loses leadership. */
export function trackCurrentLeader({ state, host }: Raft): void {
  const leader = findCurrentLeader(state, host);
  if (leader === state.currentLeader) return;
  if (state.currentLeader < 0) state.leaderlessSeconds += host.now - state.leaderlessSince;
  else if (leader < 0) state.leaderlessSince = host.now;
  state.currentLeader = leader;
  host.log?.leads(leader);
}

/** The running leader with the highest term, or -1 if there is none. */
function findCurrentLeader({ servers }: State, host: Host): number {
  let leader = -1;
  for (let agent = 0; agent < servers.length; agent++) {
    const { role, currentTerm } = servers[agent];
    if (role !== LEADER || !host.alive[agent]) continue;
    if (leader < 0 || currentTerm > servers[leader].currentTerm) leader = agent;
  }
  return leader;
}

/**
 * If commitIndex > lastApplied: increment lastApplied and apply log[lastApplied] to the state machine. On a
 * leader, returns the servers that forwarded the applied commands and are waiting for the result.
 */
export function applyCommitted(raft: Raft, agent: number): number[] {
  const { state, host } = raft;
  const server = state.servers[agent];
  const { log, pendingRequests } = server;
  const forwarders: number[] = [];
  while (server.lastApplied < server.commitIndex) {
    const index = server.lastApplied + 1;
    const entry = entryAt(log, index);
    if (entry === undefined) break;
    server.lastApplied = index;
    // `history` is the simulation's one record of the committed entries, across all servers.
    const isFirstToApply = index > state.history.length;
    if (isFirstToApply) {
      recordCommitted(state, entry, server.currentTerm);
      if (entry.kind === CONFIGURATION_ENTRY)
        host.note('membership', describeConfiguration(raft, agent), agent, 'good');
    }
    if (entry.kind !== COMMAND_ENTRY) continue;
    const key = requestKey(entry.client, entry.sequence);
    pendingRequests.delete(key);
    if (server.role === LEADER) {
      server.unappliedRequests.delete(key);
      if (entry.via !== agent && !forwarders.includes(entry.via)) forwarders.push(entry.via);
    }
    const isNewCommand = markApplied(server.sessions, entry.client, entry.sequence);
    if (isNewCommand) deliverCommand(raft, agent, entry.command, entry.submittedAt);
  }
  return forwarders;
}

function describeConfiguration({ state }: Raft, agent: number): string {
  const { voters, newVoters } = latestConfiguration(state.servers[agent].log);
  return newVoters.length > 0
    ? `The joint configuration of ${voters.length} old and ${newVoters.length} new voting servers is committed.`
    : `The configuration of ${voters.length} voting servers is committed.`;
}

/** Reports an applied command to the host, once per agent and position. */
export function deliverCommand(
  { state, host }: Raft,
  agent: number,
  command: unknown,
  submittedAt: number,
): void {
  const position = state.servers[agent].commandsApplied++;
  // The metrics count a command when the first server applies it.
  if (position >= state.committed) {
    state.committed = position + 1;
    state.latencySum += host.now - submittedAt;
  }
  // After a restart, a server applies its log again.
  if (position < state.commandsDelivered[agent]) return;
  state.commandsDelivered[agent] = position + 1;
  host.committed(agent, position, command);
}

/** Compacts the log once enough entries have been applied (section 7). */
export function maybeTakeSnapshot(raft: Raft, agent: number): void {
  const { snapshotEntries } = raft.values;
  const server = raft.state.servers[agent];
  if (snapshotEntries === 0 || server.lastApplied - server.log.baseIndex < snapshotEntries) return;
  // Take a snapshot only when every applied entry is on disk.
  if (lastDurableIndex(server) < server.lastApplied) return;
  server.snapshot = {
    index: server.lastApplied,
    commandsApplied: server.commandsApplied,
    sessions: copySessions(server.sessions),
  };
  compact(server.log, server.lastApplied - Math.floor(snapshotEntries * TRAILING_FRACTION));
}

/**
 * Starts a simulated disk write, with a record of how a crash would undo it. Call it before changing currentTerm,
 * votedFor or the log. A caller that is about to delete entries passes the last index that it keeps.
 */
export function persist(raft: Raft, agent: number, keptIndex = Infinity): void {
  const { currentTerm, votedFor, log } = raft.state.servers[agent];
  beginWrite(raft, agent, () => ({
    currentTerm,
    votedFor,
    keptIndex: Math.min(keptIndex, lastLogIndex(log)),
    removedEntries: log.entries.slice(Math.max(0, keptIndex - log.baseIndex)),
    beforeSnapshot: null,
  }));
}

/**
 * Call before installing a snapshot, which must replace the log object rather than modify it. The old and new
 * logs agree up to `keptIndex`.
 */
export function persistSnapshot(raft: Raft, agent: number, keptIndex: number): void {
  const { currentTerm, votedFor, log, snapshot } = raft.state.servers[agent];
  beginWrite(raft, agent, () => ({
    currentTerm,
    votedFor,
    keptIndex,
    removedEntries: [],
    beforeSnapshot: { log, snapshot },
  }));
}

/** The last index up to which the log on disk equals the log in memory. */
export function lastDurableIndex({ log, disk }: Server): number {
  let index = lastLogIndex(log);
  for (const { undo } of disk.pendingWrites) index = Math.min(index, undo.keptIndex);
  return index;
}

/** On a crash, a server keeps only the persistent state that has reached its disk. */
export function discardVolatileState(raft: Raft, agent: number): void {
  const { state, rules } = raft;
  const server = state.servers[agent];
  for (const undo of discardPendingWrites(raft, agent)) rollBack(server, undo);
  const { currentTerm, votedFor, log, snapshot } = server;
  state.servers[agent] = {
    ...createServer(log.configurations[0].configuration),
    currentTerm,
    votedFor,
    log,
    snapshot,
    commitIndex: snapshot.index,
    lastApplied: snapshot.index,
    commandsApplied: snapshot.commandsApplied,
    sessions: copySessions(snapshot.sessions),
  };
  rules.afterCrash(state.servers[agent]);
}

function rollBack(
  server: Server,
  { currentTerm, votedFor, keptIndex, removedEntries, beforeSnapshot }: Undo,
): void {
  server.currentTerm = currentTerm;
  server.votedFor = votedFor;
  if (beforeSnapshot !== null) Object.assign(server, beforeSnapshot);
  else {
    truncate(server.log, keptIndex);
    for (const entry of removedEntries) append(server.log, entry);
  }
}

/** Restarts a server with an empty disk. Raft assumes that this never happens, so it can violate safety. */
export function wipeDisk(raft: Raft, agent: number): void {
  const { state } = raft;
  const { configurations } = state.servers[agent].log;
  state.servers[agent] = createServer(configurations[0].configuration);
  // The invariant checks must examine the new log from its start.
  state.servers[agent].log.firstUncheckedIndex = 1;
  state.commandsDelivered[agent] = 0;
}
