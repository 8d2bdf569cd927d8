// Builds and repairs the spanning tree, and forwards updates along it. An update is identified by its slot in
// `host.items`. Join and Request carry a set of updates, in their value or their payload
// (shared/updateSets.ts). The root floods a numbered Hello at intervals, and each agent joins the neighbour from
// which it first hears each one.

import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { hasSeen, HEADER_BYTES, markSeen } from '../../shared/seenSet.ts';
import {
  containsSlot,
  copyWords,
  isEmpty,
  readWord,
  sendSet,
  type SetPayload,
} from '../../shared/updateSets.ts';
import { RULES } from './explanation.ts';
import { encodeHello, HELLO, JOIN, LEAVE, REQUEST, UPDATE } from './messages.ts';
import type { Values } from './params.ts';
import { addChild, expireChildren, removeChild, type TreeState } from './state.ts';

export const HELLO_TIMER = 0;
export const ROOT_TIMEOUT_TIMER = 1;

/** After this many Hello intervals without a Hello, an agent accepts a root with a higher index. */
const STALE_ROOT_INTERVALS = 1.5;

/** The size of a message that lists updates without their contents, as a bit set of 4-byte words. */
const updateListBytes = ({ seen }: TreeState): number => HEADER_BYTES + 4 * seen.words;

/** Makes an agent a root, which sends its first Hello immediately. */
export function becomeRoot(state: TreeState, host: Host, agent: number): void {
  leaveParent(state, host, agent);
  state.root[agent] = agent;
  state.parent[agent] = NO_AGENT;
  host.cancel(agent, ROOT_TIMEOUT_TIMER);
  host.after(agent, HELLO_TIMER, 0);
}

function leaveParent({ parent }: TreeState, host: Host, agent: number): void {
  if (parent[agent] !== NO_AGENT) host.send(agent, parent[agent], LEAVE, 0, undefined, HEADER_BYTES);
}

/** Lower indexes time out first, so that one agent usually becomes the new root before the others try. */
export function resetRootTimeout(host: Host, values: Values, agent: number): void {
  const { patience: missedHelloLimit, helloSeconds } = values;
  host.after(agent, ROOT_TIMEOUT_TIMER, (missedHelloLimit + agent / host.n) * helloSeconds);
}

/** Starts the next Hello flood, if the agent is still a root. */
export function onHelloTimer(state: TreeState, host: Host, values: Values, agent: number): void {
  if (state.root[agent] !== agent) return;
  host.log?.followed(agent, RULES.hello);
  state.sequence[agent] += 1;
  state.lastHelloAt[agent] = host.now;
  expireChildren(state, agent);
  sendHello(state, host, agent, NO_AGENT);
  host.after(agent, HELLO_TIMER, values.helloSeconds);
}

/** Sends to all neighbours but `except`, which is NO_AGENT to skip none. */
function sendHello({ root, sequence }: TreeState, host: Host, agent: number, except: number): void {
  host.sendAround(agent, except, HELLO, encodeHello(root[agent], sequence[agent]), undefined, HEADER_BYTES);
}

/**
 * The sender of the first copy of a new Hello becomes the parent. The agent joins it and forwards the Hello.
 */
export function receiveHello(
  state: TreeState,
  host: Host,
  values: Values,
  agent: number,
  from: number,
  root: number,
  sequence: number,
): void {
  const isSameRoot = root === state.root[agent];
  const isAccepted = isSameRoot
    ? sequence > state.sequence[agent]
    : prefersRoot(state, host, values, agent, root);
  if (!isAccepted || root === agent) return;
  host.log?.followed(agent, RULES.adopt);
  if (state.parent[agent] !== from) {
    leaveParent(state, host, agent);
    removeChild(state, agent, from);
    state.parent[agent] = from;
    state.parentChanges += 1;
  }
  if (!isSameRoot) state.children[agent] = [];
  state.root[agent] = root;
  state.sequence[agent] = sequence;
  state.lastHelloAt[agent] = host.now;
  expireChildren(state, agent);
  sendSet(host, agent, from, JOIN, copyWords(state.seen, agent), updateListBytes(state));
  sendHello(state, host, agent, from);
  resetRootTimeout(host, values, agent);
}

/**
 * An agent switches to another root if its index is lower, or if the current root has stopped sending Hellos.
 */
function prefersRoot(state: TreeState, host: Host, values: Values, agent: number, root: number): boolean {
  const current = state.root[agent];
  if (current === NO_AGENT || root < current) return true;
  const isRootSilent = host.now > state.lastHelloAt[agent] + STALE_ROOT_INTERVALS * values.helloSeconds;
  return current !== agent && isRootSilent;
}

/** Registers a child, sends it the updates that it lacks, and requests those that only it has. */
export function receiveJoin(
  state: TreeState,
  host: Host,
  agent: number,
  child: number,
  value: number,
  childSet: SetPayload,
): void {
  // Accepting its own parent as a child would make a cycle.
  if (state.parent[agent] === child) return;
  host.log?.followed(agent, RULES.join);
  addChild(state, agent, child, state.sequence[agent]);
  const { words, bits } = state.seen;
  const onlyAtChild = new Int32Array(words);
  const onlyAtParent = new Int32Array(words);
  for (let w = 0; w < words; w++) {
    const local = bits[agent * words + w];
    onlyAtChild[w] = readWord(value, childSet, w) & ~local;
    onlyAtParent[w] = local & ~readWord(value, childSet, w);
  }
  if (!isEmpty(onlyAtParent)) sendUpdates(state, host, agent, child, onlyAtParent[0], onlyAtParent);
  if (!isEmpty(onlyAtChild)) sendSet(host, agent, child, REQUEST, onlyAtChild, updateListBytes(state));
}

/** Sends each update in a set that the sender has, in a message of its own. */
export function sendUpdates(
  state: TreeState,
  host: Host,
  from: number,
  to: number,
  value: number,
  set: SetPayload,
): void {
  for (let slot = 0; slot < host.items.capacity; slot++)
    if (containsSlot(value, set, slot) && hasSeen(state.seen, from, slot)) sendUpdate(host, from, to, slot);
}

const sendUpdate = (host: Host, from: number, to: number, slot: number): void =>
  host.send(from, to, UPDATE, slot, undefined, HEADER_BYTES + host.items.bytes[slot]);

/** Delivers a new update and forwards it on every tree edge except the one that it arrived on. */
export function deliver(state: TreeState, host: Host, agent: number, slot: number, from: number): void {
  if (hasSeen(state.seen, agent, slot)) return;
  host.log?.followed(agent, RULES.forward);
  markSeen(state.seen, agent, slot);
  host.learned(agent, slot, from);
  const parent = state.parent[agent];
  if (parent !== NO_AGENT && parent !== from) sendUpdate(host, agent, parent, slot);
  for (const { id } of state.children[agent]) if (id !== from) sendUpdate(host, agent, id, slot);
}
