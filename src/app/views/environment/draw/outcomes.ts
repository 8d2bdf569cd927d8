/**
 * A stacked histogram of how single-step work, such as requests or patients, ended over time. A result is a code that
 * indexes `resultLabels`, `STYLES` and the counts of each bin.
 */
import { bisectLeft, sum, tickStep } from 'd3';
import { resultLabels } from '../../../../engine/contract/results.ts';
import { RIGHT, WRONG } from '../../../../engine/contract/work.ts';
import { fitAxis, layOutTicks } from '../../charts/draw/axis.ts';
import { drawXAxis } from '../../charts/draw/draw.ts';
import { X_AXIS_HEIGHT } from '../../charts/draw/layout.ts';
import type { Rect, Surface } from '../../drawing/draw/surface.ts';
import { formatQuantity } from '../../../common/format.ts';
import { resultStyle, TilePainter } from '../../timeline/activities.ts';
import { timeTicks } from '../../timeline/lanes.ts';
import type { DrawnPanel, Panel, PanelContext } from './panel.ts';

const BINS = 36;
const MARGIN = { left: 36, top: 22, leftAndRight: 50 };
const RENAMED: Record<number, string> = { [RIGHT]: 'Succeeded', [WRONG]: 'Failed' };
const STYLES = resultLabels.map((label, result) => ({
  ...resultStyle(result),
  label: RENAMED[result] ?? label,
}));
/** Successes are at the bottom of each bar. */
const STACK_ORDER = [RIGHT, ...[...resultLabels.keys()].filter((result) => result !== RIGHT)];

/** Counts by result code, keyed by the start of each time bin. */
function countOutcomes({ data, range, until }: PanelContext, binSeconds: number): Map<number, number[]> {
  const { at, result } = data.recording.submissions;
  const bins = new Map<number, number[]>();
  const startOfBin = (time: number): number => Math.floor(time / binSeconds) * binSeconds;
  const end = Math.min(until, Math.ceil(range.to / binSeconds) * binSeconds);
  for (let row = bisectLeft(at, startOfBin(range.from)); at[row] <= end; row++) {
    const start = startOfBin(at[row]);
    const counts = bins.get(start) ?? resultLabels.map(() => 0);
    counts[result[row]]++;
    bins.set(start, counts);
  }
  return bins;
}

const describeCounts = (counts: readonly number[]): string[] =>
  STACK_ORDER.filter((result) => counts[result] > 0).map(
    (result) => `${STYLES[result].label}: ${counts[result]}`,
  );

function drawOutcomes(surface: Surface, rect: Rect, context: PanelContext, binSeconds: number): DrawnPanel {
  const { palette } = context;
  const bins = [...countOutcomes(context, binSeconds)];
  const plot = {
    x: rect.x + MARGIN.left,
    y: rect.y + MARGIN.top,
    width: rect.width - MARGIN.leftAndRight,
    height: Math.max(1, rect.height - X_AXIS_HEIGHT - MARGIN.top),
  };
  const x = timeTicks(context.range, plot);
  const y = layOutTicks(
    fitAxis({ label: '' }, [bins.map(([, counts]) => sum(counts))], 'y'),
    [plot.y + plot.height, plot.y],
    'y',
  );
  surface.text(`Finished per ${formatQuantity(binSeconds, 's')}`, rect.x, rect.y + 5, { fill: palette.soft });
  surface.axis({ ...y, side: 'left', position: plot.x, colour: palette.soft });
  drawXAxis(surface, palette, plot, x, x.title);
  const tiles = new TilePainter(surface, palette);
  const width = x.scale(binSeconds) - x.scale(0);
  surface.clip(plot, () => {
    for (const [start, counts] of bins) {
      let total = 0;
      for (const result of STACK_ORDER.filter((code) => counts[code] > 0)) {
        total += counts[result];
        tiles.draw(
          { x: x.scale(start), y: y.scale(total), width, height: y.scale(0) - y.scale(counts[result]) },
          STYLES[result],
        );
      }
    }
  });
  const totals = resultLabels.map((_, result) => sum(bins, ([, counts]) => counts[result]));
  return {
    legend: tiles.legend,
    description: `${describeCounts(totals).join('. ') || 'Nothing has finished'}.`,
    areas: bins.map(([start, counts]) => ({
      rect: { ...plot, x: x.scale(start), width },
      describe: () => [`From ${formatQuantity(start, 's', 4)}`, ...describeCounts(counts)],
    })),
  };
}

export function outcomesPanel(context: PanelContext): Panel {
  const span = context.range.to - context.range.from;
  // A bin that is longer than a minute is a round number of minutes.
  const unit = span > 60 * BINS ? 60 : 1;
  const binSeconds = unit * tickStep(0, span / unit, BINS);
  return {
    title: 'Outcomes',
    minHeight: 130,
    maxHeight: 340,
    draw: (surface, rect) => drawOutcomes(surface, rect, context, binSeconds),
    table: () => ({
      headers: ['From (s)', 'To (s)', ...STYLES.map(({ label }) => label)],
      rows: Array.from(countOutcomes(context, binSeconds), ([start, counts]) => [
        start,
        start + binSeconds,
        ...counts,
      ]),
    }),
  };
}
