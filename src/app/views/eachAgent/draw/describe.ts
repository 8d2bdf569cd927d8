/** The bars of Each agent in words: their labels, the text for screen readers, and the exported table. */
import { formatCount, formatNumber, formatReading } from '../../../common/format.ts';
import type { DataTable } from '../../export/draw/figure.ts';
import type { AgentGroup, Bar, BarsLayout, Panel } from './layout.ts';

export const formatValue = ({ axis }: BarsLayout, { panel, rank }: Bar): string =>
  formatReading(panel.ranking.sorted[rank], axis.unit);

export function nameBar({ panel, rank }: Bar): string {
  const agent = panel.ranking.agentAt(rank);
  return panel.nameAgent(agent) + (panel.isHub(agent) ? ' (hub)' : '');
}

/** Whether the highest and the lowest bar read the same. Neither is then worth naming. */
export const isLevel = (layout: BarsLayout, panel: Panel): boolean =>
  formatValue(layout, { panel, rank: 0 }) ===
  formatValue(layout, { panel, rank: panel.ranking.sorted.length - 1 });

/** Names the highest or lowest bar. Agents that tie for that place are counted, because no one of them stands out. */
export function nameExtreme(layout: BarsLayout, bar: Bar): string {
  const { ranking } = bar.panel;
  const tied = isLevel(layout, bar.panel) ? ranking.sorted.length : ranking.countTied(bar.rank);
  if (tied === 1) return nameBar(bar);
  return tied === ranking.values.length ? `All ${formatNumber(tied)}` : formatCount(tied, 'agent');
}

/** "3 of 48", after the run's name if there are several. */
export function describePlace({ panels }: BarsLayout, { panel, rank }: Bar): string {
  const place = `${formatNumber(rank + 1)} of ${formatNumber(panel.ranking.sorted.length)}`;
  return panels.length > 1 ? `${panel.label}, ${place}` : place;
}

export function describeBars(layout: BarsLayout, period: string): string {
  const sentences = layout.panels.map((panel) => {
    const { sorted } = panel.ranking;
    const run = layout.panels.length > 1 ? `${panel.label}. ` : '';
    if (sorted.length === 0) return `${run}No values.`;
    const describe = (rank: number): string =>
      `${nameExtreme(layout, { panel, rank })}, ${formatValue(layout, { panel, rank })}`;
    const last = sorted.length - 1;
    if (isLevel(layout, panel)) return `${run}${describe(0)}.`;
    const median = formatReading((sorted[last >> 1] + sorted[(last + 1) >> 1]) / 2, layout.axis.unit);
    return `${run}Highest: ${describe(0)}. Median: ${median}. Lowest: ${describe(last)}.`;
  });
  return [`One bar for each agent, sorted. ${layout.axis.label} (${period}).`, ...sentences].join(' ');
}

/** One row for each bar. */
export const barsTable = (groups: readonly AgentGroup[], label: string, period: string): DataTable => ({
  headers: ['Run', 'Rank', 'Agent', `${label} (${period})`],
  runs: groups.flatMap(({ run, ranking }) => ranking.listAgents().map(() => run)),
  rows: groups.flatMap((group) =>
    group.ranking.listAgents().map((agent, rank) => {
      // The values have single precision, so further digits would be noise.
      const value = Number(group.ranking.values[agent].toPrecision(7));
      return [group.label, rank + 1, group.nameAgent(agent), value];
    }),
  ),
});
