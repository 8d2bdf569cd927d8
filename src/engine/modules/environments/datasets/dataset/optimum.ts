/** The exact optimum of a least-squares objective on a dataset, with which the agents' models are compared. */
import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { type Dataset, readSample } from './data.ts';
import { NormalEquations } from './leastSquares.ts';
import { createScratch } from './model.ts';
import { getModelShape, samplesPerYield } from './objective.ts';
import type { DatasetValues } from './params.ts';

/** Above this many multiplications, the closed-form optimum is too slow and is not computed. */
const MAX_OPERATIONS = 100_000_000;
const MAX_CACHED_OPTIMA = 20;

/** Which samples the objective has, and how much each counts. */
interface Weighting {
  /** The samples of the agents before this one are left out. */
  firstAgent: number;
  /** If false, every sample counts equally, so that an agent with more samples counts more. */
  weighAgentsEqually: boolean;
}

const optimumCache = new WeakMap<Dataset, Map<string, Float64Array | null>>();

/**
 * The minimizer of the least-squares loss on the data as it is at the time `seconds`. Null if there is no closed
 * form: with another loss, a hidden layer or no unique optimum.
 */
export function* findOptimum(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  weighting: Weighting,
): Resumable<Float64Array | null> {
  const { features, classes, offsets } = data;
  const isRegression = classes === 0;
  const isLeastSquares = values.model === 'linear' || (isRegression && values.model !== 'network');
  const trainingSize = offsets[offsets.length - 1];
  const operations = trainingSize * (features + 1) * (features + 1);
  if (!isLeastSquares || operations > MAX_OPERATIONS) return null;

  const cache = optimumCache.get(data) ?? new Map<string, Float64Array | null>();
  optimumCache.set(data, cache);
  const driftSeconds = values.drift === 'none' ? 0 : seconds;
  const key = `${values.l2} ${weighting.weighAgentsEqually} ${weighting.firstAgent} ${driftSeconds}`;
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  if (cache.size > MAX_CACHED_OPTIMA) cache.clear();
  const optimum = yield* solveNormalEquations(data, seconds, values, weighting);
  cache.set(key, optimum);
  return optimum;
}

function* solveNormalEquations(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  { firstAgent, weighAgentsEqually }: Weighting,
): Resumable<Float64Array | null> {
  const shape = getModelShape(data, values);
  const { features, classes, offsets } = data;
  const agents = offsets.length - 1;
  const { x } = createScratch(shape);
  const equations = new NormalEquations(features, shape.outputs);
  const targets = new Float64Array(shape.outputs);
  const pauseEvery = samplesPerYield((features + 1) * (features + shape.outputs));
  const totalSize = offsets[agents] - offsets[firstAgent];
  let agentsWithData = 0;
  for (let agent = firstAgent; agent < agents; agent++)
    if (offsets[agent + 1] > offsets[agent]) agentsWithData += 1;

  for (let agent = firstAgent; agent < agents; agent++) {
    const localSize = offsets[agent + 1] - offsets[agent];
    const weight = weighAgentsEqually ? 1 / (agentsWithData * localSize) : 1 / totalSize;
    for (let sample = offsets[agent]; sample < offsets[agent + 1]; sample++) {
      if (isPauseDue(sample, pauseEvery)) yield;
      const target = readSample(data, sample, seconds, values, x);
      // A class is fitted as a one-hot vector.
      for (let output = 0; output < shape.outputs; output++)
        targets[output] = classes === 0 ? target : Number(output === target);
      equations.add(x, targets, weight);
    }
  }
  const optimum = new Float64Array(shape.outputs * (features + 1));
  return equations.solve(values.l2, optimum) ? optimum : null;
}
