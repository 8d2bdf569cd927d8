import type { Host } from '../../../../contract/host.ts';
import { randomNeighbour } from '../../shared/gossipTiming.ts';
import { hasSeen, HEADER_BYTES, isCurrent } from '../../shared/seenSet.ts';
import { RULES } from './explanation.ts';
import {
  ACCEPT,
  CONNECT,
  PULL_FEEDBACK,
  PULL_REPLY,
  PULL_REQUEST,
  PUSH,
  PUSH_FEEDBACK,
  REJECT,
} from './messages.ts';
import type { Values } from './params.ts';
import {
  countUnnecessaryContact,
  countUsefulContact,
  forEachHotRumour,
  hasHotRumour,
  infect,
  isHot,
  isNewThisRound,
  type RumourState,
  slotMask,
  wordIndex,
} from './state.ts';

const hasConnectionLimit = (values: Values): boolean =>
  values.connectionLimit > 0 && values.timing === 'rounds';

/** Whether feedback refers to what the receiver had at the start of the round, instead of at arrival. */
const usesRoundStart = (values: Values): boolean => values.judged === 'round' && values.timing === 'rounds';

/** Contacts `fanout` random neighbours, drawn with replacement. */
export function contactPeers(state: RumourState, host: Host, values: Values, agent: number): void {
  if (values.mode === 'push' && !hasHotRumour(state, agent)) return;
  if (host.log && values.mode !== 'pull' && hasHotRumour(state, agent)) host.log.followed(agent, RULES.push);
  if (values.mode !== 'push') host.log?.followed(agent, RULES.pull);
  for (let i = 0; i < values.fanout; i++) {
    const peer = randomNeighbour(host, agent);
    if (peer < 0) return;
    if (values.contactLoss > 0 && host.chance.at(agent).flip(values.contactLoss)) state.failedContacts += 1;
    else if (hasConnectionLimit(values))
      host.send(agent, peer, CONNECT, values.hunts, undefined, HEADER_BYTES);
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
  const wasNeeded = !isDuplicate || (usesRoundStart(values) && isNewThisRound(state, to, slot));
  if (isDuplicate) host.redundant();
  else infect(state, host, to, slot, from);
  if (values.response === 'blind') return;
  host.log?.followed(to, RULES.feedback);
  const feedback = slot * 2 + (wasNeeded ? 1 : 0);
  host.send(to, from, kind === PUSH ? PUSH_FEEDBACK : PULL_FEEDBACK, feedback, undefined, HEADER_BYTES);
}

/** Updates the sender's counter. Feedback on pull replies can be deferred to `endRound`. */
export function receiveFeedback(
  state: RumourState,
  host: Host,
  values: Values,
  agent: number,
  kind: number,
  feedback: number,
): void {
  const slot = feedback >> 1;
  const wasNeeded = (feedback & 1) === 1;
  if (!isCurrent(host, slot) || !isHot(state, agent, slot)) return;
  if (kind === PULL_FEEDBACK && usesRoundStart(values))
    (wasNeeded ? state.pullNeeded : state.pullUnneeded)[wordIndex(state, agent, slot)] |= slotMask(slot);
  else if (wasNeeded) countUsefulContact(state, host, values, agent, slot);
  else countUnnecessaryContact(state, host, values, agent, slot);
}

/**
 * Applies the deferred pull feedback and clears the per-round state. All of an agent's replies with one
 * rumour count as a single contact, which is useful if any recipient needed it (Demers et al. 1987, table 3).
 */
export function endRound(state: RumourState, host: Host, values: Values): void {
  for (let agent = 0; agent < host.n; agent++) {
    const first = agent * state.seen.words;
    for (let i = first; i < first + state.seen.words; i++) {
      const needed = state.pullNeeded[i];
      const unneeded = state.pullUnneeded[i] & ~needed;
      if ((needed | unneeded) === 0) continue;
      for (let bit = 0; bit < 32; bit++) {
        const slot = ((i - first) << 5) + bit;
        if ((needed >> bit) & 1) countUsefulContact(state, host, values, agent, slot);
        else if ((unneeded >> bit) & 1) countUnnecessaryContact(state, host, values, agent, slot);
      }
      state.pullNeeded[i] = 0;
      state.pullUnneeded[i] = 0;
    }
  }
  state.newThisRound.fill(0);
  state.connections.fill(0);
}
