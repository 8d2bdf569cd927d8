/** Where a chart's straight, thin lines run. Each is a rectangle without width or without height. */
import { max, min, sort } from 'd3';
import type { Palette } from '../../drawing/draw/palette.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import { overlaps, padRect, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { type ChartLayout, isDefined } from './layout.ts';

const TICK_LENGTH = 4;
const LABEL_GAP = 3;

/** The setting and the value that the text names, as far as they are on the axis, in ascending order. */
export const listMarkedValues = ({ spec, x }: ChartLayout): number[] =>
  sort(new Set([spec.setting ?? NaN, spec.named ?? NaN])).filter(
    (value) => value >= x.domain[0] && value <= x.domain[1],
  );

/** From the x-axis up to the lowest dot at the setting. At the value that the text names, up to the highest line. */
function guideAt(layout: ChartLayout, value: number): Rect {
  const { x, y, plot, series, spec } = layout;
  const bottom = plot.y + plot.height;
  const isSetting = value === spec.setting;
  const heights = series.flatMap((one) => {
    const index = !isSetting || one.live ? Array.from(one.x).indexOf(value) : -1;
    return isDefined(layout, one, index) ? y.scale(one.y[index]) : [];
  });
  const top = Math.max(plot.y, isSetting ? (max(heights) ?? bottom) : (min(heights) ?? plot.y));
  return { x: x.scale(value), y: top, width: 0, height: bottom - top };
}

/** A solid guide for the setting and a dotted one for the named value. Each stops short of any of the `labels`. */
export function drawValueGuides(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  labels: readonly Rect[],
): void {
  const boxes = labels.map((box) => padRect(box, LABEL_GAP));
  for (const value of listMarkedValues(layout)) {
    const guide = guideAt(layout, value);
    const top = max(boxes, (box) => (overlaps(box, guide) ? box.y + box.height : undefined)) ?? guide.y;
    const look = value === layout.spec.setting ? { opacity: 0.55 } : { dash: [2, 3] };
    surface.path({ stroke: palette.soft, ...look }, (path) =>
      segment(path, guide.x, guide.y + guide.height + TICK_LENGTH, guide.x, top),
    );
  }
}

/** The guides of the setting and the named value, the markers and the references. */
export function listStraightLines(layout: ChartLayout): Rect[] {
  const { x, y, plot, spec } = layout;
  const { markers = [], references = [] } = spec;
  return [
    ...listMarkedValues(layout).map((value) => guideAt(layout, value)),
    ...markers.map((marker) => ({ x: x.scale(marker.x), y: 0, width: 0, height: plot.y + plot.height })),
    ...references.map((reference) => ({ ...plot, y: y.scale(reference.y), height: 0 })),
  ];
}
