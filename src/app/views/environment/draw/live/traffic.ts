/** What travels over a scene: recorded messages between its agents, and dots along its flows. */
import { cumsum, max, range, scaleLinear } from 'd3';
import type { PlotFlow } from '../../../../../engine/contract/scene.ts';
import { LabelPlacer } from '../../../drawing/draw/labels.ts';
import { asSample, type LegendItem } from '../../../drawing/draw/legend.ts';
import { hueColours, ORANGE, resolveColour } from '../../../drawing/draw/palette.ts';
import { circle, cross, drawComet } from '../../../drawing/draw/shapes.ts';
import {
  clamp,
  contains,
  padRect,
  type Point,
  type Rect,
  type Surface,
} from '../../../drawing/draw/surface.ts';
import { messageStyles } from '../../../network/draw/messageStyles.ts';
import type { PanelContext } from '../panel.ts';
import type { PlotLayout } from '../plotSizes.ts';
import type { Circle } from '../queueLayout.ts';
import { distance } from './motion.ts';

/** In seconds of playback. */
const MIN_FLIGHT_SECONDS = 0.4;
const FLOW_SECONDS = 1;
/** About as many messages as are drawn at once. On a row they share less room. */
const BUDGET = { row: 8, plane: 16 };
/** Messages are named only between discs of at least this radius. */
const MIN_NAMING_RADIUS = 11;
const MAX_NAMED_MARKS = 8;
const TAIL_LENGTH = 20;
const ARC_STEPS = 12;
const NAME_OFFSET = 14;

/** The way from the rim of one disc to that of another, which bows down by `bow` times its length. */
function findRoute(from: Circle, to: Circle, bow: number): (progress: number) => Point {
  const control = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 + 2 * bow * distance(from, to) };
  const [start, end] = [from, to].map((disc) => {
    const share = Math.min(0.9, disc.radius / distance(disc, control));
    return { x: disc.x + share * (control.x - disc.x), y: disc.y + share * (control.y - disc.y) };
  });
  return (t) => ({
    x: (1 - t) ** 2 * start.x + 2 * t * (1 - t) * control.x + t ** 2 * end.x,
    y: (1 - t) ** 2 * start.y + 2 * t * (1 - t) * control.y + t ** 2 * end.y,
  });
}

/** Straight messages would pass through the agents of a row, so they bow to the side with more room. */
function measureBow(seats: readonly Circle[], rect: Rect): number {
  if (seats.length < 3 || seats.some(({ y }) => Math.abs(y - seats[0].y) > 1)) return 0;
  const side = seats[0].y < rect.y + rect.height / 2 ? 1 : -1;
  return side * Math.min(0.4, (0.5 * rect.height) / rect.width);
}

/** `seats` has each agent's disc. Between agents that stay in place, each kind of message is named once. */
export function drawMessages(
  surface: Surface,
  rect: Rect,
  { data, palette, time, playback }: PanelContext,
  seats: ReadonlyMap<number, Circle>,
  areSeatsFixed: boolean,
  labels: readonly Rect[] = [],
): LegendItem[] {
  const { messages } = data.recording;
  if (!playback || messages.count === 0) return [];
  const discs = [...seats.values()];
  const bow = areSeatsFixed ? measureBow(discs, rect) : 0;
  const onScreen = new Uint8Array(data.n);
  for (const agent of seats.keys()) onScreen[agent] = 1;
  const minDuration = MIN_FLIGHT_SECONDS * playback.rate;
  const options = { time, minDuration, exact: playback.isExact, onScreen, recipients: onScreen };
  const marks = playback.sampler.sampleMarks(options, bow ? BUDGET.row : BUDGET.plane, playback.isPlaying);

  const seatRadius = max(discs, ({ radius }) => radius) ?? 0;
  const radius = clamp(2 + 0.15 * seatRadius, 3, 5.5);
  const hasNames =
    areSeatsFixed && !bow && seatRadius >= MIN_NAMING_RADIUS && marks.length <= MAX_NAMED_MARKS;
  const placer = new LabelPlacer(surface, rect);
  if (hasNames) for (const disc of discs) placer.reserveDisc(disc.x, disc.y, disc.radius);
  const named = new Set<string>();
  const legend = new Map<string, LegendItem>();
  for (const { row, progress, state } of marks) {
    const [from, to] = [seats.get(messages.from[row]), seats.get(messages.to[row])];
    if (!from || !to || state === 'arrived' || distance(from, to) < 1) continue;
    const route = findRoute(from, to, bow);
    const tip = route(progress);
    if (bow)
      surface.path({ stroke: palette.live, opacity: 0.35 }, (path) => {
        for (const step of range(ARC_STEPS + 1)) {
          const { x, y } = route((progress * step) / ARC_STEPS);
          path[step === 0 ? 'moveTo' : 'lineTo'](x, y);
        }
      });
    if (labels.some((box) => contains(padRect(box, radius), tip))) continue;
    const isFaulty = state === 'dropped' || messages.wrong[row];
    const fill = isFaulty ? palette.series[ORANGE] : palette.live;
    const name = messageStyles(data).of(row).label;
    if (state === 'dropped') surface.path({ stroke: fill, width: 2 }, (path) => cross(path, tip.x, tip.y, 4));
    else
      drawComet(surface, fill, route(Math.max(0, progress - TAIL_LENGTH / distance(from, to))), tip, radius, {
        isWrong: Boolean(isFaulty),
      });
    if (isFaulty && state !== 'dropped')
      legend.set(name, { label: name, mark: 'comet', colour: fill, head: 'burst' });
    const font = { fill, halo: palette.paper, anchor: 'middle' } as const;
    if (hasNames && !isFaulty && !named.has(name) && placer.place(name, tip.x, tip.y - NAME_OFFSET, font))
      named.add(name);
  }
  const entry: LegendItem = {
    label: 'Message',
    help: 'A cross marks a dropped one.',
    mark: 'comet',
    colour: palette.live,
  };
  return [asSample(entry, playback.sampler.sampling * data.messageSampling, 'messages'), ...legend.values()];
}

/** A dot for each recent departure, with an edge that sets it off from a ribbon of its own colour. */
export function drawFlow(
  surface: Surface,
  { palette, time, playback }: PanelContext,
  { positions, departures, style }: PlotFlow,
  { plot, x, y }: PlotLayout,
): LegendItem {
  const colour = style ? resolveColour(palette, hueColours[style.colour]) : palette.live;
  const seconds = FLOW_SECONDS * (playback?.rate ?? 0);
  const underWay = departures.filter((at) => at <= time && time < at + seconds);
  if (underWay.length > 0 && positions.length > 1) {
    const points = positions.map((at) => ({ x: x.scale(at[0]), y: y.scale(at[1]) }));
    const lengths = cumsum(points.map((point, i) => distance(point, points[i - 1] ?? point)));
    const locate = scaleLinear(lengths, points);
    surface.path({ fill: colour, stroke: palette.paper }, (path) => {
      for (const at of underWay) {
        const dot = locate((lengths[points.length - 1] * (time - at)) / seconds);
        circle(path, dot.x, dot.y, clamp(plot.width / 90, 3, 5.5));
      }
    });
  }
  return { label: style?.label ?? 'Message', mark: 'symbol', colour };
}
