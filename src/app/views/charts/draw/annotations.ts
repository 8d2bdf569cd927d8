/** What `drawChart` puts over the series: markers, reference lines, labels of points and the playhead. */
import { cross, least } from 'd3';
import type { LabelPlacer } from '../../drawing/draw/labels.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import type { Point, Rect, Surface, TextStyle } from '../../drawing/draw/surface.ts';
import { isPlottable } from './axis.ts';
import { type ChartLayout, lastDefined, positionOf } from './layout.ts';
import { createLineTest } from './lineTest.ts';
import { drawMarkerLabels } from './markerLabels.ts';
import type { SeriesStyle } from './series.ts';

const MAX_POINT_LABELS = 30;
/** Vertical offsets from a reference line at which its label may stand, in order of preference. */
const REFERENCE_LABEL_OFFSETS = [-9, 10, -20, 21];

/** Where a point's value may stand, relative to the point and in order of preference. */
const VALUE_LABEL_PLACES = [
  { dx: 0, dy: -14, anchor: 'middle' },
  { dx: -6, dy: -13, anchor: 'end' },
  { dx: 6, dy: -13, anchor: 'start' },
  { dx: 7, dy: 14, anchor: 'start' },
  { dx: 0, dy: 15, anchor: 'middle' },
  { dx: 0, dy: 29, anchor: 'middle' },
  { dx: 0, dy: 48, anchor: 'middle' },
] as const;

/** Names points on the side away from their nearest neighbour, with a short line to the point. */
function drawPointLabels(surface: Surface, palette: Palette, layout: ChartLayout, labels: LabelPlacer): void {
  const named = layout.series.flatMap(({ pointLabels = [] }, series) =>
    pointLabels.flatMap((text, index) => {
      const at = positionOf(layout, { series, index });
      return at ? [{ text, ...at }] : [];
    }),
  );
  if (named.length > MAX_POINT_LABELS) return;
  for (const { x, y } of named) labels.reserve({ x: x - 4, y: y - 4, width: 8, height: 8 });
  for (const point of named) {
    const { text, x, y } = point;
    const nearest =
      least(named, (other) => (other === point ? Infinity : Math.hypot(other.x - x, other.y - y))) ?? point;
    const awayX = nearest.x > x ? -1 : 1;
    const awayY = nearest.y > y ? -12 : 12;
    // The label takes the first of these six positions that is free.
    for (const [direction, offset] of cross([awayX, -awayX], [0, awayY, -awayY])) {
      const style = {
        fill: palette.soft,
        halo: palette.paper,
        anchor: direction > 0 ? 'start' : 'end',
      } as const;
      if (!text || !labels.place(text, x + 13 * direction, y + offset, style)) continue;
      surface.path({ stroke: palette.muted }, (path) =>
        segment(path, x + 4 * direction, y + offset / 3, x + 11 * direction, y + offset),
      );
      break;
    }
  }
}

/** Writes a text at the first place that is clear of the series, or else at the first where it fits. */
function writeClearOfLines(
  text: string,
  places: readonly (Point & { style: TextStyle })[],
  labels: LabelPlacer,
  crossesLine: (area: Rect) => boolean,
): void {
  const findPlace = (isBlocked?: (area: Rect) => boolean) =>
    places.find(({ x, y, style }) => labels.fits(text, x, y, style, isBlocked));
  const place = findPlace(crossesLine) ?? findPlace();
  if (place) labels.write(text, place.x, place.y, place.style);
}

/** Labels a horizontal line at either end. */
function drawReferenceLabel(
  palette: Palette,
  { plot, y }: ChartLayout,
  reference: { y: number; label: string },
  labels: LabelPlacer,
  crossesLine: (area: Rect) => boolean,
): void {
  const look = { fill: palette.soft, halo: palette.paper };
  const sides = [
    { x: plot.x + plot.width - 2, style: { ...look, anchor: 'end' } as const },
    { x: plot.x + 4, style: { ...look, anchor: 'start' } as const },
  ];
  const places = cross(REFERENCE_LABEL_OFFSETS, sides, (rise, side) => ({
    ...side,
    y: y.scale(reference.y) + rise,
  }));
  writeClearOfLines(reference.label, places, labels, crossesLine);
}

/** Writes a series' `valueLabel` beside its last point, clear of the lines if possible. */
export function drawValueLabels(
  palette: Palette,
  layout: ChartLayout,
  styles: SeriesStyle[],
  labels: LabelPlacer,
): void {
  const crossesLine = createLineTest(layout);
  for (const [i, series] of layout.series.entries()) {
    const { valueLabel } = series;
    if (!valueLabel) continue;
    const at = positionOf(layout, { series: i, index: lastDefined(layout, series) });
    if (!at) continue;
    const look = { fill: styles[i].colour, size: 14, bold: true, halo: palette.paper };
    const places = VALUE_LABEL_PLACES.map(({ dx, dy, anchor }) => ({
      x: at.x + dx,
      y: at.y + dy,
      style: { ...look, anchor },
    }));
    writeClearOfLines(valueLabel, places, labels, crossesLine);
  }
}

/** A marker is a vertical line at an x value, or a shaded period if it has an `end`. A reference is a horizontal line. */
export function drawAnnotations(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  labels: LabelPlacer,
): void {
  const { spec, plot, x, y } = layout;
  const [right, bottom] = [plot.x + plot.width, plot.y + plot.height];
  const isInside = (value: number): boolean => x.scale(value) >= plot.x && x.scale(value) <= right;
  const markers = spec.markers?.filter((marker) => isInside(marker.x)) ?? [];
  const references = spec.references?.filter((reference) => isPlottable(reference.y, y.log)) ?? [];
  const endColumn = (marker: { x: number; end?: number }): number =>
    Math.min(right, x.scale(marker.end ?? marker.x));
  for (const period of markers.filter((marker) => marker.end !== undefined))
    surface.path({ fill: palette.soft, opacity: 0.22 }, (path) =>
      path.rect(x.scale(period.x), plot.y, endColumn(period) - x.scale(period.x), plot.height),
    );
  surface.path({ stroke: palette.soft, dash: [2, 3] }, (path) => {
    for (const marker of markers) segment(path, x.scale(marker.x), plot.y, x.scale(marker.x), bottom);
    for (const reference of references)
      segment(path, plot.x, y.scale(reference.y), right, y.scale(reference.y));
  });
  const crossesLine = createLineTest(layout);
  for (const reference of references) drawReferenceLabel(palette, layout, reference, labels, crossesLine);
  drawMarkerLabels(surface, palette, layout, markers, labels);
  drawPointLabels(surface, palette, layout, labels);
  if (spec.playhead !== undefined && isInside(spec.playhead)) {
    const column = x.scale(spec.playhead);
    surface.path({ stroke: palette.ink, opacity: 0.6 }, (path) =>
      segment(path, column, plot.y, column, bottom),
    );
  }
}
