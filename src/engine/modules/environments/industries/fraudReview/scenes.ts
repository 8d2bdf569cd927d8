/** The picture of fraud review: the held payments in the order of their review, and the one that each reviewer has. */
import type { Host } from '../../../../contract/host.ts';
import type { QueueItem, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { exp } from '../../../../math/index.ts';
import { abbreviate, describeServers, keepLargest, MAX_SERVERS } from '../shared/scene.ts';
import { expectedLoss, isInReview } from './alerts.ts';
import type { Values } from './params.ts';
import type { Alert, FraudReviewState } from './state.ts';

/** A payment has the full size at this many standard deviations above the median log amount. */
const FULL_SIZE_SIGMAS = 2;

const FRAUD: SceneStyle = { label: 'Fraudulent payment', colour: 'wrong' };
const LEGITIMATE: SceneStyle = { label: 'Legitimate payment', colour: 'grey', pale: true };

const ORDER_CAPTIONS: Record<Values['order'], string> = {
  first: 'oldest go first',
  newest: 'newest go first',
  chance: 'most suspicious go first',
  loss: 'large and suspicious go first',
};

const toItem = (alert: Alert, placeInLine: number): QueueItem => ({
  id: alert.id,
  name: `Payment ${alert.id + 1}, of €${abbreviate(alert.amount)}`,
  at: placeInLine,
  size: expectedLoss(alert),
  style: alert.isFraud ? FRAUD : LEGITIMATE,
  text: alert.isFraud ? `€${abbreviate(alert.amount)} of fraud waits` : undefined,
});

export function scenes(state: FraudReviewState, { n }: Host, values: Values): Scene[] {
  const { settleSeconds, median, sigma } = values;
  const fullSize = median * exp(FULL_SIZE_SIGMAS * Math.max(sigma, 1));
  const waiting = [...state.alerts.values()]
    .filter((alert) => !isInReview(alert))
    .sort((a, b) => a.rank - b.rank);
  const serving = Array.from(state.currentAlert.subarray(0, MAX_SERVERS), (id) => state.alerts.get(id));
  const held = serving.map((alert) => (alert ? toItem(alert, 0) : null));
  const deadline = settleSeconds > 0 ? `; paid unchecked after ${settleSeconds} s` : '';
  return [
    {
      kind: 'queues',
      label: 'Held payments',
      caption: state.usesArchitecture ? undefined : ORDER_CAPTIONS[values.order] + deadline,
      main: !state.usesArchitecture,
      isLabelled: true,
      size: { label: 'Expected loss', unit: '€', max: fullSize },
      serverLabel: 'reviewer',
      queues: [
        {
          name: 'Held payments',
          length: state.waiting,
          items: keepLargest(waiting.map(toItem)),
          ...describeServers(state, n, held),
        },
      ],
    },
  ];
}
