/**
 * Linear regression for learning a workflow: a call's seconds or tokens as a constant plus terms such as its input
 * tokens. No coefficient may be negative, and the terms are chosen stepwise by the Bayesian information criterion
 * (BIC). `fitLaw` is the entry point.
 */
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

/** value = base + Σ per[term] × term */
export interface LinearFit {
  base: number;
  per: Record<string, number>;
  /** Whether the residuals are in proportion to the value, rather than of one size. */
  isRelative: boolean;
}

/** The column of the design matrix X that is all ones. Column i + 1 holds term i. */
const CONSTANT = 0;

/** The weighted sums from which least squares can be solved on any columns of X, with values y and weights W. */
interface Moments {
  /** XᵀWX */
  gram: number[][];
  /** XᵀWy */
  cross: number[];
  /** yᵀWy */
  squares: number;
  count: number;
}

/** A fit on some columns of X, with one coefficient for each of them. */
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

/** The value that a fit predicts for these terms. */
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
  // A squared pivot is the part of a column's sum of squares that the columns before it do not explain.
  const areIndependent = columns.every((column, at) => pivots[at] ** 2 > COLLINEAR * gram[column][column]);
  if (!areIndependent) return undefined;
  const coefficients = cholesky.solve(Matrix.columnVector(columns.map((i) => cross[i]))).to1DArray();
  if (coefficients.some((coefficient) => coefficient < 0)) return undefined;
  // At the optimum β, the weighted sum of squared residuals is yᵀWy − βᵀXᵀWy.
  const residual = squares - sum(columns, (i, at) => coefficients[at] * cross[i]);
  const termCount = columns.filter((column) => column !== CONSTANT).length;
  // BIC = n ln(residual) + k ln(n), up to a constant.
  const bic = count * Math.log(Math.max(residual, EXACT ** 2 * squares)) + termCount * Math.log(count);
  return { columns, coefficients, bic };
}

/** The sets of columns that differ from `chosen` by dropping, adding or swapping one. */
function listNeighbours(chosen: number[], all: readonly number[]): number[][] {
  const unused = all.filter((column) => !chosen.includes(column));
  const withOneDropped = chosen.map((_, at) => chosen.toSpliced(at, 1));
  const withOneAdded = (kept: number[]): number[][] => unused.map((column) => [...kept, column]);
  return [...withOneDropped, ...withOneAdded(chosen), ...withOneDropped.flatMap(withOneAdded)];
}

/** Changes one term at a time while that lowers the BIC. The constant stays unless it would be negative. */
function selectColumns(moments: Moments): Candidate {
  const termColumns = [...moments.cross.keys()].filter((column) => column !== CONSTANT);
  // If even the constant alone would be negative, the fit is 0, and a BIC of −∞ ends the search.
  let best = fitColumns(moments, [CONSTANT]) ?? { columns: [CONSTANT], coefficients: [0], bic: -Infinity };
  for (;;) {
    const chosen = best.columns.filter((column) => column !== CONSTANT);
    const candidates = listNeighbours(chosen, termColumns)
      .filter((terms) => MIN_SAMPLES_PER_TERM * terms.length <= moments.count)
      .flatMap((terms) => fitColumns(moments, [CONSTANT, ...terms]) ?? fitColumns(moments, terms) ?? []);
    const next = least(candidates, ({ bic }) => bic);
    if (!next || next.bic >= best.bic - 1e-6) return best;
    best = next;
  }
}

/** Minus the log-likelihood, per sample and up to a constant, of Laplace residuals with these relative scales. */
const misfit = (residuals: readonly number[], scales: readonly number[]): number =>
  Math.log(mean(residuals, (residual, i) => Math.abs(residual) / scales[i]) ?? 0) +
  (mean(scales, (scale) => Math.log(scale)) ?? 0);

/** Weights each sample by the inverse square of its scale, and if `isRobust` an outlier also by Huber's weight. */
function computeWeights(
  residuals: readonly number[],
  scales: readonly number[],
  isRobust: boolean,
): number[] {
  const sizes = residuals.map((residual, n) => Math.abs(residual) / scales[n]);
  const typicalSize = median(sizes) ?? 0;
  const outlierLimit = isRobust && typicalSize > 0 ? HUBER_LIMIT * typicalSize : Infinity;
  return sizes.map((size, n) => Math.min(1, outlierLimit / size) / scales[n] ** 2);
}

/** Rounds the coefficients, and gives them the names of their terms. */
function nameCoefficients(
  { columns, coefficients }: Candidate,
  names: readonly string[],
): Omit<LinearFit, 'isRelative'> {
  let base = 0;
  const per = new Map<string, number>();
  for (const [at, column] of columns.entries()) {
    const coefficient = round(coefficients[at], 4);
    if (column === CONSTANT) base = coefficient;
    else per.set(names[column - 1], coefficient);
  }
  return { base, per: Object.fromEntries(per) };
}

/** Iteratively reweighted least squares. `isRobust` limits the influence of outliers, such as a stalled request. */
export function fitLaw(samples: readonly Sample[], { isRobust = false } = {}): LinearFit {
  const names = [...new Set(samples.flatMap(({ terms }) => [...terms.keys()]))];
  const rows = samples.map(({ terms }) => [1, ...names.map((name) => terms.get(name) ?? 0)]);
  const values = samples.map(({ value }) => value);
  const smallestScale = MIN_RELATIVE_SCALE * (mean(values) ?? 0);
  if (!(smallestScale > 0)) return { base: 0, per: {}, isRelative: false };
  const ones = values.map(() => 1);
  let weights = ones;
  for (let pass = 0; ; pass++) {
    const fit = selectColumns(computeMoments(rows, values, weights));
    const predicted = rows.map((row) => sum(fit.columns, (column, at) => fit.coefficients[at] * row[column]));
    const residuals = values.map((value, n) => value - predicted[n]);
    const canBeRelative = predicted.every((value) => value > smallestScale);
    // Are the residuals likelier with a spread in proportion to the prediction, or with a constant one?
    const isRelative = canBeRelative && misfit(residuals, predicted) < misfit(residuals, ones) - 1e-9;
    if (pass === REWEIGHTINGS) return { ...nameCoefficients(fit, names), isRelative };
    weights = computeWeights(residuals, isRelative ? predicted : ones, isRobust);
  }
}
