import type { Scaling } from '../../../../contract/scaling.ts';

const oneUpdate = {
  set: { 'environment.limit': 1 },
  until: 'verdict',
  missing: 'the update does not reach every agent',
  scope: 'the first update',
} as const;
const TRAFFIC_LAWS = ['linear', 'nlogn', 'quadratic', 'cubic', 'power'] as const;

/** Spreading is measured on one update, and a run is done when every agent has it. */
export const spreadingScaling = (): Scaling => ({
  sizes: [8, 256],
  measures: [
    {
      id: 'messages',
      label: 'Messages until all know',
      unit: '',
      help: 'Messages sent until the news has reached every agent.',
      kind: 'cost',
      metric: 'world.sent',
      laws: TRAFFIC_LAWS,
      breakdown: 'message-outcomes',
      ...oneUpdate,
    },
    {
      id: 'time',
      label: 'Time until all know',
      unit: 's',
      help: 'Time until one update has reached every agent.',
      kind: 'time',
      metric: 'environment.allKnow',
      laws: ['constant', 'log', 'linear', 'nlogn', 'power'],
      ...oneUpdate,
    },
    {
      id: 'coverage',
      label: 'Coverage',
      unit: '%',
      help: 'Percentage of agents that have one update once it has stopped spreading.',
      kind: 'score',
      metric: 'environment.spread',
      set: oneUpdate.set,
      scope: oneUpdate.scope,
      until: 'settled',
      seeds: 24,
    },
    {
      id: 'bytes',
      label: 'Bytes per update',
      unit: 'B',
      help: 'Bytes sent until one update has reached every agent.',
      kind: 'cost',
      metric: 'world.bytes',
      laws: TRAFFIC_LAWS,
      ...oneUpdate,
    },
  ],
});
