import { integer, number, type ValuesOf } from '../contract/params.ts';
import type { Host } from '../contract/host.ts';
import { defineEnvironment } from '../contract/environment.ts';
import { atOnce, type Pausing } from '../contract/pausing.ts';
import { hear, heardAtOf, type Hearings, hearMany, learnedOf, outdate, unheard } from './facts/hearings.ts';

const ARRIVAL = 0;

const params = {
  meanSeconds: number({
    label: 'Time between facts',
    help: 'Mean time from one piece of news to the next; arrivals are random (Poisson).',
    default: 12,
    min: 0.001,
    max: 1000,
    scale: 'log',
    unit: 's',
    live: true,
  }),
  limit: integer({
    label: 'Facts in all',
    help: 'After so many no further news arrives; 0 is without end.',
    default: 0,
    min: 0,
    max: 100000,
    live: true,
  }),
  own: number({
    label: 'Begin with a fact',
    words: 'everybody speaks',
    help: 'Share of agents that begin with a fact of their own; then no more come. 0: one agent begins with one. All must be remembered at the same time.',
    default: 0,
    min: 0,
    max: 1,
    step: 0.05,
  }),
  origin: integer({
    label: 'First heard by',
    help: 'Number of the agent at which the first fact appears; later ones appear anywhere.',
    default: 0,
    min: 0,
    max: 999999,
  }),
  witnesses: number({
    label: 'Share of witnesses',
    help: 'Share of all agents that come upon each fact at once, beside the one that hears it first.',
    default: 0,
    min: 0,
    max: 1,
    step: 0.01,
    live: true,
  }),
  memory: integer({
    label: 'Facts remembered',
    help: 'Facts that are spread at the same time; one more, and the oldest is forgotten everywhere.',
    default: 16,
    min: 1,
    max: 1024,
    scale: 'log',
  }),
  skew: number({
    label: 'Skew of origins',
    help: 'Exponent of the Zipf law by which agents come upon news; 0 is all alike.',
    default: 0,
    min: 0,
    max: 3,
    step: 0.1,
    live: true,
  }),
  bytes: integer({
    label: 'Size of a fact',
    help: 'Bytes that a fact takes on the wire.',
    default: 256,
    min: 1,
    max: 1e6,
    scale: 'log',
    unit: 'B',
  }),
};

interface State extends Hearings {
  /** Slot of the newest fact, which the picture follows. */
  newest: number;
  arrived: number;
  completed: number;
  /** Sum of times to learn, over all facts and agents that heard of them from others, and their number. */
  delaySum: number;
  delays: number;
  lastCompletionSeconds: number;
}

