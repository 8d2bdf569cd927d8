/** What the layouts of a flow scene share. */
import { groups } from 'd3';
import type { FullName } from '../../../../../engine/contract/fullName.ts';
import type { FlowScene } from '../../../../../engine/contract/scene.ts';
import { formatCount } from '../../../../common/format.ts';
import { drawLeaving, type Place } from '../../../drawing/draw/glide.ts';
import type { Marks } from '../../../drawing/draw/marks.ts';
import type { Point, Rect } from '../../../drawing/draw/surface.ts';
import type { DataTable } from '../../../export/draw/figure.ts';
import type { DrawnPanel, PanelContext } from '../panel.ts';
import { counterparts } from '../scenePainter.ts';

export type FlowOf<Layout> = Extract<FlowScene, { layout: Layout }>;

export interface FlowLayout<S> {
  /** The least ratio of its width to its height. */
  aspect: number;
  minHeight: number;
  /** Its note takes the place of its heading. */
  isUntitled?: boolean;
  draw(marks: Marks, rect: Rect, scene: S, context: PanelContext): DrawnPanel;
  table(scene: S, context: PanelContext): DataTable;
}

/** `scene`, and those of the compared runs with which it shares its scales. */
export const compareFlows = <S extends FlowScene>(context: PanelContext, scene: S): S[] =>
  counterparts(context, scene).filter(({ layout }) => layout === scene.layout);

/** The figure on the page, or else that since the start. */
export function readFigure({ figures, data, time }: PanelContext, metric: FullName): number {
  const shown = figures
    ? (figures.readMean?.(figures.run, metric) ?? figures.read(figures.run, metric)).value
    : NaN;
  return Number.isFinite(shown) ? shown : data.metricAt(metric, time) || 0;
}

/** Clockwise from the top, inside `bounds`, and as large as they, or else `minSeats` of them, can be without touching. */
export function placeOnRing<T>(items: readonly T[], bounds: Place, minSeats = 14): (T & Place)[] {
  const gap = 0.8 * Math.sin(Math.PI / Math.max(minSeats, items.length));
  const orbit = Math.max(1, bounds.radius) / (1 + gap);
  return items.map((item, i) => {
    const angle = (2 * Math.PI * (i + 0.5)) / items.length;
    return {
      ...item,
      x: bounds.x + orbit * Math.sin(angle),
      y: bounds.y - orbit * Math.cos(angle),
      radius: gap * orbit,
    };
  });
}

/** Where the agents are now, on their way to `places`. It draws those that are leaving. */
export function glideTo<T extends Place>(
  { surface }: Marks,
  { glide, data, palette }: PanelContext,
  { label }: FlowScene,
  places: readonly T[],
): readonly T[] {
  const group = glide?.place(label, data, places);
  drawLeaving(surface, palette, group?.leaving);
  return group?.agents ?? places;
}

/** The point at a distance from `from`, in the direction of `to`. */
export function towards(from: Point, to: Point, distance: number): Point {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  return { x: from.x + distance * Math.cos(angle), y: from.y + distance * Math.sin(angle) };
}

/** How far a mark has come that set out at the time `at`, and takes `seconds` of playback. Undefined unless it is under way. */
export function progressSince(
  { time, playback }: PanelContext,
  at: number,
  seconds: number,
): number | undefined {
  const progress = playback && (time - at) / (seconds * playback.rate);
  return progress !== undefined && progress >= 0 && progress < 1 ? progress : undefined;
}

/** "3 slow, 13 waiting". */
export const countStates = (items: readonly { state: string }[]): string =>
  groups(items, ({ state }) => state)
    .map(([state, { length }]) => `${length} ${state}`)
    .join(', ');

export const noteSample = (shown: number, all: number, noun: string): string | undefined =>
  shown < all ? `Showing ${shown} of ${formatCount(all, noun)}.` : undefined;
