import { number } from '../../contract/params.ts';
import { defineRemedy } from '../../contract/remedy.ts';
import { addRttSample, createRttEstimate, estimateTimeout, type RttEstimate } from './shared/roundTrip.ts';

/** The timeout doubles with each consecutive timeout, up to 2⁶ times its value. */
const MAX_DOUBLINGS = 6;

const params = {
  atLeastSeconds: number({
    label: 'Min timeout',
    help: 'Lower bound of the adaptive timeout.',
    default: 0.001,
    min: 0.0001,
    max: 1000,
    scale: 'log',
    unit: 's',
    live: true,
  }),
};

interface State {
  /** Round-trip estimates by agent × n + peer. An external client counts as agent n. */
  estimates: Map<number, RttEstimate & { consecutiveTimeouts: number }>;
  waits: number;
  timeoutSum: number;
  timeouts: number;
}

/**
 * Replaces other modules' fixed timeouts with Jacobson's estimate, SRTT + 4 × RTTVAR, for each pair of
 * agents.
 */
export const patience = defineRemedy<typeof params, State>({
  id: 'patience',
  label: 'Adaptive timeouts',
  summary: 'Agents estimate timeouts from observed response times instead of using a fixed value.',
  listing: { topic: 'containment', tagline: 'Learn timeouts from response times' },
  words: 'Jacobson, RTO, RTT estimation, learned timeouts, adaptation',
  source:
    'Jacobson, Congestion avoidance and control, SIGCOMM 1988; RFC 6298; for heartbeats Bertier, Marin & Sens, DSN 2002.',
  profile: { needs: ['timeouts'] },
  params,
  metrics: [
    {
      id: 'patience',
      label: 'Mean timeout',
      unit: 's',
      help: 'Mean of the estimated timeouts, before the minimum and the doubling after a timeout.',
      primary: true,
      count: ({ waits }) => waits,
      read: ({ timeoutSum, waits }) => timeoutSum / waits,
    },
    {
      id: 'given-up-share',
      label: 'Timeout rate',
      unit: '%',
      help: 'Percentage of waits that ended without a response.',
      better: 'less',
      count: ({ waits }) => waits,
      read: ({ timeouts, waits }) => (100 * timeouts) / waits,
    },
  ],

  init: () => ({ estimates: new Map(), waits: 0, timeoutSum: 0, timeouts: 0 }),
  // A module asks how long `agent` should wait for `other`. `seconds` is the fixed timeout that it would use.
  timeout({ estimates }, { n }, { atLeastSeconds: minSeconds }, agent, other, seconds) {
    const rtt = estimates.get(pairKey(n, agent, other));
    if (rtt === undefined) return seconds;
    const doublings = Math.min(MAX_DOUBLINGS, rtt.consecutiveTimeouts);
    return Math.max(minSeconds, estimateTimeout(rtt, seconds) * (1 << doublings));
  },
  // A module reports that a wait has ended after `seconds`, with a reply or a timeout.
  waited(state, { n }, _values, agent, other, seconds, gotReply) {
    const key = pairKey(n, agent, other);
    const rtt = state.estimates.get(key) ?? { ...createRttEstimate(), consecutiveTimeouts: 0 };
    state.estimates.set(key, rtt);
    state.waits += 1;
    if (gotReply) {
      rtt.consecutiveTimeouts = 0;
      addRttSample(rtt, seconds);
    } else {
      rtt.consecutiveTimeouts += 1;
      state.timeouts += 1;
    }
    state.timeoutSum += estimateTimeout(rtt, seconds);
  },
});

const pairKey = (n: number, agent: number, other: number): number => (agent < 0 ? n : agent) * n + other;
