// HotStuff's clients, one at every agent, and how a replica receives their requests.

import { requestKey } from '../../shared/replicatedLog/sessions.ts';
import { listOverdueRequests, REQUEST_HEADER_BYTES, startRequest } from '../shared/clients.ts';
import type { Request } from '../shared/requests.ts';
import { unicast } from '../shared/send.ts';
import { resendReply } from './commit.ts';
import { REQUEST } from './messages.ts';
import { startViewTimer } from './replica.ts';
import type { HotStuff } from './rules.ts';
import { CLIENT_TIMER } from './state.ts';
import { tryPropose } from './voting.ts';

/** A client sends its request to all replicas, so that any future leader has it. */
export function submitRequest(hotstuff: HotStuff, agent: number, command: unknown): void {
  const { state, host, values } = hotstuff;
  if (state.clients.pending[agent].size === 0)
    host.after(agent, CLIENT_TIMER, values.retryDelays * host.expectedLatencySeconds);
  broadcastRequest(hotstuff, agent, startRequest(state.clients, agent, command, host.now));
}

function broadcastRequest(hotstuff: HotStuff, agent: number, request: Request): void {
  const payload = Object.freeze({ request });
  for (let to = 0; to < hotstuff.n; to++)
    unicast(hotstuff, agent, to, REQUEST, payload, REQUEST_HEADER_BYTES + request.bytes);
}

/** A client that does not get replies soon enough sends its request again. */
export function retransmitRequests(hotstuff: HotStuff, agent: number): void {
  const { state, host, values } = hotstuff;
  if (state.clients.pending[agent].size === 0) return;
  const delay = values.retryDelays * host.expectedLatencySeconds;
  host.after(agent, CLIENT_TIMER, delay);
  for (const request of listOverdueRequests(state.clients, agent, host.now, delay))
    broadcastRequest(hotstuff, agent, request);
}

/**
 * A replica resends the reply to a request that it has already executed. Otherwise it keeps the request for
 * when it leads, and starts the view timer.
 */
export function handleRequest(hotstuff: HotStuff, agent: number, request: Request): void {
  const { state, rules } = hotstuff;
  if (!rules.authentic(request)) return;
  const wasExecuted = resendReply(hotstuff, agent, request);
  if (wasExecuted) return;
  const { pendingRequests } = state.replicas[agent];
  const key = requestKey(request.client, request.sequence);
  if (pendingRequests.has(key)) return;
  pendingRequests.set(key, request);
  startViewTimer(hotstuff, agent);
  tryPropose(hotstuff, agent);
}
