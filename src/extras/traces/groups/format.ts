/** The cells of the table of groups, which the page and the command line share. */
import { formatCost, formatDuration, formatInteger, formatScore, UNKNOWN } from '../display.ts';
import type { Mean } from './estimates.ts';
import type { GroupReport, GroupSummary, Resource } from './report.ts';

export const RESOURCE_FORMATS: Record<Resource, { label: string; format(value: number | null): string }> = {
  seconds: { label: 'Time', format: formatDuration },
  tokens: { label: 'Tokens', format: formatInteger },
  dollars: { label: 'Cost', format: formatCost },
};

/** "60% (39% to 78%)". */
export function formatMean(value: Mean | null, format: (value: number) => string): string {
  if (!value) return UNKNOWN;
  const { mean, low, high } = value;
  return low === null || high === null ? format(mean) : `${format(mean)} (${format(low)} to ${format(high)})`;
}

export const formatGroupScore = ({ score }: GroupSummary, isShare: boolean): string =>
  formatMean(score, (value) => formatScore(value, isShare));

export const describeScoreSource = ({ scoreName, scoreDirection }: GroupReport['grouping']): string =>
  `Scores are from ${scoreName}${scoreDirection === 'lower' ? ', where lower is better' : ''}.`;

export function describeOutlier({ measure, value, factor }: GroupSummary['outliers'][number]): string {
  const { label, format } = RESOURCE_FORMATS[measure];
  return `${label.toLowerCase()} ${format(value)}, ${Number(factor.toPrecision(2))}× the median`;
}
