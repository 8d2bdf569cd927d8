/**
 * Finds the points of a scaling curve from which nothing may be concluded, because some runs gave no result or too
 * much of their work failed. A sample holds the runs at one axis value, `at`.
 */
import type { ScalingMeasure } from '../../../engine/contract/scaling.ts';
import { isFinished } from './curve.ts';
import { type MeasuredSample, meanOfQuantity } from './quantity.ts';

/** More failed work than this percentage distorts a measure, because what fails ends early. */
const MAX_FAILED = 5;

export interface Shortfalls {
  /** Axis values at which `count` of the `seeds` that were run have no result. */
  missing: { n: number; count: number; seeds: number }[];
  /** Axis values with results, at which too much of the work failed. */
  failing: { n: number; percent: number }[];
}

const failedPercent = ({ failures }: ScalingMeasure, sample: MeasuredSample): number =>
  failures ? meanOfQuantity(failures, sample) : 0;

export const isFailing = (measure: ScalingMeasure, sample: MeasuredSample): boolean =>
  isFinished(sample) && failedPercent(measure, sample) > MAX_FAILED;

/** The samples that conclusions may rest on, in ascending order. */
export const soundSamples = (measure: ScalingMeasure, samples: readonly MeasuredSample[]): MeasuredSample[] =>
  ascending(samples).filter((sample) => isFinished(sample) && !isFailing(measure, sample));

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

export function findShortfalls(measure: ScalingMeasure, samples: readonly MeasuredSample[]): Shortfalls {
  return {
    missing: ascending(samples)
      .filter((sample) => !isFinished(sample))
      .map((sample) => ({ n: sample.at ?? 0, count: countMissing(sample), seeds: sample.outcomes.length })),
    failing: ascending(samples)
      .filter((sample) => isFailing(measure, sample))
      .map((sample) => ({ n: sample.at ?? 0, percent: failedPercent(measure, sample) })),
  };
}
