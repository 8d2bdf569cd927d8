// Plumtree's message handlers. An agent sends whole updates (Gossip) over its eager links, which form the
// tree, and only their ids (IHave) over its lazy links. An update is identified by its slot in `host.items`.
// Slots are reused, so `isCurrent` drops a message about an earlier occupant. Graft asks for a missing update and
// makes the link eager, and Prune makes it lazy. An agent's links start at `overlay.offsets[agent]`.

import type { Host } from '../../../../contract/host.ts';
import { countCopy } from '../../shared/copyCounts.ts';
import { hasSeen, HEADER_BYTES, isCurrent, markSeen } from '../../shared/seenSet.ts';
import { ROUNDING_SECONDS } from '../../../../math/timerRounding.ts';
import { containsSlot, countUpdates, isEmpty, sendSet, type SetPayload } from '../../shared/updateSets.ts';
import { RULES } from './explanation.ts';
import type { Values } from './params.ts';
import { missingKey, type PlumtreeState, setEager } from './state.ts';

export const GOSSIP = 0;
export const IHAVE = 1;
export const GRAFT = 2;
export const PRUNE = 3;

export const ANNOUNCE_TIMER = 0;
const MISSING_TIMER = 1;

/** The size of an update's id in an IHave message. */
const ID_BYTES = 8;

const sendGossip = (host: Host, from: number, to: number, slot: number): void =>
  host.send(from, to, GOSSIP, slot, undefined, HEADER_BYTES + host.items.bytes[slot]);

/** A new update makes its link eager. A duplicate shows that its link closes a cycle, and makes it lazy. */
export function receiveGossip(
  state: PlumtreeState,
  host: Host,
  values: Values,
  agent: number,
  from: number,
  slot: number,
): void {
  if (!isCurrent(host, slot)) return;
  const isNew = !hasSeen(state.seen, agent, slot);
  if (host.log) countCopy(state.copies, host, agent, slot, !isNew);
  setEager(state, agent, from, isNew);
  if (isNew) return deliver(state, host, values, agent, slot, from);
  host.log?.followed(agent, RULES.duplicate);
  host.redundant();
  state.prunes += 1;
  host.send(agent, from, PRUNE, 0, undefined, HEADER_BYTES);
}

export function receivePrune(state: PlumtreeState, host: Host, agent: number, from: number): void {
  host.log?.followed(agent, RULES.prune);
  setEager(state, agent, from, false);
}

export function receiveGraft(
  state: PlumtreeState,
  host: Host,
  agent: number,
  from: number,
  slot: number,
): void {
  if (!isCurrent(host, slot)) return;
  host.log?.followed(agent, RULES.graft);
  setEager(state, agent, from, true);
  if (hasSeen(state.seen, agent, slot)) sendGossip(host, agent, from, slot);
}

/** Delivers a new update, pushes it to the eager peers and queues an announcement for the lazy ones. */
export function deliver(
  state: PlumtreeState,
  host: Host,
  values: Values,
  agent: number,
  slot: number,
  from: number,
): void {
  const { seen, overlay, eager } = state;
  if (hasSeen(seen, agent, slot)) return;
  host.log?.followed(agent, RULES.push);
  markSeen(seen, agent, slot);
  host.learned(agent, slot, from);
  state.missing.delete(missingKey(host, agent, slot));
  let hasLazyPeer = false;
  for (let link = overlay.offsets[agent]; link < overlay.offsets[agent + 1]; link++) {
    if (overlay.targets[link] === from) continue;
    if (eager[link]) sendGossip(host, agent, overlay.targets[link], slot);
    else hasLazyPeer = true;
  }
  if (!hasLazyPeer) return;
  // The agent's queue is a bit set of `seen.words` words. Its timer is running whenever it is not empty.
  const first = agent * seen.words;
  const isScheduled = !isEmpty(state.lazyQueue.subarray(first, first + seen.words));
  state.lazyQueue[first + (slot >> 5)] |= 1 << (slot & 31);
  if (!isScheduled) host.after(agent, ANNOUNCE_TIMER, values.announceDelays * host.expectedLatencySeconds);
}

