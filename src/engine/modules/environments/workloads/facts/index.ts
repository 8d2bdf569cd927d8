import { defineEnvironment } from '../../../../contract/environment.ts';
import type { Host } from '../../../../contract/host.ts';
import { integer, number, toggle, type ValuesOf } from '../../../../contract/params.ts';
import { atOnce, type Resumable } from '../../../../contract/resumable.ts';
import { log } from '../../../../math/index.ts';
import { rumourActions } from './actions.ts';
import {
  type ArrivalTimes,
  createArrivals,
  firstUninformed,
  readReceivedAt,
  readReceivedCount,
  recordArrival,
  recordArrivals,
  resetArrivalTimes,
} from './arrivalTimes.ts';
import { hubScenes } from './hubScene.ts';
import { spreadingScaling } from './scaling.ts';

const NEXT_UPDATE_TIMER = 0;

const params = {
  meanSeconds: number({
    label: 'Update interval',
    help: 'Mean time between new updates (Poisson arrivals).',
    default: 12,
    min: 0.001,
    max: 1000,
    scale: 'log',
    unit: 's',
    live: true,
  }),
  limit: integer({
    label: 'Update limit',
    help: 'Total number of updates. 0 means unlimited.',
    zeroLabel: 'No limit',
    default: 0,
    min: 0,
    max: 100000,
    live: true,
  }),
  own: number({
    label: 'Initial sources',
    words: 'all-to-all',
    help: 'Percentage of agents that start with an update of their own, after which no more arrive. All must fit in the buffer. 0 means one source.',
    default: 0,
    min: 0,
    max: 1,
    percent: true,
    step: 0.05,
  }),
  origin: integer({
    label: 'First source',
    help: 'The agent where the first update appears. Later ones appear at random agents.',
    refersToAgents: true,
    default: 0,
    min: 0,
    max: 999999,
  }),
  witnesses: number({
    label: 'Initially informed',
    help: 'Percentage of agents that observe each update directly, in addition to its source.',
    default: 0,
    min: 0,
    max: 1,
    percent: true,
    step: 0.01,
    live: true,
  }),
  memory: integer({
    label: 'Buffer size',
    help: 'Maximum number of updates spreading at once. Beyond it, the oldest is discarded everywhere.',
    default: 16,
    min: 1,
    max: 1024,
    scale: 'log',
  }),
  skew: number({
    label: 'Source skew',
    help: 'Zipf exponent of where updates appear. 0 is uniform.',
    default: 0,
    min: 0,
    max: 3,
    step: 0.1,
    live: true,
  }),
  bytes: integer({
    label: 'Update size',
    help: 'Size of one update in a message.',
    default: 256,
    min: 1,
    max: 1e6,
    scale: 'log',
    unit: 'B',
  }),
  updates: toggle({
    label: 'Create updates',
    help: 'Turn it off to watch a protocol that has work of its own, such as averaging or failure detection.',
    default: true,
  }),
};

export interface FactsState extends ArrivalTimes {
  /** The slot of the newest update, which the views follow, or -1. */
  newestSlot: number;
  created: number;
  /** Updates that have reached every agent. */
  completed: number;
  /** The sum and number of delivery times, over all updates that an agent received from another agent. */
  delaySum: number;
  delayCount: number;
  /** How long the most recently completed update took to reach every agent. */
  lastCompletionSeconds: number;
  /** How long the newest update took to reach half of the agents, or -1 if it has not. */
  halfSeconds: number;
}

/**
 * The dissemination workload. Updates appear at random agents as a Poisson process and are handed to the
 * protocol's `share`. The environment measures how many agents each update reaches, and how quickly.
 */
