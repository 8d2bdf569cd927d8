// Client interaction (section 8). A command may be submitted at any server, which forwards it to the leader
// and resubmits it until it has been applied locally.

import { NO_AGENT } from '../../../../contract/host.ts';
import {
  type ClientRequest,
  createRequest,
  requestKey,
  wasApplied,
} from '../../shared/replicatedLog/sessions.ts';
import { appendCommands } from './leader.ts';
import { CLIENT_REQUEST, FORWARD_BYTES, type ForwardedRequests } from './messages.ts';
import type { Raft } from './rules.ts';
import { LEADER, RETRY_TIMER } from './state.ts';

const MAX_RESUBMIT_BATCH = 64;

export function submitCommand(raft: Raft, agent: number, command: unknown): void {
  const { state, host } = raft;
  const request = createRequest(command, agent, host.now, state.nextSequence);
  const server = state.servers[agent];
  if (wasApplied(server.sessions, request.client, request.sequence)) return;
  if (server.pendingRequests.size === 0) host.after(agent, RETRY_TIMER, raft.values.electionTimeoutMax);
  server.pendingRequests.set(requestKey(request.client, request.sequence), request);
  sendToLeader(raft, agent, [request]);
}

/** Called when the retry timer fires, and when the server learns of a new leader. */
export function resubmitPending(raft: Raft, agent: number): void {
  const server = raft.state.servers[agent];
  const requests: ClientRequest[] = [];
  for (const [key, request] of server.pendingRequests) {
    // The command may have been applied as part of a snapshot.
    if (wasApplied(server.sessions, request.client, request.sequence)) server.pendingRequests.delete(key);
    else requests.push(request);
    if (requests.length === MAX_RESUBMIT_BATCH) break;
  }
  if (requests.length === 0) return;
  raft.host.after(agent, RETRY_TIMER, raft.values.electionTimeoutMax);
  sendToLeader(raft, agent, requests);
}

function sendToLeader(raft: Raft, agent: number, requests: readonly ClientRequest[]): void {
  const server = raft.state.servers[agent];
  if (server.role === LEADER) appendCommands(raft, agent, requests);
  else if (server.leaderId !== NO_AGENT) {
    let bytes = FORWARD_BYTES;
    for (const request of requests) bytes += request.bytes;
    raft.host.route(agent, server.leaderId, CLIENT_REQUEST, server.currentTerm, { requests }, bytes);
  }
}

/** A server that is not the leader drops forwarded requests. The sender will resubmit them. */
export function handleForwardedRequests(raft: Raft, agent: number, { requests }: ForwardedRequests): void {
  if (raft.state.servers[agent].role === LEADER) appendCommands(raft, agent, requests);
}
