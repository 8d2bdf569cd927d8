/** Finds the metrics that are not worth a curve in a scenario, because they are undefined or always the same. */
import { measureOfMetric, scalingStudy } from '../../analysis/studies/scaling/experiment.ts';
import type { Study } from '../../analysis/studies/study.ts';
import type { StoredResult } from './measurement.ts';
import type { ScalingSetup } from './setup.ts';
import { finalValues } from './variants.ts';

/** Every scenario has this metric, so it can head a study that is only run for the others. */
const CLOCK = { id: 'world.seconds', label: 'Simulated time', unit: 's', better: 'more' } as const;

/** Two trial runs of each design, which differ in their size and their seed, and record every metric. */
export function listMetricTrials({
  variants,
  sampling,
  document,
  original = document,
}: ScalingSetup): Study[] {
  const [smallest, largest] = variants[0].plan.sizes;
  const sizes = [smallest, Math.min(largest, original.scenario.agents)];
  return variants.flatMap((variant) =>
    sizes.map((agents, trial) =>
      scalingStudy(variant.design, {
        scenario: { ...variant.scenario, agents, seed: variant.scenario.seed + trial },
        values: finalValues(variant),
        vary: {},
        measure: measureOfMetric(CLOCK),
        details: variant.plan.metrics.map(({ id }) => id),
        seeds: 1,
        seconds: sampling.seconds,
      }),
    ),
  );
}

/** The ids of the metrics without two different values in the trials. Empty unless two trials have run to their end. */
export function listInertMetrics({ variants }: ScalingSetup, results: readonly StoredResult[]): string[] {
  const runs = results.flatMap(({ samples }) => samples).filter(({ cutShort }) => !cutShort);
  if (runs.length < 2 || results.some(({ progress }) => progress < 1)) return [];
  const countValues = (id: string): number => new Set(runs.flatMap(({ means }) => means[id] ?? [])).size;
  return variants[0].plan.metrics.map(({ id }) => id).filter((id) => countValues(id) < 2);
}
