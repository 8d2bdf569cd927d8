import { choice, integer, number, type ValuesOf } from '../../../../contract/params.ts';

export const params = {
  size: choice({
    label: 'Grid size',
    help: 'Cells along each side; two roads of two lanes cross in the middle.',
    default: '14',
    options: [
      { value: '6', label: '6 cells' },
      { value: '10', label: '10 cells' },
      { value: '14', label: '14 cells', help: 'As in the paper.' },
      { value: '20', label: '20 cells' },
    ],
  }),
  arrival: number({
    label: 'Arrival probability',
    help: 'Probability per step and entry that a car arrives, if an agent is free to drive it.',
    default: 0.05,
    min: 0,
    max: 1,
    step: 0.01,
    live: true,
  }),
  routes: choice({
    label: 'Routes',
    help: 'The routes from which each new car draws its own.',
    default: 'all',
    options: [
      { value: 'all', label: 'Right, straight or left', help: 'Each equally likely.' },
      { value: 'straight', label: 'Straight only' },
    ],
    live: true,
  }),
  senses: choice({
    label: 'Observation',
    help: 'What a car observes.',
    default: 'ahead',
    options: [
      {
        value: 'ahead',
        label: 'Traffic ahead',
        help: 'Route, position, whether the next cell is occupied or contested, and which car arrived first.',
      },
      { value: 'place', label: 'Own position only', help: 'Route and position, without other cars.' },
    ],
  }),
  steps: integer({
    label: 'Episode length',
    help: 'Steps until the junction is cleared; 40 in the paper.',
    unit: 'steps',
    default: 40,
    min: 1,
    max: 100_000,
    scale: 'log',
    live: true,
  }),
  collision: number({
    label: 'Collision reward',
    help: 'Reward for each car that shares a cell after a step. The cars keep driving.',
    default: -10,
    min: -1000,
    max: 1000,
    step: 0.5,
    live: true,
  }),
  time: number({
    label: 'Delay reward',
    help: 'Reward per step, multiplied by the number of steps since the car entered.',
    unit: '/step',
    default: -0.01,
    min: -10,
    max: 10,
    step: 0.01,
    live: true,
  }),
};

export type Values = ValuesOf<typeof params>;