/** News appears at agents and must reach everyone. */
export const facts = defineEnvironment<typeof params, State>({
  id: 'facts',
  label: 'Facts to spread',
  summary: 'News keeps appearing at random agents and must reach everyone.',
  source: 'Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987.',
  params,
  timers: ['arrival'],
  slots: (values) => values.memory,
  channels: [
    {
      id: 'news',
      label: 'Latest fact',
      categories: ['has not heard', 'just heard', 'knows'],
      read(state, { now, expectedLatencySeconds }) {
        const recently = now - 2 * expectedLatencySeconds;
        return heardAtOf(state).map((at) => (at === Infinity ? 0 : at >= recently ? 1 : 2));
      },
    },
    { id: 'learned', label: 'Facts known', read: learnedOf },
  ],
  metrics: [
    {
      id: 'spread',
      label: 'Know the latest fact',
      unit: '%',
      help: 'Share of agents that know the newest fact.',
      better: 'more',
      primary: true,
      read: ({ newest }, { items, n }) => (newest < 0 ? 0 : (100 * items.reached[newest]) / n),
    },
    {
      id: 'facts',
      label: 'Facts',
      unit: '',
      help: 'Facts that have appeared.',
      read: ({ arrived }) => arrived,
    },
    {
      id: 'complete',
      label: 'Facts known to all',
      unit: '',
      help: 'Facts that every agent has learned.',
      better: 'more',
      read: ({ completed }) => completed,
    },
    {
      id: 'delay',
      label: 'Mean time to learn',
      unit: 's',
      better: 'less',
      help: 'Mean time from a fact’s appearance until an agent knows it.',
      read: ({ delays, delaySum }) => (delays === 0 ? 0 : delaySum / delays),
    },
    {
      id: 'allKnow',
      label: 'Time until all know',
      unit: 's',
      help: 'Time from the appearance of the fact that all learned last until every agent knew it.',
      better: 'less',
      read: ({ completed, lastCompletionSeconds }) => (completed === 0 ? Number.NaN : lastCompletionSeconds),
    },
  ],

  init: (host) => ({
    newest: -1,
    arrived: 0,
    completed: 0,
    heard: unheard(host.n, host.log !== null),
    delaySum: 0,
    delays: 0,
    lastCompletionSeconds: 0,
  }),

  *begin(state, host, values) {
    if (values.own > 0) {
      const count = Math.max(1, Math.round(values.own * host.n));
      for (const agent of host.dice.sample(host.n, count)) {
        yield* appear(state, host, values, agent);
        yield 1;
      }
      return;
    }
    yield* appear(state, host, values, Math.min(values.origin, host.n - 1));
    if (values.limit !== 1) host.after(-1, ARRIVAL, host.dice.exponential(values.meanSeconds));
  },

  *wake(state, host, values) {
    if (values.limit > 0 && state.arrived >= values.limit) return;
    const agent = values.skew > 0 ? host.dice.zipf(host.n, values.skew) - 1 : host.dice.below(host.n);
    if (host.alive[agent]) yield* appear(state, host, values, agent);
    host.after(-1, ARRIVAL, host.dice.exponential(values.meanSeconds));
  },

  inject: (state, host, values, agent) => atOnce(appear(state, host, values, agent)),

  learned(state, host, _values, agent, slot, from) {
    const { items, now } = host;
    hear(state, agent, slot === state.newest, now);
    const age = now - items.bornAt[slot];
    if (from >= 0) {
      state.delaySum += age;
      state.delays += 1;
    }
    if (items.reached[slot] === host.n) complete(state, host, agent, slot);
  },

  learnedMany(state, host, _values, agents, count, slot) {
    const { items, now } = host;
    hearMany(state, agents.subarray(0, count), slot === state.newest, now);
    const age = now - items.bornAt[slot];
    // Added one by one: a product would round otherwise.
    let sum = state.delaySum;
    for (let i = 0; i < count; i++) sum += age;
    state.delaySum = sum;
    state.delays += count;
    if (items.reached[slot] === host.n) complete(state, host, agents[count - 1], slot);
  },

  verdict(state, host, values) {
    const isLast = values.own > 0 || (values.limit > 0 && state.arrived >= values.limit);
    if (!isLast || state.completed < state.arrived) return null;
    return { state: 'converged', text: `All ${host.n} agents know all ${state.arrived} facts.` };
  },
});

function complete(state: State, host: Host, last: number, slot: number): void {
  const age = host.now - host.items.bornAt[slot];
  state.completed += 1;
  state.lastCompletionSeconds = age;
  const text = `Fact ${host.items.serial[slot] + 1} is known to all after ${age.toFixed(2)} s.`;
  host.note('known to all', text, last, 'good');
}

function* appear(state: State, host: Host, values: ValuesOf<typeof params>, agent: number): Pausing {
  state.arrived += 1;
  const slot = host.items.create(agent, null, values.bytes);
  state.newest = slot;
  if (state.arrived > 1) outdate(state);
  host.note('fact', `Fact ${state.arrived} appears at agent ${agent}.`, agent);
  host.share(agent, slot);
  if (values.witnesses === 0) return;
  // Rounded, so that the share is exact where it comes out even; the first is one of them.
  const others = Math.min(host.n - 1, Math.round(values.witnesses * host.n) - 1);
  if (others < 1) return;
  for (const k of host.dice.sample(host.n - 1, others)) {
    host.share(k < agent ? k : k + 1, slot);
    yield;
  }
}
