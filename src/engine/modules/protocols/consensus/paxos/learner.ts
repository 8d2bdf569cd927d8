// The learner, which executes chosen values in the order of their slots, the positions in the replicated log.
// `slotOut` is the next slot to execute.

import { appendToHistory, historyAt } from '../../shared/replicatedLog/history.ts';
import { markApplied, requestKey } from '../../shared/replicatedLog/sessions.ts';
import { checkExecution } from './invariants.ts';
import { CHOSEN, type FromSlot, messageBytes } from './messages.ts';
import type { Paxos } from './rules.ts';
import { persist } from './server.ts';
import type { Entry } from './state.ts';

/** Records chosen values, and executes as many consecutive slots as possible. */
export function learn(paxos: Paxos, agent: number, slots: readonly (readonly [number, Entry])[]): void {
  const server = paxos.state.servers[agent];
  for (const [slot, entry] of slots) if (slot >= server.slotOut) server.chosen.set(slot, entry);
  if (server.chosen.has(server.slotOut)) persist(paxos, agent);
  for (;;) {
    const entry = server.chosen.get(server.slotOut);
    if (entry === undefined) return;
    const slot = server.slotOut++;
    server.chosen.delete(slot);
    server.accepted.delete(slot);
    server.proposals.delete(slot);
    execute(paxos, agent, slot, entry);
  }
}

function execute(paxos: Paxos, agent: number, slot: number, entry: Entry): void {
  const { state, host } = paxos;
  const server = state.servers[agent];
  checkExecution(paxos, agent, slot, entry);
  if (slot === state.history.length) appendToHistory(state.history, entry);
  if (entry.isNoOp) return;
  const key = requestKey(entry.client, entry.sequence);
  server.pendingRequests.delete(key);
  server.unappliedRequests.delete(key);
  if (!markApplied(server.sessions, entry.client, entry.sequence)) return;
  const position = server.commandsApplied++;
  // The metrics count a command when the first agent executes it.
  if (position >= state.committed) {
    state.committed = position + 1;
    state.latencySum += host.now - entry.submittedAt;
  }
  // After a crash an agent may execute a slot again, but the host is told only once.
  if (position < state.commandsDelivered[agent]) return;
  state.commandsDelivered[agent] = position + 1;
  host.committed(agent, position, entry.command);
}

/** Sends a lagging learner one batch of chosen values. The next heartbeat triggers the next request. */
export function handleCatchUp(
  { state, host, values }: Paxos,
  agent: number,
  from: number,
  { fromSlot }: FromSlot,
): void {
  const server = state.servers[agent];
  const slots: [number, Entry][] = [];
  for (let slot = fromSlot; slot < server.slotOut && slots.length < values.batch; slot++) {
    const entry = historyAt(state.history, slot);
    if (entry) slots.push([slot, entry]);
  }
  if (slots.length > 0) host.route(agent, from, CHOSEN, server.ballot, { slots }, messageBytes(slots));
}
