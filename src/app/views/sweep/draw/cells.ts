/** The text, colour and legend of the cells in a map. */
import { formatMetricValue } from '../../../../analysis/studies/sweep/format.ts';
import { allDesigns, type Sweep } from '../../../../analysis/studies/sweep/sweep.ts';
import type { NoLead } from '../../../../content/examples/finding.ts';
import {
  type Column,
  type Comparison,
  resultsOf,
  type Verdict,
} from '../../../../findings/sweep/comparison.ts';
import { formatLead, hasRatio } from '../../../../findings/sweep/summary.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { type Colour, mix, type Palette, resolveColour, runColour } from '../../drawing/draw/palette.ts';

// A tint is the share of a design's colour in a cell's fill. The rest is the paper's colour.
/** Where leads are not shaded by size. */
const WINNER_TINT = 0.3;
/** The ends of the ramps for leads and for values. */
const MIN_LEAD_TINT = 0.1;
const MIN_VALUE_TINT = 0.05;
const MAX_TINT = 0.5;

export const NO_LEAD_TITLES: Readonly<Record<NoLead, string>> = {
  succeed: 'Both succeed',
  fail: 'Both fail',
  tie: 'Tie',
  close: 'Too close to call',
};

export interface CellContent {
  title: string;
  detail?: string;
  fill: string;
}

export interface CellScheme {
  content(column: Column): CellContent;
  legend: LegendItem[];
}

/** A design's cells have the colour of its run, as its name and its line do. */
function designColour(sweep: Sweep, id: string): Colour {
  const designs = allDesigns(sweep);
  const index = designs.findIndex((design) => design.id === id);
  return runColour(designs[index].colour ?? index);
}

/** The size of a lead as `formatLead` states it: a difference, or the logarithm of a ratio. */
function leadSize({ metric }: Sweep, verdict: Verdict): number {
  const { leader, rival } = verdict;
  // A lead over runs that did not finish has no size, and counts as the largest.
  if (rival.unfinished > 0) return Infinity;
  return Math.abs(hasRatio(metric, verdict) ? Math.log(leader.mean / rival.mean) : leader.mean - rival.mean);
}

/** The wins whose lead has a finite size, the smallest first. */
function sortLeads(sweep: Sweep, rows: readonly Comparison[]): Verdict[] {
  return rows
    .flatMap(({ columns }) => columns)
    .flatMap(({ verdict }) => (verdict?.kind === 'winner' ? verdict : []))
    .filter((lead) => Number.isFinite(leadSize(sweep, lead)))
    .sort((a, b) => leadSize(sweep, a) - leadSize(sweep, b));
}

/** Cells name the best design and its lead. Among all `rows`, a larger lead is a deeper shade. */
export function winnerCells(sweep: Sweep, palette: Palette, rows: readonly Comparison[]): CellScheme {
  const fillOf = (id: string, tint = WINNER_TINT) =>
    mix(palette.paper, resolveColour(palette, designColour(sweep, id)), tint);
  const leads = sortLeads(sweep, rows);
  const largest = leads.at(-1);
  const leadTint = (lead: Verdict): number => {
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
      const { kind, leader, rival } = verdict;
      if (kind === 'winner') {
        const fill = fillOf(leader.design.id, leadTint(verdict));
        return { title: leader.design.label, detail: formatLead(sweep.metric, verdict), fill };
      }
      return {
        title: NO_LEAD_TITLES[kind],
        detail: results.length > 2 ? `${leader.design.label} and ${rival.design.label}` : undefined,
        fill: kind === 'close' ? palette.paper : palette.grid,
      };
    },
    legend: [
      ...allDesigns(sweep).map(({ id, label }): LegendItem => ({ label, mark: 'box', colour: fillOf(id) })),
      { label: 'No lead', mark: 'box', colour: palette.grid },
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
