/**
 * Splits the views of harmful items by the stage of review that the item was in, as metrics and in the
 * scaling study.
 */
import type { Metric } from '../../../../contract/metric.ts';
import type { Scaling } from '../../../../contract/scaling.ts';
import { percent } from '../../../../math/ratio.ts';
import { staffScaling } from '../shared/scaling.ts';
import { CLEARED, IN_REVIEW, type ModerationState, QUEUED, UNFLAGGED } from './state.ts';

const STAGES = [
  { id: 'views-unflagged', stage: 'before flagging', short: 'Views while unflagged', status: UNFLAGGED },
  { id: 'views-queued', stage: 'in the queue', short: 'Views in the queue', status: QUEUED },
  { id: 'views-in-review', stage: 'during review', short: 'Views during review', status: IN_REVIEW },
  { id: 'views-cleared', stage: 'after a wrong review', short: 'Views after a mistake', status: CLEARED },
];

/** The parts of the harmful view rate. */
export const harmfulViewMetrics = STAGES.map(
  ({ id, stage, short, status }): Metric<ModerationState> => ({
    id,
    label: `Harmful views ${stage}`,
    short,
    unit: '%',
    help: `Percentage of all views that were of harmful items ${stage}.`,
    better: 'less',
    count: ({ views }) => views,
    read: ({ views, harmfulViewsByStatus }) => percent(harmfulViewsByStatus[status], views),
  }),
);

export const moderationScaling: Scaling = {
  ...staffScaling('uploads'),
  // The curve bends where reviewers catch up with the flags, and one viral item can decide a run.
  refine: { 'environment.bad-views': { laws: [], breakdown: 'harmful-views' } },
  breakdowns: [
    {
      id: 'harmful-views',
      label: 'By stage',
      total: 'harmful views',
      parts: STAGES.map(({ id, short }) => ({ metric: `environment.${id}`, label: short })),
    },
  ],
};
