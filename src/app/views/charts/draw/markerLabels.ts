/** Labels a chart's markers. A marker is an instant (a vertical line), or a period if it has an `end`. */
import { cross as cartesianProduct, range } from 'd3';
import { type LabelPlacer, listShorterForms, textBox } from '../../drawing/draw/labels.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import { overlaps, padRect, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { type ChartLayout, NOTE_FONT } from './layout.ts';
import { createLineTest, crossesMarker } from './lineTest.ts';
import type { ChartSpec } from './types.ts';

type ChartMarker = NonNullable<ChartSpec['markers']>[number];

/** Markers closer than this, in pixels, look like one line. */
const MIN_GAP = 4;
const MAX_LABELS = 30;
/** A plot labels one instant for each this many pixels of its height. */
const HEIGHT_PER_LABEL = 75;
/** Distances of a label from its marker. Beyond the first, a line joins the two. */
const DISTANCES = [5, 30, 55, 80];
const ROW_STEP = 8;
/** From the top of the plot to the middle of the lane above it, between two names there, and to the chart's right edge. */
export const LANE = { offset: 10, gap: 32, edge: 13 };

type MarkerGroup = ChartMarker & { labels: Set<string> };

/** One marker for each group of instants at one place, with the group's distinct labels. Periods stay apart. */
function groupMarkers(markers: readonly ChartMarker[], scale: (x: number) => number): MarkerGroup[] {
  const groups: MarkerGroup[] = [];
  for (const marker of markers.toSorted((a, b) => a.x - b.x)) {
    const last = groups.at(-1);
    const areInstants = marker.end === undefined && last?.end === undefined;
    if (last && areInstants && scale(marker.x) - scale(last.x) < MIN_GAP) last.labels.add(marker.label);
    else groups.push({ ...marker, labels: new Set([marker.label]) });
  }
  return groups;
}

const describeOthers = ({ labels }: MarkerGroup): string =>
  labels.size > 1 ? ` +${labels.size - 1} more` : '';

/** The names that have room in the lane, the latest first, each like a flag on its marker. A repeated name stands once. */
export function fillMarkerLane(layout: ChartLayout): { marker: ChartMarker; text: string; box: Rect }[] {
  const { spec, plot, x } = layout;
  const markers = spec.hasMarkerLane ? (spec.markers ?? []) : [];
  const inSight = markers.filter((marker) => marker.x >= x.domain[0] && marker.x <= x.domain[1]);
  const names: ReturnType<typeof fillMarkerLane> = [];
  for (const marker of groupMarkers(inSight, x.scale).slice(-MAX_LABELS).toReversed()) {
    if (names.some((name) => name.marker.label === marker.label)) continue;
    const places = cartesianProduct(listShorterForms(marker.label), [1, -1], (form, side) => {
      const text = form + describeOthers(marker);
      const start = x.scale(marker.x) + side * DISTANCES[0];
      return {
        marker,
        text,
        box: textBox(text, start, plot.y - LANE.offset, {
          ...NOTE_FONT,
          fill: '',
          anchor: side > 0 ? 'start' : 'end',
        }),
      };
    });
    const place = places.find(
      ({ box }) =>
        box.x >= plot.x &&
        box.x + box.width <= layout.width - LANE.edge &&
        !names.some((name) => overlaps(padRect(name.box, LANE.gap), box)),
    );
    if (place) names.push(place);
  }
  return names;
}

/** The same chart without the instants that its lane leaves unnamed. */
export function withNamedMarkers(layout: ChartLayout, lane: readonly { marker: ChartMarker }[]): ChartLayout {
  const { spec } = layout;
  if (!spec.hasMarkerLane) return layout;
  const markers = spec.markers?.filter(
    ({ x, end }) => end !== undefined || lane.some(({ marker }) => marker.x === x),
  );
  return { ...layout, spec: { ...spec, markers } };
}

/**
 * The horizontal positions that a marker's label may take, nearest first. `edge` is the x at which the marker
 * starts, and `side` is -1 for its left and 1 for its right.
 */
function listPlaces({ x }: ChartLayout, marker: ChartMarker): Record<'edge' | 'side' | 'distance', number>[] {
  const edge = x.scale(marker.x);
  // The left is tried first: the lines before a marker no longer change, so a label there stays in place.
  return DISTANCES.flatMap((distance) => [-1, 1].map((side) => ({ edge, side, distance })));
}

/** Names the markers, the latest first, each as near as it can be without covering a line. */
export function drawMarkerLabels(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  markers: readonly ChartMarker[],
  placer: LabelPlacer,
): void {
  const { plot, x } = layout;
  const crossesLine = createLineTest(layout);
  const rows = range(plot.y + 7, plot.y + plot.height - 6, ROW_STEP);
  const maxInstants = Math.max(1, Math.floor(plot.height / HEIGHT_PER_LABEL));
  const labelledInstants = new Set<string>();
  const groups = groupMarkers(markers, x.scale).slice(-MAX_LABELS);
  for (const marker of groups.toReversed()) {
    const isInstant = marker.end === undefined;
    if (isInstant && (labelledInstants.size >= maxInstants || labelledInstants.has(marker.label))) continue;
    const previous = Math.max(
      ...groups.filter((other) => other.x < marker.x).map((other) => x.scale(other.x)),
    );
    const more = describeOthers(marker);
    const candidates = cartesianProduct(listShorterForms(marker.label), listPlaces(layout, marker));
    for (const [mayPass, [text, { edge, side, distance }]] of cartesianProduct([false, true], candidates)) {
      const style = {
        ...NOTE_FONT,
        fill: palette.soft,
        halo: palette.paper,
        anchor: side > 0 ? 'start' : 'end',
      } as const;
      const start = edge + side * distance;
      // A label is read as that of a marker at its start, so one on the left passes an earlier marker only as a last resort.
      if (!mayPass && side < 0 && start - textWidth(text + more, NOTE_FONT) < previous + 2 * DISTANCES[0])
        continue;
      const row = rows.find((y) => placer.fits(text + more, start, y, style, crossesLine));
      if (row === undefined) continue;
      if (distance > DISTANCES[0])
        surface.path({ stroke: palette.muted }, (path) => segment(path, edge, row, start - 3 * side, row));
      const hidesMarker = crossesMarker(layout, textBox(text + more, start, row, style));
      placer.write(text + more, start, row, style, hidesMarker ? palette.paper : undefined);
      if (isInstant) labelledInstants.add(marker.label);
      break;
    }
  }
}
