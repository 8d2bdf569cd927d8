/** Linear function approximation over binary features. A state's active features are those that are 1. */
import type { Play } from '../../../contract/play.ts';

/** A reusable buffer for the active binary features of one state. */
export interface ActiveFeatures {
  indices: Int32Array;
  count: number;
}

/** Without features from the environment, each state is its own feature (one-hot). */
export const featureCount = ({ features, stateCount }: Play): number => features?.count() ?? stateCount();

export const createFeatureBuffer = ({ features }: Play): ActiveFeatures => ({
  indices: new Int32Array(features?.most() ?? 1),
  count: 0,
});

export function readFeatures({ features }: Play, state: number, into: ActiveFeatures): ActiveFeatures {
  if (features === null) {
    into.indices[0] = state;
    into.count = 1;
  } else into.count = features.of(state, into.indices);
  return into;
}

/** Sums one column over the active features, in a features × `width` table that starts at `offset`. */
export function sumWeights(
  weights: Float64Array,
  offset: number,
  width: number,
  column: number,
  { indices, count }: ActiveFeatures,
): number {
  let sum = 0;
  for (let k = 0; k < count; k++) sum += weights[offset + indices[k] * width + column];
  return sum;
}

/** Adds `change` to the weight of each active feature. */
export function addToWeights(
  weights: Float64Array,
  offset: number,
  width: number,
  column: number,
  { indices, count }: ActiveFeatures,
  change: number,
): void {
  for (let k = 0; k < count; k++) weights[offset + indices[k] * width + column] += change;
}
