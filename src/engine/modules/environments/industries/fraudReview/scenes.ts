import type { Host } from '../../../../contract/host.ts';
import type { QueueItem, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { exp } from '../../../../math/index.ts';
import { abbreviate, MAX_ROW_ITEMS, MAX_SERVERS } from '../shared/scene.ts';
import type { Values } from './params.ts';
import type { Alert, FraudReviewState, Outcome } from './state.ts';

/** A payment has the full size at this many standard deviations above the median log amount. */
const FULL_SIZE_SIGMAS = 3;

const FRAUD: SceneStyle = { label: 'Fraudulent payment', colour: 'wrong', glyph: '×' };
const STOPPED: SceneStyle = { label: 'Fraud stopped', colour: 'blue', glyph: '✓' };
const LEGITIMATE: SceneStyle = { label: 'Legitimate payment', colour: 'grey', pale: true };

const ORDERS: Record<Values['order'], string> = {
  first: 'oldest go first',
  newest: 'newest go first',
  chance: 'most suspicious go first',
  loss: 'large and suspicious go first',
};

export function scenes(state: FraudReviewState, { n }: Host, values: Values): Scene[] {
  const { settleSeconds, median, sigma } = values;
  const fullSize = median * exp(FULL_SIZE_SIGMAS * Math.max(sigma, 1));
  const toItem = ({ id, amount, isFraud }: Alert, at: number, fraudStyle = FRAUD): QueueItem => ({
    id,
    name: `Payment ${id + 1}`,
    at,
    size: amount,
    style: isFraud ? fraudStyle : LEGITIMATE,
    text: isFraud && amount > fullSize / 5 ? `€${abbreviate(amount)}` : undefined,
  });
  const listFrauds = (wanted: Outcome, style: SceneStyle): QueueItem[] =>
    state.closedAlerts
      .filter(({ alert, outcome }) => alert.isFraud && outcome === wanted)
      .sort((a, b) => b.alert.id - a.alert.id)
      .map(({ alert }, place) => toItem(alert, place, style));
  const waiting = [...state.alerts.values()]
    .filter(({ rank }) => !Number.isNaN(rank))
    .sort((a, b) => a.rank - b.rank);
  // A long queue shows its frauds and an even sample of the others, chosen by id so that it holds still.
  const stride = Math.ceil(waiting.length / MAX_ROW_ITEMS);
  const serving = Array.from(state.currentAlert.subarray(0, MAX_SERVERS), (id) => state.alerts.get(id));
  return [
    {
      kind: 'queues',
      label: 'Held payments',
      caption: stride > 1 ? `1 in ${stride} legitimate ones shown` : undefined,
      main: !state.usesArchitecture,
      size: { label: 'Amount', unit: '€', max: fullSize },
      serverLabel: 'reviewer',
      queues: [
        {
          name: state.usesArchitecture ? 'for the team' : ORDERS[values.order],
          length: state.waiting,
          items: waiting.flatMap((alert, place) =>
            alert.isFraud || alert.id % stride === 0 ? toItem(alert, place) : [],
          ),
          servers: n,
          serving: serving.map((alert) => (alert ? toItem(alert, 0) : null)),
        },
        {
          name: settleSeconds > 0 ? `missed the ${settleSeconds} s deadline` : 'missed',
          length: 0,
          note: `€${abbreviate(state.expiredLoss)}`,
          items: listFrauds('expired', FRAUD),
        },
        {
          name: 'of fraud stopped',
          length: 0,
          note: `€${abbreviate(state.declinedFraud)}`,
          items: listFrauds('declined', STOPPED),
        },
      ],
    },
  ];
}
