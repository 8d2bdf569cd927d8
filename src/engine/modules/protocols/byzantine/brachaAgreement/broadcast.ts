// Reliable broadcast (Bracha 1987, Figure 1), by which every agent sends its vote in every step. The sender
// of a vote is its origin. The others relay it in echo and ready messages, so that all deliver the same vote
// or none. A `message` is a number that holds the step, the origin and the vote (see `packMessage`). A vote is
// 0 or 1, plus DECIDE_FLAG (2) if its sender is ready to decide, so there are four. At most t agents are faulty.

import { EQUIVOCATING, HONEST, LYING } from '../../../../contract/host.ts';
import { fixedSplit, isMalicious } from '../shared/adversary.ts';
import { addAgent, createAgentSet, hasAgent } from '../shared/agentSet.ts';
import {
  bitOf,
  type Bracha,
  broadcastId,
  type BroadcastInstance,
  DECIDE_FLAG,
  DECIDE_STEP,
  ECHO,
  INITIAL,
  packMessage,
  READY,
  RESEND_REQUEST,
  STEPS_PER_ROUND,
  unpackMessage,
  type VoteCounts,
} from './state.ts';

const MESSAGE_BYTES = 16;
/** The probability that a Byzantine agent equivocates about the vote of an honest origin. */
const EQUIVOCATION_PROBABILITY = 0.2;
/** A resend request is answered with the messages of this many rounds. */
const RESENT_ROUNDS = 2;

/**
 * Starts a broadcast. An equivocating agent sends 0 to one half and 1 to the other, and a lying one inverts
 * its vote.
 */
export function broadcast(bracha: Bracha, agent: number, stepIndex: number, vote: number): void {
  const { host, n } = bracha;
  const id = broadcastId(n, stepIndex, agent);
  if (host.byzantine[agent] === EQUIVOCATING) {
    const side = fixedSplit(host);
    const flag = stepIndex % STEPS_PER_ROUND === DECIDE_STEP ? DECIDE_FLAG : 0;
    sendToAll(bracha, agent, INITIAL, packMessage(id, vote), (to) => packMessage(id, flag + side[to]));
    return;
  }
  const sentVote = host.byzantine[agent] === LYING ? withBit(vote, 1 - bitOf(vote)) : vote;
  sendToAll(bracha, agent, INITIAL, packMessage(id, sentVote));
}

/** Replaces the 0 or 1 of a vote, and keeps its flag. */
const withBit = (vote: number, bit: number): number => vote - bitOf(vote) + bit;

/** Handles an initial, echo or ready message. Returns the vote if this delivers it, and otherwise -1. */
export function handleBroadcastMessage(
  bracha: Bracha,
  agent: number,
  from: number,
  kind: number,
  message: number,
): number {
  const { n, t } = bracha;
  const { id, origin, vote } = unpackMessage(n, message);
  const instance = getInstance(bracha, agent, id);
  if (kind === ECHO) countOnce(instance.echoes, instance.echoCounts, from, vote);
  else if (kind === READY) countOnce(instance.readies, instance.readyCounts, from, vote);

  const isFromOrigin = kind === INITIAL && from === origin;
  if (!instance.echoed && (isFromOrigin || isConfirmed(bracha, instance, vote))) {
    instance.echoed = true;
    relayVote(bracha, agent, ECHO, message);
    countOnce(instance.echoes, instance.echoCounts, agent, vote);
  }
  if (!instance.readied && isConfirmed(bracha, instance, vote)) {
    instance.readied = true;
    relayVote(bracha, agent, READY, message);
    countOnce(instance.readies, instance.readyCounts, agent, vote);
  }
  // Of 2t + 1 readies, t + 1 are honest. Those make every other honest agent send its own, so all will deliver.
  if (instance.delivered || instance.readyCounts[vote] <= 2 * t) return -1;
  instance.delivered = true;
  return vote;
}

