import type { Host } from '../../../../contract/host.ts';
import type { QueueItem, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { exp } from '../../../../math/index.ts';
import { abbreviate, MAX_ROW_ITEMS, suspicionHeight } from '../shared/scene.ts';
import type { Values } from './params.ts';
import type { Alert, FraudReviewState, Outcome } from './state.ts';

/** The axis spans this many deadlines, or this many mean review times if there is no deadline. */
const AXIS_DEADLINES = 2;
const AXIS_REVIEWS = 15;
/** A payment fills its row at this many standard deviations above the median log amount. */
const FULL_SIZE_SIGMAS = 3.25;

const FRAUD: SceneStyle = { label: 'Fraudulent payment', colour: 'wrong', glyph: '×' };
const STOPPED: SceneStyle = { label: 'Fraud stopped', colour: 'blue', glyph: '✓' };
const LEGITIMATE: SceneStyle = { label: 'Legitimate payment', colour: 'grey', pale: true };

const CAPTIONS: Record<Values['order'], string> = {
  first: 'reviewers take the oldest, whatever its size',
  newest: 'reviewers take the newest, whatever its size',
  chance: 'reviewers take the most suspicious',
  loss: 'reviewers take large, suspicious ones first',
};

export function scenes(state: FraudReviewState, { now }: Host, values: Values): Scene[] {
  const { settleSeconds, reviewSeconds, median, sigma } = values;
  const span = settleSeconds > 0 ? AXIS_DEADLINES * settleSeconds : AXIS_REVIEWS * reviewSeconds;
  const fullSize = median * exp(FULL_SIZE_SIGMAS * Math.max(sigma, 1));
  const toItem = ({ id, raisedAt, amount, isFraud, logOdds, rank }: Alert, outcome?: Outcome): QueueItem => ({
    id,
    name: `Payment ${id + 1}`,
    at: now - raisedAt,
    size: amount,
    height: suspicionHeight(logOdds),
    style: !isFraud ? LEGITIMATE : outcome === 'declined' ? STOPPED : FRAUD,
    mark: !outcome && Number.isNaN(rank) ? 'In review now' : undefined,
    text: isFraud && amount > fullSize / 5 ? `€${abbreviate(amount)}` : undefined,
  });
  const reviewed: QueueItem[] = [];
  const unreviewed: QueueItem[] = [];
  const add = (alert: Alert, outcome?: Outcome): void => {
    const isTaken = outcome ? outcome !== 'expired' : Number.isNaN(alert.rank);
    const items = isTaken ? reviewed : unreviewed;
    if (now - alert.raisedAt <= span && items.length < MAX_ROW_ITEMS) items.push(toItem(alert, outcome));
  };
  for (const alert of state.alerts.values()) add(alert);
  for (const { alert, outcome } of state.closedAlerts) add(alert, outcome);
  return [
    {
      kind: 'queues',
      label: 'Held payments',
      caption: state.usesArchitecture ? undefined : CAPTIONS[values.order],
      main: !state.usesArchitecture,
      axis: { label: 'Time since the alert', unit: 's', max: span },
      size: { label: 'Amount', unit: '€', max: fullSize },
      heightLabel: 'More suspicious',
      limit: settleSeconds > 0 ? { at: settleSeconds, label: 'Paid out unreviewed', queues: 1 } : undefined,
      queues: [
        {
          name: 'Not reviewed',
          length: state.waiting,
          note: `€${abbreviate(state.expiredLoss)} missed so far`,
          items: unreviewed,
        },
        {
          name: 'Reviewed',
          length: 0,
          note: `€${abbreviate(state.declinedFraud)} stopped so far`,
          items: reviewed,
        },
      ],
    },
  ];
}
