/**
 * What the Scaling view measures in a job shop. Each measure is a quantity to plot against the number of
 * agents, and its `laws` are the curves that may be fitted to it.
 */
import type { Scaling, ScalingMeasure } from '../../../../contract/scaling.ts';
import type { Scenario } from '../../../../contract/scenario.ts';
import { params, type Values } from './params.ts';

/** A curve needs about a hundred schedules, which limits the annealing moves of each. */
const MAX_MOVES = 10_000;

const MAKESPAN: ScalingMeasure = {
  id: 'makespan',
  label: 'Makespan of this instance',
  unit: 'units',
  help: 'Time until every job is finished. The agents divide the same machines among them.',
  kind: 'time',
  metric: 'environment.makespan',
  until: 'verdict',
  laws: [],
};

const makespanRatio = ({ moves }: Values): ScalingMeasure => ({
  id: 'makespan-ratio',
  label: 'Finish time ÷ lower bound, random shops',
  unit: '',
  help: `Each run draws a random shop with a machine for each agent. A central schedule gets at most ${MAX_MOVES} annealing moves.`,
  kind: 'cost',
  compares: 'time',
  metric: 'environment.makespan',
  per: 'environment.bound',
  set: {
    'environment.shop': 'random',
    'environment.redraws': true,
    'environment.machines': 0,
    'environment.moves': Math.min(moves, MAX_MOVES),
  },
  until: 'verdict',
  seeds: 16,
  bounds: { min: 1 },
  // The bound loosens as the shop grows, and no theory gives the ratio's course.
  laws: [],
  breakdown: 'last-job',
});

export const jobShopScaling = (values: Values, { architecture }: Scenario): Scaling => ({
  sizes: [2, 12],
  // A team's workers are not tied to machines, so the lower bound does not hold for them.
  measures: architecture ? [MAKESPAN] : [makespanRatio(values), MAKESPAN],
  fixed: {
    label: 'one machine and one job per agent',
    measures: ['makespan-ratio'],
    at: (n) => ({ 'environment.shop': 'random', 'environment.jobs': Math.min(n, params.jobs.max) }),
  },
  refine: { 'environment.delay': { until: 'verdict', laws: [] } },
  breakdowns: [
    {
      id: 'last-job',
      label: 'Last job',
      total: 'makespan',
      parts: [
        { metric: 'environment.last-work', label: 'Processing of the last job' },
        { metric: 'environment.last-wait', label: 'Waiting for busy machines' },
      ],
    },
  ],
});