/** Announces all queued updates to the lazy peers, in one IHave message each. */
export function sendIHave(
  { seen, overlay, eager, lazyQueue }: PlumtreeState,
  host: Host,
  agent: number,
): void {
  const first = agent * seen.words;
  const set = lazyQueue.slice(first, first + seen.words);
  lazyQueue.fill(0, first, first + seen.words);
  const count = countUpdates(set);
  if (count === 0) return;
  for (let link = overlay.offsets[agent]; link < overlay.offsets[agent + 1]; link++)
    if (!eager[link])
      sendSet(host, agent, overlay.targets[link], IHAVE, set, HEADER_BYTES + ID_BYTES * count);
}

/**
 * Records the sender as an announcer of each listed update that the agent lacks. The list is a bit set, which arrives
 * in `set` or, if that is undefined, in `value`.
 */
export function receiveIHave(
  state: PlumtreeState,
  host: Host,
  values: Values,
  agent: number,
  from: number,
  value: number,
  set: SetPayload,
): void {
  const { capacity } = host.items;
  for (let slot = 0; slot < capacity; slot++) {
    if (!containsSlot(value, set, slot)) continue;
    if (!isCurrent(host, slot) || hasSeen(state.seen, agent, slot)) continue;
    const entry = state.missing.get(missingKey(host, agent, slot));
    if (entry) entry.announcers.push(from);
    else {
      const dueAt = host.now + values.graftDelays * host.expectedLatencySeconds * host.skew[agent];
      state.missing.set(missingKey(host, agent, slot), { dueAt, announcers: [from] });
    }
  }
  scheduleGraft(state, host, agent);
}

/** Sets the agent's timer for the missing update that is due first. */
function scheduleGraft(state: PlumtreeState, host: Host, agent: number): void {
  let earliest = Infinity;
  for (let slot = 0; slot < host.items.capacity; slot++) {
    const entry = state.missing.get(missingKey(host, agent, slot));
    if (entry && entry.dueAt < earliest) earliest = entry.dueAt;
  }
  // The deadlines include the agent's clock skew, which `host.after` would apply again.
  if (earliest < Infinity)
    host.after(agent, MISSING_TIMER, Math.max(0, earliest - host.now) / host.skew[agent]);
  else host.cancel(agent, MISSING_TIMER);
}

/** Scales the time until each pending Graft. */
export function rescaleGrafts(state: PlumtreeState, host: Host, factor: number): void {
  for (const entry of state.missing.values()) entry.dueAt = host.now + (entry.dueAt - host.now) * factor;
  for (let agent = 0; agent < host.n; agent++) if (host.alive[agent]) scheduleGraft(state, host, agent);
}

/** Requests each overdue update from its next announcer, and adds that link to the tree. */
export function sendDueGrafts(state: PlumtreeState, host: Host, values: Values, agent: number): void {
  const { capacity } = host.items;
  for (let slot = 0; slot < capacity; slot++) {
    const entry = state.missing.get(missingKey(host, agent, slot));
    if (!entry || entry.dueAt > host.now + ROUNDING_SECONDS) continue;
    const announcer = entry.announcers.shift();
    if (announcer === undefined) {
      state.missing.delete(missingKey(host, agent, slot));
      continue;
    }
    // If this Graft goes unanswered, the next announcer is asked after half the first wait.
    entry.dueAt = host.now + (values.graftDelays / 2) * host.expectedLatencySeconds * host.skew[agent];
    host.log?.followed(agent, RULES.missing);
    setEager(state, agent, announcer, true);
    state.grafts += 1;
    host.send(agent, announcer, GRAFT, slot, undefined, HEADER_BYTES);
  }
  scheduleGraft(state, host, agent);
}
