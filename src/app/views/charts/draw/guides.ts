/** Where a chart's straight, thin lines run. Each is a rectangle without width or without height. */
import { max, min } from 'd3';
import type { Rect } from '../../drawing/draw/surface.ts';
import { type ChartLayout, isDefined } from './layout.ts';

/** From the x-axis up to the lowest dot at the setting. At the value that the text names, up to the highest line. */
export function guideAt(layout: ChartLayout, value: number): Rect {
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

/** The guides of the setting and the named value, the markers and the references. */
export function listStraightLines(layout: ChartLayout): Rect[] {
  const { x, y, plot, spec } = layout;
  const { setting = NaN, named = NaN, markers = [], references = [] } = spec;
  return [
    ...[setting, named].filter(Number.isFinite).map((value) => guideAt(layout, value)),
    ...markers.map((marker) => ({ x: x.scale(marker.x), y: 0, width: 0, height: plot.y + plot.height })),
    ...references.map((reference) => ({ ...plot, y: y.scale(reference.y), height: 0 })),
  ];
}
