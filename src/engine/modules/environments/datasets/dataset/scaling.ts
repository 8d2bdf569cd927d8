import type { Scaling, ScalingLaw, ScalingMeasure } from '../../../../contract/scaling.ts';
import { type DatasetValues, isRegression } from './params.ts';

/**
 * More agents can speed training up, by adding data to each round, or slow it down, by making a decentralized
 * model mix more slowly. So both falling and rising laws are fitted.
 */
const TRAINING_LAWS: readonly ScalingLaw[] = [
  'constant',
  'inverse',
  'diminishing',
  'turning',
  'log',
  'linear',
];

const ROUNDS_TO_ACCURACY: ScalingMeasure = {
  id: 'rounds-to-accuracy',
  label: 'Rounds to the target accuracy',
  unit: '',
  help: 'A run is done when the test accuracy reaches the target.',
  kind: 'cost',
  compares: 'time',
  metric: 'learner.rounds',
  until: { metric: 'learner.accuracy', label: 'Test accuracy (%)', direction: 'atLeast' },
  laws: TRAINING_LAWS,
  // The variance of a mean of k sampled updates falls as 1/k (Li et al., ICLR 2020, theorem 2).
  lawsAgainst: { 'learner.participation': ['constant', 'inverse'] },
};

const ACCURACY: ScalingMeasure = {
  id: 'accuracy',
  label: 'Final test accuracy',
  unit: '%',
  help: 'Accuracy of the global model on the test set, at the end of the run.',
  kind: 'score',
  metric: 'learner.accuracy',
};

/** A regression task has no accuracy, and is left to the learner's measures of the loss. */
export const datasetScaling = (values: DatasetValues): Scaling => ({
  measures: isRegression(values) ? [] : [ACCURACY, ROUNDS_TO_ACCURACY],
});
