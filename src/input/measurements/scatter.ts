/** Tests whether a column explains the scatter between the rows of a pool, which would otherwise count as repeats. */
import { groups, least, max, mean, pairs } from 'd3';
import { incompleteBeta } from '../incompleteBeta.ts';

/** A division of the rows into `count` parts. `of` has each row's part, numbered from 0. */
export interface Partition {
  of: readonly number[];
  count: number;
}

/** Rows with equal keys share a part. */
export function partition(keys: readonly (number | null)[]): Partition {
  const parts = new Map<number | null, number>();
  const of = keys.map((key) => {
    const part = parts.get(key) ?? parts.size;
    parts.set(key, part);
    return part;
  });
  return { of, count: parts.size };
}

/** Rows share a part if they do so in both partitions. */
export const cross = (a: Partition, b: Partition): Partition =>
  partition(a.of.map((part, row) => part * b.count + b.of[row]));

/** What is left of the values after a least-squares fit of one multiple of `term` in each part. */
function subtractFit(
  values: readonly number[],
  { of, count }: Partition,
  term: (row: number) => number,
): number[] {
  const [products, squares] = [new Float64Array(count), new Float64Array(count)];
  for (let row = 0; row < of.length; row++) {
    products[of[row]] += values[row] * term(row);
    squares[of[row]] += term(row) ** 2;
  }
  return values.map((value, row) => value - term(row) * (products[of[row]] / squares[of[row]] || 0));
}

const subtractMeans = (values: readonly number[], parts: Partition): number[] =>
  subtractFit(values, parts, () => 1);

const sumOfSquares = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value ** 2, 0);

const MAX_PASSES = 30;
/** A fit has converged once a pass leaves more than this share of the sum of squares. */
const CONVERGED = 0.99;
/** A smaller sum of squares is only rounding. */
const NO_SCATTER = 1e-18;

/** With missing rows, a column's effects and the means of the pools depend on each other, so they are fitted in turn. */
function backfit(values: number[], pools: Partition, subtractEffects: (rest: number[]) => number[]): number {
  let [rest, squares] = [values, sumOfSquares(values)];
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    const before = squares;
    rest = subtractMeans(subtractEffects(rest), pools);
    squares = sumOfSquares(rest);
    if (squares >= CONVERGED * before) break;
  }
  return squares;
}

export interface Effect {
  /** The share of the variance that the column explains, adjusted for the number of its values. */
  share: number;
  /** The chance of as large a share among true repeats. */
  chance: number;
}

/**
 * F tests of three gaps between a column's values within the `pools`: a constant one, one that drifts with the
 * `sizes`, and a free one. Returns the most significant, or undefined if there is no scatter or too few rows to test.
 */
export function measureEffect(
  values: readonly number[],
  sizes: readonly number[],
  pools: Partition,
  column: Partition,
): Effect | undefined {
  const scatter = subtractMeans(values, pools);
  const [total, freedom] = [sumOfSquares(scatter), values.length - pools.count];
  const cells = cross(pools, column);
  if (cells.count === pools.count || total < NO_SCATTER) return undefined;
  const centredSizes = subtractMeans(sizes, column);
  const subtractGap = (rest: number[]): number[] => subtractMeans(rest, column);
  const subtractDrift = (rest: number[]): number[] =>
    subtractFit(subtractGap(rest), column, (row) => centredSizes[row]);
  const models = [
    { squares: backfit(scatter, pools, subtractGap), parameters: column.count - 1 },
    { squares: backfit(scatter, pools, subtractDrift), parameters: 2 * (column.count - 1) },
    { squares: sumOfSquares(subtractMeans(values, cells)), parameters: cells.count - pools.count },
  ];
  const effects = models
    .filter(({ parameters }) => parameters < freedom)
    .map(({ squares, parameters }) => ({
      share: 1 - squares / (freedom - parameters) / (total / freedom),
      // The tail of the F distribution, times the number of tests.
      chance: models.length * incompleteBeta(squares / total, (freedom - parameters) / 2, parameters / 2),
    }));
  return least(effects, ({ chance }) => chance);
}

/** Two clusters are at least this factor apart. */
const CLUSTER_FACTOR = 1.5;
const MIN_CLUSTERED_POOLS = 2;
/** Two systems may do alike at the small sizes, so this share of the pools suffices. */
const MIN_CLUSTERED_SHARE = 0.5;
/** With fewer rows, noise alone often parts a pool into two clusters. */
const MIN_CLUSTERED_ROWS = 4;
/** A steady gap is this many standard errors wide. The widest gap within noise is a few. */
const STEADY_GAP = 10;

/** The widest gap between the logarithms of a pool. */
interface Gap {
  gap: number;
  /** It is large, and wider than the clusters on both sides together. */
  isClear: boolean;
}

function findGap(logs: readonly number[]): Gap {
  const sorted = logs.toSorted((a, b) => a - b);
  // Among enough rows, a single outlier makes no cluster.
  const gap = max(pairs(sorted.length > 3 ? sorted.slice(1, -1) : sorted, (a, b) => b - a)) ?? 0;
  const width = sorted[sorted.length - 1] - sorted[0] - gap;
  return { gap, isClear: gap > Math.log(CLUSTER_FACTOR) && gap > width };
}

const areManyClear = (gaps: readonly Gap[]): boolean =>
  gaps.filter(({ isClear }) => isClear).length >=
  Math.max(MIN_CLUSTERED_POOLS, MIN_CLUSTERED_SHARE * gaps.length);

/** The gap between two systems follows a line over the sizes, whereas that between noisy runs jumps about. */
function areSteady(gaps: readonly (Gap & { size: number })[]): boolean {
  const all = partition(gaps.map(() => 0));
  const [widths, sizes] = [gaps.map(({ gap }) => gap), gaps.map(({ size }) => size)].map((values) =>
    subtractMeans(values, all),
  );
  const freedom = gaps.length - 2;
  const error = Math.sqrt(sumOfSquares(subtractFit(widths, all, (row) => sizes[row]))) / freedom;
  const clear = mean(gaps, ({ gap, isClear }) => (isClear ? gap : undefined)) ?? 0;
  return freedom > 0 && clear > STEADY_GAP * error;
}

/**
 * Whether the logarithms of many pools fall into two distant clusters. Pools of two or three rows count only if their
 * gap is steady, and the table does not number them as repeats.
 */
export function formsClusters(
  logs: readonly number[],
  sizes: readonly number[],
  pools: Partition,
  areNumbered: boolean,
): boolean {
  const gaps = groups(logs.keys(), (row) => pools.of[row])
    .filter(([, rows]) => rows.length > 1)
    .map(([, rows]) => ({ ...findGap(rows.map((row) => logs[row])), size: sizes[rows[0]], rows }));
  return (
    areManyClear(gaps.filter(({ rows }) => rows.length >= MIN_CLUSTERED_ROWS)) ||
    (!areNumbered && areManyClear(gaps) && areSteady(gaps))
  );
}
