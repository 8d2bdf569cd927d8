// The acceptor, which answers Prepare (phase 1b) and Accept (phase 2b). A slot is a position in the
// replicated log, and `slotOut` is the next one that the agent will execute. `persist` starts a disk write and so
// comes before the change that it saves; `sendAfterSync` holds a message until the write is done.

import { NO_AGENT } from '../../../../contract/host.ts';
import { sendAfterSync } from '../../shared/replicatedLog/disk.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { RULES } from './explanation.ts';
import {
  ACCEPT_SYNCED,
  ACCEPTED,
  type AcceptedSlots,
  CATCH_UP,
  type FromSlot,
  HEADER_BYTES,
  HEARTBEAT_REPLY,
  NACK,
  PROMISE,
  type PromiseReply,
  SLOT_BYTES,
  SLOT_NUMBER_BYTES,
  type SlotValues,
} from './messages.ts';
import type { Paxos } from './rules.ts';
import { becomeFollower, persist, resetElectionTimer } from './server.ts';
import { type Entry, FOLLOWER, type PValue, type Server } from './state.ts';

/** Phase 1b: promise not to accept lower ballots, and report the values accepted so far. */
export function handlePrepare(
  paxos: Paxos,
  agent: number,
  from: number,
  ballot: number,
  { fromSlot }: FromSlot,
): void {
  const { host, rules } = paxos;
  const server = paxos.state.servers[agent];
  host.log?.followed(agent, RULES.prepare);
  if (!rules.mayPromise(server, ballot)) {
    host.route(agent, from, NACK, server.promisedBallot, undefined, HEADER_BYTES);
    return;
  }
  persist(paxos, agent);
  server.promisedBallot = ballot;
  server.leaderId = NO_AGENT;
  becomeFollower(paxos, agent);
  resetElectionTimer(paxos, agent);
  const promise = createPromise(paxos, server, fromSlot);
  let bytes = HEADER_BYTES;
  for (const [, { entry }] of promise.accepted) bytes += SLOT_BYTES + entry.bytes;
  for (const entry of promise.chosen.entries) bytes += SLOT_BYTES + entry.bytes;
  sendAfterSync(paxos, agent, from, PROMISE, ballot, promise, bytes);
}

/** Executed slots no longer have an accepted value, so their chosen values are reported instead. */
export function createPromise(
  { state }: Paxos,
  { accepted, slotOut }: Server,
  fromSlot: number,
): PromiseReply {
  const pvalues: [number, PValue][] = [];
  for (const [slot, pvalue] of accepted) if (slot >= fromSlot) pvalues.push([slot, pvalue]);
  const entries: Entry[] = [];
  for (let slot = fromSlot; slot < slotOut; slot++) {
    const entry = historyAt(state.history, slot);
    if (entry) entries.push(entry);
  }
  return { accepted: pvalues, chosen: { fromSlot, entries } };
}

/** Phase 2b: accept the proposals unless a higher ballot has been promised. */
export function handleAccept(
  paxos: Paxos,
  agent: number,
  from: number,
  ballot: number,
  { slots }: SlotValues,
): void {
  const { host, rules } = paxos;
  const server = paxos.state.servers[agent];
  host.log?.followed(agent, RULES.accept);
  if (!rules.mayAccept(server, ballot)) {
    host.route(agent, from, NACK, server.promisedBallot, undefined, HEADER_BYTES);
    return;
  }
  followLeader(paxos, agent, from, ballot);
  acceptValues(paxos, agent, ballot, slots);
  const reply: AcceptedSlots = { slots: slots.map(([slot]) => slot) };
  sendAfterSync(paxos, agent, from, ACCEPTED, ballot, reply, HEADER_BYTES + SLOT_NUMBER_BYTES * slots.length);
}

/** Stores accepted values, except for slots that are already executed. */
export function acceptValues(paxos: Paxos, agent: number, ballot: number, slots: SlotValues['slots']): void {
  const server = paxos.state.servers[agent];
  persist(paxos, agent);
  for (const [slot, entry] of slots)
    if (slot >= server.slotOut) server.accepted.set(slot, Object.freeze({ ballot, entry }));
  // A message to itself tells the agent when the values are on disk.
  sendAfterSync(paxos, agent, agent, ACCEPT_SYNCED, ballot, { slots });
}

/** Treats the sender as leader, which implies a promise for its ballot. */
function followLeader(paxos: Paxos, agent: number, from: number, ballot: number): void {
  const server = paxos.state.servers[agent];
  if (ballot !== server.promisedBallot) persist(paxos, agent);
  server.promisedBallot = ballot;
  if (server.role !== FOLLOWER) becomeFollower(paxos, agent);
  server.leaderId = from;
  resetElectionTimer(paxos, agent);
}

/** Replies to the leader, and requests a catch-up if the leader has executed more slots. */
export function handleHeartbeat(
  paxos: Paxos,
  agent: number,
  from: number,
  ballot: number,
  { fromSlot: leaderSlotOut }: FromSlot,
): void {
  const { host, rules, state } = paxos;
  const server = state.servers[agent];
  if (!rules.mayAccept(server, ballot)) {
    host.route(agent, from, NACK, server.promisedBallot, undefined, HEADER_BYTES);
    return;
  }
  followLeader(paxos, agent, from, ballot);
  host.route(agent, from, HEARTBEAT_REPLY, ballot, undefined, HEADER_BYTES);
  if (leaderSlotOut > server.slotOut)
    host.route(agent, from, CATCH_UP, ballot, { fromSlot: server.slotOut }, HEADER_BYTES);
  else host.redundant();
}
