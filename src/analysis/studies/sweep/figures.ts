/**
 * Writes the sentences that back the headline of a comparison of designs. Each quotes at most two measured values,
 * rounded; the chart has the rest.
 */
import { displayUnit, isCurrency } from '../../../engine/contract/format.ts';
import { meanOf } from '../../statistics/interval.ts';
import { type Comparison, measureLead, type Result } from './comparison.ts';
import { axisPhrase, formatMetricValue, listDesigns, sharedMagnitude } from './format.ts';
import type { Sweep, SweepMetric } from './sweep.ts';

/** Two values that differ by less than this fraction are quoted with all their digits. */
const CLOSE_SHARE = 0.25;

/** Two significant digits below 100. A percentage just short of 100 keeps its decimal, and money its cents. */
export function formatRoughly(metric: SweepMetric, value: number, magnitude = value): string {
  const { factor } = displayUnit(magnitude, metric.unit);
  const shown = value / factor;
  const keepsDigits = isCurrency(metric.unit) || Math.abs(shown) >= (metric.unit === '%' ? 99 : 100);
  return formatMetricValue(metric, keepsDigits ? value : Number(shown.toPrecision(2)) * factor, magnitude);
}

/** Two values in one unit, with more digits if rounding would distort their difference. */
export function formatPair(metric: SweepMetric, first: number, second: number): [string, string] {
  const isClose =
    metric.unit === '%'
      ? formatRoughly(metric, first) === formatRoughly(metric, second)
      : Math.abs(first - second) < CLOSE_SHARE * Math.abs(second);
  const format = isClose ? formatMetricValue : formatRoughly;
  const magnitude = sharedMagnitude([first, second]);
  return [format(metric, first, magnitude), format(metric, second, magnitude)];
}

export const describeMissing = ({ unfinished, values }: Result): string =>
  `had no result in ${unfinished === values.length ? 'any run' : 'some runs'}`;

interface Figures {
  /** Results that count as equal. They share one value. */
  results: readonly Result[];
  /** The result to quote them against. */
  rival?: Result;
  /** Adds the rival's name, where the headline does not already give it. */
  namesRival?: boolean;
  /** Adds the axis value, as in "with 6 agents". */
  namesPlace?: boolean;
}

/** "Steps correct came to about 81% with 6 agents, against 42% for Single agent." */
export function quoteFigures(
  { axis, metric }: Sweep,
  { results, rival, namesRival, namesPlace }: Figures,
): string {
  const place = namesPlace ? ` with ${axisPhrase(axis, results[0].at)}` : '';
  const missing = results.find(({ unfinished }) => unfinished > 0);
  if (missing) return `${metric.label} ${describeMissing(missing)} of ${missing.design.label}${place}.`;
  const mean = meanOf(results.map((result) => result.mean));
  const isUniform = new Set(results.map((result) => formatRoughly(metric, result.mean))).size === 1;
  const opening = (value: string) => `${metric.label} came to ${isUniform ? '' : 'about '}${value}${place}`;
  if (!rival) return `${opening(formatRoughly(metric, mean))}.`;
  if (rival.unfinished > 0)
    return `${opening(formatRoughly(metric, mean))}, while ${rival.design.label} ${describeMissing(rival)}.`;
  const [own, other] = formatPair(metric, mean, rival.mean);
  return `${opening(own)}, against ${other}${namesRival ? ` for ${rival.design.label}` : ''}.`;
}

/** One design's values at two points, followed by `where`, which says what the points are. */
export function quoteChange(metric: SweepMetric, from: Result, to: Result, where: string): string {
  const missing = [from, to].find(({ unfinished }) => unfinished > 0);
  if (missing) return `${metric.label} ${describeMissing(missing)}.`;
  const [first, last] = formatPair(metric, from.mean, to.mean);
  return `${metric.label} ${first === last ? `stayed at ${first}` : `went from ${first} to ${last}`} ${where}.`;
}

/** The range of the ranked designs' results at one axis value. Empty if none has a result. */
export function quoteSpread({ sweep, columns }: Comparison, at?: number): string {
  const { axis, metric } = sweep;
  const column = columns.find((one) => one.at === at) ?? columns[columns.length - 1];
  const results = column.results.filter(({ design, unfinished }) => !design.unranked && unfinished === 0);
  if (results.length === 0) return '';
  const means = results.map(({ mean }) => mean);
  const [low, high] = formatPair(metric, Math.min(...means), Math.max(...means));
  if (low === high) return quoteFigures(sweep, { results, namesPlace: true });
  return `${metric.label} ranged from ${low} to ${high} with ${axisPhrase(axis, column.at)}.`;
}

/** How a design did against two others, as the end of a sentence. Undefined if the data cannot tell. */
function describeStanding(metric: SweepMetric, other: Result, pair: readonly Result[]): string | undefined {
  const relations = pair.map((result) => measureLead(metric, other, result).relation);
  if (relations.every((relation) => relation === 'ahead')) return 'did better than both';
  if (relations.every((relation) => relation === 'behind')) return 'did worse than both';
  if (relations.every((relation) => relation === 'tied')) return 'tied with both';
  if (relations.includes('tied')) return `tied with ${pair[relations.indexOf('tied')].design.label}`;
  return relations.includes('unknown') ? undefined : 'came in between';
}

/** Where further designs stand beside a pair, in words. Those that the data do not place are left out. */
export function placeOthers(
  metric: SweepMetric,
  others: readonly Result[],
  pair: readonly Result[],
): string[] {
  const standings = others.map((other) => describeStanding(metric, other, pair));
  return [...new Set(standings)].flatMap((standing) =>
    standing ? `${listDesigns(others.filter((_, index) => standings[index] === standing))} ${standing}.` : [],
  );
}
