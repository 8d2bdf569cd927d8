import type { Scaling } from '../../../../contract/scaling.ts';
import { metricOf, USE_IDS, USES } from './time.ts';

const firstMinute = { until: 60, laws: [], axes: 'linear', seeds: 4 } as const;

export const scaling = (): Scaling => ({
  sizes: [1, 64],
  isExclusive: true,
  measures: [
    {
      id: 'output',
      label: 'Tasks solved a second',
      unit: '',
      metric: 'environment.output',
      help: 'The tasks that the team solves a second in its first minute, starting without notes.',
      kind: 'rate',
      cost: 'environment.cost',
      breakdown: 'learning-time',
      ...firstMinute,
    },
    {
      id: 'team-failed',
      label: 'Tasks failed',
      unit: '%',
      metric: 'environment.failed',
      help: 'The share of tasks that fail in the team’s first minute, starting without notes.',
      kind: 'score',
      better: 'less',
      ...firstMinute,
    },
  ],
  breakdowns: [
    {
      id: 'learning-time',
      label: 'Where the team’s time goes',
      total: 'team time',
      isCapacity: true,
      parts: USE_IDS.map((use) => ({
        metric: `environment.${metricOf(use)}`,
        label: USES[use].label,
        colour: USES[use].colour,
        isSpare: use === 'waiting',
        clause: `its agents spend {share} of their time ${USES[use].phrase}`,
      })),
    },
  ],
});
