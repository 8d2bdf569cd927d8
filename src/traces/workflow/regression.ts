/** Fits a linear law with positive terms, chosen by the Bayesian information criterion. */
import { least, mean, median, sum } from 'd3';
import { CholeskyDecomposition, Matrix } from 'ml-matrix';
import { round } from '../values.ts';

/** Huber's constant, times the factor that turns a median absolute residual into a standard deviation. */
const HUBER_LIMIT = 1.345 * 1.4826;
const REWEIGHTINGS = 3;
/** A fit that is closer than this share of the values counts as exact, and gains nothing from further terms. */
const EXACT = 1e-3;
/** A term is redundant if the others explain all but this share of its sum of squares. */
const COLLINEAR = 1e-9;
const MIN_SAMPLES_PER_TERM = 4;
/** Below this share of the mean, a predicted value is too small to divide by. */
const MIN_RELATIVE_SCALE = 0.05;

export interface Sample {
  value: number;
  /** A missing term is 0. */
  terms: ReadonlyMap<string, number>;
}

export interface LinearFit {
  base: number;
  per: Record<string, number>;
  /** Whether the residuals are in proportion to the value, rather than of one size. */
  isRelative: boolean;
}

/** Weighted sums of products. Column 0 is the constant. */
interface Moments {
  gram: number[][];
  cross: number[];
  squares: number;
  count: number;
}

interface Candidate {
  columns: number[];
  coefficients: number[];
  bic: number;
}

/** At most `limit` evenly spaced items. */
export const thin = <T>(items: readonly T[], limit: number): T[] =>
  items.length <= limit
    ? [...items]
    : Array.from({ length: limit }, (_, i) => items[Math.floor(((i + 0.5) * items.length) / limit)]);

export const evaluate = ({ base, per }: Omit<LinearFit, 'isRelative'>, terms: Sample['terms']): number =>
  base + sum(Object.entries(per), ([term, coefficient]) => coefficient * (terms.get(term) ?? 0));

function computeMoments(rows: readonly number[][], values: readonly number[], weights: number[]): Moments {
  const size = rows[0].length;
  const gram = Array.from({ length: size }, () => Array<number>(size).fill(0));
  const cross = Array<number>(size).fill(0);
  for (const [n, row] of rows.entries())
    for (let i = 0; i < size; i++) {
      cross[i] += weights[n] * row[i] * values[n];
      for (let j = 0; j < size; j++) gram[i][j] += weights[n] * (row[i] * row[j]);
    }
  return { gram, cross, squares: sum(values, (value, n) => weights[n] * value * value), count: rows.length };
}

/** Least squares on some columns. Undefined if they are collinear or a coefficient is negative. */
function fitColumns({ gram, cross, squares, count }: Moments, columns: number[]): Candidate | undefined {
  const cholesky = new CholeskyDecomposition(columns.map((i) => columns.map((j) => gram[i][j])));
  const pivots = cholesky.lowerTriangularMatrix.diag();
  if (!columns.every((i, at) => pivots[at] ** 2 > COLLINEAR * gram[i][i])) return undefined;
  const coefficients = cholesky.solve(Matrix.columnVector(columns.map((i) => cross[i]))).to1DArray();
  if (coefficients.some((coefficient) => coefficient < 0)) return undefined;
  const residual = squares - sum(columns, (i, at) => coefficients[at] * cross[i]);
  const termCount = columns.filter((i) => i > 0).length;
  const bic = count * Math.log(Math.max(residual, EXACT ** 2 * squares)) + termCount * Math.log(count);
  return { columns, coefficients, bic };
}

/** Adds, drops or swaps one term at a time while that lowers the BIC. The constant stays unless it would be negative. */
function selectColumns(moments: Moments): Candidate {
  const all = Array.from({ length: moments.cross.length - 1 }, (_, i) => i + 1);
  let best: Candidate = fitColumns(moments, [0]) ?? { columns: [0], coefficients: [0], bic: -Infinity };
  for (;;) {
    const chosen = best.columns.filter((i) => i > 0);
    const unused = all.filter((i) => !chosen.includes(i));
    const dropped = chosen.map((_, at) => chosen.toSpliced(at, 1));
    const extended = [chosen, ...dropped].flatMap((kept) => unused.map((i) => [...kept, i]));
    const candidates = [...dropped, ...extended]
      .filter(({ length }) => MIN_SAMPLES_PER_TERM * length <= moments.count)
      .flatMap((terms) => fitColumns(moments, [0, ...terms]) ?? fitColumns(moments, terms) ?? []);
    const next = least(candidates, ({ bic }) => bic);
    if (!next || next.bic >= best.bic - 1e-6) return best;
    best = next;
  }
}

/** Minus the log-likelihood, per sample and up to a constant, of Laplace residuals with these relative scales. */
const misfit = (residuals: readonly number[], scales: readonly number[]): number =>
  Math.log(mean(residuals, (residual, i) => Math.abs(residual) / scales[i]) ?? 0) +
  (mean(scales, (scale) => Math.log(scale)) ?? 0);

/** Iteratively reweighted least squares. `isRobust` gives outliers, such as a stalled request, Huber's weights. */
export function fitLaw(samples: readonly Sample[], isRobust = false): LinearFit {
  const names = [...new Set(samples.flatMap(({ terms }) => [...terms.keys()]))];
  const rows = samples.map(({ terms }) => [1, ...names.map((name) => terms.get(name) ?? 0)]);
  const values = samples.map(({ value }) => value);
  const smallest = MIN_RELATIVE_SCALE * (mean(values) ?? 0);
  if (!(smallest > 0)) return { base: 0, per: {}, isRelative: false };
  const ones = values.map(() => 1);
  let weights = ones;
  for (let pass = 0; ; pass++) {
    const { columns, coefficients } = selectColumns(computeMoments(rows, values, weights));
    const predicted = rows.map((row) => sum(columns, (i, at) => coefficients[at] * row[i]));
    const residuals = values.map((value, n) => value - predicted[n]);
    const isDivisible = predicted.every((value) => value > smallest);
    const isRelative = isDivisible && misfit(residuals, predicted) < misfit(residuals, ones) - 1e-9;
    if (pass === REWEIGHTINGS) {
      const terms = columns.flatMap((i, at) => (i > 0 ? [[names[i - 1], round(coefficients[at], 4)]] : []));
      const base = columns[0] === 0 ? round(coefficients[0], 4) : 0;
      return { base, per: Object.fromEntries(terms), isRelative };
    }
    const scales = isRelative ? predicted : ones;
    const sizes = residuals.map((residual, n) => Math.abs(residual) / scales[n]);
    const limit = (isRobust && HUBER_LIMIT * (median(sizes) ?? 0)) || Infinity;
    weights = sizes.map((size, n) => Math.min(1, limit / size) / scales[n] ** 2);
  }
}
