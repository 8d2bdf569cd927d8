import { defineEnvironment } from '../../../../contract/environment.ts';
import { countClasses, countPredictions } from './classCounts.ts';
import { createDataset, type Dataset } from './data.ts';
import { findOptimum } from './optimum.ts';
import { computeAccuracy, computeGradient, computeLoss, getModelShape } from './objective.ts';
import { selectModel } from './models.ts';
import { isRegression, params } from './params.ts';
import { datasetScaling } from './scaling.ts';
import { listModelScenes } from './scenes.ts';

export interface DatasetState {
  data: Dataset;
  /** Every agent starts from these weights. */
  initialWeights: Float64Array;
}

/**
 * Supervised learning on data that is partitioned across the agents. The samples are synthetic or come from a
 * CSV table. The environment supplies each agent's loss and gradient, and the test accuracy; a learner does
 * the training. Label skew follows Hsu et al. (2019). Rows are drawn without replacement from one finite
 * pool, so the last agents get the classes that remain.
 */
export const dataset = defineEnvironment<typeof params, DatasetState>({
  id: 'dataset',
  label: 'Supervised dataset',
  summary:
    'Classification or regression data is partitioned across agents, IID or non-IID, and they train a model on all of it.',
  words: 'machine learning, supervised learning, training data, non-IID, classification, regression, CSV',
  source:
    'Label skew by Dirichlet: Hsu, Qi & Brown, Measuring the effects of non-identical data distribution, 2019; kinds of drift: Gama et al., A survey on concept drift adaptation, ACM Computing Surveys 46(4), 2014.',
  profile: { trainsModel: true, maxAgents: 1000, charts: ['learner.accuracy', 'learner.loss'] },
  demo: {
    topic: 'training',
    tagline: 'Train one model on data that is split among agents',
    values: { source: 'rings', model: 'network', classes: 2 },
    scenario: {
      agents: 9,
      topology: { id: 'star' },
      network: { id: 'constant', meanSeconds: 0.35 },
      learner: { id: 'fedavg', rate: 0.2 },
    },
    view: {
      main: 'environment',
      charts: ['learner.accuracy', 'learner.loss'],
      controls: ['environment.alpha', 'learner.rate', 'environment.source'],
      scaling: { measure: 'accuracy', seconds: 30, seeds: 4 },
      xAxis: 'learner.rounds',
      pace: 3,
      duration: 120,
    },
  },
  params,

  scaling: datasetScaling,

  *init(host, values) {
    const data = yield* createDataset(host, values);
    const shape = getModelShape(data, values);
    const { predictor } = selectModel(values.model, data.classes);
    const initialWeights = new Float64Array(predictor.size(shape));
    predictor.initialize(initialWeights, shape, host.moduleRandom);
    return { data, initialWeights };
  },
  // The hooks through which a learner trains. `weight` is an agent's number of samples.
  dimension: ({ initialWeights }) => initialWeights.length,
  beginModel: ({ initialWeights }, _host, _values, into) => into.set(initialWeights),
  weight: ({ data }, _host, _values, agent) => data.offsets[agent + 1] - data.offsets[agent],
  gradient: ({ data }, host, values, agent, model, into) =>
    computeGradient(data, host, values, agent, model, into),
  loss: ({ data }, host, values, agent, model) => computeLoss(data, host, values, agent, model),
  accuracy: ({ data }, host, values, model) => computeAccuracy(data, host, values, model),
  classNames: ({ data }) => data.classNames,
  countClasses: ({ data }, { now }, values, agent) => countClasses(data, now, values, agent),
  countPredictions: ({ data }, { now }, values, model) => countPredictions(data, now, values, model),
  modelScenes: ({ data }, { now }, values, models) => listModelScenes(data, now, values, models),
  // Whether the task is regression: from the loaded data, and from the parameters alone.
  isRegression,
  optimum: ({ data }, host, values, weighAgentsEqually, firstAgent = 0) =>
    findOptimum(data, host.now, values, { weighAgentsEqually, firstAgent }),

  warnings({ n }, values) {
    const warnings: string[] = [];
    const rows = values.source === 'table' ? countLines(values.table) - 1 : n * values.samples;
    if (values.batch === 0 && rows >= SLOW_FULL_BATCH_SAMPLES)
      warnings.push(
        `Every step processes all ${Math.round(rows / 1000)} thousand samples, so the simulation will be slow. Set a batch size.`,
      );
    if ((values.model === 'softmax' || values.model === 'logistic') && values.source === 'wave')
      warnings.push('A linear model cannot fit a sine wave. Choose the neural network.');
    return warnings;
  },
});

/** From this size, a full-batch step takes far longer to compute than the time that it simulates. */
const SLOW_FULL_BATCH_SAMPLES = 200_000;

/** Counts lines, ignoring a trailing newline. */
function countLines(text: string): number {
  let lines = text === '' || text.endsWith('\n') ? 0 : 1;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines += 1;
  return lines;
}
