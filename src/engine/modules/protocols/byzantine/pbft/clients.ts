// Clients (section 4.1 of the PBFT paper), and how a replica receives their requests. Every agent hosts both a
// client and a replica. A replica is `active` unless it is in the middle of a view change.

import { requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import { listOverdueRequests, REQUEST_HEADER_BYTES, startRequest } from '../shared/clients.ts';
import type { Request } from '../shared/requests.ts';
import { unicast } from '../shared/send.ts';
import { resendReply } from './execution.ts';
import { REQUEST } from './messages.ts';
import { propose } from './normalCase.ts';
import { startStatusTimer, startViewChangeTimer } from './replica.ts';
import type { Pbft } from './rules.ts';
import { CLIENT_TIMER, isPrimary, primaryOfView } from './state.ts';

/** A client sends its request to the replica that it believes is the primary. */
export function submitRequest(pbft: Pbft, agent: number, command: unknown): void {
  const { state, host, values, n } = pbft;
  if (state.clients.pending[agent].size === 0)
    host.after(agent, CLIENT_TIMER, values.retryDelays * host.expectedLatencySeconds);
  const request = startRequest(state.clients, agent, command, host.now);
  sendRequest(pbft, agent, primaryOfView(n, state.replicas[agent].view), request);
}

const sendRequest = (pbft: Pbft, agent: number, to: number, request: Request): void =>
  unicast(pbft, agent, to, REQUEST, Object.freeze({ request }), REQUEST_HEADER_BYTES + request.bytes);

/** A client that does not get replies soon enough broadcasts its request to all replicas. */
export function retransmitRequests(pbft: Pbft, agent: number): void {
  const { state, host, values, n } = pbft;
  if (state.clients.pending[agent].size === 0) return;
  const delay = values.retryDelays * host.expectedLatencySeconds;
  host.after(agent, CLIENT_TIMER, delay);
  for (const request of listOverdueRequests(state.clients, agent, host.now, delay))
    for (let to = 0; to < n; to++) sendRequest(pbft, agent, to, request);
}

/**
 * A replica resends the reply to a request that it has already executed. Otherwise the primary orders the
 * request, and a backup relays it to the primary.
 */
export function handleRequest(pbft: Pbft, agent: number, request: Request): void {
  const { state, rules, n } = pbft;
  const replica = state.replicas[agent];
  if (!rules.authentic(request)) return;
  if (wasApplied(replica.sessions, request.client, request.sequence)) {
    resendReply(pbft, agent, request);
    return;
  }
  const key = requestKey(request.client, request.sequence);
  if (replica.pendingRequests.has(key)) return;
  replica.pendingRequests.set(key, request);
  startStatusTimer(pbft, agent);
  // The primary starts the timer too, because the others may have left its view.
  if (replica.active) startViewChangeTimer(pbft, agent);
  if (isPrimary(n, agent, replica)) {
    replica.queue.push(request);
    propose(pbft, agent);
  } else if (replica.active) {
    sendRequest(pbft, agent, primaryOfView(n, replica.view), request);
  }
}
