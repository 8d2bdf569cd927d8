import type { MetricInfo } from '../../../contract/frame.ts';
import type { AlgorithmMetric } from '../shared/algorithm.ts';

export interface RunningMean {
  sum: number;
  count: number;
}

export const createRunningMean = (): RunningMean => ({ sum: 0, count: 0 });

export function addSample(mean: RunningMean, value: number): void {
  mean.sum += value;
  mean.count += 1;
}

/** A metric of the running mean that a learner keeps under the metric's id. It is 0 before the first sample. */
export const meanMetric = <K extends string>(
  info: MetricInfo & { id: K },
): AlgorithmMetric<Record<K, RunningMean>, unknown> => ({
  ...info,
  count: (memory) => memory[info.id].count,
  read: (memory) => memory[info.id].sum / Math.max(1, memory[info.id].count),
});
