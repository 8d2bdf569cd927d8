/** The posterior of a Beta distribution from which each task draws its own probability. */
import { cross, extent, max, range, rollups, sum } from 'd3';
import { exp, lgamma, log } from '../../engine/math/index.ts';

/** A point of the posterior: the distribution Beta(a, b), and its probability. */
export interface BetaNode {
  a: number;
  b: number;
  /** The weights of a posterior add up to 1. */
  weight: number;
}

type Range = readonly [low: number, high: number];

/**
 * The grid's axes are the logit of the mean, a / (a + b), and the logarithm of the size, a + b. The prior is
 * uniform in the mean, and normal around 0 in the log size.
 */
const LOGIT_RANGE: Range = [-6, 6];
const LOG_SIZE_RANGE: Range = [-3.5, 4.5];
const LOG_SIZE_DEVIATION = 1.5;
const GRID_STEPS = 32;
/** With many tasks the posterior is narrower than a cell, so the grid is laid again over the part that has weight. */
const GRID_PASSES = 3;
/** Relative to the largest weight. */
const NEGLIGIBLE_WEIGHT = 1e-5;

const stepOf = ([low, high]: Range): number => (high - low) / GRID_STEPS;

const gridOver = (span: Range): number[] => range(GRID_STEPS + 1).map((i) => span[0] + i * stepOf(span));

/** The part of a range that holds the kept grid values, with a margin of one step. */
function narrow(span: Range, kept: readonly number[]): Range {
  const [low = span[0], high = span[1]] = extent(kept);
  return [Math.max(span[0], low - stepOf(span)), Math.min(span[1], high + stepOf(span))];
}

/** A function of x: the sum of ln(Γ(x + count) / Γ(x)) over the counts. */
function logRisingFactorials(counts: readonly number[]): (x: number) => number {
  const frequencies = rollups(
    counts,
    (same) => same.length,
    (count) => count,
  ).map(([count, times]) => ({ count, times }));
  return (x) => {
    let total = 0;
    for (const frequency of frequencies) total += frequency.times * lgamma(x + frequency.count);
    return total - counts.length * lgamma(x);
  };
}

/** The chance that none of n attempts hits: B(a, b + n) / B(a, b). */
export const chanceOfNoHit = ({ a, b }: Pick<BetaNode, 'a' | 'b'>, n: number): number =>
  exp(lgamma(b + n) - lgamma(b) - (lgamma(a + b + n) - lgamma(a + b)));

/**
 * The beta-binomial posterior on a grid, from each task's hits and misses. `isTruncated` says that the tasks without a
 * hit were left out.
 */
export function fitBeta(
  counts: readonly (readonly [hits: number, misses: number])[],
  isTruncated = false,
): BetaNode[] {
  const truncated = rollups(
    isTruncated ? counts : [],
    (same) => same.length,
    ([hits, misses]) => hits + misses,
  );
  const ofHits = logRisingFactorials(counts.map(([hits]) => hits));
  const ofMisses = logRisingFactorials(counts.map(([, misses]) => misses));
  const ofTotals = logRisingFactorials(counts.map(([hits, misses]) => hits + misses));
  const evaluate = (logit: number, logSize: number) => {
    const mean = 1 / (1 + exp(-logit));
    const size = exp(logSize);
    const [a, b] = [mean * size, (1 - mean) * size];
    const z = logSize / LOG_SIZE_DEVIATION;
    const logPrior = log(mean * (1 - mean)) - (z * z) / 2;
    const ofBeingKept = sum(truncated, ([n, times]) => times * log(1 - chanceOfNoHit({ a, b }, n)));
    const logLikelihood = ofHits(a) + ofMisses(b) - ofTotals(size) - ofBeingKept;
    return { logit, logSize, a, b, logWeight: logPrior + logLikelihood };
  };
  let logits = LOGIT_RANGE;
  let logSizes = LOG_SIZE_RANGE;
  let nodes = keepLikely(cross(gridOver(logits), gridOver(logSizes), evaluate));
  for (let pass = 1; pass < GRID_PASSES; pass++) {
    logits = narrow(
      logits,
      nodes.map(({ logit }) => logit),
    );
    logSizes = narrow(
      logSizes,
      nodes.map(({ logSize }) => logSize),
    );
    nodes = keepLikely(cross(gridOver(logits), gridOver(logSizes), evaluate));
  }
  const total = sum(nodes, ({ weight }) => weight);
  return nodes.map(({ a, b, weight }) => ({ a, b, weight: weight / total }));
}

/** Gives each node its weight relative to the largest, and drops the negligible ones. */
function keepLikely<Node extends { logWeight: number }>(
  grid: readonly Node[],
): (Node & { weight: number })[] {
  const best = max(grid, ({ logWeight }) => logWeight) ?? 0;
  return grid
    .filter(({ logWeight }) => exp(logWeight - best) > NEGLIGIBLE_WEIGHT)
    .map((node) => Object.assign(node, { weight: exp(node.logWeight - best) }));
}
