// The client side of PBFT and HotStuff. Every agent hosts a client, which accepts a result once enough
// replicas have sent matching replies.

import { createRequest, requestKey } from '../../shared/replicatedLog/sessions.ts';
import { addAgent, createAgentSet, hasAgent } from './agentSet.ts';
import type { Request } from './requests.ts';

/** What a request message carries besides its command, such as the client's signature. */
export const REQUEST_HEADER_BYTES = 64;
const MAX_RETRANSMIT_BATCH = 32;
/** A request is overdue after this share of the timeout. The rest is a margin for rounding. */
const OVERDUE_SHARE = 0.99;

/** An outstanding request, with its replies grouped by result. */
interface PendingRequest {
  request: Request;
  replies: { result: number; repliers: Uint32Array; count: number }[];
}

export interface Clients {
  /** Indexed by agent, then keyed by `requestKey` in order of submission. */
  pending: Map<number, PendingRequest>[];
  nextSequence: Float64Array;
  completed: number;
  /** Total seconds from submission to the last reply needed. */
  latencySum: number;
}

export const createClients = (n: number): Clients => ({
  pending: Array.from({ length: n }, () => new Map()),
  nextSequence: new Float64Array(n),
  completed: 0,
  latencySum: 0,
});

/** Signs a request and starts waiting for replies. */
export function startRequest(clients: Clients, agent: number, command: unknown, now: number): Request {
  const unsigned = createRequest(command, agent, now, clients.nextSequence);
  const request: Request = Object.freeze({ ...unsigned, authentic: true });
  const key = requestKey(request.client, request.sequence);
  // A retry keeps its original submission time.
  const existing = clients.pending[agent].get(key);
  if (existing !== undefined) return existing.request;
  clients.pending[agent].set(key, { request, replies: [] });
  return request;
}

/** The oldest of an agent's requests that have waited for a whole timeout. */
export function listOverdueRequests(
  clients: Clients,
  agent: number,
  now: number,
  timeoutSeconds: number,
): Request[] {
  const overdue: Request[] = [];
  for (const { request } of clients.pending[agent].values()) {
    if (now - request.submittedAt < timeoutSeconds * OVERDUE_SHARE) continue;
    overdue.push(request);
    if (overdue.length === MAX_RETRANSMIT_BATCH) break;
  }
  return overdue;
}

/** Returns true if this reply completes the request by bringing the matching replies up to `needed`. */
export function recordReply(
  clients: Clients,
  n: number,
  agent: number,
  from: number,
  key: number,
  result: number,
  needed: number,
  now: number,
): boolean {
  const pending = clients.pending[agent].get(key);
  if (pending === undefined) return false;
  let matching = pending.replies.find((group) => group.result === result);
  if (matching === undefined) {
    matching = { result, repliers: createAgentSet(n), count: 0 };
    pending.replies.push(matching);
  }
  if (hasAgent(matching.repliers, from)) return false;
  addAgent(matching.repliers, from);
  matching.count += 1;
  if (matching.count < needed) return false;
  clients.pending[agent].delete(key);
  clients.completed += 1;
  clients.latencySum += now - pending.request.submittedAt;
  return true;
}
