// The client side of PBFT and HotStuff. Every agent hosts a client, which accepts a result once enough
// replicas have sent matching replies.

import { HONEST, type Host } from '../../../../contract/host.ts';
import { createRequest, requestKey } from '../../shared/replicatedLog/sessions.ts';
import type { History } from '../../shared/replicatedLog/history.ts';
import { addAgent, createAgentSet, hasAgent } from './agentSet.ts';
import type { Request } from './requests.ts';
import { countCommands, type Executed } from './executed.ts';
import { recordViolation, type ViolationRecord } from './violation.ts';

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

interface ReplyContext {
  readonly state: ViolationRecord & { readonly clients: Clients; readonly history: History<Executed> };
  readonly host: Host;
  readonly rules: { repliesNeeded(f: number): number };
  readonly f: number;
}

/** A client accepts a result after f + 1 matching replies, since at least one is from an honest replica. */
export function handleReply(
  context: ReplyContext,
  agent: number,
  from: number,
  { key, result }: { key: number; result: number },
): void {
  const { state, host, rules, f } = context;
  const { clients } = state;
  const pending = clients.pending[agent].get(key);
  if (pending === undefined) return;
  let matching = pending.replies.find((group) => group.result === result);
  if (matching === undefined) {
    matching = { result, repliers: createAgentSet(host.n), count: 0 };
    pending.replies.push(matching);
  }
  if (hasAgent(matching.repliers, from)) return;
  addAgent(matching.repliers, from);
  matching.count += 1;
  if (matching.count < rules.repliesNeeded(f)) return;
  clients.pending[agent].delete(key);
  clients.completed += 1;
  clients.latencySum += host.now - pending.request.submittedAt;
  checkReply(context, agent, result);
}

/** A client accepts only a position at which something was executed. */
function checkReply({ state, host }: ReplyContext, agent: number, result: number): void {
  if (host.byzantine[agent] !== HONEST) return;
  const wasExecuted = Number.isInteger(result) && result >= 0 && result < countCommands(state.history);
  if (!wasExecuted)
    recordViolation(
      state,
      'Reply validity',
      `the client at agent ${agent} accepts a reply for position ${result}, where nothing was executed.`,
    );
}
