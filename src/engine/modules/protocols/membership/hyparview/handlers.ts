// How HyParView maintains each agent's two views: joining, replacing failed neighbours and shuffling. The
// active view lists the agent's neighbours, and the passive view its spare addresses. Section numbers refer
// to the paper. `values.active` is the capacity of the active view. `activeWalk` is the length of a random walk (the
// paper's ARWL), and `passiveWalk` the number of hops left at which it fills a passive view (PRWL).

import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { RULES } from './explanation.ts';
import {
  ACCEPT,
  DISCONNECT,
  FORWARD_JOIN,
  HIGH_PRIORITY,
  JOIN,
  KEEP_ALIVE,
  LOW_PRIORITY,
  MESSAGE_BYTES,
  NEIGHBOUR,
  REJECT,
  SHUFFLE,
  SHUFFLE_REPLY,
  type ShufflePayload,
} from './messages.ts';
import type { Values } from './params.ts';
import { addActive, addPassive, dropActive, dropPassive, pickRandom, sampleMembers } from './views.ts';
import { type HyParViewState, KEEP_ALIVE_TIMER, REPLY_TIMER, SHUFFLE_TIMER } from './state.ts';

const MEMBER_BYTES = 8;

/** Joins through a contact, which is NO_AGENT for the first agent, and starts the periodic timers. */
export function join(
  state: HyParViewState,
  host: Host,
  values: Values,
  agent: number,
  contact: number,
): void {
  const isFirstJoin = state.joined[agent] === 0;
  state.joined[agent] = 1;
  state.counts.joins += 1;
  if (contact !== NO_AGENT) host.route(agent, contact, JOIN, 0, undefined, MESSAGE_BYTES);
  if (!isFirstJoin) return;
  host.after(agent, KEEP_ALIVE_TIMER, values.periodSeconds);
  host.after(agent, SHUFFLE_TIMER, values.shuffleSeconds * host.chance.at(agent).uniform());
}

/** Section 4.2: the contact adds the new agent and starts a random walk from each other neighbour. */
export function receiveJoin(
  state: HyParViewState,
  host: Host,
  values: Values,
  to: number,
  newcomer: number,
): void {
  host.log?.followed(to, RULES.join);
  addActive(state, host, values, to, newcomer);
  host.route(to, newcomer, ACCEPT, 0, undefined, MESSAGE_BYTES);
  for (const member of state.active[to])
    if (member !== newcomer) host.route(to, member, FORWARD_JOIN, newcomer, values.activeWalk, MESSAGE_BYTES);
}

/**
 * The agent at which the walk ends adds the newcomer to its active view; one on the way adds it to its
 * passive view.
 */
export function receiveForwardJoin(
  state: HyParViewState,
  host: Host,
  values: Values,
  to: number,
  from: number,
  newcomer: number,
  hopsLeft: number,
): void {
  if (newcomer === to) return;
  const others = state.active[to].filter((member) => member !== from && member !== newcomer);
  if (hopsLeft <= 0 || others.length === 0) {
    if (state.active[to].includes(newcomer)) return;
    host.log?.followed(to, RULES.walkEnds);
    addActive(state, host, values, to, newcomer);
    host.route(to, newcomer, NEIGHBOUR, HIGH_PRIORITY, undefined, MESSAGE_BYTES);
    return;
  }
  if (hopsLeft === values.passiveWalk) addPassive(state, host, values, to, newcomer);
  host.route(to, pickRandom(host, to, others), FORWARD_JOIN, newcomer, hopsLeft - 1, MESSAGE_BYTES);
}

/** Section 4.3: a high-priority request is always accepted, a low-priority one only if there is space. */
export function receiveNeighbour(
  state: HyParViewState,
  host: Host,
  values: Values,
  to: number,
  from: number,
  priority: number,
): void {
  const isAccepted =
    priority === HIGH_PRIORITY || state.active[to].length < values.active || state.active[to].includes(from);
  if (isAccepted) addActive(state, host, values, to, from);
  host.route(to, from, isAccepted ? ACCEPT : REJECT, 0, undefined, MESSAGE_BYTES);
}

/** Handles Accept or Reject. `pendingPeer` is the member that the agent has asked to be its neighbour. */
export function receiveReply(
  state: HyParViewState,
  host: Host,
  values: Values,
  to: number,
  from: number,
  accepted: boolean,
): void {
  if (state.pendingPeer[to] === from) {
    state.pendingPeer[to] = NO_AGENT;
    host.cancel(to, REPLY_TIMER);
  }
  if (accepted) addActive(state, host, values, to, from);
  else state.counts.rejected += 1;
}

export function receiveDisconnect(
  state: HyParViewState,
  host: Host,
  values: Values,
  to: number,
  from: number,
): void {
  if (dropActive(state, to, from)) addPassive(state, host, values, to, from);
  refillActiveView(state, host, values, to);
}

