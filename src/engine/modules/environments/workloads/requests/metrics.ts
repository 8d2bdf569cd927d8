/**
 * The state of the request workload, and the metrics that are read from it: throughput, latency and
 * availability.
 */
import type { Metric } from '../../../../contract/metric.ts';
import type { Host } from '../../../../contract/host.ts';
import { type Task, UNSERVED_REQUESTS } from '../../../../contract/task.ts';
import type { TimeQueue } from '../../../../math/timeQueue.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { countStuck, isBacklog, patienceSeconds, unservedPercent } from '../../../../math/openWork.ts';
import { totalArrivalRate, type Values } from './params.ts';
import { binSeconds, type Histogram, percentile } from './percentiles.ts';

/** The goodput window is the longer of 100 mean interarrival times and 5 seconds. */
const WINDOW_REQUESTS = 100;
const WINDOW_SECONDS = 5;

/** Counters are totals since the start, so subtracting two readings measures the interval between them. */
export interface RequestState {
  offered: number;
  answered: number;
  /** Those of `answered` that were rejected, timed out or lost their server. */
  unserved: number;
  /** Requests answered without an error. `late` counts those of them that missed the deadline. */
  succeeded: number;
  late: number;
  /** Successful responses without an optional service. */
  degraded: number;
  /** The total latency of the successful responses, and three of its parts. The remainder is due to retries. */
  sojournSeconds: number;
  serviceSeconds: number;
  queueingSeconds: number;
  networkSeconds: number;
  latencies: Histogram;
  /** The longest of those latencies, and the longest without its queueing. Neither is less than any request's work. */
  longestSeconds: number;
  longestUnqueuedSeconds: number;
  /** Time integrals of the number in the system and of its square, up to `occupancyUpdatedAt`. */
  occupancyIntegral: number;
  occupancySquaredIntegral: number;
  occupancyUpdatedAt: number;
  /** Requests not yet answered, by serial number. */
  open: Map<number, Task>;
  /** In a closed loop: when each thinking user sends the next request. */
  thinking: TimeQueue;
  /** Start of the current goodput window. A good response is successful and on time. */
  windowStart: number;
  goodInWindow: number;
  goodInPreviousWindow: number;
  refused: number;
  /** The time of the latest good response, and the longest gap between two of them. */
  lastGoodAt: number;
  longestOutageSeconds: number;
}

const histogram = ({ latencies }: RequestState): [number, number][] =>
  [...latencies].map(([bin, count]) => [binSeconds(bin), count]);

export const requestMetrics: readonly Metric<RequestState, Values>[] = [
  {
    id: 'throughput',
    label: 'Throughput',
    unit: '1/s',
    help: 'Requests served per second since the start, even late or with an error. Rejections, timeouts and requests lost in a crash do not count.',
    better: 'more',
    weight: (_state, { now }) => now,
    read: ({ answered, unserved }, { now }) => ratio(answered - unserved, now),
  },
  {
    id: 'goodput',
    label: 'Goodput',
    unit: '1/s',
    help: 'Successful, on-time responses per second over the last full window of 5 s or 100 requests.',
    period: 'last 5 s or 100 requests',
    better: 'more',
    primary: true,
    read: goodput,
  },
  {
    id: 'sojourn',
    label: 'Mean latency',
    unit: 's',
    help: 'Mean time W from a request’s arrival to its successful response.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    primary: true,
    count: ({ succeeded }) => succeeded,
    read: ({ sojournSeconds, succeeded }) => ratio(sojournSeconds, succeeded),
  },
  {
    id: 'per-user',
    label: 'Responses per user',
    unit: '',
    help: 'Mean number of responses that each of a fixed number of users has had.',
    read: ({ answered }, _host, { arrivals, users }) =>
      arrivals === 'closed' ? answered / users : Number.NaN,
  },
  {
    id: 'p50',
    label: 'Median latency',
    unit: 's',
    help: '50th percentile of the latency of successful responses.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    percentile: { rank: 0.5, histogram },
    read: ({ latencies }) => percentile(latencies, 0.5),
  },
  {
    id: 'p95',
    label: 'p95 latency',
    quantity: 'tail latency',
    unit: 's',
    help: '95th percentile of the latency of successful responses.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    percentile: { rank: 0.95, histogram },
    read: ({ latencies }) => percentile(latencies, 0.95),
  },
  {
    id: 'p99',
    label: 'p99 latency',
    quantity: 'tail latency',
    unit: 's',
    help: '99th percentile of the latency of successful responses.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    primary: true,
    percentile: { rank: 0.99, histogram },
    read: ({ latencies }) => percentile(latencies, 0.99),
  },
  {
    id: 'availability',
    label: 'Availability',
    unit: '%',
    help: 'Percentage of answered or overdue requests with a successful, on-time response.',
    better: 'more',
    shareOfWork: 'served',
    primary: true,
    countsOverdue: true,
    count: countDue,
    read: (state, host, values) => percent(state.succeeded - state.late, countDue(state, host, values)),
  },
  {
    id: 'in-system',
    label: 'Requests in system',
    unit: '',
    better: 'less',
    help: 'Number of requests L that are queued or in service.',
    read: ({ open }) => open.size,
  },
  {
    id: 'missed',
    label: 'Failed or late',
    unit: '%',
    help: 'Percentage of answered or overdue requests without a successful, on-time response.',
    better: 'less',
    shareOfWork: 'unserved',
    countsOverdue: true,
    count: countDue,
    read: (state, host, values) =>
      100 * (1 - ratio(state.succeeded - state.late, countDue(state, host, values))),
  },
  {
    id: 'unserved',
    label: 'Not served',
    unit: '%',
    help: 'Percentage of requests that failed, are overdue or have piled up, or were answered without an optional service.',
    better: 'less',
    countsOverdue: true,
    count: countDue,
    read: (state, host, values) =>
      unservedPercent({
        served: state.succeeded - state.degraded,
        failed: state.answered - state.succeeded + state.degraded + state.refused,
        overdue: countOverdue(state, host, values),
      }),
  },
  {
    id: 'silence',
    label: 'Longest outage',
    unit: 's',
    help: 'Longest period without a successful, on-time response.',
    better: 'less',
    read: ({ lastGoodAt, longestOutageSeconds }, { now }) => Math.max(longestOutageSeconds, now - lastGoodAt),
  },
  {
    id: 'recovered',
    label: 'Recovered',
    unit: '%',
    help: '100% if goodput is at least half of the usual request rate, and otherwise 0. Its mean over runs is how often a system recovers from a spike.',
    better: 'more',
    read: recoveredPercent,
  },
  {
    id: 'degraded',
    label: 'Degraded responses',
    unit: '%',
    help: 'Percentage of responses that succeeded without an optional service.',
    better: 'less',
    count: ({ answered }) => answered,
    read: ({ degraded, answered }) => percent(degraded, answered),
  },
  {
    id: 'latency-service',
    label: 'Service time',
    unit: 's',
    help: 'The part of the mean latency spent working, along the slowest path of each request.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    count: ({ succeeded }) => succeeded,
    read: ({ serviceSeconds, succeeded }) => ratio(serviceSeconds, succeeded),
  },
  {
    id: 'latency-queueing',
    label: 'Queueing time',
    unit: 's',
    help: 'The part of the mean latency spent waiting for a worker or the lock, or slowed by processor sharing.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    count: ({ succeeded }) => succeeded,
    read: ({ queueingSeconds, succeeded }) => ratio(queueingSeconds, succeeded),
  },
  {
    id: 'latency-network',
    label: 'Network time',
    unit: 's',
    help: 'The part of the mean latency spent in transit between services.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    count: ({ succeeded }) => succeeded,
    read: ({ networkSeconds, succeeded }) => ratio(networkSeconds, succeeded),
  },
  {
    id: 'latency-retries',
    label: 'Retry time',
    unit: 's',
    help: 'The part of the mean latency lost to failed attempts, timeouts, backoff and the wait before a hedge.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    count: ({ succeeded }) => succeeded,
    read: ({ sojournSeconds, serviceSeconds, queueingSeconds, networkSeconds, succeeded }) =>
      ratio(Math.max(0, sojournSeconds - serviceSeconds - queueingSeconds - networkSeconds), succeeded),
  },
];

