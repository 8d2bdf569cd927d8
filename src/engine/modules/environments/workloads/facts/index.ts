import type { AgentAction } from '../../../../contract/action.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import { formatQuantity } from '../../../../contract/format.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { ValuesOf } from '../../../../contract/params.ts';
import { atOnce, type Resumable } from '../../../../contract/resumable.ts';
import { MAX_SESSION_AGENTS } from '../../../../contract/session.ts';
import { firstSourceAction } from '../../../actions/firstSource.ts';
import { factsDemo } from '../demos.ts';
import {
  createArrivals,
  firstUninformed,
  readReceivedAt,
  readReceivedCount,
  recordArrival,
  recordArrivals,
  resetArrivalTimes,
} from './arrivalTimes.ts';
import { crowdScenes } from './crowdScene.ts';
import { degreeScenes } from './degreeScene.ts';
import { hubScenes } from './hubScene.ts';
import { inside, TOLD } from './inside.ts';
import { countCarriers, metrics } from './metrics.ts';
import { params } from './params.ts';
import { spreadingScaling } from './scaling.ts';
import { addToSpreadTree, clearSpreadTree, createSpreadTree } from './spreadTree.ts';
import type { FactsState } from './state.ts';
import { createToldPairs, recordTold, talkScene } from './talkScene.ts';

type Values = ValuesOf<typeof params>;

const NEXT_UPDATE_TIMER = 0;

const rumourActions: readonly AgentAction[] = [
  firstSourceAction,
  {
    id: 'inject',
    label: 'Add a rumour',
    help: 'Creates a further update at this agent now.',
    event: 'starts a new rumour',
    injects: true,
    needsHook: 'share',
  },
];

/**
 * The dissemination workload. Updates appear at random agents, by default as a Poisson process, and are handed
 * to the protocol's `share`. The environment measures how many agents each update reaches, and how quickly.
 * An update is an entry of `host.items`, and its slot is its index there.
 */
export const facts = defineEnvironment<typeof params, FactsState>({
  id: 'facts',
  label: 'Information spreading',
  summary: 'Updates appear at random agents and must reach every agent.',
  words: 'dissemination, diffusion, propagation, facts, news',
  source: 'Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987.',
  profile: { sharesThroughProtocol: true, maxAgents: MAX_SESSION_AGENTS },
  demo: factsDemo,
  params,
  timers: ['arrival'],
  timerSeconds: ({ meanSeconds }) => ({ arrival: meanSeconds }),
  actions: rumourActions,
  slots: (values) => values.memory,
  channels: [
    {
      id: 'news',
      label: 'Latest update',
      categories: ['uninformed', 'newly informed', 'informed'],
      colours: ['grey', 'paleBlue', 'blue'],
      read(state, host, _values, hasStopped) {
        // An agent counts as newly informed for one round trip, or until the run ends.
        const since = hasStopped ? Infinity : host.now - 2 * host.expectedLatencySeconds;
        const receivedAt = readReceivedAt(state);
        const categories = new Float32Array(receivedAt.length);
        for (let agent = 0; agent < receivedAt.length; agent++) {
          const isInformed = receivedAt[agent] < Infinity;
          const isLongInformed = receivedAt[agent] < since;
          // 0, 1 or 2, in the order of `categories`.
          categories[agent] = Number(isInformed) + Number(isLongInformed);
        }
        return categories;
      },
    },
    { id: 'learned', label: 'Updates received', read: readReceivedCount },
  ],
  metrics,
  inside,

  scenes: (state, host, { updates }) => [
    ...hubScenes(state, host, state.newestSlot),
    ...(updates ? degreeScenes(state, host) : []),
    ...crowdScenes(state.spreadTree, host, state.newestSlot),
    ...(state.toldPairs ? [talkScene(state.toldPairs, host, readReceivedCount(state), state.created)] : []),
  ],

  scaling: ({ updates }) => (updates ? spreadingScaling() : { sizes: spreadingScaling().sizes }),

  init: (host, { own, updates }) => ({
    newestSlot: -1,
    spreadTree: createSpreadTree(host),
    toldPairs: updates && own > 0 ? createToldPairs(host) : null,
    created: 0,
    completed: 0,
    completedSerials: new Map(),
    arrivals: createArrivals(host.n, host.log !== null),
    informed: new Uint8Array(host.n),
    informedBelow: 0,
    delaySum: 0,
    delayCount: 0,
    lastCompletionSeconds: 0,
    // The time that the newest update took to reach half of the agents, or -1 until it has.
    halfSeconds: -1,
    fullSeconds: -1,
  }),

  *begin(state, host, values) {
    const { own: sourceFraction, updates: createsUpdates } = values;
    if (!createsUpdates) return;
    // Either a share of the agents each start with an update and no more follow, or updates appear one by one.
    if (sourceFraction > 0) {
      const count = Math.max(1, Math.round(sourceFraction * host.n));
      for (const agent of host.moduleRandom.sample(host.n, count)) {
        yield* createUpdate(state, host, values, agent);
        yield 1;
      }
      return;
    }
    yield* createUpdate(state, host, values, Math.min(values.origin, host.n - 1));
    if (values.limit !== 1) scheduleUpdate(host, values);
  },

  *onTimer(state, host, values) {
    if (values.limit > 0 && state.created >= values.limit) return;
    const agent =
      values.skew > 0 ? host.moduleRandom.zipf(host.n, values.skew) - 1 : host.moduleRandom.below(host.n);
    if (host.alive[agent]) yield* createUpdate(state, host, values, agent);
    scheduleUpdate(host, values);
  },

  changed(state, host, values, key, previous) {
    if (key !== 'limit' || !values.updates || isCreationFinished(state, values)) return;
    if (isCreationFinished(state, { ...values, limit: Number(previous) })) scheduleUpdate(host, values);
  },

  inject: (state, host, values, agent) => atOnce(createUpdate(state, host, values, agent)),

  // An agent has received an update for the first time. `from` is -1 at the update's source.
  learned(state, host, _values, agent, slot, from) {
    const { items, now } = host;
    recordArrival(state, agent, slot === state.newestSlot, now);
    const age = now - items.bornAt[slot];
    if (state.spreadTree && slot === state.newestSlot) addToSpreadTree(state.spreadTree, agent, from, age);
    if (state.toldPairs) recordTold(state.toldPairs, host, from, agent);
    if (from >= 0) {
      if (state.toldPairs) host.log?.decided(agent, TOLD, from);
      state.delaySum += age;
      state.delayCount += 1;
    }
    if (state.halfSeconds < 0) recordHalfCoverage(state, host, slot);
    if (items.reached[slot] === host.n) recordFullCoverage(state, host, agent, slot);
  },

  // The same for a batch of agents, none of which is the source.
  learnedMany(state, host, _values, agents, count, slot, senders) {
    const { items, now } = host;
    recordArrivals(state, agents.subarray(0, count), slot === state.newestSlot, now);
    const age = now - items.bornAt[slot];
    if (state.spreadTree && slot === state.newestSlot)
      for (let i = 0; i < count; i++) addToSpreadTree(state.spreadTree, agents[i], senders?.[i] ?? -1, age);
    if (state.toldPairs)
      for (let i = 0; i < count; i++) recordTold(state.toldPairs, host, senders?.[i] ?? -1, agents[i]);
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
    const text = host.isEpidemic
      ? `All ${host.n} agents have been infected.`
      : `All ${host.n} agents have received every update (${state.created}).`;
    return { state: 'converged', text };
  },

  // The kernel can skip `verdict` until this agent gets a message, because no update is complete while it has none. -1
  // means that no delivery can end the run, and null that this is unknown.
  awaitedAgent: (state, _host, values) => (isCreationFinished(state, values) ? firstUninformed(state) : -1),
});

