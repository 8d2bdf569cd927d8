import type { Choice } from '../../../../contract/scenario.ts';

/**
 * An environment for demos, in which each agent's loss is a parabola with its minimum at one of the `target`s.
 * The model is a single number, so a plot can show all of it. The minima are far apart, so local training visibly
 * pulls the agents' models in different directions.
 */
export const SPREAD_OPTIMA: Choice = {
  id: 'quadratics',
  curvature: [[1]],
  target: [[0, 6, 3, -3, -6]],
  start: 4,
};
