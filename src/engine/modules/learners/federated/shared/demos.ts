import type { Choice } from '../../../../contract/scenario.ts';

/** A model of one number can be drawn whole. The agents' optima are far apart, so that training separates them. */
export const SPREAD_OPTIMA: Choice = {
  id: 'quadratics',
  curvature: [[1]],
  target: [[0, 6, 3, -3, -6]],
  start: 4,
};
