import { formatNumber } from '../../../contract/format.ts';
import { degree, neighbour } from '../../../contract/graph.ts';
import { HONEST, type Host } from '../../../contract/host.ts';
import { describeMetric } from '../../../contract/metric.ts';
import { choice, type ValuesOf } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import { hasFalseReports, reportedValue } from '../shared/averaging/byzantine.ts';
import { closenessChannel, readCloseness } from '../shared/averaging/closeness.ts';
import {
  averagingVerdict,
  computeGroundTruth,
  errorMetrics,
  flooredLog10,
  type GroundTruth,
} from '../shared/averaging/convergence.ts';
import { createInitialValues, initialParams } from '../shared/averaging/initial.ts';
import { byzantineActions } from '../shared/byzantineActions.ts';
import { fields } from '../shared/details.ts';
import { forEachAlive } from '../shared/forEachAlive.ts';
import { periodSeconds, roundSeconds, schedulePoissonTick, timing } from '../shared/gossipTiming.ts';
import { acceptPiggyback, bytesWithPiggyback, createPiggyback, piggybackHooks } from '../shared/piggyback.ts';
import { clearAgent, createSeenSet, type SeenSet } from '../shared/seenSet.ts';
import type { SetPayload } from '../shared/updateSets.ts';
import { pushSumDemo } from './demos.ts';
import { type EstimateHistory, estimateScenes, recordReceipt } from './pushSumScene.ts';
import { averagingScaling } from './scaling.ts';
import { spectralGap } from './spectralGap.ts';

const PUSH = 0;
const CLOCK_TIMER = 0;
/** An agent with a smaller weight stops pushing, so that w never underflows to 0. */
const MIN_WEIGHT = 1e-280;
/** The relative rounding error allowed in the conserved sums. */
const MASS_TOLERANCE = 1e-9;
/** Beyond this total weight, the total sum may overflow. */
const MAX_CHECKED_WEIGHT = 1e290;

const RULES = {
  start: { when: 'At the start', action: 'Sum s is your value; weight w is 1.' },
  push: { when: 'A round begins', action: 'Send half of s and w to a random neighbour.' },
  add: { when: 'A half arrives', action: 'Add it to your s and w.' },
  estimate: { when: 'After adding', action: 'Estimate the mean as s/w.' },
};

const params = {
  ...initialParams,
  partner: choice({
    label: 'Peer selection',
    help: 'Whether an agent may pick itself, keeping both halves for that round.',
    default: 'others',
    options: [
      { value: 'others', label: 'Neighbour' },
      { value: 'self', label: 'Neighbour or self' },
    ],
    live: true,
  }),
  timing,
  periodSeconds,
};
type Values = ValuesOf<typeof params>;

/**
 * A message's value is s, and its payload is w. If another module has updates to spread, the payload also
 * carries those (see shared/piggyback.ts). On a network that duplicates, a serial number lets the metrics
 * recognize a second copy. Agents ignore it, and add every copy.
 */
type PushPayload = number | { readonly w: number; readonly piggyback: SetPayload; readonly serial?: number };

interface Mass {
  s: number;
  w: number;
}

export interface PushSumState extends EstimateHistory {
  /** Each agent's sum and weight. Its estimate of the mean is s / w. */
  s: Float64Array;
  w: Float64Array;
  initial: Float64Array;
  truth: GroundTruth;
  seen: SeenSet;
  /** Mass that was sent but not received, because it is in flight or lost. */
  undelivered: Mass;
  /** The net mass added by duplicates, and by resetting agents with wiped disks to their initial values. */
  added: Mass;
  /** The serial numbers of which no copy has arrived. */
  undeliveredSerials: Set<number>;
  /** Whether the network duplicated messages when the latest push began. */
  mayDuplicate: boolean;
  /** Messages sent and received so far, which determine when the invariant is checked. */
  events: number;
}

/**
 * Push-sum. Each agent starts with s = its value and w = 1. In every round it keeps half of both and sends
 * the other half to a random neighbour, which adds them to its own. The totals are conserved, so every ratio
 * s / w converges to the mean.
 *
 * The paper picks the target uniformly among all agents, including the sender. That is the "Neighbour or
 * self" option on a complete graph.
 */
