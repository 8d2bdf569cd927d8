// The proposer. Phase 1 wins a ballot and makes the agent leader. Phase 2 has a majority accept a value for
// each slot, which is a position in the replicated log. A server's `slotOut` is the next slot to execute, and a
// leader's `slotIn` the next free one. Agents below `state.acceptors` are acceptors, and the rest only learn.

import { NO_AGENT } from '../../../../contract/host.ts';
import { sendAfterSync } from '../../shared/replicatedLog/disk.ts';
import { type ClientRequest, requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import { acceptValues, createPromise } from './acceptor.ts';
import { RULES } from './explanation.ts';
import { checkChosen, recordAcceptance } from './invariants.ts';
import { learn } from './learner.ts';
import {
  ACCEPT,
  type AcceptedSlots,
  CHOSEN,
  type FromSlot,
  HEADER_BYTES,
  HEARTBEAT,
  messageBytes,
  PREPARE,
  PROMISE,
  type PromiseReply,
  type SlotValues,
} from './messages.ts';
import type { Paxos } from './rules.ts';
import { becomeFollower, persist, resetElectionTimer } from './server.ts';
import {
  createBallot,
  ELECTION_TIMER,
  type Entry,
  FOLLOWER,
  HEARTBEAT_TIMER,
  LEADER,
  PREPARING,
  roundOf,
  type Server,
} from './state.ts';

/** Phase 1a: start a ballot higher than any seen, covering all slots from the first unexecuted one. */
export function startPhase1(paxos: Paxos, agent: number): void {
  const { state, host } = paxos;
  const server = state.servers[agent];
  if (server.role === LEADER || agent >= state.acceptors) return;
  resetElectionTimer(paxos, agent);
  // The previous ballot is not on disk yet, so its Prepare messages have not even been sent.
  if (server.role === PREPARING && !server.promises.has(agent)) return;
  host.log?.followed(agent, RULES.timeout);
  const highestSeen = Math.max(server.promisedBallot, server.ballot);
  server.ballot = createBallot(roundOf(highestSeen, host.n) + 1, agent, host.n);
  persist(paxos, agent);
  server.promisedBallot = server.ballot;
  server.role = PREPARING;
  server.leaderId = NO_AGENT;
  server.promises = new Set();
  server.highestAccepted = new Map();
  state.ballots += 1;
  const prepare: FromSlot = { fromSlot: server.slotOut };
  for (let acceptor = 0; acceptor < state.acceptors; acceptor++)
    if (acceptor !== agent)
      sendAfterSync(paxos, agent, acceptor, PREPARE, server.ballot, prepare, HEADER_BYTES);
  // The proposer's own promise counts once it is on disk.
  sendAfterSync(paxos, agent, agent, PROMISE, server.ballot, createPromise(paxos, server, server.slotOut));
}

/** Returns whether this promise made the agent leader. */
export function handlePromise(
  paxos: Paxos,
  agent: number,
  from: number,
  ballot: number,
  promise: PromiseReply,
): boolean {
  const server = paxos.state.servers[agent];
  if (server.role !== PREPARING || ballot !== server.ballot) return false;
  server.promises.add(from);
  mergePromise(paxos, agent, promise);
  return maybeStartPhase2(paxos, agent);
}

/**
 * Keeps, for each slot, the value that was accepted in the highest ballot (a pvalue is a ballot with its value). Also
 * learns any values that the acceptor knows to be chosen.
 */
function mergePromise(paxos: Paxos, agent: number, { accepted, chosen }: PromiseReply): void {
  const { highestAccepted } = paxos.state.servers[agent];
  for (const [slot, pvalue] of accepted) {
    const current = highestAccepted.get(slot);
    if (current === undefined || paxos.rules.prefers(pvalue, current)) highestAccepted.set(slot, pvalue);
  }
  if (chosen.entries.length > 0)
    learn(
      paxos,
      agent,
      chosen.entries.map((entry, i) => [chosen.fromSlot + i, entry]),
    );
}

/**
 * With promises from a majority: propose again every value that may have been chosen, fill the gaps with
 * no-ops, and start taking new commands. Returns whether there was a majority.
 */
function maybeStartPhase2(paxos: Paxos, agent: number): boolean {
  const { state, host, rules } = paxos;
  const server = state.servers[agent];
  if (server.role !== PREPARING || server.promises.size < rules.majority(state.acceptors)) return false;
  host.log?.followed(agent, RULES.elected);
  becomeLeader(paxos, agent);
  host.note('elected', `Agent ${agent} becomes leader with ballot ${server.ballot}.`, agent, 'good');
  // Only a mutation test makes the proposer ignore the values that acceptors have reported.
  if (!rules.adoptsAcceptedValues()) server.highestAccepted.clear();
  const lastSlot = findLastUsedSlot(server);
  const slots: [number, Entry][] = [];
  for (let slot = server.slotOut; slot <= lastSlot; slot++) {
    if (server.chosen.has(slot)) continue;
    const reported = server.highestAccepted.get(slot);
    slots.push([slot, reported?.entry ?? createNoOp(agent, host.now)]);
  }
  server.highestAccepted = new Map();
  server.slotIn = lastSlot + 1;
  propose(paxos, agent, slots);
  sendHeartbeats(paxos, agent);
  return true;
}

/** The highest slot that is executed, known to be chosen, or reported as accepted. -1 if there is none. */
function findLastUsedSlot({ slotOut, chosen, highestAccepted }: Server): number {
  let lastSlot = slotOut - 1;
  for (const slot of chosen.keys()) lastSlot = Math.max(lastSlot, slot);
  for (const slot of highestAccepted.keys()) lastSlot = Math.max(lastSlot, slot);
  return lastSlot;
}

export function becomeLeader({ state, host }: Paxos, agent: number): void {
  const server = state.servers[agent];
  host.cancel(agent, ELECTION_TIMER);
  server.role = LEADER;
  server.leaderId = agent;
  server.proposals = new Map();
  server.slotIn = server.slotOut;
  server.unappliedRequests = new Set();
  server.lastReplyAt = new Float64Array(host.n).fill(-Infinity);
  state.lastQuorumAt = host.now;
}

const createNoOp = (agent: number, now: number): Entry =>
  Object.freeze({
    isNoOp: true,
    command: null,
    client: 0,
    sequence: 0,
    via: agent,
    submittedAt: now,
    bytes: 0,
  });

/** Assigns the next free slots to new commands, skipping duplicates. */
export function proposeCommands(paxos: Paxos, agent: number, requests: readonly ClientRequest[]): void {
  const server = paxos.state.servers[agent];
  const slots: [number, Entry][] = [];
  for (const request of requests) {
    const key = requestKey(request.client, request.sequence);
    if (server.unappliedRequests.has(key) || wasApplied(server.sessions, request.client, request.sequence))
      continue;
    slots.push([server.slotIn++, Object.freeze({ ...request, isNoOp: false })]);
  }
  propose(paxos, agent, slots);
}

/** Phase 2a: send Accept to all acceptors, including this agent. */
function propose(paxos: Paxos, agent: number, slots: readonly (readonly [number, Entry])[]): void {
  const { state, host } = paxos;
  const server = state.servers[agent];
  if (slots.length === 0) return;
  for (const [slot, entry] of slots) {
    if (!entry.isNoOp) server.unappliedRequests.add(requestKey(entry.client, entry.sequence));
    server.proposals.set(slot, { entry, acceptedBy: new Set() });
  }
  const bytes = messageBytes(slots);
  for (let acceptor = 0; acceptor < state.acceptors; acceptor++)
    if (acceptor !== agent) host.route(agent, acceptor, ACCEPT, server.ballot, { slots }, bytes);
  acceptValues(paxos, agent, server.ballot, slots);
}

/**
 * An agent's acceptances count once they are on disk, both for the invariant checks and for its own ballot.
 */
export function handleAcceptSynced(paxos: Paxos, agent: number, ballot: number, { slots }: SlotValues): void {
  for (const [slot, entry] of slots) recordAcceptance(paxos, agent, slot, ballot, entry);
  handleAccepted(paxos, agent, agent, ballot, { slots: slots.map(([slot]) => slot) });
}

/** Receives phase 2b. */
export function handleAccepted(
  paxos: Paxos,
  agent: number,
  from: number,
  ballot: number,
  { slots }: AcceptedSlots,
): void {
  const { host, rules } = paxos;
  const server = paxos.state.servers[agent];
  if (server.role !== LEADER || !rules.countsAccept(server, ballot)) return;
  server.lastReplyAt[from] = host.now;
  for (const slot of slots) server.proposals.get(slot)?.acceptedBy.add(from);
  announceChosen(paxos, agent, slots);
}

/** A value is chosen once a majority has accepted it. The leader then tells all learners. */
function announceChosen(paxos: Paxos, agent: number, slots: readonly number[]): void {
  const { state, host, rules } = paxos;
  const server = state.servers[agent];
  const chosen: [number, Entry][] = [];
  for (const slot of slots) {
    const proposal = server.proposals.get(slot);
    if (proposal === undefined || proposal.acceptedBy.size < rules.majority(state.acceptors)) continue;
    checkChosen(paxos, agent, slot, proposal.entry);
    chosen.push([slot, proposal.entry]);
    server.proposals.delete(slot);
  }
  if (chosen.length === 0) return;
  host.log?.followed(agent, RULES.chosen);
  learn(paxos, agent, chosen);
  const bytes = messageBytes(chosen);
  for (let other = 0; other < host.n; other++)
    if (other !== agent) host.route(agent, other, CHOSEN, server.ballot, { slots: chosen }, bytes);
}

/** Sends a heartbeat to every agent, and retransmits the proposals that an acceptor has not acknowledged. */
export function sendHeartbeats(paxos: Paxos, agent: number): void {
  const { state, host, values } = paxos;
  const server = state.servers[agent];
  if (server.role !== LEADER) return;
  host.after(agent, HEARTBEAT_TIMER, values.heartbeatSeconds);
  // For the verdict on a stalled run: the acceptors that have replied recently, starting with the leader itself.
  let responsive = 1;
  const since = host.now - Math.max(values.timeoutMax, 2 * values.heartbeatSeconds);
  for (let other = 0; other < host.n; other++) {
    if (other === agent) continue;
    host.route(agent, other, HEARTBEAT, server.ballot, { fromSlot: server.slotOut }, HEADER_BYTES);
    if (other >= state.acceptors) continue;
    if (server.lastReplyAt[other] >= since) responsive += 1;
    retransmitProposals(paxos, agent, other);
  }
  if (2 * responsive > state.acceptors) state.lastQuorumAt = host.now;
}

function retransmitProposals({ state, host, values }: Paxos, agent: number, acceptor: number): void {
  const { proposals, ballot } = state.servers[agent];
  const slots: [number, Entry][] = [];
  for (const [slot, { entry, acceptedBy }] of proposals) {
    if (!acceptedBy.has(acceptor)) slots.push([slot, entry]);
    if (slots.length >= values.batch) break;
  }
  if (slots.length > 0) host.route(agent, acceptor, ACCEPT, ballot, { slots }, messageBytes(slots));
}

export function handleHeartbeatReply(
  { state, host }: Paxos,
  agent: number,
  from: number,
  ballot: number,
): void {
  const server = state.servers[agent];
  if (server.role === LEADER && ballot === server.ballot) server.lastReplyAt[from] = host.now;
}

/** The proposer has been preempted: an acceptor has promised a higher ballot. */
export function handleNack(paxos: Paxos, agent: number, promisedBallot: number): void {
  const { state, host } = paxos;
  const server = state.servers[agent];
  if (server.role === FOLLOWER || promisedBallot <= server.ballot) return;
  if (server.role === LEADER)
    host.note('preempted', `Agent ${agent} steps down after seeing a higher ballot.`, agent);
  becomeFollower(paxos, agent);
  // The next ballot must exceed this one.
  server.ballot = promisedBallot;
  resetElectionTimer(paxos, agent);
}
