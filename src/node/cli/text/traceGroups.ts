import { formatFixed } from '../../../engine/contract/format.ts';
import type { TraceSummary } from '../../../extras/traces/analysis/summary.ts';
import { formatCost, formatInteger, formatKnownShare, UNKNOWN } from '../../../extras/traces/display.ts';
import {
  describeOutlier,
  describeScoreSource,
  formatGroupScore,
  formatMean,
  RESOURCE_FORMATS,
} from '../../../extras/traces/groups/format.ts';
import { type GroupSummary, RESOURCES } from '../../../extras/traces/groups/report.ts';
import { abbreviate, formatColumns } from './columns.ts';

const MAX_GROUPS = 50;
const MAX_LINKS = 15;

function groupTable(groups: readonly GroupSummary[], isShare: boolean): string {
  const header = [
    'Group',
    'Runs',
    'Agents',
    `${isShare ? 'Success' : 'Score'} (95% interval)`,
    'Failed',
    ...RESOURCES.map((measure) => `${RESOURCE_FORMATS[measure].label}: median / p95`),
    'Mean cost (95% interval)',
  ];
  const rows = groups.map((group) => [
    abbreviate(group.name),
    formatInteger(group.runs),
    String(group.agents),
    formatGroupScore(group, isShare),
    formatKnownShare(group.failureRate),
    ...RESOURCES.map((measure) => {
      const spread = group[measure];
      return spread
        ? [spread.median, spread.p95].map((value) => RESOURCE_FORMATS[measure].format(value)).join(' / ')
        : UNKNOWN;
    }),
    formatMean(group.dollars, formatCost),
  ]);
  return formatColumns([header, ...rows]);
}

function linkTable({ graph, runs }: GroupSummary): string {
  const rows = graph.links
    .toSorted((a, b) => b.handoffs - a.handoffs)
    .slice(0, MAX_LINKS)
    .map(({ from, to, handoffs }) => [
      `${abbreviate(graph.names[from])} → ${abbreviate(graph.names[to])}`,
      formatFixed(handoffs / runs),
    ]);
  return rows.length > 0 ? formatColumns([['Busiest links', 'Handoffs per run'], ...rows]) : '';
}

/** The comparisons, the table of groups, their outliers and the merged agent graph. */
export function formatTraceGroups({ grouping, overall, groups, comparisons, notes }: TraceSummary): string[] {
  if (!overall) return [];
  const shown = groups.length > 0 ? groups.slice(0, MAX_GROUPS) : [overall];
  const outliers = shown.flatMap(({ outliers }) =>
    outliers.map((one) => `  ${one.label}: ${describeOutlier(one)}`),
  );
  const sources = [
    grouping.scoreKey
      ? describeScoreSource(grouping)
      : 'No scores are recorded; add them with --scores FILE.',
    grouping.scoreKeys.length > 1 && `Choose with --score-key ${grouping.scoreKeys.slice(0, 6).join(' | ')}.`,
    grouping.taskKey && `Tasks are from ${grouping.taskKey}.`,
    !grouping.by &&
      grouping.keys.length > 0 &&
      `Compare groups with --group-by ${grouping.keys.slice(0, 6).join(' | ')}.`,
    groups.length > MAX_GROUPS && `${groups.length - MAX_GROUPS} more groups are listed by --json.`,
  ];
  return [
    comparisons
      .slice(0, MAX_GROUPS)
      .map(({ text, detail }) => `${text}\n  ${detail}`)
      .join('\n'),
    [groupTable(shown, grouping.scoreIsShare), sources.filter(Boolean).join(' '), ...notes].join('\n'),
    outliers.length > 0 ? ['Outliers', ...outliers].join('\n') : '',
    linkTable(overall),
  ].filter(Boolean);
}
