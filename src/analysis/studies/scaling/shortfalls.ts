/**
 * Finds the points of a scaling curve from which nothing may be concluded, because some runs gave no result or they
 * serve far less than others. A sample holds the runs at one axis value, `at`.
 */
import type { ScalingMeasure } from '../../../engine/contract/scaling.ts';
import { isFinished } from './curve.ts';
import type { MeasuredSample } from './quantity.ts';
import { fallsShort, type Served } from '../../statistics/leftOut.ts';

export interface Shortfalls {
  /** Axis values at which `count` of the `seeds` that were run have no result. */
  missing: { n: number; count: number; seeds: number }[];
  /** Axis values with results that serve far less than others of the curve. */
  failing: ({ n: number } & Served)[];
}

/** The samples with a result that are no part of the curve's trend, in ascending order. */
export function failingSamples(samples: readonly MeasuredSample[]): MeasuredSample[] {
  const finished = ascending(samples).filter(isFinished);
  return finished.filter((sample) => fallsShort(sample, finished));
}

/** The samples that conclusions may rest on, in ascending order. */
export function soundSamples(samples: readonly MeasuredSample[]): MeasuredSample[] {
  const finished = ascending(samples).filter(isFinished);
  return finished.filter((sample) => !fallsShort(sample, finished));
}

const ascending = (samples: readonly MeasuredSample[]): MeasuredSample[] =>
  samples.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));

/** What has happened in the runs that have no result, as a clause. */
export function explainMissing(
  measure: ScalingMeasure,
  samples: readonly MeasuredSample[],
  path: string,
  isLearner: boolean,
): string {
  const { missing, missingCause, until, search } = measure;
  const unfinished = samples.filter((sample) => !isFinished(sample));
  if (unfinished.every((sample) => sample.violated === countMissing(sample)))
    return isLearner ? 'the model diverges' : 'a safety property is violated';
  if (unfinished.every((sample) => sample.cutShort === countMissing(sample)))
    return 'there is too much to simulate';
  if (missing) return missingCause && path === 'agents' ? `${missingCause}, so ${missing}` : missing;
  if (search) return 'even the lightest load misses the target';
  if (typeof until === 'object') return 'the target is not reached in time';
  if (until === 'settled') return 'no steady value is reached in time';
  return until === 'verdict' ? 'the work is not finished' : 'the event that is measured does not happen';
}

const countMissing = ({ outcomes }: MeasuredSample): number =>
  outcomes.filter((outcome) => outcome === null).length;

export function findShortfalls(samples: readonly MeasuredSample[]): Shortfalls {
  return {
    missing: ascending(samples)
      .filter((sample) => !isFinished(sample))
      .map((sample) => ({ n: sample.at ?? 0, count: countMissing(sample), seeds: sample.outcomes.length })),
    failing: failingSamples(samples).map(({ at, leftOut }) => ({ n: at ?? 0, leftOut })),
  };
}
