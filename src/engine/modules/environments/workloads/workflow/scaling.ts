import type { Breakdown, Scaling, ScalingMeasure } from '../../../../contract/scaling.ts';
import { describeServerLimits, findDoubling } from './crowding.ts';
import { expectedSeconds } from './expected.ts';
import { planOf, type Values } from './params.ts';
import { dividesWork, maxWidth, type Plan, usesWidth } from './plan.ts';

/**
 * The scaling study of a workflow: its time, tokens and cost against its width, or against the failure rate
 * if no node depends on the width.
 */

const RUNS = 60;
const MAX_SHOWN_WIDTH = 64;
/** Call times that vary less are nearly normal, and the slowest of n then grows more slowly than log n. */
const MIN_LOG_VARIATION = 0.5;
const experiment = {
  set: { 'environment.limit': RUNS, 'environment.periodSeconds': 0 },
  until: 'verdict',
  // Every run ends, but under a tight limit a wide one can take hours.
  maxSeconds: 1e8,
  seeds: 8,
} as const;

/** A run that fails ends early, and so looks fast and cheap. */
const failures = { label: 'runs', metric: 'environment.failed' } as const;

const time = {
  unit: 's',
  kind: 'time',
  laws: [],
  failures,
  ...experiment,
} as const;
/** Copies that each read a plan for all copies add a quadratic term to the linear one, and no single law fits. */
const cost = { kind: 'cost', laws: [], failures, ...experiment } as const;

const measures: readonly ScalingMeasure[] = [
  {
    id: 'time',
    label: 'Time per run',
    help: `Mean of ${RUNS} runs. A failed run counts until it fails.`,
    metric: 'environment.seconds',
    breakdown: 'run-time',
    ...time,
  },
  { id: 'median', label: 'Median time', help: `Of ${RUNS} runs.`, metric: 'environment.p50', ...time },
  { id: 'p95', label: 'p95 time', help: `Of ${RUNS} runs.`, metric: 'environment.p95', ...time },
  {
    id: 'tokens',
    label: 'Tokens per run',
    unit: '',
    help: `Mean input and output tokens of ${RUNS} runs.`,
    metric: 'environment.tokens',
    ...cost,
  },
  {
    id: 'cost',
    label: 'Cost per run',
    unit: '$',
    help: `Mean price of ${RUNS} runs.`,
    metric: 'environment.dollars',
    ...cost,
  },
  {
    id: 'failed',
    label: 'Failed runs',
    unit: '%',
    help: `Share of ${RUNS} runs in which a call ran out of attempts or retries.`,
    kind: 'score',
    better: 'less',
    metric: 'environment.failed',
    laws: [],
    ...experiment,
  },
];

const breakdownOf = ({ whenFull, server }: Values): Breakdown => ({
  id: 'run-time',
  label: 'Where the time goes',
  total: 'time per run',
  metric: 'environment.seconds',
  parts: [
    { metric: 'environment.time-calls', label: 'Calls', colour: 'blue' },
    { metric: 'environment.time-repeats', label: 'Repeats', colour: 'cyan' },
    { metric: 'environment.time-slowest', label: 'Waiting for the slowest copy', colour: 'paleGrey' },
    ...(server === 'provider'
      ? []
      : ([
          { metric: 'environment.time-sharing', label: 'Slowed by other calls', colour: 'paleBlue' },
        ] as const)),
    whenFull === 'queue'
      ? { metric: 'environment.time-queueing', label: 'Queueing', colour: 'grey' }
      : { metric: 'environment.time-queueing', label: 'Backoff after a 429', colour: 'grey' },
    { metric: 'environment.time-retries', label: 'Retries', colour: 'wrong' },
  ],
});

/**
 * The width to mark on the curve: where a shared server doubles the latency, or else the concurrency limit.
 */
function thresholdsOf(plan: Plan, values: Values, widest: number): Scaling['thresholds'] {
  const { concurrency } = values;
  const at = findDoubling(plan, values, Math.min(widest, concurrency || widest));
  if (at !== undefined) return { agents: { at, label: `Latency doubles at ${at} calls` } };
  return concurrency > 0 ? { agents: { at: concurrency, label: 'Concurrency limit' } } : {};
}

export function workflowScaling(values: Values): Scaling {
  const { concurrency, tokensPerMinute, requestsPerMinute, server, variation } = values;
  const plan = planOf(values);
  const common = { isExclusive: true, breakdowns: [breakdownOf(values)] };
  if (!usesWidth(plan)) {
    const against = { path: 'environment.failureRate', from: 0, to: 0.25 };
    return {
      ...common,
      measures: measures.map((measure) => ({ ...measure, against })),
      sizeless: 'No node of this workflow depends on the width.',
    };
  }
  const widest = Math.max(2, Math.min(MAX_SHOWN_WIDTH, maxWidth(plan)));
  const at = (width: number): number => expectedSeconds(plan, { ...values, width });
  // A limit makes the time linear in the width, which would look exponential over a logarithmic axis.
  const isShared = server !== 'provider';
  const axes = isShared || concurrency + tokensPerMinute + requestsPerMinute > 0 ? 'linear' : 'log-x';
  const isNearlyNormal = axes === 'log-x' && variation > 0 && variation < MIN_LOG_VARIATION;
  const crossesLimit = concurrency > 1 && concurrency < widest;
  // No law is fitted to divided work: Amdahl's would promise a limit, but the wait for the slowest copy keeps
  // growing. On a shared server, the time is a linear term plus a power of the width, which no single law fits.
  const hasNoLaw = dividesWork(plan) || isShared || crossesLimit || isNearlyNormal;
  const laws: ScalingMeasure['laws'] = hasNoLaw ? [] : ['constant', 'log', 'linear'];
  const label = `the formula for ${concurrency > 0 ? `n calls, ${concurrency} at a time` : 'the slowest of n calls'}`;
  const serverLimits = describeServerLimits(values, widest);
  return {
    ...common,
    measures: measures.map((measure) =>
      measure.kind === 'time'
        ? { ...measure, axes, laws, ...(serverLimits && { help: `${measure.help} ${serverLimits}` }) }
        : measure,
    ),
    sizes: [1, widest],
    formulas: Number.isNaN(at(widest)) ? {} : { time: { label, at } },
    thresholds: thresholdsOf(plan, values, widest),
  };
}
