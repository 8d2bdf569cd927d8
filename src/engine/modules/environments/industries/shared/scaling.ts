import type { Scaling } from '../../../../contract/scaling.ts';

/**
 * The base of a scaling study in which the agents are staff who serve a stream of cases. `key` is the
 * environment's parameter for the arrival rate, which is the workload of the whole staff.
 */
export const staffScaling = (key: string): Scaling => ({
  sizes: [2, 32],
  work: { path: `environment.${key}`, isPerAgent: false },
});
