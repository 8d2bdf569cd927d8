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
  recordInterval,
} from './arrivalWindow.ts';
import type { Values } from './params.ts';
import { deviationsAt, phi } from './phi.ts';

export const HEARTBEAT_TIMER = 0;
export const THRESHOLD_TIMER = 1;

/** Keeps the deviation positive when heartbeats are perfectly regular. */
const MIN_KNOWN_DEVIATION_SECONDS = 1e-9;

/** Until two intervals are known, the deviation is at least this share of the configured interval, as in Akka. */
const INITIAL_DEVIATION_SHARE = 0.25;
/** A suspected silence of this many configured intervals, with their jitter, is an outage and not a delay. */
const OUTAGE_INTERVALS = 4;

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
  /** One latency after each agent last started. From then it times the neighbours that it has not heard yet. */
  startedAt: Float64Array;
  /** How often each agent has restarted, which its heartbeats say, and by link the number last heard. */
  incarnation: Int32Array;
  heardIncarnation: Int32Array;
  /** By link: 1 while the neighbour is suspected. */
  suspects: Uint8Array;
  /** By link: when φ reaches the threshold unless a heartbeat arrives. */
  crossingAt: Float64Array;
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
    startedAt: new Float64Array(host.n),
    incarnation: new Int32Array(host.n),
    heardIncarnation: new Int32Array(links),
    crossingAt: new Float64Array(links),
    suspects: new Uint8Array(links),
    windows: createArrivalWindows(links, windowSize),
    thresholdDeviations: deviationsAt(values.threshold),
    timerDueAt: new Float64Array(host.n).fill(Infinity),
    mistakes: 0,
    intervals: 0,
    seen: createSeenSet(host),
  };
}

/** The current φ of `peer` as computed by `agent`. */
export function currentPhi(
  state: PhiAccrualState,
  host: Pick<Host, 'graph' | 'now' | 'alive'>,
  values: Values,
  agent: number,
  peer: number,
): number {
  if (!host.alive[agent]) return 0;
  const link = findLink(state, host, agent, peer);
  const { mean, deviation } = estimateInterval(state, values, link);
  return phi(host.now - silentSince(state, values, agent, link), mean, deviation);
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

/** When a link's last heartbeat arrived or, before the first, when that one is due. */
export function silentSince(state: PhiAccrualState, values: Values, agent: number, link: number): number {
  const heardAt = state.lastHeartbeatAt[link];
  return heardAt > Number.NEGATIVE_INFINITY ? heardAt : state.startedAt[agent] + values.periodSeconds;
}

/**
 * Records a heartbeat's arrival. An outage stays out of the window, where it would hide the next crash. Akka leaves
 * out every suspected interval, but a detector that does so never adapts to loss or to a slower sender.
 */
export function recordHeartbeat(
  state: PhiAccrualState,
  host: Host,
  values: Values,
  link: number,
  incarnation: number,
): void {
  const interval = host.now - state.lastHeartbeatAt[link];
  const hasRestarted = incarnation !== state.heardIncarnation[link];
  state.lastHeartbeatAt[link] = host.now;
  state.heardIncarnation[link] = incarnation;
  const isFirst = interval === Infinity;
  if (isFirst || hasRestarted) return;
  state.intervals += 1;
  if (state.suspects[link]) {
    state.mistakes += 1;
    if (interval > OUTAGE_INTERVALS * (values.periodSeconds + values.deviationSeconds)) return;
  }
  if (values.estimate === 'window') recordInterval(state.windows, link, interval);
}

export function estimateInterval(state: PhiAccrualState, values: Values, link: number): IntervalEstimate {
  let { periodSeconds: mean, deviationSeconds: deviation } = values;
  let minDeviation = values.leastDeviationSeconds;
  // With a known distribution, the windows stay empty.
  if (state.windows.count[link] >= 2) ({ mean, deviation } = estimateFromWindow(state.windows, link));
  else if (values.estimate === 'known') minDeviation = MIN_KNOWN_DEVIATION_SECONDS;
  else deviation = Math.max(deviation, INITIAL_DEVIATION_SHARE * mean);
  return { mean, deviation: Math.max(minDeviation, deviation) };
}

/** When φ will reach the threshold on a link. */
export function thresholdCrossingTime(
  state: PhiAccrualState,
  values: Values,
  agent: number,
  link: number,
): number {
  const { mean, deviation } = estimateInterval(state, values, link);
  return silentSince(state, values, agent, link) + Math.max(0, mean + deviation * state.thresholdDeviations);
}

export function setThresholdTimer(state: PhiAccrualState, host: Host, agent: number, time: number): void {
  state.timerDueAt[agent] = time;
  // A timer lasts its delay times the agent's clock skew, which the division undoes.
  host.after(agent, THRESHOLD_TIMER, Math.max(0, time - host.now) / host.skew[agent]);
}

/** Suspects every neighbour whose φ has reached the threshold, and sets the timer for the next crossing. */
export function checkThresholds(state: PhiAccrualState, host: Host, agent: number): void {
  let nextCrossing = Infinity;
  for (let k = 0; k < degree(host.graph, agent); k++) {
    const link = state.firstLink[agent] + k;
    if (state.suspects[link]) continue;
    const crossingTime = state.crossingAt[link];
    if (crossingTime <= host.now) {
      host.log?.followed(agent, RULES.suspect);
      state.suspects[link] = 1;
      beginSuspicion(state, host, agent, neighbour(host.graph, agent, k));
    } else nextCrossing = Math.min(nextCrossing, crossingTime);
  }
  state.timerDueAt[agent] = Infinity;
  if (nextCrossing < Infinity) setThresholdTimer(state, host, agent, nextCrossing);
  else host.cancel(agent, THRESHOLD_TIMER);
}

export function startMonitoring(state: PhiAccrualState, host: Host, values: Values, agent: number): void {
  state.startedAt[agent] = host.now + host.expectedLatencySeconds;
  updateCrossings(state, host, values, agent);
}

export function updateCrossings(state: PhiAccrualState, host: Host, values: Values, agent: number): void {
  for (let link = state.firstLink[agent]; link < state.firstLink[agent + 1]; link++)
    state.crossingAt[link] = thresholdCrossingTime(state, values, agent, link);
  checkThresholds(state, host, agent);
}
