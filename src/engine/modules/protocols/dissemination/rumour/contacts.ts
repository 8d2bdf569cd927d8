// How rumours travel. In a contact, an agent pushes its hot rumours (those that it still spreads), pulls the
// peer's, or both. Under a connection limit, the peer must first accept a Connect message. The receiver of a
// rumour answers with feedback, from which stopping.ts decides when the sender stops.
//
// A rumour is identified by its slot in `host.items`. Slots are reused, so `isCurrent` drops a message about an
// earlier occupant.

import type { Host } from '../../../../contract/host.ts';
import { randomNeighbour } from '../../shared/gossipTiming.ts';
import { hasSeen, HEADER_BYTES, isCurrent } from '../../shared/seenSet.ts';
import { RULES } from './explanation.ts';
import {
  ACCEPT,
  CONNECT,
  encodeFeedback,
  PULL_FEEDBACK,
  PULL_REPLY,
  PULL_REQUEST,
  PUSH,
  PUSH_FEEDBACK,
  REJECT,
} from './messages.ts';
import type { Values } from './params.ts';
import { forEachHotRumour, hasHotRumour, infect, isNewThisRound, type RumourState } from './state.ts';
import { countUnnecessaryContact, judgesByRoundStart } from './stopping.ts';

/** Contacts `fanout` random neighbours, drawn with replacement. */
export function contactPeers(state: RumourState, host: Host, values: Values, agent: number): void {
  if (values.mode === 'push' && !hasHotRumour(state, agent)) return;
  if (host.log) {
    if (values.mode !== 'pull' && hasHotRumour(state, agent)) host.log.followed(agent, RULES.push);
    if (values.mode !== 'push') host.log.followed(agent, RULES.pull);
  }
  const { hunts: retries } = values;
  const needsConnection = values.connectionLimit > 0 && values.timing === 'rounds';
  for (let i = 0; i < values.fanout; i++) {
    const peer = randomNeighbour(host, agent);
    if (peer < 0) return;
    const hasFailed = values.contactLoss > 0 && host.chance.at(agent).flip(values.contactLoss);
    if (hasFailed) state.failedContacts += 1;
    else if (needsConnection) host.send(agent, peer, CONNECT, retries, undefined, HEADER_BYTES);
    else exchangeRumours(state, host, values, agent, peer);
  }
}

/** Accepts a connection unless the agent has reached its limit for this round. */
export function receiveConnect(
  state: RumourState,
  host: Host,
  values: Values,
  to: number,
  from: number,
  retriesLeft: number,
): void {
  if (state.connections[to] < values.connectionLimit) {
    state.connections[to] += 1;
    host.send(to, from, ACCEPT, 0, undefined, HEADER_BYTES);
  } else host.send(to, from, REJECT, retriesLeft, undefined, HEADER_BYTES);
}

/** A rejected agent tries another neighbour, up to the hunt limit. The paper calls this hunting. */
export function receiveReject(state: RumourState, host: Host, agent: number, retriesLeft: number): void {
  state.rejectedConnections += 1;
  if (retriesLeft > 0)
    host.send(agent, randomNeighbour(host, agent), CONNECT, retriesLeft - 1, undefined, HEADER_BYTES);
}

/** Pushes the agent's hot rumours to a peer, requests the peer's, or both. */
export function exchangeRumours(
  state: RumourState,
  host: Host,
  values: Values,
  agent: number,
  peer: number,
): void {
  if (values.mode !== 'pull')
    forEachHotRumour(state, agent, (slot) => sendRumour(state, host, values, agent, peer, slot, PUSH));
  if (values.mode !== 'push') host.send(agent, peer, PULL_REQUEST, 0, undefined, HEADER_BYTES);
}

/** Replies with the hot rumours, except those received in this round. */
export function receivePullRequest(
  state: RumourState,
  host: Host,
  values: Values,
  to: number,
  from: number,
): void {
  const isSynchronous = values.timing === 'rounds';
  forEachHotRumour(state, to, (slot) => {
    if (isSynchronous && isNewThisRound(state, to, slot)) return;
    sendRumour(state, host, values, to, from, slot, PULL_REPLY);
  });
}

function sendRumour(
  state: RumourState,
  host: Host,
  values: Values,
  from: number,
  to: number,
  slot: number,
  kind: number,
): void {
  state.rumoursSent += 1;
  state.lastSentAt[slot] = host.now;
  host.send(from, to, kind, slot, undefined, HEADER_BYTES + host.items.bytes[slot]);
  // In the blind variant no feedback will come, so every contact counts towards stopping.
  if (values.response === 'blind') countUnnecessaryContact(state, host, values, from, slot);
}

/**
 * Infects a susceptible receiver and, in the feedback variant, tells the sender whether the rumour was
 * needed.
 */
export function receiveRumour(
  state: RumourState,
  host: Host,
  values: Values,
  to: number,
  from: number,
  kind: number,
  slot: number,
): void {
  if (!isCurrent(host, slot)) return;
  const isDuplicate = hasSeen(state.seen, to, slot);
  // If copies are judged by the start of the round, all that arrive in the first round count as needed.
  const wasMissingAtRoundStart = judgesByRoundStart(values) && isNewThisRound(state, to, slot);
  const wasNeeded = !isDuplicate || wasMissingAtRoundStart;
  if (isDuplicate) host.redundant();
  else infect(state, host, to, slot, from);
  if (values.response === 'blind') return;
  host.log?.followed(to, RULES.feedback);
  const feedbackKind = kind === PUSH ? PUSH_FEEDBACK : PULL_FEEDBACK;
  host.send(to, from, feedbackKind, encodeFeedback(slot, wasNeeded), undefined, HEADER_BYTES);
}