/** Whether the vote has more than (n + t)/2 echoes, or more than t readies, of which one must be honest. */
const isConfirmed = (
  { n, t }: Bracha,
  { echoCounts, readyCounts }: BroadcastInstance,
  vote: number,
): boolean => 2 * echoCounts[vote] > n + t || readyCounts[vote] > t;

/** Only the first echo and the first ready of each sender count. */
function countOnce(senders: Uint32Array, counts: VoteCounts, sender: number, vote: number): void {
  if (hasAgent(senders, sender)) return;
  addAgent(senders, sender);
  counts[vote] += 1;
}

function getInstance({ state, n }: Bracha, agent: number, id: number): BroadcastInstance {
  const { instances } = state.agents[agent];
  let instance = instances.get(id);
  if (instance === undefined) {
    instance = {
      echoed: false,
      readied: false,
      delivered: false,
      echoes: createAgentSet(n),
      readies: createAgentSet(n),
      echoCounts: [0, 0, 0, 0],
      readyCounts: [0, 0, 0, 0],
    };
    instances.set(id, instance);
  }
  return instance;
}

/**
 * Sends an echo or a ready. A Byzantine agent sends opposite votes to the two halves: always if the origin is
 * Byzantine too, and sometimes otherwise. It then follows an echo with a ready at once.
 */
function relayVote(bracha: Bracha, agent: number, kind: number, message: number): void {
  const { host, n } = bracha;
  const { id, origin, vote } = unpackMessage(n, message);
  const equivocates =
    isMalicious(host, agent) &&
    (host.byzantine[origin] !== HONEST || host.chance.at(agent).flip(EQUIVOCATION_PROBABILITY));
  if (!equivocates) {
    sendToAll(bracha, agent, kind, message);
    return;
  }
  const side = fixedSplit(host);
  const falsify = (to: number): number => packMessage(id, withBit(vote, side[to]));
  sendToAll(bracha, agent, kind, message, falsify);
  if (kind === ECHO) sendToAll(bracha, agent, READY, message, falsify);
}

/** Sends a message and keeps it for retransmission. `falsify` gives what each receiver gets in its place. */
function sendToAll(
  { state, host, n }: Bracha,
  agent: number,
  kind: number,
  message: number,
  falsify?: (to: number) => number,
): void {
  const { sentByRound } = state.agents[agent];
  const round = Math.floor(unpackMessage(n, message).stepIndex / STEPS_PER_ROUND);
  sentByRound[round] ??= [];
  // Snapshots share frozen objects instead of copying them.
  sentByRound[round].push(Object.freeze({ kind, message }));
  state.sent += n - 1;
  for (let to = 0; to < n; to++)
    if (to !== agent) host.route(agent, to, kind, falsify ? falsify(to) : message, undefined, MESSAGE_BYTES);
}

/**
 * Resends this agent's messages from a zero-based round on. Initial messages go to everyone, because agents
 * that have moved on without them may still need to echo them for the requester.
 */
export function handleResendRequest(
  { state, host, n }: Bracha,
  agent: number,
  requester: number,
  round: number,
): void {
  const sent = state.agents[agent].sentByRound
    .slice(round, round + RESENT_ROUNDS)
    .flatMap((messages) => messages ?? []);
  for (const { kind, message } of sent)
    for (let to = 0; to < n; to++) {
      const isRecipient = to === requester || kind === INITIAL;
      if (to === agent || !isRecipient) continue;
      state.sent += 1;
      host.route(agent, to, kind, message, undefined, MESSAGE_BYTES);
    }
}

/** Asks all other agents to resend their messages, starting at a zero-based round. */
export function requestResend({ state, host, n }: Bracha, agent: number, round: number): void {
  state.sent += n - 1;
  for (let to = 0; to < n; to++)
    if (to !== agent) host.route(agent, to, RESEND_REQUEST, round, undefined, MESSAGE_BYTES);
}
