/** The text, colour and legend of the cells in the Map and in the winner row under a curve. */
import { extent } from 'd3';
import {
  type Column,
  type Comparison,
  type Lead,
  resultsOf,
} from '../../../../analysis/studies/sweep/comparison.ts';
import { formatLead, formatMetricValue, listDesigns } from '../../../../analysis/studies/sweep/format.ts';
import { allDesigns, type Sweep } from '../../../../analysis/studies/sweep/sweep.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { mix, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { designColour } from './curve.ts';

// A tint is the share of a design's colour in a cell's fill. The rest is the paper's colour.
/** Where leads are not shaded by size. */
const WINNER_TINT = 0.3;
/** The ends of the ramps for leads and for values. */
const MIN_LEAD_TINT = 0.1;
const MIN_VALUE_TINT = 0.05;
const MAX_TINT = 0.5;

/** A cell of the Map or the winner row. */
export interface CellContent {
  title: string;
  detail?: string;
  fill: string;
}

export interface CellScheme {
  content(column: Column): CellContent;
  legend: LegendItem[];
}

/** The size of a lead as `formatLead` states it: a difference, or the logarithm of a ratio. */
function leadSize({ metric }: Sweep, { first, second }: Lead): number {
  const [low = 0, high = 0] = extent([first.mean, second.mean]);
  // A lead over runs that did not finish has no size, and counts as the largest.
  if (first.unfinished > 0 || second.unfinished > 0) return Infinity;
  // A metric with a `margin` for ties is compared in its own unit, as a percentage is.
  const isRatio = metric.unit !== '%' && metric.margin === undefined;
  return isRatio ? Math.log(high / low) : high - low;
}

/** The winners' leads of finite size, the smallest first. */
function sortLeads(sweep: Sweep, rows: readonly Comparison[]): Lead[] {
  return rows
    .flatMap(({ columns }) => columns)
    .flatMap(({ verdict }) => (verdict?.kind === 'winner' ? verdict.lead : []))
    .filter((lead) => Number.isFinite(leadSize(sweep, lead)))
    .sort((a, b) => leadSize(sweep, a) - leadSize(sweep, b));
}

/** Cells name the best design and its lead. Given all `rows` of a Map, a larger lead is a deeper shade. */
export function winnerCells(
  sweep: Sweep,
  palette: Palette,
  rows: readonly Comparison[] = [],
  colourOf = designColour,
): CellScheme {
  const fillOf = (id: string, tint = WINNER_TINT) =>
    mix(palette.paper, resolveColour(palette, colourOf(sweep, id)), tint);
  const leads = sortLeads(sweep, rows);
  const largest = leads.at(-1);
  const leadTint = (lead: Lead): number => {
    if (!largest) return WINNER_TINT;
    const share = leadSize(sweep, lead) / leadSize(sweep, largest);
    // Unlike `Math.min`, the comparison also turns NaN into 1.
    return MIN_LEAD_TINT + (share < 1 ? share : 1) * (MAX_TINT - MIN_LEAD_TINT);
  };
  const ramp: LegendItem | undefined = largest && {
    label: `Lead: ${formatLead(sweep.metric, leads[0])} to ${formatLead(sweep.metric, largest)}`,
    mark: 'ramp',
    colour: mix(palette.paper, palette.ink, MAX_TINT),
    secondColour: mix(palette.paper, palette.ink, leadTint(leads[0])),
  };
  return {
    content({ verdict, results, isComplete }) {
      if (!verdict) return { title: isComplete ? '–' : '…', fill: palette.paper };
      const { kind, leader, best, lead } = verdict;
      if (kind === 'inconclusive') return { title: 'Not enough data', fill: palette.paper };
      if (kind === 'tie') {
        const everyDesign = best.length === 2 ? 'both designs' : 'all designs';
        const detail = best.length < results.length ? listDesigns(best) : everyDesign;
        return { title: 'Tie', detail, fill: palette.grid };
      }
      return {
        title: leader.design.label,
        detail: formatLead(sweep.metric, lead),
        fill: fillOf(leader.design.id, leadTint(lead)),
      };
    },
    legend: [
      ...allDesigns(sweep).map(({ id, label }): LegendItem => ({ label, mark: 'box', colour: fillOf(id) })),
      { label: 'Tie', mark: 'box', colour: palette.grid },
      ...(ramp ? [ramp] : []),
    ],
  };
}

/** Cells show the metric of one design as a heat map. */
export function valueCells(rows: readonly Comparison[], design: string, palette: Palette): CellScheme {
  const [{ sweep }] = rows;
  const means = rows.flatMap((row) => resultsOf(row, design).map(({ mean }) => mean)).filter(Number.isFinite);
  const [min, max] = [Math.min(...means), Math.max(...means)];
  const colour = resolveColour(palette, designColour(sweep, design));
  const fillAt = (share: number) =>
    mix(palette.paper, colour, MIN_VALUE_TINT + share * (MAX_TINT - MIN_VALUE_TINT));
  const label = `${formatMetricValue(sweep.metric, min, max)} to ${formatMetricValue(sweep.metric, max)}`;
  return {
    content({ results }) {
      const result = results.find((one) => one.design.id === design);
      if (!result || result.unfinished > 0) return { title: result ? 'No result' : '…', fill: palette.paper };
      return {
        title: formatMetricValue(sweep.metric, result.mean, max),
        fill: fillAt((result.mean - min) / (max - min || 1)),
      };
    },
    legend: means.length > 0 ? [{ label, mark: 'ramp', colour: fillAt(1), secondColour: fillAt(0) }] : [],
  };
}
