import type { LeftOut, MetricInfo, Verdict } from './frame.ts';
import type { Host } from './host.ts';
import type { Resumable } from './resumable.ts';

export type { FullName } from './fullName.ts';

/**
 * A metric of a module. `read` must not change state, and returns NaN while there is no value, such as the
 * mean of no tasks.
 *
 *     { id: 'elections', label: 'Elections', unit: '', help: 'How often …', read: ({ elections }) => elections }
 */
export interface Metric<S = unknown, V = unknown> extends MetricInfo {
  read(state: S, host: Host, values: V): number | Resumable<number>;
  /**
   * For a mean, share or percentile since time 0: the number of samples behind it. Charts then plot it over a
   * trailing window, and draw nothing from too few samples. Studies always use `read`.
   */
  count?(state: S, host: Host, values: V): number;
  /** The running total that `read` divides by, if it is not `count`: `host.now` for a rate or a utilization. */
  weight?(state: S, host: Host, values: V): number;
  /** For a percentile: its rank from 0 to 1, and how often each value has occurred since time 0. */
  percentile?: { rank: number; histogram(state: S): Iterable<readonly [value: number, count: number]> };
  /** For a mean or share of what exists now, such as the running agents: it can become NaN again. */
  intermittent?: true;
  /**
   * Whether, with these values, it measures the time to finish the run's work. It is then a result only of a run that
   * ends as done or converged. In any other, `run` and studies give it no value.
   */
  isTimeToFinish?(values: V): boolean;
  /**
   * Whether, with these values, it is a share of work that was set in advance, so that stopping early can only lower it.
   * A study keeps no other metric of a module from a run that ends in a violation.
   */
  isShareOfSetWork?(values: V): boolean;
  /** For a count up to an event that need not end the run: whether that event is still to come. It is then no result either. */
  isStillCounting?(state: S, host: Host): boolean;
  /** Replaces `label` if the environment's training task is regression. */
  regressionLabel?: string;
}

/** A metric without its functions, which cannot be sent between threads. */
export function describeMetric(metric: Metric | WorldMetric, isRegression = false): MetricInfo {
  const declared: Omit<Metric, 'read'> & { read: unknown } = metric;
  const {
    read: _read,
    count: _count,
    weight: _weight,
    percentile: _percentile,
    intermittent: _intermittent,
    isTimeToFinish: _isTimeToFinish,
    isShareOfSetWork: _isShareOfSetWork,
    isStillCounting,
    regressionLabel,
    ...info
  } = declared;
  return {
    ...info,
    ...(isRegression && regressionLabel && { label: regressionLabel }),
    ...(isStillCounting && { countsToGoal: true }),
  };
}

/** The same declaration with other names for its metrics. */
export const renameShares = ({ lowerBound, ...share }: LeftOut, rename: (id: string) => string): LeftOut => ({
  ...share,
  metric: rename(share.metric),
  ...(lowerBound && { lowerBound: { ...lowerBound, metric: rename(lowerBound.metric) } }),
});

/** A metric of the layer at `path`, with full ids. */
export function describeMetricAt(
  path: string,
  metric: Metric | WorldMetric,
  isRegression = false,
): MetricInfo {
  const { id, leavesOut, fallsWith } = metric;
  const inFull = (name: string): string => (name.includes('.') ? name : `${path}.${name}`);
  return {
    ...describeMetric(metric, isRegression),
    id: `${path}.${id}`,
    ...(leavesOut && { leavesOut: renameShares(leavesOut, inFull) }),
    ...(fallsWith && { fallsWith: renameShares(fallsWith, inFull) }),
  };
}

/** The counters that every simulation has. */
export interface Counts {
  /** Simulated seconds. */
  readonly now: number;
  /** 1 for a running agent, 0 for a crashed one. */
  readonly alive: Uint8Array;
  /** Crashes (`falls`), restarts (`returns`) and total downtime over all agents. */
  readonly outages: {
    readonly falls: number;
    readonly returns: number;
    secondsUntil(now: number): number;
  };
  /** Set if a violated invariant stopped the run. */
  readonly verdict: Verdict | null;
  /** Messages that carried no new information. */
  readonly redundant: number;
  /** Message totals since time 0, and the number in flight now. */
  readonly transport: {
    readonly sent: number;
    readonly delivered: number;
    readonly dropped: number;
    readonly inFlight: number;
    readonly bytes: number;
    /** Messages that each agent has sent. */
    readonly sentBy: Uint32Array;
  };
}

/**
 * A metric that every simulation has. Register a new one in `metrics/index.ts`.
 *
 *     export const sent: WorldMetric = { id: 'sent', label: 'Messages sent', unit: '', help: '…', read: ({ transport }) => transport.sent };
 */
export interface WorldMetric extends MetricInfo {
  read(counts: Counts): number;
}
