/**
 * What the Scaling view measures in the pursuit game, and how it can grow the grid with the number of
 * hunters.
 */
import type { ValuesOf } from '../../../../contract/params.ts';
import type { Scaling } from '../../../../contract/scaling.ts';
import type { Scenario } from '../../../../contract/scenario.ts';
import { PHASES } from './knowledge.ts';
import { params } from './params.ts';
import { countHunters } from './rules.ts';

type Values = ValuesOf<typeof params>;

/** The side of the grid on which n agents give each hunter as many cells as it has now. */
function sideAtSameDensity(values: Values, currentAgents: number, n: number): number {
  const side =
    values.size * Math.sqrt(countHunters(n, values) / Math.max(1, countHunters(currentAgents, values)));
  return Math.min(params.size.max, Math.max(params.size.min, Math.round(side)));
}

export const pursuitScaling = (values: Values, { agents }: Scenario): Scaling => ({
  sizes: [values.prey + 2, values.prey + 16],
  fixed: {
    label: 'the density of hunters',
    at: (n) => ({ 'environment.size': sideAtSameDensity(values, agents, n) }),
  },
  measures: [
    {
      id: 'steps-to-capture',
      label: 'Steps to capture',
      unit: '',
      help: 'Mean length of an episode over the whole run, including the time spent learning.',
      kind: 'time',
      metric: 'environment.meanSteps',
      laws: [],
      breakdown: 'knowledge',
    },
  ],
  breakdowns: [
    {
      id: 'knowledge',
      label: 'By what a hunter knows',
      total: 'steps to capture',
      parts: PHASES.map(({ id, label, colour }) => ({ metric: `environment.${id}`, label, colour })),
    },
  ],
});
