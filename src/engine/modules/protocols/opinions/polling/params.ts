import { number, percentage } from '../../../../contract/params.ts';

/** The parameters common to the voter model and majority dynamics. */
export const pollParams = {
  share: percentage({
    label: 'Initial support for A',
    help: 'Percentage of agents, chosen at random, that start with opinion A. The rest start with B.',
    default: 0.5,
  }),
  periodSeconds: number({
    label: 'Polling interval',
    help: 'Time between rounds, or the mean time between one agent’s polls.',
    default: 3,
    min: 0.01,
    max: 600,
    scale: 'log',
    unit: 's',
    live: true,
  }),
};
