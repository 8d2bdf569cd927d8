/**
 * The training objective on a dataset: the gradient and the loss of a model on one agent's samples, and its
 * accuracy on the test set. A model is a flat array of weights. The samples of agent i start at `data.offsets[i]`,
 * and the test set starts at the last offset. `host.worked` is told the number of multiplications.
 */
import type { Host } from '../../../../contract/host.ts';
import { type Dataset, readSample } from './data.ts';
import { BLOCK_SIZE, LinearBlocks } from './linearBlocks.ts';
import { createScratch, type ModelShape } from './model.ts';
import { predictClass, selectModel, countOutputs } from './models.ts';
import type { DatasetValues } from './params.ts';
import { inChunks, type Resumable } from '../../../../contract/resumable.ts';

/** Accuracy and local loss are evaluated on at most this many samples, taking every k-th of a larger set. */
const MAX_EVALUATED_SAMPLES = 2000;

const OPERATIONS_PER_YIELD = 50_000;

/** How many samples a long computation handles before it pauses, so that the worker stays responsive. */
export const samplesPerYield = (operationsPerSample: number): number =>
  Math.ceil(OPERATIONS_PER_YIELD / operationsPerSample);

export function getModelShape(
  { features, classes }: Dataset,
  { model, hidden, activation }: DatasetValues,
): ModelShape {
  return {
    features,
    classes,
    outputs: countOutputs(model, classes),
    hidden: model === 'network' ? hidden : 0,
    activation,
  };
}

/**
 * The mean gradient over an agent's samples, or over a fresh minibatch, plus weight decay. It is 0 for an
 * agent without samples.
 */
export function* computeGradient(
  data: Dataset,
  host: Host,
  values: DatasetValues,
  agent: number,
  model: Float64Array,
  into: Float64Array,
): Resumable {
  const shape = getModelShape(data, values);
  const { predictor, lossFunction } = selectModel(values.model, data.classes);
  const scratch = createScratch(shape);
  const start = data.offsets[agent];
  const localSize = data.offsets[agent + 1] - start;
  const count = values.batch === 0 ? localSize : Math.min(values.batch, localSize);
  into.fill(0);
  if (localSize === 0) return;
  host.worked(count * into.length);
  const isFullBatch = count === localSize;
  const sampleAt = (i: number): number => start + (isFullBatch ? i : host.chance.at(agent).below(localSize));
  // A linear model on unchanging data takes four samples at a time, which is faster. The second loop takes the rest.
  const canUseBlocks = shape.hidden === 0 && values.drift === 'none';
  const blocks = canUseBlocks ? new LinearBlocks(data, shape, lossFunction) : null;
  const needsLoss = false;
  yield* inChunks(count, samplesPerYield(into.length), (from, to) => {
    let i = from;
    for (; blocks && i + BLOCK_SIZE <= to; i += BLOCK_SIZE)
      blocks.addGradient(
        model,
        sampleAt(i),
        sampleAt(i + 1),
        sampleAt(i + 2),
        sampleAt(i + 3),
        1 / count,
        into,
      );
    for (; i < to; i++) {
      const target = readSample(data, sampleAt(i), host.now, values, scratch.x);
      predictor.forward(model, shape, scratch);
      // Replaces the scores with the gradient of the loss, which `backward` reads.
      lossFunction(scratch.scores, target, needsLoss);
      predictor.backward(model, shape, scratch, 1 / count, into);
    }
  });
  if (values.l2 > 0)
    for (let w = 0; w < into.length; w++) if (!predictor.isBias(w, shape)) into[w] += values.l2 * model[w];
}

/** The mean loss over an agent's samples, plus the L2 penalty. It is 0 for an agent without samples. */
export function computeLoss(
  data: Dataset,
  host: Host,
  values: DatasetValues,
  agent: number,
  model: Float64Array,
): number {
  const shape = getModelShape(data, values);
  const { predictor, lossFunction } = selectModel(values.model, data.classes);
  const scratch = createScratch(shape);
  const start = data.offsets[agent];
  const end = data.offsets[agent + 1];
  if (start === end) return 0;
  const stride = Math.ceil((end - start) / MAX_EVALUATED_SAMPLES);
  const needsLoss = true;
  let sum = 0;
  let count = 0;
  for (let sample = start; sample < end; sample += stride) {
    const target = readSample(data, sample, host.now, values, scratch.x);
    predictor.forward(model, shape, scratch);
    sum += lossFunction(scratch.scores, target, needsLoss);
    count += 1;
  }
  host.worked(count * model.length);
  let squares = 0;
  if (values.l2 > 0)
    for (let w = 0; w < model.length; w++) if (!predictor.isBias(w, shape)) squares += model[w] * model[w];
  return sum / count + (values.l2 / 2) * squares;
}

type Evaluation = { model: Float64Array; count: number; accuracy: number };

/** The latest evaluations on data without drift. Metrics are sampled several times before a model changes. */
const latest = new WeakMap<Dataset, Evaluation[]>();
const MAX_KEPT = 256;

export function computeAccuracy(
  data: Dataset,
  host: Host,
  values: DatasetValues,
  model: Float64Array,
): number {
  const kept = (values.drift === 'none' && latest.get(data)) || [];
  const known = kept.find((one) => one.model.every((weight, w) => Object.is(weight, model[w])));
  const found = known ?? evaluate(data, host.now, values, model);
  const keptCount = Math.min(2 * host.n, MAX_KEPT);
  if (values.drift === 'none' && !known) latest.set(data, [found, ...kept].slice(0, keptCount));
  host.worked(found.count * model.length);
  return found.accuracy;
}

/**
 * Test accuracy for classification, and R² for regression (negative if the mean predicts better). NaN if the
 * test set is empty.
 */
function evaluate(data: Dataset, now: number, values: DatasetValues, weights: Float64Array): Evaluation {
  const model = weights.slice();
  const shape = getModelShape(data, values);
  const { predictor } = selectModel(values.model, data.classes);
  const scratch = createScratch(shape);
  const start = data.offsets[data.offsets.length - 1];
  const stride = Math.max(1, Math.ceil((data.samples - start) / MAX_EVALUATED_SAMPLES));
  let correct = 0;
  let count = 0;
  let squaredError = 0;
  let sum = 0;
  let squares = 0;
  for (let sample = start; sample < data.samples; sample += stride) {
    const target = readSample(data, sample, now, values, scratch.x);
    predictor.forward(model, shape, scratch);
    count += 1;
    if (data.classes > 0) correct += predictClass(scratch.scores, shape) === target ? 1 : 0;
    else {
      squaredError += (scratch.scores[0] - target) * (scratch.scores[0] - target);
      sum += target;
      squares += target * target;
    }
  }
  if (count === 0 || data.classes > 0) return { model, count, accuracy: correct / count };
  // Σ(y − mean)² = Σy² − (Σy)²/count.
  const squaredErrorOfMean = squares - (sum * sum) / count;
  return { model, count, accuracy: squaredErrorOfMean > 0 ? 1 - squaredError / squaredErrorOfMean : 0 };
}
