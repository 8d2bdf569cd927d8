/**
 * Groups measurements by size and estimates their noise, for the code that finds a curve's shape and fits
 * laws.
 */
import { meanOf } from '../interval.ts';

/** More sizes than this are pooled with their neighbours, which bounds the time that a fit takes. */
const MAX_SIZES = 200;
/** A few repeats estimate a variance poorly, so the pooled variance counts as this many further repeats. */
const POOLED_WEIGHT = 5;

/** A measurement at a size, such as a number of agents. Sizes may repeat. */
export type Measurement = readonly [n: number, value: number];

/** The measurements at one size. */
export interface Size {
  n: number;
  mean: number;
  values: readonly number[];
}

/** The range that values can take. */
export interface Bounds {
  min?: number;
  max?: number;
}

export const clamp = (value: number, { min = -Infinity, max = Infinity }: Bounds): number =>
  Math.min(max, Math.max(min, value));

/** Groups finite measurements by a key of their size, in ascending order. */
function group(measurements: readonly Measurement[], keyOf: (n: number) => number): Size[] {
  const groups = new Map<number, Measurement[]>();
  for (const measurement of measurements) {
    if (!measurement.every(Number.isFinite)) continue;
    const key = keyOf(measurement[0]);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(measurement);
  }
  return [...groups.values()]
    .map((members) => {
      const values = members.map(([, value]) => value);
      return { n: meanOf(members.map(([n]) => n)), mean: meanOf(values), values };
    })
    .sort((a, b) => a.n - b.n);
}

/** Groups finite measurements by their position on any axis, in ascending order. */
export const groupByValue = (measurements: readonly Measurement[]): Size[] => group(measurements, (n) => n);

/** Sizes of 0 or less are left out. */
export const groupBySize = (measurements: readonly Measurement[]): Size[] =>
  groupByValue(measurements).filter(({ n }) => n > 0);

/** Groups measurements at any size. Very many sizes are pooled in bins of equal width on a log scale. */
export function poolSizes(measurements: readonly Measurement[]): Size[] {
  const sizes = groupByValue(measurements);
  if (sizes.length <= MAX_SIZES) return sizes;
  const position = sizes[0].n > 0 ? Math.log : (n: number) => n;
  const [from, to] = [position(sizes[0].n), position(sizes[sizes.length - 1].n)];
  return group(measurements, (n) => Math.round((MAX_SIZES * (position(n) - from)) / (to - from)));
}

/** The variance of a size's mean, from its repeated measurements; 0 without repeats. */
export function varianceOfMean({ mean, values }: Size): number {
  const count = values.length;
  return count < 2 ? 0 : values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (count - 1) / count;
}

/** The degrees of freedom in repeated measurements. */
export const countRepeats = (sizes: readonly Size[]): number =>
  sizes.reduce((sum, { values }) => sum + values.length - 1, 0);

/** What noise is proportional to: the value itself, unless values reach 0 or have an upper bound. */
export function noiseScales(sizes: readonly Size[], { max = Infinity }: Bounds = {}): number[] {
  const means = sizes.map(({ mean }) => mean);
  if (max === Infinity && means.every((mean) => mean > 0)) return means;
  const largest = Math.max(...means.map(Math.abs)) || 1;
  return means.map(() => largest);
}

/** The standard error of each mean as a fraction of its scale; 0 if no size is repeated. */
export function relativeErrors(sizes: readonly Size[], scales: readonly number[]): number[] {
  const squares = sizes.map(
    ({ mean, values }, i) => values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / scales[i] ** 2,
  );
  const pooled = squares.reduce((sum, value) => sum + value, 0) / (countRepeats(sizes) || 1);
  return sizes.map(({ values: { length } }, i) =>
    Math.sqrt((squares[i] + POOLED_WEIGHT * pooled) / (length - 1 + POOLED_WEIGHT) / length),
  );
}

interface Slope {
  slope: number;
  /** The slope's standard error. */
  error: number;
}

function fitSlope(x: readonly number[], y: readonly number[]): Slope {
  const [meanX, meanY] = [meanOf(x), meanOf(y)];
  const squaresX = x.reduce((sum, value) => sum + (value - meanX) ** 2, 0);
  const slope = x.reduce((sum, value, i) => sum + (value - meanX) * (y[i] - meanY), 0) / squaresX;
  const residuals = x.reduce((sum, value, i) => sum + (y[i] - meanY - slope * (value - meanX)) ** 2, 0);
  return { slope, error: Math.sqrt(residuals / (x.length - 2) / squaresX) };
}

/** The slope of log value against log n by least squares. */
export const logLogSlope = (points: readonly { n: number; mean: number }[]): Slope =>
  fitSlope(
    points.map(({ n }) => Math.log(n)),
    points.map(({ mean }) => Math.log(mean)),
  );