export const facts = defineEnvironment<typeof params, FactsState>({
  id: 'facts',
  label: 'Information spreading',
  summary: 'Updates appear at random agents and must reach every agent.',
  words: 'dissemination, diffusion, propagation, facts, news',
  source: 'Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987.',
  params,
  timers: ['arrival'],
  actions: rumourActions,
  slots: (values) => values.memory,
  channels: [
    {
      id: 'news',
      label: 'Latest update',
      categories: ['uninformed', 'newly informed', 'informed'],
      read(state, { now, expectedLatencySeconds }) {
        const recentSince = now - 2 * expectedLatencySeconds;
        const receivedAt = readReceivedAt(state);
        const categories = new Float32Array(receivedAt.length);
        for (let agent = 0; agent < receivedAt.length; agent++)
          categories[agent] = +(receivedAt[agent] < Infinity) + +(receivedAt[agent] < recentSince);
        return categories;
      },
    },
    { id: 'learned', label: 'Updates received', read: readReceivedCount },
  ],
  metrics: [
    {
      id: 'spread',
      label: 'Coverage',
      unit: '%',
      help: 'Percentage of agents that have the latest update.',
      better: 'more',
      primary: true,
      read: ({ newestSlot }, { items, n }) => (newestSlot < 0 ? 0 : (100 * items.reached[newestSlot]) / n),
    },
    {
      id: 'informed',
      label: 'Informed agents',
      unit: '',
      help: 'Number of agents that have the latest update.',
      better: 'more',
      read: ({ newestSlot }, { items }) => (newestSlot < 0 ? 0 : items.reached[newestSlot]),
    },
    {
      id: 'doubling',
      label: 'Informed agents double every',
      short: 'Doubling time',
      unit: 's',
      help: 'Mean time in which the number of agents with the latest update doubled, until half of all had it.',
      better: 'less',
      read: doublingSeconds,
    },
    {
      id: 'facts',
      label: 'Updates',
      unit: '',
      help: 'Total updates created.',
      read: ({ created }) => created,
    },
    {
      id: 'complete',
      label: 'Fully spread updates',
      unit: '',
      help: 'Updates that have reached every agent.',
      better: 'more',
      read: ({ completed }) => completed,
    },
    {
      id: 'delay',
      label: 'Mean delivery time',
      unit: 's',
      better: 'less',
      help: 'Mean time from an update’s creation until an agent receives it.',
      count: ({ delayCount }) => delayCount,
      read: ({ delayCount, delaySum }) => (delayCount === 0 ? 0 : delaySum / delayCount),
    },
    {
      id: 'allKnow',
      label: 'Time to full coverage',
      unit: 's',
      help: 'Time that the most recently completed update took to reach every agent.',
      better: 'less',
      read: ({ completed, lastCompletionSeconds }) => (completed === 0 ? Number.NaN : lastCompletionSeconds),
    },
  ],

  scenes: (state, host) => hubScenes(state, host, state.newestSlot),

  scaling: ({ updates }) => (updates ? spreadingScaling() : { sizes: spreadingScaling().sizes }),

  init: (host) => ({
    newestSlot: -1,
    created: 0,
    completed: 0,
    arrivals: createArrivals(host.n, host.log !== null),
    informed: new Uint8Array(host.n),
    informedBelow: 0,
    delaySum: 0,
    delayCount: 0,
    lastCompletionSeconds: 0,
    halfSeconds: -1,
  }),

  *begin(state, host, values) {
    const { own: sourceFraction, updates } = values;
    if (!updates) return;
    if (sourceFraction > 0) {
      const count = Math.max(1, Math.round(sourceFraction * host.n));
      for (const agent of host.dice.sample(host.n, count)) {
        yield* createUpdate(state, host, values, agent);
        yield 1;
      }
      return;
    }
    yield* createUpdate(state, host, values, Math.min(values.origin, host.n - 1));
    if (values.limit !== 1) host.after(-1, NEXT_UPDATE_TIMER, host.dice.exponential(values.meanSeconds));
  },

  *wake(state, host, values) {
    if (values.limit > 0 && state.created >= values.limit) return;
    const agent = values.skew > 0 ? host.dice.zipf(host.n, values.skew) - 1 : host.dice.below(host.n);
    if (host.alive[agent]) yield* createUpdate(state, host, values, agent);
    host.after(-1, NEXT_UPDATE_TIMER, host.dice.exponential(values.meanSeconds));
  },

  inject: (state, host, values, agent) => atOnce(createUpdate(state, host, values, agent)),

  learned(state, host, _values, agent, slot, from) {
    const { items, now } = host;
    recordArrival(state, agent, slot === state.newestSlot, now);
    const age = now - items.bornAt[slot];
    if (from >= 0) {
      state.delaySum += age;
      state.delayCount += 1;
    }
    if (state.halfSeconds < 0) recordHalfCoverage(state, host, slot);
    if (items.reached[slot] === host.n) recordFullCoverage(state, host, agent, slot);
  },

  learnedMany(state, host, _values, agents, count, slot) {
    const { items, now } = host;
    recordArrivals(state, agents.subarray(0, count), slot === state.newestSlot, now);
    const age = now - items.bornAt[slot];
    // Repeated addition rounds exactly like `count` calls of `learned`; a multiplication would not.
    let sum = state.delaySum;
    for (let i = 0; i < count; i++) sum += age;
    state.delaySum = sum;
    state.delayCount += count;
    if (state.halfSeconds < 0) recordHalfCoverage(state, host, slot);
    if (items.reached[slot] === host.n) recordFullCoverage(state, host, agents[count - 1], slot);
  },

  verdict(state, host, values) {
    if (!isCreationFinished(state, values) || state.completed < state.created) return null;
    return {
      state: 'converged',
      text: `All ${host.n} agents have received every update (${state.created}).`,
    };
  },

  // No update is complete while some agent has received none.
  awaitedAgent: (state, _host, values) => (isCreationFinished(state, values) ? firstUninformed(state) : -1),
});

