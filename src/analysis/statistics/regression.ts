/** Least-squares fits, linear and nonlinear, and the confidence intervals of their parameters. */
import { levenbergMarquardt } from 'ml-levenberg-marquardt';
import { inverse, Matrix, solve } from 'ml-matrix';
import { quantile95 } from './tDistribution.ts';

/** A value with the limits of its 95% confidence interval. */
export interface Bounded {
  value: number;
  low: number;
  high: number;
}

/** An observation. Its residual is multiplied by `weight` before it is squared. */
export interface Observation {
  x: number;
  y: number;
  weight: number;
}

export type Model = (parameters: readonly number[], x: number) => number;

/** The step of numerical derivatives, as a fraction of the parameter. */
const RELATIVE_STEP = 1e-6;

/** Scales each column to a length of 1, because terms such as 1 and n³ differ by many orders of magnitude. */
function normalizeColumns(rows: number[][]): { matrix: Matrix; lengths: number[] } {
  const lengths = rows[0].map((_, column) => Math.hypot(...rows.map((row) => row[column])) || 1);
  return { matrix: new Matrix(rows).divRowVector(lengths), lengths };
}

/** The coefficients of `terms` by weighted least squares. */
export function fitLinear(data: readonly Observation[], terms: (x: number) => number[]): number[] {
  const { matrix, lengths } = normalizeColumns(data.map(({ x, weight }) => terms(x).map((t) => t * weight)));
  const targets = Matrix.columnVector(data.map(({ y, weight }) => y * weight));
  return solve(matrix, targets, true)
    .to1DArray()
    .map((coefficient, column) => coefficient / lengths[column]);
}

/** Weighted least squares by the Levenberg-Marquardt method. No starting value may be 0. */
export function fitNonlinear(data: readonly Observation[], model: Model, start: readonly number[]): number[] {
  // The library's damping and step size are absolute, so it works on multiples of the starting values.
  const rescale = (factors: readonly number[]): number[] => factors.map((factor, i) => factor * start[i]);
  const { parameterValues } = levenbergMarquardt(
    { x: data.map((_, i) => i), y: data.map(({ y, weight }) => y * weight) },
    (factors) => {
      const parameters = rescale(factors);
      return (i) => model(parameters, data[i].x) * data[i].weight;
    },
    {
      initialValues: start.map(() => 1),
      gradientDifference: RELATIVE_STEP,
      maxIterations: 40,
      errorTolerance: 1e-14,
    },
  );
  return rescale(parameterValues);
}

const SCAN_STEPS = 12;
const SCANS = 5;

/** The positive value in a range at which `cost` is least, by ever finer scans, since it may have several minima. */
export function minimize(cost: (value: number) => number, from: number, to: number): number {
  let low = from;
  let high = to;
  let best = from;
  for (let scan = 0; scan < SCANS; scan++) {
    const ratio = (high / low) ** (1 / SCAN_STEPS);
    let leastCost = Infinity;
    for (let i = 0; i <= SCAN_STEPS; i++) {
      const value = low * ratio ** i;
      const costOfValue = cost(value);
      if (costOfValue < leastCost) {
        leastCost = costOfValue;
        best = value;
      }
    }
    // The next scan covers one step on either side of the best value.
    low = Math.max(from, best / ratio);
    high = Math.min(to, best * ratio);
  }
  return best;
}

export const sumOfSquares = (data: readonly Observation[], predict: (x: number) => number): number =>
  data.reduce((sum, { x, y, weight }) => sum + (weight * (y - predict(x))) ** 2, 0);

/** The 95% interval of a quantity that is computed from fitted parameters. */
export type IntervalOf = (quantity: (parameters: readonly number[]) => number) => Bounded;

/**
 * Wald intervals by the delta method. The variance comes from the residuals, so a model that misses the data
 * gets wide intervals, but it is never less than `noise`, the variance that repeated measurements show.
 */
export function createIntervals(
  data: readonly Observation[],
  model: Model,
  parameters: readonly number[],
  noise: { variance: number; freedom: number },
): IntervalOf {
  const freedom = data.length - parameters.length;
  const residual = sumOfSquares(data, (x) => model(parameters, x)) / freedom;
  const variance = Math.max(noise.variance, residual);
  const gradientOf = (quantity: (parameters: readonly number[]) => number): number[] =>
    parameters.map((value, i) => {
      const step = RELATIVE_STEP * Math.abs(value) || 1e-10;
      return (quantity(parameters.with(i, value + step)) - quantity(parameters)) / step;
    });
  const { matrix, lengths } = normalizeColumns(
    data.map(({ x, weight }) => gradientOf((moved) => weight * model(moved, x))),
  );
  const covariance = inverse(matrix.transpose().mmul(matrix), true);
  // If the noise explains the residuals, the repeats also tell how large the variance is.
  const quantile = quantile95(freedom + (residual <= 2 * noise.variance ? noise.freedom : 0));
  return (quantity) => {
    const gradient = Matrix.rowVector(gradientOf(quantity)).divRowVector(lengths);
    const spread = Math.abs(gradient.mmul(covariance).dot(gradient));
    const value = quantity(parameters);
    const half = quantile * Math.sqrt(variance * spread);
    return { value, low: value - half, high: value + half };
  };
}
