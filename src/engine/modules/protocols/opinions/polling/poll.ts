// The poll that the voter model and majority dynamics share: an agent asks random neighbours for their
// opinions, and adopts the majority of the replies. An opinion is A (1) or B (0). An agent replies with its
// `published` opinion, which in synchronous rounds is the one that it held at the start of the round.

import type { SentMessage } from '../../../../contract/explanation.ts';
import type { Verdict } from '../../../../contract/frame.ts';
import { degree, neighbour } from '../../../../contract/graph.ts';
import { EQUIVOCATING, type Host, LYING } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { fields } from '../../shared/details.ts';
import {
  acceptPiggyback,
  bytesWithPiggyback,
  createPiggyback,
  piggybackHooks,
} from '../../shared/piggyback.ts';
import { clearAgent } from '../../shared/seenSet.ts';
import type { SetPayload } from '../../shared/updateSets.ts';
import { REPLY_RULE } from './explanation.ts';
import { observePoll } from './pollLog.ts';
import { A, adoptOpinion, B, clearPoll, opinionNames, type PollState } from './state.ts';

export const POLL = 0;
const OPINION = 1;
/** The index in `pollMessages` of the look of a reply for B. That of a reply for A follows it. */
const DRAWN_OPINIONS = 2;

export const pollMessages = [
  { id: 'ask', label: 'Poll', glyph: 'request', colour: 'grey' },
  { id: 'opinion', label: 'Opinion', glyph: 'vote' },
  // An opinion is drawn as one of these.
  { id: 'opinion-b', label: 'Reply B', glyph: 'vote', colour: 'ochre', showsValue: true },
  { id: 'opinion-a', label: 'Reply A', glyph: 'vote', colour: 'blue', showsValue: true },
] as const;

/** The poll id, on its own if no updates are piggybacked. */
type PollPayload = number | { readonly pollId: number; readonly piggyback: SetPayload };

const readPollId = (payload: PollPayload): number => (typeof payload === 'number' ? payload : payload.pollId);

/**
 * Polls `sampleSize` neighbours, drawn with replacement. With `includeSelf` the agent can also draw itself.
 */
export function startPoll(
  state: PollState,
  host: Host,
  agent: number,
  sampleSize: number,
  includeSelf: boolean,
): void {
  const neighbourCount = degree(host.graph, agent);
  const candidates = includeSelf ? neighbourCount + 1 : neighbourCount;
  if (candidates === 0) return;
  state.polls += 1;
  state.pollId[agent] = state.polls;
  state.pendingReplies[agent] = 0;
  state.sampleSize[agent] = sampleSize;
  state.repliesForA[agent] = 0;
  const observer = observePoll(state.pollLog, agent);
  observer?.started(state.opinion[agent]);
  for (let i = 0; i < sampleSize; i++) {
    const draw = host.chance.at(agent).below(candidates);
    if (draw === neighbourCount) {
      // The agent has drawn itself, and needs no message. A is 1 and B is 0, so a sum counts the replies for A.
      state.repliesForA[agent] += state.published[agent];
      observer?.sampled(agent, state.published[agent]);
      continue;
    }
    const peer = neighbour(host.graph, agent, draw);
    // Each agent has a row of `maxSampleSize` places, of which the first `pendingReplies` are in use.
    state.pendingPeers[agent * state.maxSampleSize + state.pendingReplies[agent]] = peer;
    state.pendingReplies[agent] += 1;
    send(state, host, agent, peer, POLL, 0, state.polls);
  }
  if (state.pendingReplies[agent] === 0) finishPoll(state, host, agent);
}

/** Replies to a poll, or counts a reply. Returns whether that completed the receiver's poll. */
export function receivePollMessage(
  state: PollState,
  host: Host,
  to: number,
  from: number,
  kind: number,
  value: number,
  rawPayload: unknown,
): boolean {
  const payload = rawPayload as PollPayload;
  const pollId = readPollId(payload);
  if (typeof payload !== 'number') acceptPiggyback(state.seen, host, to, from, payload.piggyback);
  if (kind === OPINION) {
    const isForCurrentPoll = state.pollId[to] === pollId;
    return isForCurrentPoll && countReply(state, host, to, from, value);
  }
  host.log?.followed(to, REPLY_RULE);
  send(state, host, to, from, OPINION, reportedOpinion(state, host, to, from), pollId);
  return false;
}