const isCreationFinished = ({ created }: FactsState, { own, limit }: ValuesOf<typeof params>): boolean =>
  created > 0 && (own > 0 || (limit > 0 && created >= limit));

function recordHalfCoverage(state: FactsState, { items, now, n }: Host, slot: number): void {
  if (slot === state.newestSlot && 2 * items.reached[slot] >= n) state.halfSeconds = now - items.bornAt[slot];
}

function doublingSeconds({ newestSlot, halfSeconds }: FactsState, { items, now, n }: Host): number {
  if (newestSlot < 0) return Number.NaN;
  // Before the first doubling, the time so far is a lower bound.
  const informed = Math.max(2, Math.min(items.reached[newestSlot], Math.ceil(n / 2)));
  const seconds = halfSeconds < 0 ? now - items.bornAt[newestSlot] : halfSeconds;
  return (seconds * log(2)) / log(informed);
}

function recordFullCoverage(state: FactsState, host: Host, lastAgent: number, slot: number): void {
  const age = host.now - host.items.bornAt[slot];
  state.completed += 1;
  state.lastCompletionSeconds = age;
  const text = `Update ${host.items.serial[slot] + 1} reached all agents after ${age.toFixed(2)} s.`;
  host.note('known to all', text, lastAgent, 'good');
}

function* createUpdate(
  state: FactsState,
  host: Host,
  values: ValuesOf<typeof params>,
  agent: number,
): Resumable {
  state.created += 1;
  const slot = host.items.create(agent, null, values.bytes);
  state.newestSlot = slot;
  state.halfSeconds = -1;
  if (state.created > 1) resetArrivalTimes(state);
  host.note('fact', `Update ${state.created} appears at agent ${agent}.`, agent);
  host.share(agent, slot);
  if (values.witnesses === 0) return;
  // The source counts as one of the initially informed agents.
  const others = Math.min(host.n - 1, Math.round(values.witnesses * host.n) - 1);
  if (others < 1) return;
  for (const k of host.dice.sample(host.n - 1, others)) {
    host.share(k < agent ? k : k + 1, slot);
    yield;
  }
}
