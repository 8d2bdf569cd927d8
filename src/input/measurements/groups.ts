/**
 * Finds the columns of a table of measurements that separate curves. Rows of one size are repeats, unless a column
 * names their systems or explains most of the scatter between them.
 */
import { least } from 'd3';
import { listSome, quote } from '../report.ts';
import { isRepeatName } from '../attempts/columnKinds.ts';
import { isSeedName, kindOf } from './names.ts';
import { type Answer, OpenQuestion } from './question.ts';
import { cross, type Effect, formsClusters, measureEffect, partition, type Partition } from './scatter.ts';
import { hasFewValues, MIN_SIZES, type Standing, standingOf, SWEPT_SIZES } from './settings.ts';
import { type Ambiguity, detailOf, type MeasurementTable, valuesOf } from './table.ts';

/** A column must explain more than this share of the variance between the rows that would be pooled. */
const MIN_SHARE = 0.5;
/** The chance that any of a table's columns separates true repeats. */
const MAX_CHANCE = 0.01;
/** Up to this share of the values may be 0 or less, and the others still be compared by their ratios. */
const MAX_FAILED_SHARE = 0.2;
const MAX_OFFERED_COLUMNS = 4;

interface Candidate {
  name: string;
  column: Partition;
  standing?: Standing;
}

/** The rows divided by the columns in `group`. A pool holds the rows of one curve at one size. */
interface Split {
  group: string[];
  curves: Partition;
  pools: Partition;
}

const splitBy = ({ group, curves, pools }: Split, { name, column }: Candidate): Split => ({
  group: [...group, name],
  curves: cross(curves, column),
  pools: cross(pools, column),
});

const splitsRepeats = ({ pools }: Split, { column }: Candidate): boolean =>
  cross(pools, column).count > pools.count;

/** Whether a column gives more curves, which have this many `sizes` on average. */
function leavesCurves(split: Split, candidate: Candidate, sizes: number): boolean {
  const { curves, pools } = splitBy(split, candidate);
  return curves.count > split.curves.count && pools.count >= sizes * curves.count;
}

/** The rows that have both a size and a value. */
interface Observations {
  /** Logarithms if nearly all are positive, since noise grows with the value. */
  values: number[];
  areLogarithms: boolean;
  logSizes: number[];
  /** A partition of the whole table, for these rows only. */
  restrict(all: Partition): Partition;
}

function observe(table: MeasurementTable, x: string, y: string): Observations {
  const [sizes, values] = [valuesOf(table, x), valuesOf(table, y)];
  const complete = [...table.rows.keys()].filter((row) => sizes[row] !== null && values[row] !== null);
  // The 0 of a run that crashed would otherwise outweigh every difference between systems.
  const positive = complete.filter((row) => Number(values[row]) > 0);
  const areLogarithms = complete.length - positive.length <= MAX_FAILED_SHARE * complete.length;
  const rows = areLogarithms ? positive : complete;
  const measured = rows.map((row) => Number(values[row]));
  return {
    values: areLogarithms ? measured.map(Math.log) : measured,
    areLogarithms,
    // Like a logarithm, but a size may be 0.
    logSizes: rows.map((row) => Math.asinh(Number(sizes[row]))),
    restrict: ({ of }) => partition(rows.map((row) => of[row])),
  };
}

const explainsMost = (effect?: Effect): boolean => effect === undefined || effect.share > MIN_SHARE;

/** Splits by the column that best explains the scatter, and tests the others again, until none is left that does. */
function splitByEffects(start: Split, candidates: readonly Candidate[], observed: Observations): Split {
  const { values, logSizes, restrict } = observed;
  let [split, accepted] = [start, start];
  for (;;) {
    const pools = restrict(split.pools);
    const tested = candidates.map((candidate) => ({
      ...candidate,
      effect: measureEffect(values, logSizes, pools, restrict(candidate.column)),
    }));
    const significant = tested.filter(({ effect }) => effect && effect.chance * tested.length < MAX_CHANCE);
    // Where there are too few rows to rule out chance, the layout decides.
    const best =
      least(significant, ({ effect }) => effect?.chance) ??
      tested.find(
        (one) =>
          one.standing === 'planned' && explainsMost(one.effect) && leavesCurves(split, one, SWEPT_SIZES),
      );
    if (!best) return accepted;
    split = splitBy(split, best);
    // Of several settings with like effects, only the last explains most of what is left, and it vouches for the others.
    if (explainsMost(best.effect)) accepted = split;
  }
}

/** A simulator's results, scores and counts may have two modes by nature. */
function isSpeed(table: MeasurementTable, y: string): boolean {
  const kind = kindOf(table, y);
  return !detailOf(table, y).role && (kind === 'rate' || kind === 'time' || kind === 'latency');
}

function askAboutClusters(y: string, group: string[], others: readonly Candidate[]): OpenQuestion {
  const splits = others
    .slice(0, MAX_OFFERED_COLUMNS)
    .map(
      ({ name }): Answer => ({ label: `One curve per ${name}`, option: 'group', values: [...group, name] }),
    );
  return new OpenQuestion(
    `At many sizes, ${quote(y)} falls into two separate clusters, as if two systems were measured. If so, ${splits.length > 0 ? 'choose or add' : 'add'} a column that tells them apart.`,
    [...splits, { label: 'Pool them as repeats', option: 'group', values: group }],
  );
}

export interface Grouping {
  group: string[];
  /** Set if the rows that `group` leaves together do not look like repeats. */
  question?: OpenQuestion;
}

export function chooseGroups(
  table: MeasurementTable,
  x: string,
  y: string,
  ambiguities: Ambiguity[],
): Grouping {
  const isText = (name: string): number => Number(detailOf(table, name).categories !== undefined);
  // Of two columns that split the rows alike, the text gives the better names.
  const candidates = table.columns
    .filter((name) => name !== x && name !== y)
    .toSorted((a, b) => isText(b) - isText(a))
    .map(
      (name): Candidate => ({
        name,
        column: partition(valuesOf(table, name)),
        standing: standingOf(table, name, x),
      }),
    );

  let split: Split = {
    group: [],
    curves: partition(table.rows.map(() => 0)),
    pools: partition(valuesOf(table, x)),
  };
  for (const one of candidates)
    if (one.standing === 'system' && (splitsRepeats(split, one) || leavesCurves(split, one, MIN_SIZES)))
      split = splitBy(split, one);
  const observed = observe(table, x, y);
  const toTest = candidates.filter(({ standing }) => standing && standing !== 'system');
  split = splitByEffects(split, toTest, observed);

  const { group, pools } = split;
  const differing = candidates.filter((one) => hasFewValues(one.column) && splitsRepeats(split, one));
  const pooled = differing.filter(({ standing }) => standing).map(({ name }) => name);
  if (pooled.length > 0)
    ambiguities.push({
      option: 'group',
      reason: `Rows that differ in ${listSome(pooled.map(quote), 3)} were pooled as repeats.`,
      alternatives: pooled.map((name) => [...group, name].join()),
    });
  const areNumbered = differing.some(
    ({ name, column }) =>
      (isSeedName(name) || isRepeatName(name)) && cross(pools, column).count === table.rows.length,
  );
  const isMixture =
    isSpeed(table, y) &&
    observed.areLogarithms &&
    formsClusters(observed.values, observed.logSizes, observed.restrict(pools), areNumbered);
  return isMixture ? { group, question: askAboutClusters(y, group, differing) } : { group };
}
