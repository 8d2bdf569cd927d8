// What a replica does in primary-backup replication: taking over, storing writes and acknowledging them. A
// write is referred to by its id, and each write links to the one before it, so an id stands for a whole log.
// A view is the term of one primary, and every failover starts a later one.

import type { Host } from '../../../../contract/host.ts';
import { atOnce, isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { appendToHistory, type History, historyAt } from '../../shared/replicatedLog/history.ts';
import {
  type ClientRequest,
  markApplied,
  requestKey,
  wasApplied,
} from '../../shared/replicatedLog/sessions.ts';
import { RULES } from './explanation.ts';
import type { Values } from './params.ts';
import {
  FAILOVER_TIMER,
  HEADER_BYTES,
  HEARTBEAT_TIMER,
  logLength,
  NO_WRITE,
  primaryOf,
  type PrimaryStatus,
  type Replica,
  REPLY,
  type State,
  UPDATE,
  type Write,
} from './state.ts';

/**
 * An agent's position in the line of succession: 1 for the agent after the primary, n for the primary itself.
 */
export function successionRank({ view }: Replica, agent: number, n: number): number {
  const primary = primaryOf(view, n);
  return agent > primary ? agent - primary : agent - primary + n;
}

/** Each backup waits one timeout longer than its predecessor. Replicas that are catching up wait longest. */
export function resetFailoverTimer(
  { replicas }: State,
  host: Host,
  { timeoutSeconds }: Values,
  agent: number,
): void {
  const replica = replicas[agent];
  const rank = successionRank(replica, agent, host.n) + (replica.isCatchingUp ? host.n : 0);
  replica.failoverTimerSetAt = host.now;
  replica.failoverTimeout = rank * timeoutSeconds;
  host.after(agent, FAILOVER_TIMER, replica.failoverTimeout);
}

export function becomePrimary(state: State, host: Host, agent: number): void {
  const replica = state.replicas[agent];
  replica.isCatchingUp = false;
  replica.primary = {
    lastAckAt: new Float64Array(host.n).fill(host.now),
    storedBy: new Float64Array(host.n).fill(NO_WRITE),
    pendingRequests: new Set(),
  };
  // The writes that it has stored but not seen acknowledged are pending, so a client's retry is not stored twice.
  for (const { request } of missingWrites(state.history, replica.lastAcknowledged, replica.lastStored))
    replica.primary.pendingRequests.add(requestKey(request.client, request.sequence));
  host.after(agent, HEARTBEAT_TIMER, 0);
  recordTakeover(state, host, agent);
}

/** For the metrics: ends the time without a primary, and counts the acknowledged writes that the new one lacks. */
function recordTakeover(state: State, host: Host, agent: number): void {
  const replica = state.replicas[agent];
  if (state.leaderlessSince !== null) state.leaderlessSeconds += host.now - state.leaderlessSince;
  state.leaderlessSince = null;
  if (replica.view <= state.latestView) return;
  state.latestView = replica.view;
  host.note('takeover', `Agent ${agent} takes over as primary.`, agent, 'good');
  const lostWrites = missingWrites(state.history, replica.lastStored, state.lastAcknowledged);
  if (lostWrites.length === 0) return;
  state.lost += lostWrites.length;
  state.lastAcknowledged = lostWrites[0].previous;
}

/** The primary stores a new request and replicates it. Duplicates and requests to a backup are ignored. */
export function handleRequest(
  state: State,
  host: Host,
  values: Values,
  agent: number,
  request: ClientRequest,
): void {
  const replica = state.replicas[agent];
  const key = requestKey(request.client, request.sequence);
  if (replica.primary === null || replica.primary.pendingRequests.has(key)) return;
  if (wasApplied(replica.sessions, request.client, request.sequence)) return;
  host.log?.followed(agent, RULES.replicate);
  const position = logLength(state.history, replica.lastStored);
  appendToHistory(state.history, Object.freeze({ request, previous: replica.lastStored, position }));
  replica.lastStored = state.history.length - 1;
  replica.primary.pendingRequests.add(key);
  acknowledgeWrites(state, host, values, agent);
  atOnce(broadcastStatus(state, host, agent, UPDATE, HEADER_BYTES + request.bytes));
}

/**
 * Acknowledges writes to their clients. In synchronous mode, a write must first be stored by every backup
 * that has responded within the timeout.
 */
export function acknowledgeWrites(state: State, host: Host, values: Values, agent: number): void {
  const replica = state.replicas[agent];
  if (replica.primary === null) return;
  const { lastAckAt, storedBy } = replica.primary;
  const isSynchronous = values.waits;
  let upTo = replica.lastStored;
  if (isSynchronous)
    for (let backup = 0; backup < host.n; backup++) {
      if (backup === agent || host.now - lastAckAt[backup] > values.timeoutSeconds) continue;
      // This backup has stored nothing new, so nothing more can be acknowledged.
      if (storedBy[backup] <= replica.lastAcknowledged) return;
      upTo = Math.min(upTo, storedBy[backup]);
    }
  const newlyAcknowledged = recordAcknowledged(state, host, agent, upTo);
  if (newlyAcknowledged > 0)
    host.log?.followed(agent, isSynchronous ? RULES.acknowledge : RULES.acknowledgeAtOnce);
  const applied = applyWrites(state, host, agent, upTo);
  // `via` is the agent at which a client submitted its request, and to which the reply goes.
  const clients = new Set(applied.map(({ request }) => request.via));
  const status: PrimaryStatus = Object.freeze({
    view: replica.view,
    lastAcknowledged: replica.lastAcknowledged,
  });
  for (const via of clients)
    if (via !== agent) host.route(agent, via, REPLY, replica.lastStored, status, HEADER_BYTES);
}

/** Adds the writes up to `upTo` to the metrics of acknowledged and lost writes. Returns how many are new. */
function recordAcknowledged(state: State, host: Host, agent: number, upTo: number): number {
  const replica = state.replicas[agent];
  const isLatestPrimary = replica.view === state.latestView;
  const previous = isLatestPrimary ? state.lastAcknowledged : replica.lastAcknowledged;
  const count = missingWrites(state.history, previous, upTo).length;
  state.acknowledged += count;
  if (isLatestPrimary) state.lastAcknowledged = Math.max(state.lastAcknowledged, upTo);
  else {
    // This primary has been replaced without knowing it, so the writes that its successor lacks are lost.
    const { lastStored } = state.replicas[primaryOf(state.latestView, host.n)];
    state.lost += Math.min(count, missingWrites(state.history, lastStored, upTo).length);
  }
  return count;
}

/** Applies the writes up to `upTo` in order, and returns them. */
export function applyWrites(state: State, host: Host, agent: number, upTo: number): Write[] {
  const replica = state.replicas[agent];
  const writes = missingWrites(state.history, replica.lastAcknowledged, upTo);
  if (writes.length > 0) replica.lastAcknowledged = upTo;
  for (const { request, position } of writes) {
    replica.primary?.pendingRequests.delete(requestKey(request.client, request.sequence));
    if (markApplied(replica.sessions, request.client, request.sequence))
      host.committed(agent, position, request.command);
  }
  return writes;
}

/** A replica that has applied writes which its new primary lacks starts again from the primary's log. */
export function discardLostWrites(state: State, host: Host, agent: number, primaryLastWrite: number): void {
  const replica = state.replicas[agent];
  if (missingWrites(state.history, primaryLastWrite, replica.lastAcknowledged).length === 0) return;
  replica.lastAcknowledged = NO_WRITE;
  replica.sessions = new Map();
  host.rolledBack(agent);
}

/** Sends an update or a heartbeat to all other agents. Both carry the primary's view and latest write ids. */
export function* broadcastStatus(
  { replicas }: State,
  host: Host,
  agent: number,
  kind: number,
  bytes: number,
): Resumable {
  const { view, lastStored, lastAcknowledged } = replicas[agent];
  const status: PrimaryStatus = Object.freeze({ view, lastAcknowledged });
  for (let other = 0; other < host.n; other++) {
    if (other !== agent) host.route(agent, other, kind, lastStored, status, bytes);
    if (isPauseDue(other)) yield;
  }
}

/**
 * The ancestors of write `to`, including itself, that a replica at write `from` lacks. Oldest first. This
 * walks back to the common ancestor, relying on a write's id being higher than its ancestors'.
 */
function missingWrites(history: History<Write>, from: number, to: number): Write[] {
  const missing: Write[] = [];
  while (from !== to) {
    const write = historyAt(history, Math.max(from, to));
    if (write === undefined) break;
    if (to > from) {
      missing.push(write);
      to = write.previous;
    } else from = write.previous;
  }
  return missing.reverse();
}
