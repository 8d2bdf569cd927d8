// SWIM's infection-style dissemination (section 4.1). Updates are never sent on their own: they are
// piggybacked on probe messages, least-sent first, until each has been sent λ ln n times. An update is news about a
// member. An item is data that another module wants spread; it travels in the same way, in a buffer of its own.

import type { Host } from '../../../../contract/host.ts';
import { clearSlot, hasSeen, HEADER_BYTES, markSeen } from '../../shared/seenSet.ts';
import { ACK, type MemberUpdate, PING, type Probe, type ProbePayload } from './messages.ts';
import { retransmitLimit, type Values } from './params.ts';
import { ALIVE, DEAD, SUSPECT, type SwimState } from './state.ts';

const UPDATE_BYTES = 12;
const NO_UPDATES: readonly MemberUpdate[] = Object.freeze([]);
const NO_ITEMS: readonly number[] = Object.freeze([]);

/** Adds an update to an agent's piggyback buffer, replacing an earlier one about the same member. */
export function enqueueUpdate(state: SwimState, agent: number, update: MemberUpdate): void {
  const buffer = state.updateBuffer[agent];
  const index = buffer.findIndex((entry) => supersedes(update, entry.update));
  if (index >= 0) buffer[index] = { update, timesSent: 0 };
  else buffer.push({ update, timesSent: 0 });
}

/**
 * Suspicions raised by different members are kept separately, because each is an independent confirmation.
 */
function supersedes(update: MemberUpdate, old: MemberUpdate): boolean {
  if (old.member !== update.member) return false;
  const areBothSuspicions = old.status === SUSPECT && update.status === SUSPECT;
  return !areBothSuspicions || old.from === update.from;
}

/** Queues an update which says that the agent itself is alive, in its current incarnation. */
export function announceAlive(state: SwimState, { n }: Host, agent: number): void {
  const incarnation = state.incarnation[agent * n + agent];
  enqueueUpdate(state, agent, Object.freeze({ member: agent, status: ALIVE, incarnation, from: agent }));
}

/** Sends one of a probe's messages, with as many piggybacked updates as fit. */
export function send(
  state: SwimState,
  host: Host,
  values: Values,
  from: number,
  to: number,
  kind: number,
  { origin, sequence, target }: Probe,
): void {
  const memberUpdates = selectUpdates(state, host, values, from, to);
  const itemSlots = selectItems(state, host, values, from);
  let bytes = HEADER_BYTES + UPDATE_BYTES * memberUpdates.length;
  for (const slot of itemSlots) bytes += host.items.bytes[slot];
  // In a direct probe, the origin and the target follow from the sender and the receiver.
  const isDirectPing = kind === PING && origin === from;
  const isDirectAck = kind === ACK && origin === to && target === from;
  const isBare = (isDirectPing || isDirectAck) && memberUpdates.length === 0 && itemSlots.length === 0;
  const payload: ProbePayload | undefined = isBare
    ? undefined
    : Object.freeze({ origin, target, memberUpdates, itemSlots });
  state.counts.sent += 1;
  host.route(from, to, kind, sequence, payload, bytes);
}

function selectUpdates(
  state: SwimState,
  host: Host,
  values: Values,
  from: number,
  to: number,
): readonly MemberUpdate[] {
  const buffer = state.updateBuffer[from];
  // What the sender believes about the receiver.
  const status = state.status[from * host.n + to];
  const notifiesReceiver = status === DEAD || (status === SUSPECT && values.buddy);
  if (buffer.length === 0 && !notifiesReceiver) return NO_UPDATES;
  const selected: MemberUpdate[] = [];
  // A receiver that is marked dead, or suspected under Lifeguard's buddy system, is notified first so that it
  // can refute.
  if (notifiesReceiver)
    selected.push(
      Object.freeze({ member: to, status, incarnation: state.incarnation[from * host.n + to], from }),
    );
  const limit = retransmitLimit(values, host.n);
  buffer.sort((a, b) => a.timesSent - b.timesSent);
  for (const entry of buffer) {
    if (selected.length >= values.piggyback) break;
    if (notifiesReceiver && entry.update.member === to) continue;
    selected.push(entry.update);
    entry.timesSent += 1;
  }
  if (buffer.some((entry) => entry.timesSent >= limit))
    state.updateBuffer[from] = buffer.filter((entry) => entry.timesSent < limit);
  return selected;
}

function selectItems(state: SwimState, host: Host, values: Values, from: number): readonly number[] {
  const buffer = state.itemBuffer[from];
  if (buffer.length === 0) return NO_ITEMS;
  buffer.sort((a, b) => a.timesSent - b.timesSent);
  const selected = buffer.slice(0, values.piggyback);
  for (const entry of selected) entry.timesSent += 1;
  const limit = retransmitLimit(values, host.n);
  if (selected.some((entry) => entry.timesSent >= limit))
    state.itemBuffer[from] = buffer.filter((entry) => entry.timesSent < limit);
  return selected.map((entry) => entry.slot);
}

/** Delivers an application item and queues it for piggybacking. `from` is -1 at its source. */
export function acceptItem(state: SwimState, host: Host, agent: number, slot: number, from: number): void {
  if (hasSeen(state.seen, agent, slot)) return;
  markSeen(state.seen, agent, slot);
  state.itemBuffer[agent].push({ slot, timesSent: 0 });
  host.learned(agent, slot, from);
}

export function retireItem({ seen, itemBuffer }: SwimState, host: Host, slot: number): void {
  clearSlot(seen, slot);
  for (let agent = 0; agent < host.n; agent++)
    if (itemBuffer[agent].length > 0)
      itemBuffer[agent] = itemBuffer[agent].filter((entry) => entry.slot !== slot);
}
