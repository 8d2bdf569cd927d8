import { sum } from 'd3';
import type { Palette } from '../../drawing/draw/palette.ts';
import { clamp, type Point, type Rect, type TextStyle } from '../../drawing/draw/surface.ts';
import type { LabelPlacer } from '../../drawing/draw/labels.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { findEnds } from './directLabels.ts';
import {
  type ChartLayout,
  DIRECT_LABEL_FONT,
  END_LABEL_GAP,
  END_LABEL_HEIGHT,
  positionOf,
  spreadPositions,
} from './layout.ts';
import { createLineTest } from './lineTest.ts';
import type { SeriesStyle } from './series.ts';

/** Between the names of two lines. Wrapped names need more, or their rows read as one list. */
const NAME_GAP = 2;
const WRAPPED_NAME_GAP = 8;
/** The least horizontal distance between two places that are tried along a line. */
const SEARCH_STEP = 12;
/** The room that a name keeps from other lines and from later labels. */
const CLEARANCE = 5;
/** Vertical offsets from a line at which its name may stand, in order of preference. */
const LABEL_OFFSETS = [-10, 10, -17, 17];

const grow = ({ x, y, width, height }: Rect, by: number): Rect => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/** Places above and below a line for a label's right end, from the line's end backwards. */
function listPlacesAlong(layout: ChartLayout, series: number): Point[] {
  const places: Point[] = [];
  for (let index = layout.series[series].y.length - 1; index >= 0; index--) {
    const at = positionOf(layout, { series, index });
    if (at && at.x <= (places.at(-1)?.x ?? Infinity) - SEARCH_STEP)
      places.push(...LABEL_OFFSETS.map((rise) => ({ x: at.x, y: at.y + rise })));
  }
  return places;
}

/** A line's name, with the position of its first row after the line's end. */
interface EndLabel extends Point {
  series: number;
  rows: string[];
  style: TextStyle;
}

/** Positions the names after the ends of their lines, moved up or down so that they do not overlap. */
function layOutEndLabels(palette: Palette, layout: ChartLayout, styles: SeriesStyle[]): EndLabel[] {
  const { plot } = layout;
  const ends = findEnds(layout);
  const heights = ends.map(({ series }) => layout.names[series].length * END_LABEL_HEIGHT);
  const isWrapped = heights.some((height) => height > END_LABEL_HEIGHT);
  const spare = (plot.height - sum(heights)) / ends.length;
  const gap = isWrapped ? clamp(spare, NAME_GAP, WRAPPED_NAME_GAP) : NAME_GAP;
  const firstRows = spreadPositions(
    ends.map(({ y }, i) => y - (heights[i] - END_LABEL_HEIGHT) / 2),
    heights.map((height) => height + gap),
    plot.y,
    plot.y + plot.height + END_LABEL_HEIGHT / 2 - (heights.at(-1) ?? 0),
  );
  return ends.map(({ series, x }, i) => {
    const { colour } = styles[series];
    // The grey of a line is too faint for text.
    const fill = colour === palette.muted ? palette.soft : colour;
    const style = { ...DIRECT_LABEL_FONT, fill, halo: palette.paper };
    return { series, rows: layout.names[series], x: x + END_LABEL_GAP, y: firstRows[i], style };
  });
}

type LineTest = ReturnType<typeof createLineTest>;

/** Writes a name in one row, in the best place along its line. */
function writeAlongLine(
  palette: Palette,
  layout: ChartLayout,
  label: EndLabel,
  placer: LabelPlacer,
  crossesLine: LineTest,
): void {
  const { series, rows, x, y, style } = label;
  const text = rows.join(' ');
  const rightAligned = { ...style, anchor: 'end' } as const;
  const fitsAt = (at: Point, isBlocked?: (area: Rect) => boolean): boolean =>
    placer.fits(text, at.x, at.y, rightAligned, isBlocked);
  // A name just above or below another line would be mistaken for that line's name. The second test skips its own.
  const isNearLine = (area: Rect): boolean =>
    crossesLine(area) ||
    crossesLine({ ...area, y: area.y - CLEARANCE, height: area.height + 2 * CLEARANCE }, series);
  const crossesMarker = (area: Rect): boolean =>
    (layout.spec.markers ?? []).some(
      (marker) => Math.abs(layout.x.scale(marker.x) - area.x - area.width / 2) < area.width / 2,
    );

  const places = listPlacesAlong(layout, series);
  // Under a rising line, there is room only for a name that starts at the line.
  const startingAtLine = places.map((at) => ({ ...at, x: at.x + textWidth(text, style) }));
  // `fitsAt` rejects a place for which its second argument is true.
  const clearOfLines = [...places, ...startingAtLine].filter((at) => fitsAt(at, isNearLine));
  const best = clearOfLines.find((at) => fitsAt(at, crossesMarker)) ?? clearOfLines.at(0);
  if (best) return placer.write(text, best.x, best.y, rightAligned);
  // A line must have its name, so as a last resort the name hides a stretch of another line.
  if (placer.fits(text, x, y, style)) return placer.write(text, x, y, style, palette.paper);
  const covering = places.find((at) => fitsAt(at));
  if (covering) placer.write(text, covering.x, covering.y, rightAligned, palette.paper);
}

/** Names each line after its end, or else along it where no line is in the way. */
export function drawEndLabels(
  palette: Palette,
  layout: ChartLayout,
  styles: SeriesStyle[],
  placer: LabelPlacer,
): void {
  const crossesLine = createLineTest(layout);
  const unplaced: EndLabel[] = [];
  for (const label of layOutEndLabels(palette, layout, styles)) {
    const { rows, x, y, style } = label;
    const isFree = rows.every((row, i) => placer.fits(row, x, y + i * END_LABEL_HEIGHT, style, crossesLine));
    if (isFree) for (const [i, row] of rows.entries()) placer.write(row, x, y + i * END_LABEL_HEIGHT, style);
    else unplaced.push(label);
  }
  for (const label of unplaced) writeAlongLine(palette, layout, label, placer, crossesLine);
  // A marker's label that touched a name would read as part of it.
  placer.taken.push(...placer.taken.map((area) => grow(area, CLEARANCE)));
}
