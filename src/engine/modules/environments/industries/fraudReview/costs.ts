/**
 * What fraud and its review cost: the total, a metric for each of its parts, and the scaling study that
 * breaks it down.
 */
import type { Metric } from '../../../../contract/metric.ts';
import type { Scaling } from '../../../../contract/scaling.ts';
import { ratio } from '../../../../math/ratio.ts';
import { staffScaling } from '../shared/scaling.ts';
import type { Values } from './params.ts';
import type { FraudReviewState } from './state.ts';

export const fraudLoss = (state: FraudReviewState): number =>
  state.unflaggedLoss + state.expiredLoss + state.approvedLoss;

export const totalCost = (state: FraudReviewState, { reviewCost, alarmCost }: Values): number =>
  fraudLoss(state) + state.reviewed * reviewCost + state.falseDeclines * alarmCost;

/** An alert on hold has cost neither a review nor a loss yet. */
export const HELD_ALERTS = { metric: 'unserved', clause: 'of alerts are still waiting' };

const costMetric = (
  id: string,
  label: string,
  what: string,
  euros: (state: FraudReviewState, values: Values) => number,
): Metric<FraudReviewState, Values> => ({
  id,
  label,
  unit: '€',
  help: `${what}, per 1,000 payments.`,
  better: 'less',
  kind: 'cost',
  leavesOut: HELD_ALERTS,
  count: ({ payments }) => payments,
  read: (state, _host, values) => ratio(1000 * euros(state, values), state.payments),
});

/** The parts of the cost per 1,000 payments. */
export const costMetrics = [
  costMetric(
    'review-cost',
    'Cost of reviews',
    'Cost of reviews and false declines',
    (state, values) => state.reviewed * values.reviewCost + state.falseDeclines * values.alarmCost,
  ),
  costMetric(
    'missed-loss',
    'Undetected fraud',
    'Fraud that raised no alert or that a reviewer approved',
    ({ unflaggedLoss, approvedLoss }) => unflaggedLoss + approvedLoss,
  ),
  costMetric(
    'expired-loss',
    'Unreviewed fraud',
    'Fraud that went through because its alert expired',
    ({ expiredLoss }) => expiredLoss,
  ),
];

export const fraudReviewScaling: Scaling = {
  ...staffScaling('rate'),
  refine: {
    // Reviews cost money too, so the curve can turn before it goes flat. No other law has that shape.
    'environment.cost': { laws: ['constant'], breakdown: 'cost' },
    'environment.settled': { laws: [] },
  },
  breakdowns: [
    {
      id: 'cost',
      label: 'By source',
      total: 'cost',
      parts: costMetrics.map(({ id, label }) => ({ metric: `environment.${id}`, label })),
    },
  ],
};