/** The length of the goodput window. */
export const windowSeconds = (values: Values, n: number): number =>
  Math.max(WINDOW_SECONDS, WINDOW_REQUESTS / totalArrivalRate(values, n));

/** Good responses per second over the last complete window, or NaN before the first. Does not change the state. */
function goodput(state: RequestState, host: Pick<Host, 'n' | 'now'>, values: Values): number {
  const length = windowSeconds(values, host.n);
  const elapsedWindows = Math.floor((host.now - state.windowStart) / length);
  if (state.windowStart === 0 && elapsedWindows < 1) return Number.NaN;
  // The counters are advanced only by a good response, so their current window may have ended.
  if (elapsedWindows < 1) return state.goodInPreviousWindow / length;
  return elapsedWindows === 1 ? state.goodInWindow / length : 0;
}

/** An overloaded system answers almost nothing in time, and a healthy one almost everything. NaN without a usual rate. */
function recoveredPercent(state: RequestState, host: Host, values: Values): number {
  const share = goodput(state, host, values) / totalArrivalRate(values, host.n);
  if (values.arrivals === 'closed' || Number.isNaN(share)) return Number.NaN;
  return share >= 0.5 ? 100 : 0;
}

/** How long the first response may take, by its work and its hops. In a closed loop, all users may share one processor. */
function firstPatience({ longestSeconds }: RequestState, host: Host, values: Values): number {
  const networkSeconds = 2 * values.services.length * host.expectedLatencySeconds;
  const sharingSeconds = values.arrivals === 'closed' ? values.users * longestSeconds : 0;
  return patienceSeconds(longestSeconds + networkSeconds, 1) + sharingSeconds;
}

/** The requests that are past their deadline or, without one, in a backlog or stuck. */
function countOverdue(state: RequestState, host: Host, values: Values): number {
  const { now } = host;
  const { open, offered, succeeded } = state;
  const patience =
    succeeded > 0 ? patienceSeconds(state.longestSeconds, succeeded) : firstPatience(state, host, values);
  let late = 0;
  if (values.deadlineSeconds > 0) for (const { deadline } of open.values()) if (now > deadline) late += 1;
  if (values.arrivals === 'closed') {
    const cycleSeconds = values.thinkSeconds + ratio(state.sojournSeconds, succeeded);
    const stuck = countStuck(open.values(), now, Math.max(patience, values.deadlineSeconds), cycleSeconds);
    return Math.max(late, values.limit > 0 ? Math.min(stuck, values.limit - state.answered) : stuck);
  }
  if (values.deadlineSeconds > 0) return late;
  // In a growing queue, the latest responses have waited as long as the open requests, so none of these looks stuck.
  const queued = countStuck(open.values(), now, patienceSeconds(state.longestUnqueuedSeconds, succeeded));
  return isBacklog(queued, offered) ? queued : countStuck(open.values(), now, patience);
}

/** The requests that have been answered or refused, or are overdue. */
function countDue(state: RequestState, host: Host, values: Values): number {
  return state.answered + state.refused + countOverdue(state, host, values);
}
