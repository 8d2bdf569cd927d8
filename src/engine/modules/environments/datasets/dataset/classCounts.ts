/**
 * Per-class counts for the pictures: the samples that an agent holds, and a model's answers on the test set.
 */
import { type Dataset, readSample } from './data.ts';
import { createScratch } from './model.ts';
import { predictClass, selectModel } from './models.ts';
import { getModelShape } from './objective.ts';
import type { DatasetValues } from './params.ts';

/** These counts are drawn in every frame, so they use only this many evenly spaced samples of a larger set. */
export const MAX_COUNTED_SAMPLES = 200;

/**
 * Counts the samples from `start` to `end` in the bins that `binOf` gives. In a large range, each sample read counts for those
 * skipped after it.
 */
function countByBin(
  bins: number,
  start: number,
  end: number,
  binOf: (sample: number) => number,
): Float64Array {
  const counts = new Float64Array(bins);
  const stride = Math.ceil((end - start) / MAX_COUNTED_SAMPLES);
  for (let sample = start; sample < end; sample += stride)
    counts[binOf(sample)] += Math.min(stride, end - sample);
  return counts;
}

/** The number of an agent's samples in each class, with any drift of the labels. */
export function countClasses(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  agent: number,
): Float64Array {
  const features = new Float64Array(data.features);
  return countByBin(data.classes, data.offsets[agent], data.offsets[agent + 1], (sample) =>
    readSample(data, sample, seconds, values, features),
  );
}

/** Counts the test samples in the bins that `selectBin` gives for a model's prediction and the true label. */
function countOutcomes(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  model: Float64Array,
  bins: number,
  selectBin: (prediction: number, label: number) => number,
): Float64Array {
  const shape = getModelShape(data, values);
  const { predictor } = selectModel(values.model, data.classes);
  const scratch = createScratch(shape);
  // The test set follows the last agent's samples.
  const firstTestSample = data.offsets[data.offsets.length - 1];
  return countByBin(bins, firstTestSample, data.samples, (sample) => {
    const label = readSample(data, sample, seconds, values, scratch.x);
    predictor.forward(model, shape, scratch);
    return selectBin(predictClass(scratch.scores, shape), label);
  });
}

/** The number of test samples that a model assigns to each class. */
export const countPredictions = (
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  model: Float64Array,
): Float64Array => countOutcomes(data, seconds, values, model, data.classes, (prediction) => prediction);

/** The share of each class's test samples that a model classifies correctly. NaN for a class that has none. */
export function measureRecall(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  model: Float64Array,
): Float64Array {
  // The first half counts the mistakes in each class, and the second half the correct answers.
  const counts = countOutcomes(data, seconds, values, model, 2 * data.classes, (prediction, label) =>
    prediction === label ? data.classes + label : label,
  );
  const mistakes = counts.subarray(0, data.classes);
  const correct = counts.subarray(data.classes);
  return correct.map((count, label) => count / (count + mistakes[label]));
}
