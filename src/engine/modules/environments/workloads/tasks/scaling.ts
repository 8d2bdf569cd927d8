/**
 * What the Scaling view measures for a team that solves tasks. Each measure is a quantity to plot against the
 * number of agents, and its `laws` are the curves that may be fitted to it.
 */
import type { Scaling, ScalingMeasure } from '../../../../contract/scaling.ts';

const TASKS = 30;
/** Errors may be rare, so they are counted over more tasks: as many as have this many steps. */
const STEPS_FOR_ERRORS = 400;
const experiment = { set: { 'environment.limit': TASKS }, until: 'verdict' } as const;

const errorMeasure = (tasks: number): ScalingMeasure => ({
  id: 'error',
  label: 'Error rate',
  unit: '%',
  help: `Percentage of ${tasks} tasks with a wrong or missing step.`,
  kind: 'score',
  better: 'less',
  metric: 'environment.allRight',
  subtractFrom: 100,
  breakdown: 'failures',
  axes: 'log-y',
  ...experiment,
  set: { 'environment.limit': tasks },
});

/** A team is measured on a fixed number of tasks, and a run is done when all are answered. */
export const taskScaling = ({ steps, shape }: { steps: number; shape: string }): Scaling => ({
  sizes: [1, 32],
  work: shape === 'relay' ? undefined : { path: 'environment.steps', isPerAgent: false },
  // The search for the largest task ends at the most steps that a task may have, which no law would predict.
  refine: { 'environment.largest': { laws: [] } },
  measures: [
    {
      id: 'success',
      label: 'Task success',
      unit: '%',
      help: `Percentage of ${TASKS} tasks in which every step is correct.`,
      kind: 'score',
      metric: 'environment.allRight',
      breakdown: 'failures',
      // Success changes with the first few agents, too abruptly for any curve to be identified.
      laws: ['constant'],
      ...experiment,
    },
    errorMeasure(Math.max(TASKS, Math.round(STEPS_FOR_ERRORS / steps))),
    {
      id: 'time-per-task',
      label: 'Time per task',
      unit: 's',
      help: `Mean time from a task’s arrival to its answer, over ${TASKS} tasks.`,
      kind: 'time',
      metric: 'environment.seconds',
      breakdown: 'team-time',
      ...experiment,
    },
    {
      id: 'tokens-per-task',
      label: 'Token cost per task',
      unit: 'tokens',
      help: `Mean tokens spent on a task, over ${TASKS} tasks.`,
      kind: 'cost',
      metric: 'environment.tokens',
      breakdown: 'team-tokens',
      ...experiment,
    },
  ],
});
