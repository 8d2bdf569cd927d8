/** Chooses the price column of a list: what its designs spend differently to get their results. */
import { extent } from 'd3';
import { meanOf } from '../../analysis/statistics/interval.ts';
import { familyAt } from '../../document/options.ts';
import { findParameter } from '../../document/parameters.ts';
import type { ScalingSetup } from '../points/setup.ts';
import { costAxisOf } from '../points/studies.ts';

export const SENT = 'world.sent';
const BYTES = 'world.bytes';
export const LINK_CROSSINGS = 'world.sent:crossings';

/** In the order of preference. */
const PRICES = [
  { metric: 'environment.cost', label: 'Cost' },
  { metric: 'environment.tokens', label: 'Tokens' },
  { metric: 'architecture.cost', label: 'Machine time' },
  { metric: 'environment.seconds', label: 'Time' },
  { metric: SENT, label: 'Messages' },
  { metric: BYTES, label: 'Bytes' },
];
/** What a result costs where messages are the result itself. */
const TIMES = [
  { metric: 'environment.median', label: 'Latency' },
  { metric: 'world.seconds', label: 'Time' },
];
/** Amounts within this factor of each other tell no design from another. */
const MIN_SPREAD = 1.25;

export interface Price {
  metric: string;
  label: string;
  unit: string;
}

/** A row's result by seed, and the means of what it has spent. */
interface Spending {
  outcomes?: readonly number[];
  means?: Readonly<Partial<Record<string, number>>>;
}

/** The metrics that could be the price, in the order of preference. */
export function listPrices({ measure, variants }: ScalingSetup): Price[] {
  const usual = measure.metric === SENT ? TIMES : PRICES;
  const cost = costAxisOf(variants[0]);
  // A cost that the measure declares comes first, unless it has a place among the usual prices.
  const isOwn = cost && !usual.some(({ metric }) => metric === cost.id);
  return [...(isOwn ? [{ metric: cost.id, label: cost.label }] : []), ...usual].flatMap(
    ({ metric, label }) => {
      const found = variants[0].plan.metrics.find(({ id }) => id === metric && id !== measure.metric);
      return found ? { metric, label, unit: found.unit } : [];
    },
  );
}

function varies(values: readonly (number | undefined)[]): boolean {
  const [min = 0, max = 0] = extent(values, (value) => value);
  return max > MIN_SPREAD * min;
}

/** The first price that tells the rows of the list at `path` apart, and that is not just their result in another unit. */
export function choosePrice(
  scaling: ScalingSetup,
  path: string,
  rows: readonly Spending[],
): Price | undefined {
  const known = rows.flatMap(({ outcomes, means }) =>
    outcomes && means ? { result: meanOf(outcomes), means } : [],
  );
  // Under a sending limit, a setting that shrinks the messages lets more of them through, and would seem to cost more.
  const isLimited = Boolean(
    findParameter(scaling.catalog, scaling.document.scenario, 'network.bandwidth')?.value,
  );
  const sizes = known.map(({ means }) => (means[BYTES] ?? NaN) / (means[SENT] ?? NaN));
  const bytes = listPrices(scaling).find(({ metric }) => metric === BYTES);
  if (bytes && isLimited && !familyAt(path) && varies(sizes)) return bytes;
  // A design that routes its messages over several links would otherwise seem to send few.
  const isRouted = known.some(({ means }) => varies([means[SENT], means[LINK_CROSSINGS]]));
  // Beside a declared cost, such as money, messages are no price: whatever they cost is in it, or in the result.
  const cost = costAxisOf(scaling.variants[0]);
  return listPrices(scaling)
    .filter(({ metric }) => !cost || metric === cost.id || (metric !== SENT && metric !== BYTES))
    .map((price) =>
      price.metric === SENT && isRouted
        ? { ...price, metric: LINK_CROSSINGS, label: 'Link crossings' }
        : price,
    )
    .find(
      ({ metric }) =>
        varies(known.map(({ means }) => means[metric])) &&
        varies(known.map(({ means, result }) => (means[metric] ?? NaN) / Math.abs(result))),
    );
}
