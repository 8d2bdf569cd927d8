import { choice, integer, number } from '../../../../contract/params.ts';

export const params = {
  size: integer({
    label: 'Grid size',
    help: 'Cells along each side.',
    unit: 'cells',
    default: 10,
    min: 2,
    max: 100,
  }),
  prey: integer({
    label: 'Prey',
    help: 'Number of agents, counted from the last, that are randomly moving prey. The rest are hunters.',
    default: 1,
    min: 1,
    max: 1000,
    countsAgents: 'allButOne',
  }),
  captors: choice({
    label: 'Hunters per capture',
    help: 'Number of hunters needed to capture a prey.',
    default: 'one',
    options: [
      { value: 'one', label: 'One', help: 'A hunter must be on the prey’s cell.' },
      { value: 'two', label: 'Two', help: 'Two hunters must be on or next to the prey’s cell.' },
    ],
  }),
  depth: integer({
    label: 'Vision range',
    help: 'Number of cells that a hunter sees in each direction.',
    unit: 'cells',
    default: 4,
    min: 1,
    max: 6,
  }),
  senses: choice({
    label: 'Observation',
    help: 'What a hunter’s state contains.',
    default: 'prey',
    options: [
      { value: 'prey', label: 'Prey', help: 'The position of the nearest visible prey.' },
      {
        value: 'both',
        label: 'Prey and partner',
        help: 'The positions of the nearest visible prey and hunter.',
      },
      {
        value: 'shared',
        label: 'Shared vision',
        help: 'The nearest prey visible to any hunter (Tan’s scouts).',
      },
      {
        value: 'told',
        label: 'Communicated',
        help: 'Prey seen directly or reported in messages, which can be late, lost or false. The learner must share observations.',
      },
    ],
  }),
  borders: choice({
    label: 'Boundary',
    help: 'What happens at the edge of the grid.',
    default: 'walls',
    options: [
      { value: 'walls', label: 'Walls', help: 'A step against the wall leaves the agent where it is.' },
      {
        value: 'torus',
        label: 'Wraparound',
        help: 'An agent that leaves one side enters on the opposite side.',
      },
    ],
  }),
  order: choice({
    label: 'Move order',
    help: 'Which agents move first in a step.',
    default: 'in turn',
    options: [
      { value: 'in turn', label: 'Hunters, then prey', help: 'Captures are checked after each side moves.' },
      {
        value: 'at once',
        label: 'Simultaneous',
        help: 'Captures are checked after all moves, so agents that swap cells miss each other.',
      },
    ],
  }),
  anew: choice({
    label: 'Reset after capture',
    help: 'Which agents start the next episode at a random position.',
    default: 'all',
    options: [
      { value: 'all', label: 'All agents' },
      {
        value: 'captors',
        label: 'Capturing hunters',
        help: 'Prey and other hunters stay where they are, as in Tan’s paper.',
      },
    ],
  }),
  catchReward: number({
    label: 'Capture reward',
    help: 'Reward for each hunter that takes part in a capture.',
    default: 1,
    min: -100,
    max: 100,
    step: 0.1,
    live: true,
  }),
  stepReward: number({
    label: 'Step reward',
    help: 'Reward for a step without a capture.',
    default: -0.1,
    min: -100,
    max: 100,
    step: 0.1,
    live: true,
  }),
};
