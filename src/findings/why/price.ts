/** What a remedy costs, from the runs that show its result. */
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { modulesOf } from '../../document/parameters.ts';
import { hasChart } from '../../document/presentation.ts';
import { formatRoughly, isPlural } from '../../document/format.ts';
import { isComplete, type Trial, type TrialSetup } from './trials.ts';

/** A smaller share may be noise. */
const MIN_CHANGE = 0.05;

interface Currency {
  metric: string;
  noun: string;
  /** In a run of a fixed length, more rounds would otherwise seem dearer. A run to a goal has its whole cost. */
  isPerRound?: boolean;
}

const CURRENCIES: readonly Currency[] = [
  { metric: 'environment.tokens', noun: 'tokens' },
  { metric: 'environment.cost', noun: 'cost' },
  { metric: 'architecture.cost', noun: 'machine time' },
  { metric: 'world.sent', noun: 'messages', isPerRound: true },
];

/** In the order of preference. */
function listCurrencies({ cost, measure }: TrialSetup): readonly Currency[] {
  const all = cost ? [{ metric: cost.id, noun: inSentence(cost.label) }, ...CURRENCIES] : CURRENCIES;
  // The measure itself would only repeat the gain.
  return all.filter(({ metric }) => metric !== measure.metric);
}

const listRoundCounters = ({ catalog }: TrialSetup, scenario: Scenario): string[] =>
  modulesOf(catalog, scenario).flatMap(({ path, description }) =>
    description.metrics.filter(({ axis }) => axis === 'round').map(({ id }) => `${path}.${id}`),
  );

/** The metrics that a scenario's trial must record to get a price. */
export const listPriceMetrics = (setup: TrialSetup, scenario: Scenario): string[] =>
  [...listCurrencies(setup).map(({ metric }) => metric), ...listRoundCounters(setup, scenario)].filter(
    (metric) => hasChart(setup.catalog, scenario, metric),
  );

function wordRatio(ratio: number, noun: string, suffix: string): string {
  const [less, asMuch] = isPlural(noun) ? ['fewer', 'as many'] : ['less', 'the'];
  const change = Math.abs(ratio - 1);
  if (change < MIN_CHANGE) return `No extra ${noun}`;
  if (ratio >= 2) return `${formatRoughly(ratio)} times ${asMuch} ${noun}${suffix}`;
  return `${Math.round(100 * change)}% ${ratio > 1 ? 'more' : less} ${noun}${suffix}`;
}

/** Undefined unless every run has finished, since the others are stopped at an arbitrary time. */
export function wordPrice(setup: TrialSetup, now: Trial, remedy: Trial): string | undefined {
  const trials = [now, remedy];
  const isSpentByBoth = (metric: string): boolean => trials.every(({ means }) => means[metric] > 0);
  const currency = listCurrencies(setup).find(({ metric }) => isSpentByBoth(metric));
  if (!currency || !trials.every(isComplete)) return undefined;
  const { metric, noun, isPerRound } = currency;
  const counters = isPerRound && setup.seconds !== undefined ? listRoundCounters(setup, setup.present) : [];
  const rounds = counters.find(isSpentByBoth);
  const [before, after] = trials.map(({ means }) => means[metric] / (rounds ? means[rounds] : 1));
  const price = wordRatio(after / before, noun, rounds ? ' per round' : '');
  const [wasBound, isBound] = trials.map(({ lowerBounds }) => lowerBounds?.includes(metric));
  if (!wasBound && !isBound) return price;
  // Beside a lower bound, all that is known is that the bound itself is dearer.
  const isKnown = !(wasBound && isBound) && (isBound ? after / before - 1 : 1 - after / before) >= MIN_CHANGE;
  return isKnown ? `At least ${price}` : undefined;
}