export const pushSum = defineProtocol<typeof params, PushSumState>({
  id: 'push-sum',
  label: 'Push-sum',
  summary:
    'Each agent sends half of its sum and weight to a random neighbour. The ratio converges to the global mean.',
  words: 'gossip aggregation, distributed average, Kempe, sensors',
  source: 'Kempe, Dobra & Gehrke, Gossip-based computation of aggregate information, FOCS 2003, algorithm 1.',
  profile: { purpose: 'aggregation', hasTimers: [{ key: 'timing', is: ['poisson'] }], isFalsifiable: true },
  demo: pushSumDemo,
  params,
  actions: byzantineActions,
  messages: [{ id: 'share', label: 'Half of sum and weight', glyph: 'payload' }],
  inspect: ({ s, initial, truth }, _host, _values, agent) =>
    fields({ 'Sum s': s[agent], 'Initial value': initial[agent], 'True mean': truth.mean }),
  describeMessage: (_kind, sum, payload) =>
    fields({ 'Sum s': sum, 'Weight w': readWeight(payload as PushPayload) }),
  timers: ['clock'],
  timerSeconds: (values) => ({ clock: values.periodSeconds }),
  channels: [
    { id: 'value', label: 'Estimate of the mean', read: computeEstimates },
    { id: 'weight', label: 'Weight w', read: ({ w }) => w },
    { ...closenessChannel, read: (state, host) => readCloseness(computeEstimates(state), state.truth, host) },
  ],
  glyphs: [
    {
      kind: 'number',
      label: 'Estimate of the mean',
      read: ({ s, w }, _host, _values, agent) => s[agent] / w[agent],
    },
    {
      kind: 'caption',
      label: 'Sum and weight',
      read: ({ s, w }, _host, _values, agent) =>
        `sum ${formatNumber(s[agent], 4)} ÷ weight ${formatNumber(w[agent], 4)}`,
    },
  ],
  scenes: estimateScenes,
  rules: RULES,
  metrics: [
    ...errorMetrics.map((metric) => ({
      ...describeMetric(metric),
      intermittent: metric.intermittent,
      read: (state: PushSumState, host: Host) =>
        metric.read({ x: computeEstimates(state), truth: state.truth }, host, null),
    })),
    {
      id: 'potential',
      label: 'Potential',
      unit: 'log₁₀',
      better: 'less',
      help: 'log₁₀ of Σ (s − w·mean)² over running agents, relative to its initial value.',
      intermittent: true,
      read: measurePotential,
    },
    {
      id: 'mass',
      label: 'Mass in flight or lost',
      unit: '%',
      help: 'Percentage of the total weight that no agent currently holds.',
      // A message that the user duplicates has no serial number, and is subtracted twice.
      read: ({ undelivered, added }, { n }) => (100 * Math.max(0, undelivered.w)) / (n + added.w),
    },
    spectralGap,
  ],
  paceSeconds: (values) => values.periodSeconds,
  roundSeconds,
  ...piggybackHooks,

  scaling: averagingScaling,

  *init(host, values) {
    const initial = yield* createInitialValues(host, values);
    return {
      s: initial.slice(),
      w: new Float64Array(host.n).fill(1),
      initial,
      truth: computeGroundTruth(initial),
      seen: createSeenSet(host),
      undelivered: { s: 0, w: 0 },
      added: { s: 0, w: 0 },
      undeliveredSerials: new Set(),
      mayDuplicate: false,
      events: 0,
    };
  },

  start(_state, host, values, agent) {
    host.log?.followed(agent, RULES.start);
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  restart(state, host, values, agent, wiped) {
    if (wiped) {
      state.added.s += state.initial[agent] - state.s[agent];
      state.added.w += 1 - state.w[agent];
      state.s[agent] = state.initial[agent];
      state.w[agent] = 1;
      clearAgent(state.seen, host, agent);
    }
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  *round(state, host, values) {
    state.mayDuplicate = host.network('duplication') > 0;
    yield* forEachAlive(host, (agent) => pushHalf(state, host, values, agent));
  },

  onTimer(state, host, values, agent) {
    state.mayDuplicate = host.network('duplication') > 0;
    pushHalf(state, host, values, agent);
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  receive(state, host, _values, to, from, _kind, s, rawPayload) {
    const payload = rawPayload as PushPayload;
    const w = readWeight(payload);
    host.log?.followed(to, RULES.add);
    recordReceipt(state, host, to, s, w);
    state.s[to] += s;
    state.w[to] += w;
    host.log?.followed(to, RULES.estimate);
    recordDelivery(state, s, w, typeof payload === 'number' ? undefined : payload.serial);
    state.events += 1;
    if (typeof payload !== 'number') acceptPiggyback(state.seen, host, to, from, payload.piggyback);
  },

  check: checkMassConservation,

  verdict: (state, host) => averagingVerdict(computeEstimates(state), state.truth, host),
});

const readWeight = (payload: PushPayload): number => (typeof payload === 'number' ? payload : payload.w);

function recordDelivery(
  { undelivered, added, undeliveredSerials }: PushSumState,
  s: number,
  w: number,
  serial?: number,
): void {
  if (serial === undefined || undeliveredSerials.delete(serial)) {
    undelivered.s -= s;
    undelivered.w -= w;
  } else {
    added.s += s;
    added.w += w;
  }
}

function computeEstimates({ s, w }: PushSumState): Float64Array {
  const x = new Float64Array(s.length);
  for (let agent = 0; agent < s.length; agent++) x[agent] = s[agent] / w[agent];
  return x;
}

function pushHalf(state: PushSumState, host: Host, values: Values, agent: number): void {
  const { s, w, seen, truth, undelivered } = state;
  const neighbourCount = degree(host.graph, agent);
  if (neighbourCount === 0 || w[agent] < MIN_WEIGHT) return;
  const draw = host.chance.at(agent).below(values.partner === 'self' ? neighbourCount + 1 : neighbourCount);
  // An agent that picks itself keeps both halves.
  if (draw === neighbourCount) return;
  const peer = neighbour(host.graph, agent, draw);
  host.log?.followed(agent, RULES.push);
  s[agent] /= 2;
  w[agent] /= 2;
  undelivered.s += s[agent];
  undelivered.w += w[agent];
  state.events += 1;
  const piggyback = createPiggyback(seen, agent);
  let payload: PushPayload = w[agent];
  if (state.mayDuplicate) {
    state.undeliveredSerials.add(state.events);
    payload = Object.freeze({ w: w[agent], piggyback, serial: state.events });
  } else if (piggyback !== undefined) payload = Object.freeze({ w: w[agent], piggyback });
  // A Byzantine agent scales its sum so that the ratio to its weight is the estimate that it wants to report.
  const reportedSum =
    host.byzantine[agent] === HONEST
      ? s[agent]
      : w[agent] * reportedValue(host, agent, peer, s[agent] / w[agent], truth.low, truth.high);
  // The message has two numbers, s and w.
  host.send(agent, peer, PUSH, reportedSum, payload, bytesWithPiggyback(host, piggyback, 2));
}

/** The paper's potential Σ (s − w · mean)², as log₁₀ of its ratio to the initial value, `truth.disagreement`. */
function measurePotential({ s, w, truth }: PushSumState, { alive, down, n }: Host): number {
  if (down === n) return Number.NaN;
  let potential = 0;
  for (let agent = 0; agent < s.length; agent++) {
    if (!alive[agent]) continue;
    const error = s[agent] - w[agent] * truth.mean;
    potential += error * error;
  }
  return flooredLog10(truth.disagreement > 0 ? potential / truth.disagreement : 0);
}

/** The totals of s and of w, over all agents and undelivered messages, must keep their initial values. */
function checkMassConservation(state: PushSumState, host: Host): void {
  // The sums cost O(n), so they are checked only once per n events. False reports do change the total.
  if (state.events % host.n !== 0 || hasFalseReports(host)) return;
  const { s, w, undelivered, added, truth } = state;
  let sumError = undelivered.s - added.s - truth.sum;
  let weightError = undelivered.w - added.w - host.n;
  for (let agent = 0; agent < host.n; agent++) {
    sumError += s[agent];
    weightError += w[agent];
  }
  // Duplicates make the totals grow exponentially, and the rounding errors with them.
  if (added.w > MAX_CHECKED_WEIGHT) return;
  const tolerance = MASS_TOLERANCE * Math.max(1, added.w);
  if (Math.abs(sumError) > tolerance * truth.magnitude)
    host.violate(
      'Mass conservation',
      `the total sum, including messages, changed by ${formatNumber(sumError, 5)} from ${formatNumber(truth.sum, 5)}`,
    );
  if (Math.abs(weightError) > tolerance * host.n)
    host.violate(
      'Mass conservation',
      `the total weight, including messages, changed by ${formatNumber(weightError, 5)} from ${host.n}`,
    );
}
