// A command may be submitted at any agent, which forwards it to the leader and resubmits it until it has been
// executed locally.

import { NO_AGENT } from '../../../../contract/host.ts';
import {
  type ClientRequest,
  createRequest,
  requestKey,
  wasApplied,
} from '../../shared/replicatedLog/sessions.ts';
import { CLIENT_REQUEST, FORWARD_BYTES, type ForwardedRequests } from './messages.ts';
import { proposeCommands } from './proposer.ts';
import type { Paxos } from './rules.ts';
import { LEADER, RETRY_TIMER } from './state.ts';

const MAX_RESUBMIT_BATCH = 64;

export function submitCommand(paxos: Paxos, agent: number, command: unknown): void {
  const { state, host, values } = paxos;
  const server = state.servers[agent];
  const request = createRequest(command, agent, host.now, state.nextSequence);
  state.highestSubmitted.set(
    request.client,
    Math.max(state.highestSubmitted.get(request.client) ?? 0, request.sequence),
  );
  if (wasApplied(server.sessions, request.client, request.sequence)) return;
  if (server.pendingRequests.size === 0) host.after(agent, RETRY_TIMER, values.timeoutMax);
  server.pendingRequests.set(requestKey(request.client, request.sequence), request);
  sendToLeader(paxos, agent, [request]);
}

export function resubmitPending(paxos: Paxos, agent: number): void {
  const server = paxos.state.servers[agent];
  const requests: ClientRequest[] = [];
  for (const request of server.pendingRequests.values()) {
    requests.push(request);
    if (requests.length === MAX_RESUBMIT_BATCH) break;
  }
  if (requests.length === 0) return;
  paxos.host.after(agent, RETRY_TIMER, paxos.values.timeoutMax);
  sendToLeader(paxos, agent, requests);
}

function sendToLeader(paxos: Paxos, agent: number, requests: readonly ClientRequest[]): void {
  const server = paxos.state.servers[agent];
  if (server.role === LEADER) {
    proposeCommands(paxos, agent, requests);
    return;
  }
  if (server.leaderId === NO_AGENT) return;
  let bytes = FORWARD_BYTES;
  for (const request of requests) bytes += request.bytes;
  paxos.host.route(agent, server.leaderId, CLIENT_REQUEST, 0, { requests }, bytes);
}

/** An agent that is not the leader drops forwarded requests. The sender will resubmit them. */
export function handleForwardedRequests(paxos: Paxos, agent: number, { requests }: ForwardedRequests): void {
  if (paxos.state.servers[agent].role === LEADER) proposeCommands(paxos, agent, requests);
}
