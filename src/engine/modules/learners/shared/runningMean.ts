/**
 * The mean of a quantity that a learner reports at every update, such as its TD error, and the metric that
 * shows it.
 */
import type { MetricInfo } from '../../../contract/frame.ts';
import { ratio } from '../../../math/ratio.ts';
import type { AlgorithmMetric } from './algorithm.ts';

/** The samples of all agents since the start. */
export interface RunningMean {
  sum: number;
  count: number;
}

export const createMean = (): RunningMean => ({ sum: 0, count: 0 });

export function addSample(mean: RunningMean, sample: number): void {
  mean.sum += sample;
  mean.count += 1;
}

/** The metric of the mean that an algorithm keeps under the metric's id. Charts plot it over a trailing window. */
export const meanMetric = <Id extends string>(
  info: MetricInfo & { id: Id },
): AlgorithmMetric<Record<Id, RunningMean>, unknown> => ({
  ...info,
  read: (memory) => ratio(memory[info.id].sum, memory[info.id].count),
  count: (memory) => memory[info.id].count,
});

export const tdErrorMetric = meanMetric({
  id: 'tdError',
  label: 'Absolute TD error',
  unit: '',
  better: 'less',
  help: 'Absolute difference between an update’s target and the estimate that it corrects, averaged over all updates.',
});
