// Measures how close the agents of an averaging protocol are to the true mean of their initial values.

import { formatNumber } from '../../../../contract/format.ts';
import type { Verdict } from '../../../../contract/frame.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { log } from '../../../../math/index.ts';

/** Statistics of the initial values. Only metrics, checks and simulated Byzantine agents may read them. */
export interface GroundTruth {
  mean: number;
  sum: number;
  low: number;
  high: number;
  /** Σ (x − mean)². */
  disagreement: number;
  /** Σ |x|, the scale against which rounding errors are measured. */
  magnitude: number;
}

/** The floor of the logarithmic metrics. A smaller relative disagreement is only rounding error. */
const LOG_FLOOR = 1e-30;
/** Agents agree when their estimates differ by at most this fraction of the initial range. */
const AGREEMENT_TOLERANCE = 1e-6;
/** A consensus within this multiple of the tolerance of the true mean counts as correct. */
const CORRECTNESS_FACTOR = 100;
const LN_10 = log(10);

export function computeGroundTruth(x: Float64Array): GroundTruth {
  let sum = 0;
  let magnitude = 0;
  let low = Infinity;
  let high = -Infinity;
  for (const value of x) {
    sum += value;
    magnitude += Math.abs(value);
    low = Math.min(low, value);
    high = Math.max(high, value);
  }
  const mean = sum / x.length;
  let disagreement = 0;
  for (const value of x) disagreement += (value - mean) * (value - mean);
  return { mean, sum, low, high, disagreement, magnitude: Math.max(magnitude, Number.MIN_VALUE) };
}

interface Estimates {
  truth: GroundTruth;
  /** Each agent's estimate of the mean. */
  x: Float64Array;
}

/** Σ (x − mean)² over running agents. */
function sumSquaredErrors({ x, truth }: Estimates, { alive }: Host): number {
  let sum = 0;
  for (let agent = 0; agent < x.length; agent++)
    if (alive[agent] !== 0) sum += (x[agent] - truth.mean) * (x[agent] - truth.mean);
  return sum;
}

function maxError({ x, truth }: Estimates, { alive }: Host): number {
  let max = 0;
  for (let agent = 0; agent < x.length; agent++)
    if (alive[agent] !== 0) max = Math.max(max, Math.abs(x[agent] - truth.mean));
  return max;
}

export const flooredLog10 = (value: number): number => log(Math.max(value, LOG_FLOOR)) / LN_10;

const errors: readonly Metric<Estimates>[] = [
  {
    id: 'disagreement',
    label: 'Disagreement',
    unit: 'log₁₀',
    help: 'log₁₀ of Σ (x − mean)² over running agents, relative to its initial value.',
    better: 'less',
    primary: true,
    read(state, host) {
      const { disagreement } = state.truth;
      return flooredLog10(disagreement > 0 ? sumSquaredErrors(state, host) / disagreement : 0);
    },
  },
  {
    id: 'error',
    label: 'Max error',
    unit: '',
    help: 'Largest distance of a running agent’s value from the true mean.',
    better: 'less',
    primary: true,
    read: maxError,
  },
  {
    id: 'log-error',
    label: 'Max error (log)',
    short: 'Max error',
    unit: 'log₁₀',
    help: 'log₁₀ of the largest distance from the true mean.',
    better: 'less',
    read: (state, host) => flooredLog10(maxError(state, host)),
  },
  {
    id: 'variance',
    label: 'Variance',
    unit: '',
    help: 'Mean of (x − mean)² over running agents.',
    read: (state, host) => sumSquaredErrors(state, host) / (host.n - host.down),
  },
];

/** The metrics common to all protocols that compute the mean. They have no value while no agent runs. */
export const errorMetrics = errors.map(
  (metric): Metric<Estimates> => ({
    ...metric,
    intermittent: true,
    read: (state, host, values) => (host.down < host.n ? metric.read(state, host, values) : Number.NaN),
  }),
);

/** Once all running agents agree, reports whether they agree on the true mean. */
export function averagingVerdict(
  x: Float64Array,
  truth: GroundTruth,
  { alive }: Host,
): Omit<Verdict, 'time'> | null {
  let lowest = Infinity;
  let highest = -Infinity;
  for (let agent = 0; agent < x.length; agent++) {
    if (alive[agent] === 0) continue;
    lowest = Math.min(lowest, x[agent]);
    highest = Math.max(highest, x[agent]);
  }
  // If all initial values are equal, their size stands in for their range, or 1 if they are all 0.
  const scale = truth.high - truth.low || Math.abs(truth.mean) || 1;
  const tolerance = AGREEMENT_TOLERANCE * scale;
  const hasAgreed = highest - lowest <= tolerance;
  if (!hasAgreed || lowest === Infinity) return null;
  const consensus = (lowest + highest) / 2;
  const value = formatNumber(consensus, 5);
  if (Math.abs(consensus - truth.mean) <= CORRECTNESS_FACTOR * tolerance)
    return {
      state: 'converged',
      text: `All agents converged to the mean, ${value}, within 10⁻⁶ of the initial range.`,
    };
  return {
    state: 'diverged',
    text: `All agents converged to ${value}, but the true mean was ${formatNumber(truth.mean, 5)}: the sum was not conserved.`,
  };
}
