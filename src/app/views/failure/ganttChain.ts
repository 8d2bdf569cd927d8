/**
 * Draws the chain of causes of a failed task over a Gantt chart: a bar for each cause, and arrows between agents.
 */
import type { Cause } from '../../../engine/contract/causes.ts';
import type { Failure } from '../../session/failures.ts';
import type { LegendItem } from '../drawing/draw/legend.ts';
import type { Palette } from '../drawing/draw/palette.ts';
import { arrow, roundedRect } from '../drawing/draw/shapes.ts';
import type { Point, Rect, Surface } from '../drawing/draw/surface.ts';
import { TilePainter } from '../timeline/activities.ts';
import { barOf, type Lanes } from '../timeline/lanes.ts';
import type { TimeRange } from '../timeline/window.ts';
import { roleStyles } from './roles.ts';

const MIN_BAR_WIDTH = 12;
/** The margin on each side of the task, as a share of its duration. */
const MARGIN = 0.03;
/** The margin in seconds for a task that took no time. */
const INSTANT_MARGIN = 0.5;
/** A wider bar also shows the number of its step. */
const NUMBERED_BAR_WIDTH = 30;

/** The period that the chart shows for a failed task. */
export function failureRange({ startedAt, endedAt }: Failure): TimeRange {
  const margin = MARGIN * (endedAt - startedAt) || INSTANT_MARGIN;
  return { from: Math.max(0, startedAt - margin), to: endedAt + margin };
}

interface CauseBar {
  cause: Cause;
  bar: Rect;
}

/**
 * Where the arrow to a cause starts, if another agent (its `source`) passed on the result or state concerned: at that
 * agent's latest earlier cause, or else a little to the left in that agent's lane.
 */
function findArrowStart({ cause, bar }: CauseBar, all: readonly CauseBar[], lanes: Lanes): Point | undefined {
  const y = lanes.rows.get(cause.source);
  if (y === undefined || cause.source === cause.agent) return undefined;
  const earlier = all.findLast((other) => other.cause.agent === cause.source && other.cause.to <= cause.from);
  if (earlier) return { x: earlier.bar.x + earlier.bar.width / 2, y };
  return { x: Math.max(lanes.plot.x, bar.x - 24), y };
}

/** The arrow ends near the bar's left end, on the edge that faces `start`. */
function drawArrowToBar(surface: Surface, palette: Palette, start: Point, bar: Rect): void {
  const tipX = bar.x + Math.min(8, bar.width / 2);
  const tipY = start.y < bar.y ? bar.y - 1 : bar.y + bar.height + 1;
  surface.path({ stroke: palette.ink, fill: palette.ink, width: 1.5 }, (path) =>
    arrow(path, start.x, start.y, tipX, tipY, 7),
  );
}

/** Fades a Gantt chart, and draws a failure's causes over it. Returns their legend, if any has a bar. */
export function drawGanttChain(
  surface: Surface,
  palette: Palette,
  { lanes, barHeight }: { lanes: Lanes; barHeight: number },
  { causes }: Failure,
): LegendItem[] | undefined {
  const { x, y, width, height } = lanes.plot;
  const causeBars = causes
    .filter(({ kind, agent }) => roleStyles[kind] && lanes.rows.has(agent))
    .map((cause): CauseBar => {
      const bar = barOf(lanes, cause, barHeight);
      return { cause, bar: { ...bar, width: Math.max(MIN_BAR_WIDTH, bar.width) } };
    });
  if (causeBars.length === 0) return undefined;
  const tiles = new TilePainter(surface, palette);
  surface.path({ fill: palette.paper, opacity: 0.75 }, (path) => path.rect(x, y, width, height));
  for (const causeBar of causeBars) {
    const start = findArrowStart(causeBar, causeBars, lanes);
    if (start) drawArrowToBar(surface, palette, start, causeBar.bar);
  }
  for (const { cause, bar } of causeBars) {
    const style = roleStyles[cause.kind];
    if (!style) continue;
    tiles.draw(bar, style, bar.width > NUMBERED_BAR_WIDTH ? `${style.glyph} ${cause.step + 1}` : style.glyph);
    // The root cause comes first in the list. It and others of its kind get a bold outline.
    surface.path({ stroke: palette.ink, width: cause.kind === causes[0].kind ? 2.5 : 1 }, (path) =>
      roundedRect(path, bar, 2),
    );
  }
  return tiles.legend;
}
