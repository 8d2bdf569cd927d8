/** Finds the data point that the pointer or a key selects in a chart. An `index` of -1 means that there is none. */
import { clamp, type Point } from '../../drawing/draw/surface.ts';
import { findLabelledSeries } from './directLabels.ts';
import { type ChartLayout, findDefined, isDefined, lastDefined, positionOf } from './layout.ts';
import type { ChartPoint } from './types.ts';

/** Points of other series count as being at the same x within this many pixels. */
const SAME_COLUMN = 6;
/** The arrow keys cross a long line in at most this many presses. */
const MAX_KEY_STEPS = 50;

/** On a line the nearest point is the one closest in x; in a scatter plot, the closest in the plane. */
function nearestInSeries(layout: ChartLayout, series: number, target: Point): ChartPoint {
  const data = layout.series[series];
  if (data.decoration) return { series, index: -1 };
  let index = -1;
  let shortest = Infinity;
  for (let i = 0; i < data.y.length; i++) {
    if (!isDefined(layout, data, i)) continue;
    const dy = data.mark === 'points' ? layout.y.scale(data.y[i]) - target.y : 0;
    const distance = (layout.x.scale(data.x[i]) - target.x) ** 2 + dy ** 2;
    if (distance < shortest) [index, shortest] = [i, distance];
  }
  return { series, index };
}

export function nearestPoint(layout: ChartLayout, target: Point): ChartPoint | null {
  const labelled = findLabelledSeries(layout, target);
  if (labelled !== undefined)
    return { series: labelled, index: lastDefined(layout, layout.series[labelled]) };
  let nearest: ChartPoint | null = null;
  let shortest = Infinity;
  for (let series = 0; series < layout.series.length; series++) {
    const point = nearestInSeries(layout, series, target);
    const at = positionOf(layout, point);
    const distance = at ? Math.hypot(at.x - target.x, at.y - target.y) : Infinity;
    if (distance < shortest) [nearest, shortest] = [point, distance];
  }
  return nearest;
}

/** The points that a tooltip lists: every line's value at the same x, or the one point of a scatter plot. */
export function pointsInColumn(layout: ChartLayout, point: ChartPoint): ChartPoint[] {
  const at = positionOf(layout, point);
  if (!at) return [];
  if (layout.series[point.series].mark === 'points') return [point];
  return layout.series
    .map((_, series) => (series === point.series ? point : nearestInSeries(layout, series, at)))
    .filter((other) => Math.abs((positionOf(layout, other)?.x ?? Infinity) - at.x) <= SAME_COLUMN);
}

/** Where a key moves the keyboard cursor: left and right along a series, up and down between series. */
export function movePoint(layout: ChartLayout, point: ChartPoint | null, key: string): ChartPoint | null {
  if (!/^(Arrow\w+|Home|End)$/.test(key)) return null;
  const at = point && positionOf(layout, point);
  if (!point || !at) {
    // The first key press takes the line at the top right. Home and Right read it from its start.
    const end = nearestPoint(layout, { x: layout.plot.x + layout.plot.width, y: layout.plot.y });
    return end && (key === 'Home' || key === 'ArrowRight') ? movePoint(layout, end, 'Home') : end;
  }
  const data = layout.series[point.series];
  if (key === 'Home') return { ...point, index: findDefined(layout, data, 0, 1) };
  if (key === 'End') return { ...point, index: lastDefined(layout, data) };
  if (key === 'ArrowUp' || key === 'ArrowDown')
    return nearestInSeries(layout, adjacentSeries(layout, point.series, key === 'ArrowUp' ? -1 : 1), at);
  return moveAlongSeries(layout, point, key === 'ArrowLeft' ? -1 : 1);
}

/** The next or previous series that can be selected. It wraps around at both ends. */
function adjacentSeries(layout: ChartLayout, current: number, direction: 1 | -1): number {
  const selectable = layout.series.flatMap(({ decoration }, series) => (decoration ? [] : [series]));
  const next = selectable.indexOf(current) + direction;
  return selectable.at(next % selectable.length) ?? current;
}

/** Skips gaps in the data, and stays at `point` if nothing lies beyond it. */
function moveAlongSeries(layout: ChartLayout, point: ChartPoint, direction: 1 | -1): ChartPoint {
  const data = layout.series[point.series];
  const stride = data.mark === 'points' ? 1 : Math.ceil(data.y.length / MAX_KEY_STEPS);
  const searchFrom = clamp(point.index + direction * stride, 0, data.y.length - 1);
  const index = findDefined(layout, data, searchFrom, direction);
  return index < 0 ? point : { ...point, index };
}