const scheduleUpdate = (host: Host, { regular, meanSeconds }: Values): void =>
  host.after(NO_AGENT, NEXT_UPDATE_TIMER, regular ? meanSeconds : host.moduleRandom.exponential(meanSeconds));

/** Whether every update of the run exists: all were created at the start, or the limit has been reached. */
function isCreationFinished({ created }: FactsState, { own: sourceFraction, limit }: Values): boolean {
  if (created === 0) return false;
  return sourceFraction > 0 || (limit > 0 && created >= limit);
}

/** `number` counts from 1. */
function nameItem({ isEpidemic }: Host, number: number): string {
  if (!isEpidemic) return `Update ${number}`;
  return number === 1 ? 'The infection' : `Outbreak ${number}`;
}

function recordHalfCoverage(state: FactsState, { items, now, n }: Host, slot: number): void {
  if (slot === state.newestSlot && 2 * items.reached[slot] >= n) state.halfSeconds = now - items.bornAt[slot];
}

function recordFullCoverage(state: FactsState, host: Host, lastAgent: number, slot: number): void {
  const serial = host.items.serial[slot];
  if (state.completedSerials.get(slot) === serial) return;
  state.completedSerials.set(slot, serial);
  const age = host.now - host.items.bornAt[slot];
  state.completed += 1;
  state.lastCompletionSeconds = age;
  if (slot === state.newestSlot) state.fullSeconds = age;
  const text = `${nameItem(host, serial + 1)} reached all agents after ${formatQuantity(age, 's')}.`;
  host.note('known to all', text, lastAgent, host.isEpidemic ? 'neutral' : 'good');
}

function* createUpdate(state: FactsState, host: Host, values: Values, agent: number): Resumable {
  state.created += 1;
  const slot = host.items.create(agent, null, values.bytes);
  state.newestSlot = slot;
  state.halfSeconds = -1;
  state.fullSeconds = -1;
  if (state.created > 1) resetArrivalTimes(state);
  if (state.spreadTree) clearSpreadTree(state.spreadTree);
  const others = countCarriers(values, host.n) - 1;
  const place = others < 1 ? `agent ${agent}` : `${others + 1} agents`;
  host.note('fact', `${nameItem(host, state.created)} appears at ${place}.`, agent);
  host.share(agent, slot);
  if (others < 1) return;
  // Samples among the other agents, so ids from the source on are shifted up by one.
  for (const k of host.moduleRandom.sample(host.n - 1, others)) {
    host.share(k < agent ? k : k + 1, slot);
    yield;
  }
}
