import { number, type ValuesOf } from '../../../../contract/params.ts';

export const params = {
  helloSeconds: number({
    label: 'Hello interval',
    help: 'Time between the root’s Hello floods, which build and repair the tree.',
    default: 5,
    min: 0.05,
    max: 600,
    scale: 'log',
    unit: 's',
    live: true,
  }),
  patience: number({
    label: 'Missed Hello limit',
    help: 'Number of missed Hello floods after which an agent presumes that the root has failed.',
    default: 2.5,
    min: 1.6,
    max: 20,
    step: 0.1,
    unit: '× interval',
    live: true,
  }),
};

export type Values = ValuesOf<typeof params>;
