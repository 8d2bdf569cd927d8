// Reliable broadcast (Bracha 1987, Figure 1), with one instance per agent and step.

import { EQUIVOCATING, HONEST, LYING } from '../../../../contract/host.ts';
import { fixedSplit } from '../shared/adversary.ts';
import { addAgent, createAgentSet, hasAgent } from '../shared/agentSet.ts';
import {
  type Bracha,
  broadcastId,
  type BroadcastInstance,
  DECIDE_FLAG,
  ECHO,
  INITIAL,
  packMessage,
  READY,
  RESEND_REQUEST,
  STEPS_PER_ROUND,
  unpackMessage,
} from './state.ts';

const MESSAGE_BYTES = 16;

/** 2⁴⁰: packs a kind and a message value into one number. */
const KIND_MULTIPLIER = 1_099_511_627_776;

/**
 * Starts a broadcast. An equivocating agent sends 0 to one half and 1 to the other, and a lying agent inverts
 * its vote.
 */
export function broadcast(bracha: Bracha, agent: number, stepIndex: number, value: number): void {
  const { host, n } = bracha;
  const id = broadcastId(n, stepIndex, agent);
  if (host.byzantine[agent] === EQUIVOCATING) {
    const side = fixedSplit(host);
    const flag = stepIndex % STEPS_PER_ROUND === 2 ? DECIDE_FLAG : 0;
    sendToAll(bracha, agent, INITIAL, (to) => packMessage(id, flag + side[to]), packMessage(id, value));
    return;
  }
  const sentMessage = packMessage(id, host.byzantine[agent] === LYING ? value ^ 1 : value);
  sendToAll(bracha, agent, INITIAL, () => sentMessage, sentMessage);
}

/** `recorded` is the version that is kept for retransmission. */
function sendToAll(
  { state, host, n }: Bracha,
  agent: number,
  kind: number,
  messageFor: (to: number) => number,
  recorded: number,
): void {
  const round = Math.floor(unpackMessage(n, recorded).stepIndex / STEPS_PER_ROUND);
  let sent = state.agents[agent].sentByRound[round];
  if (sent === undefined) {
    sent = [];
    state.agents[agent].sentByRound[round] = sent;
  }
  sent.push(kind * KIND_MULTIPLIER + recorded);
  state.sent += n - 1;
  for (let to = 0; to < n; to++)
    if (to !== agent) host.route(agent, to, kind, messageFor(to), undefined, MESSAGE_BYTES);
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
 * Handles an initial, echo or ready message. An agent echoes after the initial message, more than (n + t)/2
 * echoes or t + 1 readies. It sends ready after either of the last two, and delivers after 2t + 1 readies.
 * Returns the delivered vote, or -1.
 */
export function handleBroadcastMessage(
  bracha: Bracha,
  agent: number,
  from: number,
  kind: number,
  message: number,
): number {
  const { n, t } = bracha;
  const { id, origin, vote: value } = unpackMessage(n, message);
  const instance = getInstance(bracha, agent, id);
  if (kind === ECHO && !hasAgent(instance.echoes, from)) {
    addAgent(instance.echoes, from);
    instance.echoCounts[value] += 1;
  } else if (kind === READY && !hasAgent(instance.readies, from)) {
    addAgent(instance.readies, from);
    instance.readyCounts[value] += 1;
  }
  const hasEchoQuorum = 2 * instance.echoCounts[value] > n + t;
  const isInitial = kind === INITIAL && from === origin;
  if (!instance.echoed && (isInitial || hasEchoQuorum || instance.readyCounts[value] > t)) {
    instance.echoed = true;
    sendVote(bracha, agent, ECHO, message);
    countOwnVote(instance.echoes, instance.echoCounts, agent, value);
  }
  const mayBeReady = 2 * instance.echoCounts[value] > n + t || instance.readyCounts[value] > t;
  if (!instance.readied && mayBeReady) {
    instance.readied = true;
    sendVote(bracha, agent, READY, message);
    countOwnVote(instance.readies, instance.readyCounts, agent, value);
  }
  if (instance.delivered || instance.readyCounts[value] <= 2 * t) return -1;
  instance.delivered = true;
  return value;
}

function countOwnVote(set: Uint32Array, counts: number[], agent: number, value: number): void {
  if (hasAgent(set, agent)) return;
  addAgent(set, agent);
  counts[value] += 1;
}

/**
 * Sends an echo or a ready. A Byzantine agent sends opposite votes to the two halves: always if the origin is
 * Byzantine too, and sometimes otherwise.
 */
function sendVote(bracha: Bracha, agent: number, kind: number, message: number): void {
  const { host, n } = bracha;
  const behaviour = host.byzantine[agent];
  const isOriginByzantine = host.byzantine[unpackMessage(n, message).origin] !== HONEST;
  if (
    (behaviour === EQUIVOCATING || behaviour === LYING) &&
    (isOriginByzantine || host.chance.at(agent).flip(0.2))
  ) {
    const side = fixedSplit(host);
    const withoutBit = message - (message & 1);
    for (const sentKind of kind === ECHO ? [ECHO, READY] : [kind])
      sendToAll(bracha, agent, sentKind, (to) => withoutBit + side[to], message);
    return;
  }
  sendToAll(bracha, agent, kind, () => message, message);
}

/**
 * Resends this agent's messages of two rounds. Initial messages go to everyone, because agents that have
 * moved on without them may still need to echo them for the requester.
 */
export function handleResendRequest(
  { state, host, n }: Bracha,
  agent: number,
  to: number,
  round: number,
): void {
  const { sentByRound } = state.agents[agent];
  for (let r = round; r < Math.min(sentByRound.length, round + 2); r++)
    for (const packed of sentByRound[r] ?? []) {
      const kind = Math.floor(packed / KIND_MULTIPLIER);
      for (let other = 0; other < n; other++) {
        if (other === agent || (other !== to && kind !== INITIAL)) continue;
        state.sent += 1;
        host.route(agent, other, kind, packed - kind * KIND_MULTIPLIER, undefined, MESSAGE_BYTES);
      }
    }
}

/** Asks all other agents to resend their messages, starting at a zero-based round. */
export function requestResend({ state, host, n }: Bracha, agent: number, round: number): void {
  state.sent += n - 1;
  for (let to = 0; to < n; to++)
    if (to !== agent) host.route(agent, to, RESEND_REQUEST, round, undefined, MESSAGE_BYTES);
}