/**
 * A lying agent reports the opposite opinion. An equivocating one reports A to even agents and B to odd ones.
 */
function reportedOpinion({ published }: PollState, { byzantine }: Host, agent: number, to: number): number {
  if (byzantine[agent] === LYING) return 1 - published[agent];
  if (byzantine[agent] === EQUIVOCATING) return to % 2 === 0 ? A : B;
  return published[agent];
}

/** Removes one entry for `peer` from the agent's pending peers. Returns false if there is none. */
function removePendingPeer(state: PollState, agent: number, peer: number): boolean {
  const { pendingPeers } = state;
  const first = agent * state.maxSampleSize;
  const last = first + state.pendingReplies[agent] - 1;
  let index = first;
  while (index <= last && pendingPeers[index] !== peer) index += 1;
  if (index > last) return false;
  pendingPeers[index] = pendingPeers[last];
  state.pendingReplies[agent] -= 1;
  return true;
}

/**
 * A peer counts as often as it was drawn, however many copies of its reply arrive. Returns whether this reply
 * completed the poll.
 */
function countReply(state: PollState, host: Host, agent: number, peer: number, opinion: number): boolean {
  if (!removePendingPeer(state, agent, peer)) return false;
  state.repliesForA[agent] += opinion;
  observePoll(state.pollLog, agent)?.sampled(peer, opinion);
  if (state.pendingReplies[agent] > 0) return false;
  finishPoll(state, host, agent);
  return true;
}

/** Adopts the majority of the replies that have arrived. In a tie, the agent keeps its opinion. */
export function finishPoll(state: PollState, host: Host, agent: number): void {
  const replies = state.sampleSize[agent] - state.pendingReplies[agent];
  const leadOfA = 2 * state.repliesForA[agent] - replies;
  clearPoll(state, agent);
  if (leadOfA !== 0) adoptOpinion(state, host, agent, leadOfA > 0 ? A : B);
  observePoll(state.pollLog, agent)?.finished(state.opinion[agent]);
}

function send(
  state: PollState,
  host: Host,
  from: number,
  to: number,
  kind: number,
  value: number,
  pollId: number,
): void {
  const piggyback = createPiggyback(state.seen, from);
  const payload: PollPayload = piggyback === undefined ? pollId : Object.freeze({ pollId, piggyback });
  host.send(from, to, kind, value, payload, bytesWithPiggyback(host, piggyback, 1));
}

/** An agent that has lost its disk returns to its initial opinion. */
export function wipeAgent(state: PollState, host: Host, agent: number): void {
  adoptOpinion(state, host, agent, state.initial[agent]);
  clearAgent(state.seen, host, agent);
}

/** The hooks common to the voter model and majority dynamics. */
export const pollHooks = {
  ...piggybackHooks,

  drawnKind: ({ kind, value }: SentMessage): number => (kind === OPINION ? DRAWN_OPINIONS + value : kind),

  crash: (state: PollState, _host: Host, _values: unknown, agent: number): void => clearPoll(state, agent),

  inspect: ({ initial, pendingReplies }: PollState, _host: Host, _values: unknown, agent: number): Detail[] =>
    fields({ 'Initial opinion': opinionNames[initial[agent]], 'Replies pending': pendingReplies[agent] }),

  describeMessage: (kind: number, opinion: number, payload: unknown): Detail[] =>
    fields({
      Poll: readPollId(payload as PollPayload),
      Opinion: kind === POLL ? undefined : opinionNames[opinion],
    }),

  verdict({ opinion, initial }: PollState, { alive, n }: Host): Omit<Verdict, 'time'> | null {
    const firstRunning = alive.indexOf(1);
    if (firstRunning < 0) return null;
    const winner = opinion[firstRunning];
    if (opinion.some((value, agent) => alive[agent] === 1 && value !== winner)) return null;
    const initialSupport = initial.filter((value) => value === winner).length;
    return {
      state: 'agreed',
      text: `Consensus on ${opinionNames[winner]}, ${describeSupport(initialSupport, n)}.`,
    };
  },
};

function describeSupport(initialSupport: number, n: number): string {
  if (2 * initialSupport === n) return 'after an initial tie';
  return 2 * initialSupport > n ? 'the initial majority' : 'the initial minority';
}
