/** What `drawChart` adds to the series: markers, reference lines, labels of points and the playhead. */
import { cross as cartesianProduct, least, sort } from 'd3';
import { shallow } from 'zustand/vanilla/shallow';
import type { LabelPlacer } from '../../drawing/draw/labels.ts';
import { type Colour, GREEN, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import {
  FONT_SIZE,
  type Point,
  type Rect,
  type Surface,
  type TextStyle,
} from '../../drawing/draw/surface.ts';
import { isPlottable } from './axis.ts';
import { type ChartLayout, lastDefined, NOTE_FONT, positionOf } from './layout.ts';
import { createLineTest, crossesMarker } from './lineTest.ts';
import { drawMarkerLabels, LANE } from './markerLabels.ts';
import type { SeriesStyle } from './series.ts';
import type { ChartSpec } from './types.ts';

const PERIOD_OPACITY = 0.09;
const REGION_OPACITY = 0.12;
/** Inside a lower region, its label would cover the points. */
const MIN_LABELLED_HEIGHT = 36;
/** Half the width of a gap's cross. */
const CROSS_ARM = 3.5;
const MAX_POINT_LABELS = 30;
/** Horizontal distances from a named point's centre to its edge, to the end of its leader line and to its label. */
const POINT_RADIUS = 4;
const LEADER_END = 11;
const POINT_LABEL_DX = 13;
/** How far a point's label may move up or down. */
const POINT_LABEL_DY = 12;
/** Vertical offsets from a reference line at which its label may stand, in order of preference. */
const REFERENCE_LABEL_OFFSETS = [-9, 10, -20, 21];

/** A value further below its point than this is joined to it by a line. */
const MAX_UNJOINED_DY = 25;
/** Where a point's value may stand, relative to the point and in order of preference. */
const VALUE_LABEL_PLACES = [
  { dx: -6, dy: -14, anchor: 'end' },
  { dx: 6, dy: -14, anchor: 'start' },
  { dx: 0, dy: -16, anchor: 'middle' },
  { dx: 7, dy: 15, anchor: 'start' },
  { dx: -7, dy: 15, anchor: 'end' },
  { dx: 12, dy: 8, anchor: 'start' },
  { dx: 0, dy: -27, anchor: 'middle' },
  { dx: 4, dy: -27, anchor: 'start' },
  { dx: 6, dy: 24, anchor: 'start' },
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
  for (const { x, y } of named)
    labels.reserve({
      x: x - POINT_RADIUS,
      y: y - POINT_RADIUS,
      width: 2 * POINT_RADIUS,
      height: 2 * POINT_RADIUS,
    });
  for (const point of named) {
    const { text, x, y } = point;
    if (!text) continue;
    const nearest =
      least(named, (other) => (other === point ? Infinity : Math.hypot(other.x - x, other.y - y))) ?? point;
    // A side is -1 for left and 1 for right. The label takes the first free combination of side and height.
    const sides = nearest.x > x ? [-1, 1] : [1, -1];
    const dyAway = nearest.y > y ? -POINT_LABEL_DY : POINT_LABEL_DY;
    for (const [side, dy] of cartesianProduct(sides, [0, dyAway, -dyAway])) {
      const style = {
        ...NOTE_FONT,
        fill: palette.soft,
        halo: palette.paper,
        anchor: side > 0 ? 'start' : 'end',
      } as const;
      if (!labels.place(text, x + POINT_LABEL_DX * side, y + dy, style)) continue;
      surface.path({ stroke: palette.muted }, (path) =>
        segment(path, x + POINT_RADIUS * side, y + dy / 3, x + LEADER_END * side, y + dy),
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
  const clearOfLines = places.find(({ x, y, style }) => labels.fits(text, x, y, style, crossesLine));
  const place = clearOfLines ?? places.find(({ x, y, style }) => labels.fits(text, x, y, style));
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
  const look = { ...NOTE_FONT, fill: palette.soft, halo: palette.paper };
  const sides = [
    { x: plot.x + plot.width - 2, style: { ...look, anchor: 'end' } as const },
    { x: plot.x + 4, style: { ...look, anchor: 'start' } as const },
  ];
  const places = cartesianProduct(REFERENCE_LABEL_OFFSETS, sides, (dy, side) => ({
    ...side,
    y: y.scale(reference.y) + dy,
  }));
  writeClearOfLines(reference.label, places, labels, crossesLine);
}

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

/** Writes a series' `valueLabel` beside its last point, if there is a place clear of the lines and of other dots. */
export function drawValueLabels(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  styles: SeriesStyle[],
  labels: LabelPlacer,
): void {
  const crossesLine = createLineTest(layout);
  const ends = layout.series.map((one, series) =>
    positionOf(layout, { series, index: lastDefined(layout, one) }),
  );
  const dots = ends.flatMap((end, i) => (end && layout.series[i].live ? end : []));
  for (const [i, { valueLabel }] of layout.series.entries()) {
    const at = ends[i];
    if (!valueLabel || !at) continue;
    const look = { fill: styles[i].colour, size: 15, bold: true, halo: palette.paper };
    const place = VALUE_LABEL_PLACES.map(({ dx, dy, anchor }) => ({
      x: at.x + dx,
      y: at.y + dy,
      style: { ...look, anchor },
    }))
      // A value that is nearer to another dot would be read as that dot's.
      .filter((point) => dots.every((dot) => distance(point, dot) >= distance(point, at)))
      .find(({ x, y, style }) => labels.fits(valueLabel, x, y, style, crossesLine));
    if (!place) continue;
    const isFar = place.y - at.y > MAX_UNJOINED_DY;
    if (isFar)
      surface.path({ stroke: look.fill, width: 1.5 }, (path) =>
        segment(path, at.x, at.y, place.x, place.y - LEADER_END),
      );
    const isClear = labels.fits(valueLabel, place.x, place.y, place.style, (area) =>
      crossesMarker(layout, area),
    );
    labels.write(valueLabel, place.x, place.y, place.style, isFar || !isClear ? palette.paper : undefined);
  }
}

/** The markers and references that lie within the axes. */
function listGuides({ spec, x, y }: ChartLayout): Required<Pick<ChartSpec, 'markers' | 'references'>> {
  return {
    markers: spec.markers?.filter((marker) => marker.x >= x.domain[0] && marker.x <= x.domain[1]) ?? [],
    references: spec.references?.filter((reference) => isPlottable(reference.y, y.log)) ?? [],
  };
}

function drawRegion(surface: Surface, palette: Palette, { spec: { region }, plot, x, y }: ChartLayout): void {
  if (!region) return;
  const [left, right] = region.x.map((value) => x.scale(value));
  const [bottom, top] = region.y.map((value) => y.scale(value));
  const colour = resolveColour(palette, GREEN);
  for (const style of [
    { fill: colour, opacity: REGION_OPACITY },
    { stroke: colour, dash: [3, 2] },
  ])
    surface.path(style, (path) => path.rect(left, top, right - left, bottom - top));
  const isLabelBelow = bottom - top < MIN_LABELLED_HEIGHT && bottom + FONT_SIZE < plot.y + plot.height;
  const labelY = (isLabelBelow ? bottom : top) + 0.75 * FONT_SIZE;
  surface.text(region.label, left + FONT_SIZE / 3, labelY, { fill: colour, bold: true });
}

/**
 * A marker is a vertical line at an x value, or a shaded period if it has an `end`. A reference is a horizontal line.
 * They and the playhead go under the series and all labels.
 */
export function drawGuides(surface: Surface, palette: Palette, layout: ChartLayout): void {
  const { spec, plot, x, y } = layout;
  const { markers, references } = listGuides(layout);
  const [right, bottom] = [plot.x + plot.width, plot.y + plot.height];
  drawRegion(surface, palette, layout);
  for (const { x: start, end } of markers)
    if (end !== undefined)
      surface.path({ fill: palette.soft, opacity: PERIOD_OPACITY }, (path) =>
        path.rect(x.scale(start), plot.y, Math.min(right, x.scale(end)) - x.scale(start), plot.height),
      );
  const top = spec.hasMarkerLane ? plot.y - LANE.offset - FONT_SIZE / 3 : plot.y;
  surface.path({ stroke: palette.soft, dash: [2, 3] }, (path) => {
    for (const marker of markers) segment(path, x.scale(marker.x), top, x.scale(marker.x), bottom);
    for (const reference of references)
      segment(path, plot.x, y.scale(reference.y), right, y.scale(reference.y));
  });
  const playhead = x.scale(spec.playhead ?? NaN);
  if (playhead >= plot.x && playhead <= right)
    surface.path({ stroke: palette.ink, opacity: 0.6 }, (path) =>
      segment(path, playhead, plot.y, playhead, bottom),
    );
}

/** A cross above the x-axis wherever a line has a gap. Those that would touch are one, which is grey for several lines. */
export function placeGaps({ spec: { gaps = [] }, x, plot }: ChartLayout): { box: Rect; colour: Colour }[] {
  const [y, side] = [plot.y + plot.height - 3 * CROSS_ARM, 2 * CROSS_ARM];
  const crosses: { box: Rect; colour: Colour }[] = [];
  for (const { x: at, colour } of sort(gaps, (gap) => gap.x)) {
    const box = { x: x.scale(at) - CROSS_ARM, y, width: side, height: side };
    const touched = crosses.find((other) => Math.abs(other.box.x - box.x) < side + 2);
    if (!touched) crosses.push({ box, colour });
    else if (!shallow(touched.colour, colour)) touched.colour = 'soft';
  }
  return crosses;
}

export function drawGaps(surface: Surface, palette: Palette, layout: ChartLayout): void {
  for (const { box, colour } of placeGaps(layout)) {
    const { x, y, width, height } = box;
    surface.path({ stroke: resolveColour(palette, colour), width: 2 }, (path) => {
      segment(path, x, y, x + width, y + height);
      segment(path, x, y + height, x + width, y);
    });
  }
}

/** Names the references, the markers and the points. */
export function drawAnnotations(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  labels: LabelPlacer,
): void {
  const { markers, references } = listGuides(layout);
  const crossesLine = createLineTest(layout);
  for (const reference of references) drawReferenceLabel(palette, layout, reference, labels, crossesLine);
  if (!layout.spec.hasMarkerLane) drawMarkerLabels(surface, palette, layout, markers, labels);
  drawPointLabels(surface, palette, layout, labels);
}
