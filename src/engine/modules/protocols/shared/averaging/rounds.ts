import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import { degree, neighbour } from '../../../../contract/graph.ts';
import { HONEST, type Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { integer, number } from '../../../../contract/params.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import { acceptPiggyback, bytesWithPiggyback, createPiggyback, piggybackHooks } from '../piggyback.ts';
import { clearAgent, createSeenSet, type SeenSet } from '../seenSet.ts';
import type { SetPayload } from '../updateSets.ts';
import { reportedValue } from './byzantine.ts';

// Synchronous linear iteration, x ← W x, common to average consensus and opinion dynamics. In every round
// each agent sends its value to all neighbours, and at the start of the next it takes the weighted mean of
// those that arrived.

export const roundParams = {
  stubborn: integer({
    label: 'Stubborn agents',
    help: 'Number of agents, starting from agent 0, that never change their value.',
    words: 'zealots',
    default: 0,
    min: 0,
    max: 1_000_000,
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

export const valueGlyph = (label: string): Glyph<RoundState> => ({
  kind: 'number',
  label,
  read: ({ x }, _host, _values, agent) => x[agent],
});

/** Unstable weights make values diverge. They are clamped here, so that their squares stay finite. */
const MAX_MAGNITUDE = 1e100;

/** Scenes beside the network need a small run. */
const MAX_EXPLAINED_AGENTS = 12;

/** The terms of one agent's weighted mean, and the value that it took. */
export interface RoundUpdate {
  own: number;
  /** Σ weight × value and Σ weight over the values received. */
  weightedSum: number;
  totalWeight: number;
  next: number;
}

export interface RoundState {
  /** Each agent's current value. */
  x: Float64Array;
  initial: Float64Array;
  /** The range of the initial values. */
  low: number;
  high: number;
  /** Σ weight × value and Σ weight over the values that each agent has received in this round. */
  weightedSum: Float64Array;
  totalWeight: Float64Array;
  /** When this round started. Messages sent earlier are late and are ignored. */
  roundStartedAt: number;
  round: number;
  /** Messages sent and accepted in this round. */
  sent: number;
  received: number;
  /** Late messages in all rounds. */
  late: number;
  /** Whether the network can duplicate this round's messages. */
  mayDuplicate: boolean;
  /** If so, the links that have already delivered a value, as to × n + from. */
  deliveredLinks: Set<number>;
  /** The largest change of a value in the last round. Infinity before the first update. */
  maxChange: number;
  /** Whether every message of the last round arrived in time and all agents were honest. */
  wasComplete: boolean;
  /** For the picture: the updates of the last round, by agent. Null unless the run is small and recorded. */
  updates: Map<number, RoundUpdate> | null;
  seen: SeenSet;
}

export function createRoundState(host: Host, x: Float64Array): RoundState {
  return {
    x,
    initial: x.slice(),
    low: x.reduce((min, value) => Math.min(min, value), Infinity),
    high: x.reduce((max, value) => Math.max(max, value), -Infinity),
    weightedSum: new Float64Array(host.n),
    totalWeight: new Float64Array(host.n),
    roundStartedAt: 0,
    round: 0,
    sent: 0,
    received: 0,
    late: 0,
    mayDuplicate: false,
    deliveredLinks: new Set(),
    maxChange: Infinity,
    wasComplete: true,
    updates: host.log && host.n <= MAX_EXPLAINED_AGENTS ? new Map() : null,
    seen: createSeenSet(host),
  };
}

export const roundMetrics: readonly Metric<RoundState>[] = [
  {
    id: 'moved',
    label: 'Max change',
    unit: '',
    help: 'Largest change of a value in the last round.',
    read: ({ maxChange }) => (maxChange === Infinity ? 0 : maxChange),
  },
  {
    id: 'late',
    label: 'Late messages',
    unit: '',
    help: 'Values ignored because they arrived after their round.',
    read: ({ late }) => late,
  },
  {
    id: 'rounds',
    label: 'Rounds',
    unit: '',
    help: 'Averaging rounds started so far.',
    axis: 'round',
    read: ({ round }) => round,
  },
];

/**
 * Updates every agent from the last round's messages, then sends the new values. An agent gives its own value
 * all the weight that received values did not use, so a lost message adds to its self-weight. `update` maps
 * the weighted mean to the new value, as `rule` describes. Agents below index `stubborn` never change.
 */
export function* advanceRound(
  state: RoundState,
  host: Host,
  stubborn: number,
  round: number,
  rule: AlgorithmRule,
  update: (agent: number, mean: number) => number,
): Resumable {
  const { x, weightedSum, totalWeight } = state;
  state.maxChange = 0;
  state.updates?.clear();
  for (let agent = 0; agent < host.n; agent++) {
    if (host.alive[agent] && agent >= stubborn && round > 1) {
      host.log?.followed(agent, rule);
      const updated = update(agent, weightedSum[agent] + (1 - totalWeight[agent]) * x[agent]);
      const next = Math.max(-MAX_MAGNITUDE, Math.min(MAX_MAGNITUDE, updated));
      state.maxChange = Math.max(state.maxChange, Math.abs(next - x[agent]));
      state.updates?.set(agent, {
        own: x[agent],
        weightedSum: weightedSum[agent],
        totalWeight: totalWeight[agent],
        next,
      });
      x[agent] = next;
    }
    weightedSum[agent] = 0;
    totalWeight[agent] = 0;
  }
  if (round === 1) state.maxChange = Infinity;
  state.wasComplete =
    state.received === state.sent && host.byzantine.every((behaviour) => behaviour === HONEST);
  state.mayDuplicate = host.network('duplication') > 0;
  state.deliveredLinks.clear();
  state.roundStartedAt = host.now;
  state.round = round;
  state.sent = 0;
  state.received = 0;
  for (let agent = 0; agent < host.n; agent++) {
    if (host.alive[agent]) sendToNeighbours(state, host, agent);
    yield;
  }
}

function sendToNeighbours(state: RoundState, host: Host, agent: number): void {
  host.log?.followed(agent, ROUND_RULES.send);
  const piggyback = createPiggyback(state.seen, agent);
  const bytes = bytesWithPiggyback(host, piggyback, 1);
  const neighbourCount = degree(host.graph, agent);
  // Messages to crashed neighbours count too, so that a round with a crashed agent is not complete.
  state.sent += neighbourCount;
  for (let k = 0; k < neighbourCount; k++) {
    const to = neighbour(host.graph, agent, k);
    host.send(
      agent,
      to,
      VALUE,
      reportedValue(host, agent, to, state.x[agent], state.low, state.high),
      piggyback,
      bytes,
    );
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
    // The values that it received are lost, so make sure that this round does not count as complete.
    state.sent = -1;
  },

  restart(state: RoundState, host: Host, _values: unknown, agent: number, wiped: boolean): void {
    if (!wiped) return;
    state.x[agent] = state.initial[agent];
    clearAgent(state.seen, host, agent);
  },
};
