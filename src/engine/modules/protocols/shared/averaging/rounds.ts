// Synchronous linear iteration, x ← W x, common to average consensus and opinion dynamics. In every round
// each agent sends its value to all neighbours, and at the start of the next it takes the weighted mean of
// those that arrived.

import type { AlgorithmRule } from '../../../../contract/explanation.ts';
import { degree, neighbour } from '../../../../contract/graph.ts';
import { HONEST, type Host } from '../../../../contract/host.ts';
import { integer, number } from '../../../../contract/params.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import { acceptPiggyback, bytesWithPiggyback, createPiggyback, piggybackHooks } from '../piggyback.ts';
import { clearAgent } from '../seenSet.ts';
import type { SetPayload } from '../updateSets.ts';
import { reportedValue } from './byzantine.ts';
import type { RoundState } from './roundState.ts';
import { observeUpdates } from './scene.ts';

export const roundParams = {
  stubborn: integer({
    label: 'Stubborn agents',
    help: 'Number of agents, starting from agent 0, that never change their value.',
    words: 'zealots',
    default: 0,
    min: 0,
    max: 1_000_000,
    countsAgents: 'all',
    live: true,
  }),
  periodSeconds: number({
    label: 'Round duration',
    help: 'Time between rounds. Messages that take longer are ignored.',
    default: 3,
    min: 0.01,
    max: 600,
    scale: 'log',
    unit: 's',
    live: true,
  }),
};

/** The only kind of message. */
const VALUE = 0;

const ROUND_RULES = {
  send: { when: 'A round begins', action: 'Send your value to all neighbours.' },
  collect: { when: 'A value arrives within its round', action: 'Keep it until the round ends.' },
};

/** All rules in reading order, given what an agent does with the values that it has kept. */
export const listRoundRules = (action: string) => ({
  ...ROUND_RULES,
  update: { when: 'The round ends', action },
});

/** Unstable weights make values diverge. They are clamped here, so that their squares stay finite. */
const MAX_MAGNITUDE = 1e100;

/** How agents turn the weighted mean of a round into their next value. */
interface UpdateRule {
  /** Agents below this index never change their value. */
  stubborn: number;
  /** The rule in words, which the page highlights. */
  description: AlgorithmRule;
  nextValue(agent: number, mean: number): number;
}

/** Updates every agent from the last round's messages, then sends the new values. Rounds count from 1. */
export function* advanceRound(state: RoundState, host: Host, round: number, rule: UpdateRule): Resumable {
  if (round > 1) updateValues(state, host, rule);
  // A round is complete if every value arrived in time and none can have been false.
  state.wasComplete =
    state.received === state.sent &&
    state.checksum === 0 &&
    host.byzantine.every((behaviour) => behaviour === HONEST);
  resetForRound(state, host, round);
  for (let agent = 0; agent < host.n; agent++) {
    if (host.alive[agent]) sendToNeighbours(state, host, agent);
    yield;
  }
}

function updateValues(state: RoundState, host: Host, { stubborn, description, nextValue }: UpdateRule): void {
  const { x, weightedSum, totalWeight } = state;
  const observer = observeUpdates(state);
  observer?.began();
  state.maxChange = 0;
  for (let agent = stubborn; agent < host.n; agent++) {
    if (!host.alive[agent]) continue;
    host.log?.followed(agent, description);
    // An agent's own value gets all the weight that received values did not use, including that of lost ones.
    const mean = weightedSum[agent] + (1 - totalWeight[agent]) * x[agent];
    const next = Math.max(-MAX_MAGNITUDE, Math.min(MAX_MAGNITUDE, nextValue(agent, mean)));
    observer?.willUpdate(agent, next);
    state.maxChange = Math.max(state.maxChange, Math.abs(next - x[agent]));
    x[agent] = next;
  }
}

function resetForRound(state: RoundState, host: Host, round: number): void {
  state.round = round;
  state.roundStartedAt = host.now;
  state.weightedSum.fill(0);
  state.totalWeight.fill(0);
  state.sent = 0;
  state.received = 0;
  state.checksum = 0;
  state.mayDuplicate = host.network('duplication') > 0;
  state.deliveredLinks.clear();
}

function hashLink(from: number, to: number): number {
  const mixed = Math.imul(Math.imul(from + 1, 0x85ebca6b) ^ to, 0xc2b2ae35);
  return mixed ^ (mixed >>> 15);
}

function sendToNeighbours(state: RoundState, host: Host, agent: number): void {
  host.log?.followed(agent, ROUND_RULES.send);
  // If another module has updates to spread, they travel with the value (see ../piggyback.ts).
  const piggyback = createPiggyback(state.seen, agent);
  const bytes = bytesWithPiggyback(host, piggyback, 1);
  const neighbourCount = degree(host.graph, agent);
  // Messages to crashed neighbours count too, so that a round with a crashed agent is not complete.
  state.sent += neighbourCount;
  for (let k = 0; k < neighbourCount; k++) {
    const to = neighbour(host.graph, agent, k);
    // A Byzantine agent may report a false value.
    const value = reportedValue(host, agent, to, state.x[agent], state.low, state.high);
    state.checksum = (state.checksum + hashLink(agent, to)) | 0;
    host.send(agent, to, VALUE, value, piggyback, bytes);
  }
}

/** Adds a neighbour's value to the receiver's weighted sum, unless it is late or a duplicate. */
export function receiveValue(
  state: RoundState,
  host: Host,
  to: number,
  from: number,
  value: number,
  linkWeight: number,
  piggyback: unknown,
): void {
  acceptPiggyback(state.seen, host, to, from, piggyback as SetPayload);
  if (host.sentAt < state.roundStartedAt) {
    state.late += 1;
    return;
  }
  if (state.mayDuplicate) {
    const link = to * host.n + from;
    if (state.deliveredLinks.has(link)) return;
    state.deliveredLinks.add(link);
  }
  host.log?.followed(to, ROUND_RULES.collect);
  state.received += 1;
  state.checksum = (state.checksum - hashLink(from, to)) | 0;
  state.weightedSum[to] += linkWeight * value;
  state.totalWeight[to] += linkWeight;
}

/** The hooks that do not depend on the weights. */
export const roundHooks = {
  ...piggybackHooks,
  roundSeconds: (values: { periodSeconds: number }): number => values.periodSeconds,
  paceSeconds: (values: { periodSeconds: number }): number => values.periodSeconds,

  crash(state: RoundState, _host: Host, _values: unknown, agent: number): void {
    state.weightedSum[agent] = 0;
    state.totalWeight[agent] = 0;
    // The values that it received are lost. `received` never equals -1, so the round will count as incomplete.
    state.sent = -1;
  },

  restart(state: RoundState, host: Host, _values: unknown, agent: number, wiped: boolean): void {
    // It will receive values in this round without having sent its own.
    state.sent = -1;
    if (!wiped) return;
    state.x[agent] = state.initial[agent];
    clearAgent(state.seen, host, agent);
  },
};
