import { formatMoney, formatNumber, isCurrency } from '../../format.ts';
import type { Lead, Result } from './comparison.ts';
import type { Axis, MetricLabel, SweepMetric } from './sweep.ts';

const toTenths = (value: number): number => Math.round(value * 10) / 10;

export function formatMetricValue({ unit }: MetricLabel, value: number): string {
  if (unit === '%') return `${formatNumber(toTenths(value))}%`;
  if (isCurrency(unit)) return formatMoney(value, unit);
  return `${formatNumber(value)} ${unit}`.trim();
}

export function formatResult(metric: MetricLabel, { mean, unfinished, values }: Result): string {
  return unfinished > 0
    ? `no result in ${unfinished} of ${values.length} runs`
    : formatMetricValue(metric, mean);
}

export function formatDifference(metric: MetricLabel, value: number): string {
  return metric.unit === '%'
    ? `${value.toFixed(1).replace('-', '−')} points`
    : formatMetricValue(metric, value);
}

/** A ratio for metrics with a relative tie margin, otherwise a difference. Empty if a design has no result. */
export function formatLead(metric: SweepMetric, { first, second, mean }: Lead): string {
  if (!Number.isFinite(mean)) return '';
  const low = Math.min(first.mean, second.mean);
  const high = Math.max(first.mean, second.mean);
  // Subtract the rounded values, so that the lead matches the numbers shown beside it.
  if (metric.unit === '%') return formatDifference(metric, toTenths(high) - toTenths(low));
  if (metric.margin === undefined && low > 0) return `${formatNumber(high / low)}×`;
  return formatDifference(metric, high - low);
}

export const metricTitle = ({ label, unit }: MetricLabel): string => (unit ? `${label} (${unit})` : label);

export const formatTick = (axis: Axis, at: number): string => formatNumber(at * (axis.displayFactor ?? 1));

/** "8 agents", or "8 to 64 agents". */
export function axisPhrase(axis: Axis, from: number, to = from): string {
  if (from !== to) return axis.phrase.replace('#', `${formatTick(axis, from)} to ${formatTick(axis, to)}`);
  return from === 1 && axis.singular ? axis.singular : axis.phrase.replace('#', formatTick(axis, from));
}

export function listDesigns(results: readonly Result[]): string {
  return new Intl.ListFormat('en-GB').format(results.map(({ design }) => design.label));
}

/** A label for use inside a sentence. Acronyms and names keep their capitals. */
export const inSentence = (label: string): string =>
  label.replace(/^(?!Byzantine|Dirichlet|Gaussian|Poisson)[A-Z](?=[a-z])/, (letter) => letter.toLowerCase());