/** Sends keep-alives, and replaces neighbours that have timed out. */
export function sendKeepAlives(state: HyParViewState, host: Host, values: Values, agent: number): void {
  host.after(agent, KEEP_ALIVE_TIMER, values.periodSeconds);
  // Both lists are copied, because `dropActive` removes entries from them.
  const lastMessageAt = state.lastMessageAt[agent].slice();
  state.active[agent].slice().forEach((member, k) => {
    if (host.now - lastMessageAt[k] <= values.timeoutSeconds * host.skew[agent]) {
      host.route(agent, member, KEEP_ALIVE, 0, undefined, MESSAGE_BYTES);
      return;
    }
    host.log?.followed(agent, RULES.drop);
    dropActive(state, agent, member);
    state.counts.failures += 1;
    host.note(
      'neighbour failed',
      `Agent ${agent} dropped agent ${member} after a timeout.`,
      agent,
      host.alive[member] ? 'bad' : 'neutral',
    );
  });
  refillActiveView(state, host, values, agent);
}

/** Asks a random member of the passive view to fill a gap in the active one. */
export function refillActiveView(state: HyParViewState, host: Host, values: Values, agent: number): void {
  const isAwaitingReply = state.pendingPeer[agent] !== NO_AGENT;
  const isFull = state.active[agent].length >= values.active;
  if (state.joined[agent] === 0 || isAwaitingReply || isFull) return;
  const candidate = pickRandom(host, agent, state.passive[agent]);
  if (candidate === NO_AGENT) {
    // With both views empty, the agent has to join again.
    if (state.active[agent].length === 0 && host.n > 1) {
      // Draws a random agent other than this one.
      const draw = host.chance.at(agent).below(host.n - 1);
      join(state, host, values, agent, draw < agent ? draw : draw + 1);
    }
    return;
  }
  host.log?.followed(agent, RULES.refill);
  state.pendingPeer[agent] = candidate;
  state.counts.repairs += 1;
  const priority = state.active[agent].length === 0 ? HIGH_PRIORITY : LOW_PRIORITY;
  host.route(agent, candidate, NEIGHBOUR, priority, undefined, MESSAGE_BYTES);
  host.after(agent, REPLY_TIMER, values.timeoutSeconds);
}

/** Treats the silent candidate as failed and asks another. */
export function handleReplyTimeout(state: HyParViewState, host: Host, values: Values, agent: number): void {
  dropPassive(state, agent, state.pendingPeer[agent]);
  state.pendingPeer[agent] = NO_AGENT;
  refillActiveView(state, host, values, agent);
}

/** Section 4.4: sends a sample of both views on a random walk; the last agent replies with its own. */
export function shuffle(state: HyParViewState, host: Host, values: Values, agent: number): void {
  host.after(agent, SHUFFLE_TIMER, values.shuffleSeconds);
  const peer = pickRandom(host, agent, state.active[agent]);
  if (peer === NO_AGENT) return;
  const otherNeighbours = state.active[agent].filter((member) => member !== peer);
  const activeSample = sampleMembers(host, agent, otherNeighbours, values.shuffledActive);
  const passiveSample = sampleMembers(host, agent, state.passive[agent], values.shuffledPassive);
  const members = [agent, ...activeSample, ...passiveSample];
  host.log?.followed(agent, RULES.shuffle);
  state.offered[agent] = members;
  state.counts.shuffles += 1;
  sendShuffle(host, agent, peer, SHUFFLE, { origin: agent, hopsLeft: values.activeWalk, members });
}

export function receiveShuffle(
  state: HyParViewState,
  host: Host,
  values: Values,
  to: number,
  from: number,
  payload: ShufflePayload,
): void {
  const { origin, hopsLeft, members } = payload;
  const others = state.active[to].filter((member) => member !== from && member !== origin);
  if (hopsLeft > 1 && others.length > 0) {
    sendShuffle(host, to, pickRandom(host, to, others), SHUFFLE, { origin, hopsLeft: hopsLeft - 1, members });
    return;
  }
  if (origin === to) return;
  const reply = sampleMembers(host, to, state.passive[to], members.length);
  sendShuffle(host, to, origin, SHUFFLE_REPLY, { origin, hopsLeft: 0, members: reply });
  // In a full view, the new members first replace those just sent away. The origin does the same with `offered`.
  for (const member of members) addPassive(state, host, values, to, member, reply);
}

export function receiveShuffleReply(
  state: HyParViewState,
  host: Host,
  values: Values,
  to: number,
  { members }: ShufflePayload,
): void {
  for (const member of members) addPassive(state, host, values, to, member, state.offered[to]);
  state.offered[to] = [];
}

function sendShuffle(host: Host, from: number, to: number, kind: number, payload: ShufflePayload): void {
  const bytes = MESSAGE_BYTES + MEMBER_BYTES * payload.members.length;
  host.route(
    from,
    to,
    kind,
    0,
    Object.freeze({ ...payload, members: Object.freeze(payload.members.slice()) }),
    bytes,
  );
}

/** Answers a keep-alive from a non-neighbour with Disconnect, which restores symmetry. */
export function receiveKeepAlive(state: HyParViewState, host: Host, to: number, from: number): void {
  if (!state.active[to].includes(from)) host.route(to, from, DISCONNECT, 0, undefined, MESSAGE_BYTES);
}
