/**
 * Divides the training rows among the agents, with unequal amounts (quantity skew) and unequal class
 * proportions (label skew).
 */
import type { Chance } from '../../../../contract/chance.ts';
import { copied, isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { quickselect } from './quickselect.ts';
import { ROWS_PER_YIELD } from './generators.ts';
import { exp } from '../../../../math/index.ts';
import { permutationResumable } from '../../../../math/distributions/selection.ts';

/** For label skew, regression targets are divided into this many quantile bins, which act as classes. */
const REGRESSION_BINS = 5;

export interface PartitionOptions {
  agents: number;
  /** The Dirichlet concentration of each agent's label proportions. Infinity gives an IID partition. */
  alpha: number;
  /** The standard deviation of the log of the local dataset size. 0 gives equal sizes. */
  unevenness: number;
}

/** The stratum of each row for label skew: its class, or the quantile bin of its regression target. */
export function* assignStrata(y: Float64Array, rows: number, classes: number): Resumable<Int32Array> {
  if (classes > 0) return yield* copied(y, new Int32Array(rows));
  const strata = new Int32Array(rows);
  const numbers = yield* copied(y, new Float64Array(rows));
  for (let bin = 1; bin < REGRESSION_BINS; bin++) {
    const threshold = yield* quickselect(numbers, Math.floor((bin * rows) / REGRESSION_BINS));
    for (let row = 0; row < rows; row++) {
      if (y[row] >= threshold) strata[row] += 1;
      if (isPauseDue(row, ROWS_PER_YIELD)) yield;
    }
  }
  return strata;
}

/**
 * The number of rows per agent: log-normal proportions, rounded by the largest remainder method. Every agent
 * gets at least one row if there are enough.
 */
function sampleLocalSizes(
  rows: number,
  { agents, unevenness }: PartitionOptions,
  random: Chance,
): Int32Array {
  const weights = Float64Array.from({ length: agents }, () =>
    unevenness > 0 ? exp(unevenness * random.normal(0, 1)) : 1,
  );
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const minimum = rows >= agents ? 1 : 0;
  const distributable = rows - minimum * agents;
  const exact = weights.map((weight) => (distributable * weight) / total);
  const result = Int32Array.from(exact, (share) => minimum + Math.floor(share));
  let remaining = rows - result.reduce((sum, size) => sum + size, 0);
  const remainders = exact.map((share) => share - Math.floor(share));
  const order = Array.from(weights.keys()).sort((a, b) => remainders[b] - remainders[a] || a - b);
  for (let i = 0; remaining > 0; i = (i + 1) % agents, remaining--) result[order[i]] += 1;
  return result;
}

/**
 * Partitions the rows, so that agent i holds order[offsets[i]] to order[offsets[i + 1] - 1]. Each agent draws
 * its stratum proportions from a Dirichlet distribution and samples rows without replacement (Hsu, Qi &
 * Brown, Measuring the effects of non-identical data distribution, 2019).
 */
export function* partitionRows(
  strata: Int32Array,
  strataCount: number,
  options: PartitionOptions,
  random: Chance,
): Resumable<{ order: Int32Array; offsets: Int32Array }> {
  const { agents, alpha } = options;
  const rows = strata.length;
  const localSizes = sampleLocalSizes(rows, options, random);
  const offsets = new Int32Array(agents + 1);
  for (let agent = 0; agent < agents; agent++) offsets[agent + 1] = offsets[agent] + localSizes[agent];
  yield;
  const shuffled = yield* permutationResumable(random, rows);
  yield;
  if (alpha === Infinity) return { order: shuffled, offsets };
  const stacks = yield* stackByStratum(shuffled, strata, strataCount);
  const order = new Int32Array(rows);
  const weights = new Float64Array(strataCount);
  for (let agent = 0; agent < agents; agent++) {
    const proportions = random.dirichlet(new Array(strataCount).fill(alpha));
    for (let i = offsets[agent]; i < offsets[agent + 1]; i++) {
      order[i] = drawRow(stacks, proportions, random, weights);
      if (isPauseDue(i, ROWS_PER_YIELD)) yield;
    }
  }
  return { order, offsets };
}

/**
 * One stack of rows per stratum, stored as linked lists, because a growing array of millions of rows would be
 * copied without yielding.
 */
interface RowStacks {
  sizes: Int32Array;
  /** Per stratum: its top row. */
  top: Int32Array;
  /** Per row: the row below it. */
  next: Int32Array;
}

function* stackByStratum(rows: Int32Array, strata: Int32Array, strataCount: number): Resumable<RowStacks> {
  const sizes = new Int32Array(strataCount);
  const top = new Int32Array(strataCount);
  const next = new Int32Array(rows.length);
  for (let i = 0; i < rows.length; i++) {
    const row = rows[i];
    next[row] = top[strata[row]];
    top[strata[row]] = row;
    sizes[strata[row]] += 1;
    if (isPauseDue(i, ROWS_PER_YIELD)) yield;
  }
  return { sizes, top, next };
}

/**
 * Pops a row from a non-empty stratum chosen by `proportions`, or by the remaining sizes if all those
 * proportions are 0. `weights` is a scratch buffer with one entry per stratum.
 */
function drawRow(
  { sizes, top, next }: RowStacks,
  proportions: Float64Array,
  random: Chance,
  weights: Float64Array,
): number {
  let hasWeight = false;
  for (let stratum = 0; stratum < weights.length; stratum++) {
    weights[stratum] = sizes[stratum] > 0 ? proportions[stratum] : 0;
    hasWeight ||= weights[stratum] > 0;
  }
  const stratum = random.categorical(hasWeight ? weights : sizes);
  const row = top[stratum];
  top[stratum] = next[row];
  sizes[stratum] -= 1;
  return row;
}

export const countStrata = (classes: number): number => (classes > 0 ? classes : REGRESSION_BINS);
