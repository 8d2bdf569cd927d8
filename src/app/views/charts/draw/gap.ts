/** Shades the area between a chart's first two lines, as far as both reach. Lines with a break get none. */
import { pairs, scaleLinear, sort, union } from 'd3';
import type { Palette } from '../../drawing/draw/palette.ts';
import type { PathStyle, Point, Surface } from '../../drawing/draw/surface.ts';
import { type ChartLayout, isDefined } from './layout.ts';
import { decimate, type SeriesStyle } from './series.ts';
import type { ChartSeries } from './types.ts';

const OPACITY = { grey: 0.7, leader: 0.11 };

/** The corners of a line in pixels, or none if it has a break between its ends. */
function listUnbrokenPoints(layout: ChartLayout, series: ChartSeries): Point[] {
  const defined = (i: number): boolean => isDefined(layout, series, i);
  const pixelX = (i: number): number => layout.x.scale(series.x[i]);
  const indices = decimate(series.y, (i) => Math.floor(pixelX(i)), defined);
  const drawn = indices.slice(0, indices.findLastIndex(defined) + 1);
  return drawn.every(defined) ? drawn.map((i) => ({ x: pixelX(i), y: layout.y.scale(series.y[i]) })) : [];
}

/** The outline of whichever line is behind. It has a corner within every segment, so that one outline can ease into the next. */
function traceLoser(lines: Point[][], better: 'more' | 'less'): Point[] {
  const [first, second] = lines.map((points) =>
    scaleLinear(
      points.map(({ x }) => x),
      points.map(({ y }) => y),
    ),
  );
  const corners = sort(union(lines.flat().map(({ x }) => x)));
  const crossings = pairs(corners, (left, right) => {
    const [from, to] = [first(left) - second(left), first(right) - second(right)];
    return from * to < 0 ? left + ((right - left) * from) / (from - to) : left;
  });
  // Pixels count downwards.
  const worse = better === 'more' ? Math.max : Math.min;
  return sort([...corners, ...crossings]).map((x) => ({ x, y: worse(first(x), second(x)) }));
}

export function shadeGap(
  surface: Surface,
  palette: Palette,
  layout: ChartLayout,
  styles: SeriesStyle[],
): void {
  const lines = [0, 1].map((series) => listUnbrokenPoints(layout, layout.series[series]));
  const [first, second] = lines;
  if (first.length < 2 || second.length < 2) return;
  const left = Math.max(first[0].x, second[0].x);
  const right = Math.min(first[first.length - 1].x, second[second.length - 1].x);
  if (right <= left) return;
  const fillBetween = (one: Point[], other: Point[], style: PathStyle): void =>
    surface.path(style, (path) => {
      path.moveTo(one[0].x, one[0].y);
      for (const { x, y } of [...one, ...other.toReversed()]) path.lineTo(x, y);
    });
  surface.clip({ ...layout.plot, x: left, width: right - left }, () => {
    const { better } = layout.spec;
    if (!better) return fillBetween(first, second, { fill: palette.grid, opacity: OPACITY.grey });
    const loser = traceLoser(lines, better);
    lines.forEach((line, i) => fillBetween(line, loser, { fill: styles[i].colour, opacity: OPACITY.leader }));
  });
}
