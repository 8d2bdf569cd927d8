import { choice, integer, number, type ValuesOf } from '../../../../contract/params.ts';
import { tooFewModelsWarnings } from '../aggregation/index.ts';
import { compressionParams, localPrivacyParams, stragglerParams, trainingParams } from '../shared/params.ts';

// A parameter server has no rounds of fixed length.
const { periodSeconds: _unused, ...localTrainingParams } = trainingParams;

export const params = {
  pace: choice({
    label: 'Synchronization',
    isDesign: true,
    help: 'Whether workers wait for each other.',
    default: 'asynchronous',
    options: [
      {
        value: 'together',
        label: 'Synchronous (BSP)',
        help: 'The server waits for all updates before publishing the next version.',
      },
      {
        value: 'bounded',
        label: 'Bounded staleness (SSP)',
        help: 'No worker may be more than s updates ahead of the slowest.',
      },
      {
        value: 'asynchronous',
        label: 'Asynchronous',
        help: 'Updates are merged on arrival, however stale.',
      },
    ],
  }),
  bound: integer({
    label: 'Staleness bound s',
    help: 'Maximum number of updates by which a worker may lead the slowest.',
    unit: 'updates',
    default: 3,
    min: 0,
    max: 1000,
    live: true,
    when: { key: 'pace', is: ['bounded'] },
  }),
  buffer: integer({
    label: 'Buffer size',
    help: 'Updates collected before aggregation. 1 applies each immediately.',
    unit: 'updates',
    words: 'FedBuff',
    default: 1,
    min: 1,
    max: 1000,
    live: true,
    when: { key: 'pace', is: ['bounded', 'asynchronous'] },
  }),
  byStaleness: choice({
    label: 'Staleness weighting',
    isDesign: true,
    help: 'Weight of an update computed from an older model.',
    default: 'whole',
    options: [
      { value: 'whole', label: 'Full weight' },
      { value: 'inverse', label: 'Inverse (1/τ)', help: 'Divides the update by its staleness τ.' },
    ],
    live: true,
    when: { key: 'pace', is: ['bounded', 'asynchronous'] },
  }),
  ...localTrainingParams,
  ...stragglerParams,
  stepSeconds: number({ ...stragglerParams.stepSeconds, default: 0.1, min: 0.001 }),
  unsteadiness: number({
    label: 'Compute time variability',
    help: 'Percentage of the step time that is exponentially distributed instead of fixed.',
    default: 0.2,
    min: 0,
    max: 1,
    percent: true,
    step: 0.05,
    live: true,
  }),
  patienceSeconds: number({
    label: 'Timeout',
    help: 'Wait before a worker pulls again, and before a synchronous server proceeds without missing updates.',
    default: 10,
    min: 0.1,
    max: 1000,
    scale: 'log',
    unit: 's',
  }),
  ...compressionParams,
  ...localPrivacyParams,
};

export type ServerValues = ValuesOf<typeof params>;

/** On a loss of curvature 1, a gradient step of this size or more ends no nearer to the optimum. */
const UNSTABLE_STEP = 2;

export function serverWarnings(workers: number, values: ServerValues): string[] {
  const { pace, buffer, merging, byStaleness, rate, localSteps } = values;
  if (pace === 'together') return tooFewModelsWarnings(values, workers, 'the number of agents');
  const warnings: string[] = [];
  if (merging !== 'mean' && buffer < 3)
    warnings.push('Robust aggregation needs several updates at once: set the buffer size to at least 3.');
  else warnings.push(...tooFewModelsWarnings(values, buffer, 'the buffer size'));
  // The server averages `buffer` updates at a time, and adds up those averages.
  const concurrent = workers / buffer;
  if (byStaleness !== 'inverse' && concurrent > 2 && concurrent * rate * localSteps >= UNSTABLE_STEP)
    warnings.push(
      'learner.rate: the workers’ stale updates add up, and at this rate they can overshoot the optimum. Lower it, or raise the buffer size.',
    );
  return warnings;
}
