/**
 * The scaling studies of a service: its throughput, its latency, and whether it recovers from a traffic
 * spike. In a measure, `set` overrides parameters and `until` is the length of a run in seconds. A mechanism
 * `explains` one shape of the measure's curve, and its own metric `shows` a trend as evidence.
 */
import type { Scaling, ScalingMeasure } from '../../../../contract/scaling.ts';
import type { Scenario } from '../../../../contract/scenario.ts';
import { requestMetrics, windowSeconds } from './metrics.ts';
import type { Values } from './params.ts';

/** Without a deadline, the latency limit is this many times a request's work. */
const LIMIT_FACTOR = 5;
const MAX_MISSED_PERCENT = 5;
/** A run lasts this many times a request's work, so that an overload of 10% builds a visible queue. */
const RUN_FACTOR = 50;
/** A closed-loop run lasts this many times a request's work, or a tenth as many think times if that is longer. */
const CLOSED_RUN_FACTOR = 4 * RUN_FACTOR;
/** A user's first response has on average half the usual wait, which lowers the mean of this many by 2%. */
const RESPONSES_PER_USER = 25;
/** The search for the highest load starts at this utilization of the machines. */
const FIRST_SEARCH_LOAD = 0.55;

/** Recovery from a spike is measured between these fractions of the machines' capacity. */
const RECOVERY_LOADS = { from: 0.1, to: 0.5 };

/** The mean work of one request in seconds, or 1 if it needs none. */
const workOf = ({ services }: Values): number =>
  services.flat().reduce((sum, seconds) => sum + seconds, 0) || 1;

const closedRunSeconds = (values: Values): number =>
  CLOSED_RUN_FACTOR * Math.max(workOf(values), values.thinkSeconds / 10);

/** Whether something happens by the clock, so that a run's length decides what it meets. */
const hasTimedEvents = ({ spikeFactor }: Values, { faults = [], architecture }: Scenario): boolean =>
  spikeFactor !== 1 ||
  faults.some(({ enabled }) => enabled !== false) ||
  Boolean(architecture?.deployEverySeconds || architecture?.autoscale);

/**
 * The users of a closed loop start at an empty queue, so a run of a fixed length may end before any response has had
 * the full wait. Whatever is measured over the responses therefore waits until every user has had many.
 * A fast service gets there within seconds, which must not end its run before a fault or another timed event.
 */
function waitForSteadyState(values: Values, scenario: Scenario): Partial<ScalingMeasure> {
  if (values.arrivals !== 'closed' || values.limit > 0) return {};
  return {
    until: {
      metric: 'environment.per-user',
      label: 'Responses per user',
      direction: 'atLeast',
      value: RESPONSES_PER_USER,
      everySeconds: closedRunSeconds(values) / 10,
      isAfterDuration: hasTimedEvents(values, scenario),
    },
    missing: 'too few requests are answered',
  };
}

/**
 * In a closed loop, the measured throughput. With open arrivals, a search for the highest request rate that
 * still meets the latency limit.
 */
function throughputMeasure(values: Values): ScalingMeasure {
  const { arrivals, deadlineSeconds } = values;
  const work = workOf(values);
  const common = {
    id: 'throughput',
    unit: '1/s',
    kind: 'rate',
    metric: 'environment.throughput',
    breakdown: 'machine-time',
  } as const;
  if (arrivals === 'closed') {
    const help = 'Requests served per second for a fixed number of users.';
    return { ...common, label: 'Throughput', help, until: closedRunSeconds(values) };
  }
  // The default limit is rounded to milliseconds, because it appears in the help text.
  const latencyLimit = deadlineSeconds || Math.round(1000 * LIMIT_FACTOR * work) / 1000;
  return {
    ...common,
    label: 'Capacity',
    help: `The highest load at which ${100 - MAX_MISSED_PERCENT}% of requests succeed within ${latencyLimit} s.`,
    set: {
      // The request rate applies to each machine.
      'environment.forEach': true,
      'environment.deadlineSeconds': latencyLimit,
      'environment.spikeFactor': 1,
      // Any number of requests.
      'environment.limit': 0,
    },
    until: RUN_FACTOR * work,
    search: {
      path: 'environment.rate',
      from: FIRST_SEARCH_LOAD / work,
      metric: 'environment.missed',
      atMost: MAX_MISSED_PERCENT,
    },
  };
}

