import { choice, integer, number, toggle, type ValuesOf } from '../../../../contract/params.ts';

export const params = {
  size: integer({
    label: 'Grid size',
    help: 'Cells along each side.',
    unit: 'cells',
    default: 8,
    min: 4,
    max: 60,
  }),
  food: integer({
    label: 'Food items',
    help: 'Items per episode. Items never touch each other or the border, so a small grid may hold fewer.',
    default: 2,
    min: 1,
    max: 100,
  }),
  levels: integer({
    label: 'Maximum agent level',
    help: 'Agent levels are drawn between 1 and this value in each episode.',
    default: 1,
    min: 1,
    max: 5,
  }),
  together: toggle({
    label: 'Force cooperation',
    help: 'Every item needs the combined level of the (up to) three strongest agents. Otherwise item levels are drawn between 1 and that sum.',
    default: true,
  }),
  sight: integer({
    label: 'Sight range',
    help: 'Cells that an agent can see in each direction.',
    unit: 'cells',
    default: 7,
    min: 1,
    max: 12,
  }),
  senses: choice({
    label: 'Observation',
    help: 'What an agent observes.',
    default: 'fellow',
    options: [
      {
        value: 'fellow',
        label: 'Food and nearest teammate',
        help: 'Offset of the nearest food, whether it can be loaded, and the direction of the nearest teammate.',
      },
      {
        value: 'food',
        label: 'Food only',
        help: 'Offset of the nearest food and whether it can be loaded.',
      },
    ],
  }),
  steps: integer({
    label: 'Maximum episode length',
    help: 'An episode ends when all food is collected or after this many steps.',
    unit: 'steps',
    default: 50,
    min: 1,
    max: 100_000,
    scale: 'log',
    live: true,
  }),
  penalty: number({
    label: 'Failed load reward',
    help: 'Reward for a load action that collects nothing; 0 in the paper.',
    default: 0,
    min: -10,
    max: 0,
    step: 0.01,
    live: true,
  }),
};

export type Values = ValuesOf<typeof params>;
