import { choice, integer, number, type ValuesOf } from '../../../../contract/params.ts';

export const params = {
  periodSeconds: number({
    label: 'Heartbeat interval',
    help: 'Mean time between two heartbeats of an agent.',
    default: 2,
    min: 0.05,
    max: 600,
    scale: 'log',
    unit: 's',
    live: true,
  }),
  deviationSeconds: number({
    label: 'Heartbeat jitter',
    help: 'Standard deviation of the normally distributed interval between heartbeats.',
    default: 0.2,
    min: 0,
    // Large enough to get a logarithmic slider. With a lower maximum, a range from 0 gets a linear one.
    max: 200,
    step: 0.01,
    unit: 's',
    live: true,
  }),
  threshold: number({
    label: 'Threshold φ',
    help: 'An agent is suspected above this φ. The false positive rate per heartbeat is about 10% at 1, 1% at 2 and 0.1% at 3.',
    default: 8,
    min: 0.1,
    max: 16,
    step: 0.1,
    live: true,
  }),
  estimate: choice({
    label: 'Interval distribution',
    help: 'Whether the distribution is estimated from recent heartbeats or taken from the configured interval and jitter.',
    default: 'window',
    options: [
      { value: 'window', label: 'Estimated' },
      { value: 'known', label: 'Known' },
    ],
  }),
  window: integer({
    label: 'Window size',
    help: 'Number of recent intervals used to estimate the mean and standard deviation.',
    default: 100,
    min: 2,
    max: 1000,
    scale: 'log',
    when: { key: 'estimate', is: ['window'] },
  }),
  leastDeviationSeconds: number({
    label: 'Min standard deviation',
    help: 'Floor on the estimate, so that a very regular sender is not suspected after a small delay.',
    default: 0.1,
    min: 0.001,
    max: 10,
    scale: 'log',
    unit: 's',
    when: { key: 'estimate', is: ['window'] },
    live: true,
  }),
};
export type Values = ValuesOf<typeof params>;