/** The same search per machine, which shows what a larger pool gains. */
const perMachineMeasure = (values: Values): ScalingMeasure => ({
  ...throughputMeasure(values),
  id: 'throughput-per-machine',
  label: 'Capacity per machine',
  isPerAgent: true,
  kind: 'score',
  // The spare capacity that a pool needs grows as a power of its size, as in square-root staffing.
  laws: ['constant', 'diminishing'],
  axes: 'log-x',
  mechanisms: [
    {
      text: 'Larger pools need less spare capacity to meet the latency limit',
      explains: 'rises',
      shows: 'falls',
      label: 'Idle machine time',
      unit: '%',
      metric: 'architecture.time-idle',
    },
  ],
});

/** Goodput after a traffic spike, against the normal request rate. A retry storm can keep it low. */
function recoveryMeasure(values: Values, { agents, architecture }: Scenario): ScalingMeasure {
  // With `forEach`, the request rate is per machine, and so the capacity must be too.
  const machines = values.forEach ? 1 : agents;
  const workersPerMachine = Number(architecture?.workers) || 1;
  const capacity = (machines * workersPerMachine) / workOf(values);
  const [from, to] = [RECOVERY_LOADS.from, RECOVERY_LOADS.to].map((load) =>
    Number((load * capacity).toPrecision(2)),
  );
  const spikeEnd = values.spikeStartSeconds + values.spikeSeconds;
  // Goodput is read from the last full window. Two windows after the spike, that one cannot overlap it.
  const until = Math.ceil(spikeEnd + 2 * windowSeconds({ ...values, rate: from }, agents));
  const hasUnbudgetedRetries = Number(architecture?.retries) > 0 && architecture?.retryBudget === 0;
  const retryStorm = {
    text: 'Retries of timed-out calls keep the services overloaded',
    shows: 'rises',
    against: 'environment.rate',
    label: 'Call attempts per request',
    unit: '',
    metric: 'architecture.attempts',
  } as const;
  return {
    id: 'goodput-after-spike',
    label: 'Goodput after the spike',
    unit: '1/s',
    help: `Successful, on-time responses per second, read ${until - spikeEnd} s after the spike.`,
    kind: 'rate',
    metric: 'environment.goodput',
    until,
    seeds: 6,
    laws: [],
    against: { path: 'environment.rate', from, to, steps: 5 },
    mechanisms: hasUnbudgetedRetries
      ? [
          { ...retryStorm, explains: 'turns' },
          { ...retryStorm, explains: 'falls' },
        ]
      : [],
  };
}

export function requestScaling(values: Values, scenario: Scenario): Scaling {
  const isOpen = values.arrivals !== 'closed';
  const steadyState = waitForSteadyState(values, scenario);
  const latency = {
    unit: 's',
    kind: 'time',
    breakdown: 'latency',
    missing: 'no request is served',
    ...steadyState,
  } as const;
  const help = 'At the scenario’s own load.';
  const ofResponses = requestMetrics.filter(({ count, percentile }) => count ?? percentile);
  return {
    sizes: isOpen ? [3, 36] : [1, 64],
    work: isOpen
      ? { path: 'environment.rate', isPerAgent: values.forEach }
      : { path: 'environment.users', isPerAgent: false },
    breakdowns: [
      {
        id: 'latency',
        label: 'Latency',
        total: 'latency',
        parts: [
          { metric: 'environment.latency-service', label: 'Service' },
          { metric: 'environment.latency-queueing', label: 'Queueing' },
          { metric: 'environment.latency-network', label: 'Network' },
          { metric: 'environment.latency-retries', label: 'Retries' },
        ],
      },
    ],
    measures: [
      ...(isOpen && values.spikeFactor > 1 ? [recoveryMeasure(values, scenario)] : []),
      throughputMeasure(values),
      ...(isOpen ? [perMachineMeasure(values)] : []),
      { id: 'p99', label: 'p99 latency', help, metric: 'environment.p99', ...latency },
      { id: 'latency', label: 'Mean latency', help, metric: 'environment.sojourn', ...latency },
    ],
    refine: Object.fromEntries(ofResponses.map(({ id }) => [`environment.${id}`, steadyState])),
  };
}
