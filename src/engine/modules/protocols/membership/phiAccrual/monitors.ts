// The receiving side of the φ accrual detector. The suspicion level φ is −log₁₀ of the probability that a running
// neighbour would stay silent for this long. The distribution of intervals is estimated from a window of recent ones,
// or else is 'known': taken from the senders' parameters.

import { degree, neighbour } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';
import { beginSuspicion, createDetectorStats, type DetectorStats, WITHDRAW_RULE } from '../detectorStats.ts';
import {
  type ArrivalWindows,
  createArrivalWindows,
  estimateFromWindow,
  type IntervalEstimate,
} from './arrivalWindow.ts';
import type { Values } from './params.ts';
import { deviationsAt, phi } from './phi.ts';

export const HEARTBEAT_TIMER = 0;
export const THRESHOLD_TIMER = 1;

/** Keeps the deviation positive when heartbeats are perfectly regular. */
const MIN_KNOWN_DEVIATION_SECONDS = 1e-9;

export const RULES = {
  beat: { when: 'A heartbeat is due', action: 'Send it to all neighbours.' },
  reset: { when: 'A heartbeat arrives', action: 'Note the interval. The sender’s φ starts again from 0.' },
  suspect: {
    when: 'A silence is so unlikely that φ passes the threshold',
    action: 'Suspect that neighbour.',
  },
  withdraw: WITHDRAW_RULE,
};

/** Every agent monitors each of its neighbours. Each such directed pair is a link. */
export interface PhiAccrualState extends DetectorStats {
  /** Agent a monitors its k-th neighbour on link firstLink[a] + k. */
  firstLink: Int32Array;
  /** By link: when the last heartbeat arrived, or -Infinity before the first. */
  lastHeartbeatAt: Float64Array;
  /** By link: 1 while the neighbour is suspected. */
  suspects: Uint8Array;
  windows: ArrivalWindows;
  /** How many standard deviations a heartbeat is overdue when φ reaches the threshold. */
  thresholdDeviations: number;
  /** When each agent's threshold timer fires, or Infinity if it is not set. */
  timerDueAt: Float64Array;
  /** Heartbeat intervals observed, and those in which φ reached the threshold before the heartbeat arrived. */
  intervals: number;
  mistakes: number;
  /** Other modules' updates, which are piggybacked on the heartbeats. */
  seen: SeenSet;
}

/** The limit over all windows, which is 80 MB. */
const MAX_STORED_INTERVALS = 1e7;

export function createPhiAccrualState(host: Host, values: Values): PhiAccrualState {
  const firstLink = new Int32Array(host.n + 1);
  for (let agent = 0; agent < host.n; agent++)
    firstLink[agent + 1] = firstLink[agent] + degree(host.graph, agent);
  const links = firstLink[host.n];
  const windowSize = values.estimate === 'window' ? values.window : 0;
  const storedIntervals = links * windowSize;
  if (storedIntervals > MAX_STORED_INTERVALS)
    throw new RangeError(
      `agents: ${host.n}; ${links} monitors would store ${storedIntervals} intervals; expected at most ${MAX_STORED_INTERVALS}`,
    );
  return {
    ...createDetectorStats(host),
    firstLink,
    lastHeartbeatAt: new Float64Array(links).fill(Number.NEGATIVE_INFINITY),
    suspects: new Uint8Array(links),
    windows: createArrivalWindows(links, windowSize),
    thresholdDeviations: deviationsAt(values.threshold),
    timerDueAt: new Float64Array(host.n).fill(Infinity),
    mistakes: 0,
    intervals: 0,
    seen: createSeenSet(host),
  };
}

/** The current φ of `peer` as computed by `agent`. It is 0 until enough heartbeats have arrived. */
export function currentPhi(
  state: PhiAccrualState,
  host: Pick<Host, 'graph' | 'now'>,
  values: Values,
  agent: number,
  peer: number,
): number {
  const link = findLink(state, host, agent, peer);
  if (!hasIntervalEstimate(state, values, link)) return 0;
  const { mean, deviation } = estimateInterval(state, values, link);
  return phi(host.now - state.lastHeartbeatAt[link], mean, deviation);
}

/** The link on which `agent` monitors `peer`, found by binary search in its sorted neighbours. */
export function findLink(
  { firstLink }: PhiAccrualState,
  { graph }: Pick<Host, 'graph'>,
  agent: number,
  peer: number,
): number {
  if (graph.complete) return firstLink[agent] + (peer < agent ? peer : peer - 1);
  // On other graphs, a link's number equals its index in `graph.targets`.
  let low = graph.offsets[agent];
  let high = graph.offsets[agent + 1] - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (graph.targets[middle] < peer) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Whether enough heartbeats have arrived to compute φ. */
export const hasIntervalEstimate = (
  { lastHeartbeatAt, windows }: PhiAccrualState,
  values: Values,
  link: number,
): boolean =>
  lastHeartbeatAt[link] > Number.NEGATIVE_INFINITY &&
  (values.estimate === 'known' || windows.count[link] >= 2);

export function estimateInterval(state: PhiAccrualState, values: Values, link: number): IntervalEstimate {
  const { leastDeviationSeconds: minDeviation } = values;
  if (values.estimate === 'known')
    return {
      mean: values.periodSeconds,
      deviation: Math.max(values.deviationSeconds, MIN_KNOWN_DEVIATION_SECONDS),
    };
  const { mean, deviation } = estimateFromWindow(state.windows, link);
  return { mean, deviation: Math.max(minDeviation, deviation) };
}

/** When φ will reach the threshold on a link. Infinity if it already has, or if φ cannot be computed yet. */
export function thresholdCrossingTime(state: PhiAccrualState, values: Values, link: number): number {
  if (state.suspects[link] || !hasIntervalEstimate(state, values, link)) return Infinity;
  const { mean, deviation } = estimateInterval(state, values, link);
  return state.lastHeartbeatAt[link] + Math.max(0, mean + deviation * state.thresholdDeviations);
}

export function setThresholdTimer(state: PhiAccrualState, host: Host, agent: number, time: number): void {
  state.timerDueAt[agent] = time;
  // A timer lasts its delay times the agent's clock skew, which the division undoes.
  host.after(agent, THRESHOLD_TIMER, Math.max(0, time - host.now) / host.skew[agent]);
}

/** Suspects every neighbour whose φ has reached the threshold, and sets the timer for the next crossing. */
export function checkThresholds(state: PhiAccrualState, host: Host, values: Values, agent: number): void {
  let nextCrossing = Infinity;
  for (let k = 0; k < degree(host.graph, agent); k++) {
    const link = state.firstLink[agent] + k;
    const crossingTime = thresholdCrossingTime(state, values, link);
    if (crossingTime <= host.now) {
      host.log?.followed(agent, RULES.suspect);
      state.suspects[link] = 1;
      beginSuspicion(state, host, agent, neighbour(host.graph, agent, k));
    } else nextCrossing = Math.min(nextCrossing, crossingTime);
  }
  state.timerDueAt[agent] = Infinity;
  if (nextCrossing < Infinity) setThresholdTimer(state, host, agent, nextCrossing);
}
