/**
 * Finds a place for each line's label. A place covers no line, dot or other label. Among those, the cheapest wins: one
 * that is near its anchor, and nearer to its own line than to any other. Costs are in pixels.
 *
 * A chart may be drawn 30 times a second, so the search is not over all positions. A label is tried in a few vertical
 * strips, and in each only level with its anchor, or just above or below something that is in its way.
 */
import { least, range, sort, sum } from 'd3';
import {
  clamp,
  nearestIn,
  overlaps,
  padRect,
  type Point,
  type Rect,
  type Size,
} from '../../drawing/draw/surface.ts';
import { listStraightLines } from './guides.ts';
import { type ChartLayout, ghostLayout } from './layout.ts';
import { createLineTest, distanceToLine, listSpans, measureScreening, type Span } from './lineTest.ts';

/** A point that a label can belong to. */
export interface Anchor extends Point {
  cost: number;
}

/** One way to set a label, such as in two rows. */
export interface LabelShape extends Size {
  cost: number;
}

export interface LabelRequest {
  /** The series that the label belongs to: a line, its dot, or both. */
  own: readonly number[];
  /** The label may stand far from the first, and is then joined to it. It stands close to any other. */
  anchors: readonly Anchor[];
  shapes: readonly LabelShape[];
}

export interface LabelPlace {
  box: Rect;
  /** The index into the request's shapes. */
  shape: number;
  anchor: Point;
  /** Where a line from the anchor meets the label, if it needs one. */
  leader?: Point;
  cost: number;
}

type Places = (LabelPlace | undefined)[];

const COST = {
  byWrongLine: 50,
  /** For each pixel by which another line is nearer than `AMPLE_LEAD` allows. */
  nearOtherLine: 1.5,
  /** The same for a label along its line, where no dot or end shows which line it means. */
  alongOtherLine: 6,
  /** If another line runs between a label and its own along its whole width. */
  screened: 50,
  leader: 8,
  leaderCrossesLine: 55,
  coversGhost: 50,
  coversGuide: 50,
  /** For each pixel by which a line is nearer than `LINE_GAP` and `AIR` allow. */
  tight: 5,
  atRightEdge: 6,
  outOfOrder: 40,
  leftOfAnchor: 3,
  /** For each pixel above or below the anchor. */
  offLevel: 0.1,
  coversLine: 1000,
  omitted: 5000,
};
/** If no label costs more, no other arrangement is tried. */
const GOOD_ENOUGH = 32;
/** From a line's middle to a label: half the line's width, and a space. */
const LINE_GAP = 2.5;
/** A label keeps this much more from a line where it can. It keeps it from a guide too. */
const AIR = 3.5;
/** Between two labels, which would otherwise read as one. */
const LABEL_GAP = { x: 8, y: 2 };
/** A label is plainly its line's if every other line is this much further away. */
const AMPLE_LEAD = 10;
/** Lines that are further from a label than this are not compared. */
const REACH = 40;
/** A label that is this near to its anchor gains nothing by coming nearer. */
const NEAR_ENOUGH = 9;
/** A label that is further from its anchor than this is joined to it. */
const MAX_UNJOINED = 15;
/** The strips at an anchor: the gaps to those at its sides, and the shares of those across it that are to its left. */
const STRIPS = {
  first: { gaps: [9, 15, 24, 36, 52, 76, 110], shares: [0.1, 0.3, 0.5, 0.7, 0.9] },
  others: { gaps: [9], shares: [0.5] },
};
const LEADER_SAMPLE_STEP = 4;
/** A leader starts among the lines that meet at its anchor, which do not count as crossed. */
const LEADER_START = 7;
const ROUNDING = 0.01;

/** A label's shape at one horizontal position. Its `cost` is the least that a place in it can have. */
interface Strip extends Size {
  x: number;
  shape: number;
  anchor: Anchor;
  cost: number;
  /** What the lines take of it, and the faint ones. Measured on first use, and kept for every order of the labels. */
  spans?: { lines: Span[]; faint: Span[] };
  /** By a label's top in it, how near the lines are. Kept likewise. */
  doubts?: Map<number, ReturnType<typeof measureDoubt>>;
}

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

const sideCost = (left: number, anchor: Point): number => (left < anchor.x ? COST.leftOfAnchor : 0);

/** From the cheapest on. */
function listStrips({ anchors, shapes }: LabelRequest, room: Rect): Strip[] {
  const strips: Strip[] = [];
  for (const [i, anchor] of anchors.entries()) {
    const { gaps, shares } = i === 0 ? STRIPS.first : STRIPS.others;
    for (const [shape, { width, height, cost }] of shapes.entries()) {
      if (width > room.width) continue;
      const offsets = [...gaps, ...gaps.map((gap) => -gap - width), ...shares.map((share) => -share * width)];
      const lefts = offsets.map((offset) => clamp(anchor.x + offset, room.x, room.x + room.width - width));
      for (const x of new Set(lefts)) {
        const gap = Math.max(NEAR_ENOUGH, x - anchor.x, anchor.x - x - width);
        strips.push({
          x,
          width,
          height,
          shape,
          anchor,
          cost: anchor.cost + cost + gap + sideCost(x, anchor),
        });
      }
    }
  }
  return strips.sort((a, b) => a.cost - b.cost);
}

const spansIn = (strip: Strip, areas: readonly Rect[]): Span[] =>
  areas
    .filter(({ x, width }) => x < strip.x + strip.width && strip.x < x + width)
    .map(({ y, height }) => [y, y + height]);

/** The tops at which a label stands in the room and clear of what blocks its strip. Some clear the `faint` lines too. */
function listTops(
  { anchor, height }: Strip,
  room: Rect,
  blocked: readonly Span[],
  faint: readonly Span[],
): number[] {
  const [highest, lowest] = [room.y, room.y + room.height - height];
  const tops = [clamp(anchor.y - height / 2, highest, lowest)];
  for (const [from, to] of [...blocked, ...faint]) tops.push(from - height - AIR, to + AIR);
  for (const [from, to] of blocked) tops.push(from - height, to);
  const isClear = (top: number): boolean =>
    blocked.every(([from, to]) => top + height < from + ROUNDING || top > to - ROUNDING);
  return tops.filter((top) => top >= highest && top <= lowest && isClear(top));
}

/** Specks along a place's leader, to test what that crosses. */
function traceLeader({ anchor, leader }: Pick<LabelPlace, 'anchor' | 'leader'>): Rect[] {
  if (!leader) return [];
  const length = distance(anchor, leader);
  return range(LEADER_START, length, LEADER_SAMPLE_STEP).map((along) => ({
    x: anchor.x + ((leader.x - anchor.x) * along) / length - 1,
    y: anchor.y + ((leader.y - anchor.y) * along) / length - 1,
    width: 2,
    height: 2,
  }));
}

/** By how many pixels other lines are too near a label, whether one is nearer than its own, and how near the nearest is. */
function measureDoubt(layout: ChartLayout, { own }: LabelRequest, box: Rect, gap: number) {
  let [toOwn, toOther] = [Math.min(gap, REACH), REACH + AMPLE_LEAD];
  for (const series of layout.series.keys())
    if (own.includes(series)) toOwn = distanceToLine(layout, series, box, toOwn);
    else toOther = distanceToLine(layout, series, box, toOther);
  return {
    doubt: clamp(toOwn + AMPLE_LEAD - toOther, 0, AMPLE_LEAD),
    isByWrongLine: toOther < toOwn - 1,
    nearest: Math.min(toOwn, toOther),
  };
}

/** Whether the labels of two lines at one x fail to show which is the upper one. Where the lines meet, they must not share a row. */
function areSwapped(upper: LabelPlace, lower: LabelPlace): boolean {
  if (Math.abs(upper.anchor.x - lower.anchor.x) > MAX_UNJOINED) return false;
  const meet = Math.abs(upper.anchor.y - lower.anchor.y) < NEAR_ENOUGH;
  return upper.box.y + (meet ? upper.box.height : 0) > lower.box.y;
}

const withGap = ({ x, y, width, height }: Rect): Rect => ({
  x: x - LABEL_GAP.x,
  y: y - LABEL_GAP.y,
  width: width + 2 * LABEL_GAP.x,
  height: height + 2 * LABEL_GAP.y,
});

/** What all labels of a chart are placed among. */
interface Surroundings {
  layout: ChartLayout;
  ghosts: ChartLayout;
  /** With their air. */
  guides: readonly Rect[];
  room: Rect;
  dots: readonly Rect[];
}

/** A label's place in a strip, with its full cost. Undefined if it cannot stand there, or would cost `bound` or more. */
function judgePlace(
  { layout, ghosts, guides, room }: Surroundings,
  request: LabelRequest,
  strip: Strip,
  top: number,
  bound: number,
): LabelPlace | undefined {
  const { x, width, height, shape, anchor } = strip;
  const box = { x, y: top, width, height };
  const edge = nearestIn(box, anchor);
  const gap = distance(edge, anchor);
  const isAlong = anchor !== request.anchors[0];
  let cost = anchor.cost + request.shapes[shape].cost + Math.max(NEAR_ENOUGH, gap) + sideCost(x, anchor);
  cost += COST.offLevel * Math.abs(top + height / 2 - anchor.y);
  if (gap > MAX_UNJOINED) cost += COST.leader;
  if (x + width > room.x + room.width - AIR) cost += COST.atRightEdge;
  if (guides.some((guide) => overlaps(guide, box))) cost += COST.coversGuide;
  if (cost >= bound || (isAlong && gap > MAX_UNJOINED)) return undefined;

  const measured = strip.doubts?.get(top) ?? measureDoubt(layout, request, box, gap);
  (strip.doubts ??= new Map()).set(top, measured);
  const { doubt, isByWrongLine, nearest } = measured;
  const leader = gap > MAX_UNJOINED || isByWrongLine ? edge : undefined;
  cost += doubt * (isAlong ? COST.alongOtherLine : COST.nearOtherLine);
  cost += COST.tight * Math.max(0, LINE_GAP + AIR - nearest);
  if (isByWrongLine) cost += COST.byWrongLine;
  if (cost >= bound) return undefined;

  const crossesLine = createLineTest(layout);
  if (createLineTest(ghosts)(box)) cost += COST.coversGhost;
  cost += traceLeader({ anchor, leader }).some((speck) => crossesLine(speck))
    ? COST.leaderCrossesLine
    : COST.screened * measureScreening(layout, request.own, box);
  return { box, shape, anchor, leader, cost };
}

/** The cheapest place of the label with the index `label`, given those of the labels that chose before it. */
function choosePlace(
  around: Surroundings,
  request: LabelRequest,
  strips: readonly Strip[],
  { label, chosen, avoidsLines }: { label: number; chosen: Places; avoidsLines: boolean },
): LabelPlace | undefined {
  const others = chosen.filter((place) => place !== undefined);
  const obstacles = [
    ...around.dots,
    ...others.flatMap((other) => [withGap(other.box), ...traceLeader(other)]),
  ];
  let best: LabelPlace | undefined;
  for (const strip of strips) {
    if (best && strip.cost >= best.cost) break;
    const { lines, faint } = (strip.spans ??= {
      lines: listSpans(around.layout, strip, LINE_GAP),
      faint: [...listSpans(around.ghosts, strip, LINE_GAP), ...spansIn(strip, around.guides)],
    });
    const blocked = [...(avoidsLines ? lines : []), ...spansIn(strip, obstacles)];
    for (const top of listTops(strip, around.room, blocked, faint)) {
      const place = judgePlace(around, request, strip, top, best?.cost ?? Infinity);
      if (!place) continue;
      if (
        chosen.some((other, i) => other && (i < label ? areSwapped(other, place) : areSwapped(place, other)))
      )
        place.cost += COST.outOfOrder;
      if (best && place.cost >= best.cost) continue;
      if (!traceLeader(place).some((speck) => others.some(({ box }) => overlaps(speck, box)))) best = place;
    }
  }
  return best && !avoidsLines ? { ...best, cost: best.cost + COST.coversLine } : best;
}

/** A place for each request, or undefined if it has none. The requests are in the order of their lines, from the top. */
export function placeLabels(
  layout: ChartLayout,
  requests: readonly LabelRequest[],
  room: Rect,
  dots: readonly Rect[],
): Places {
  const guides = listStraightLines(layout).map((line) => padRect(line, AIR));
  const around = { layout, ghosts: ghostLayout(layout), guides, room, dots };
  const strips = requests.map((request) => listStrips(request, room));
  function placeInOrder(order: readonly number[], among = strips): Places {
    const chosen: Places = requests.map(() => undefined);
    for (const label of order) {
      const choose = (avoidsLines: boolean): LabelPlace | undefined =>
        choosePlace(around, requests[label], among[label], { label, chosen, avoidsLines });
      // Where the lines leave no room at all, a name on a line is better than none.
      chosen[label] = choose(true) ?? choose(false);
    }
    return chosen;
  }
  const costsOf = (places: Places): number[] => places.map((place) => place?.cost ?? COST.omitted);

  const downwards = range(requests.length);
  const first = placeInOrder(downwards);
  if (requests.length < 2 || costsOf(first).every((cost) => cost <= GOOD_ENOUGH)) return first;
  // The lowest line, or the label that came off worst, may do better by choosing first.
  const costs = costsOf(first);
  const orders = [
    downwards.toReversed(),
    ...(requests.length > 2 ? [sort(downwards, (i) => -costs[i])] : []),
  ];
  const cheapest = (all: Places[]): Places => least(all, (places) => sum(costsOf(places))) ?? first;
  const best = cheapest([first, ...orders.map((order) => placeInOrder(order))]);
  if (costsOf(best).every((cost) => cost < COST.coversLine)) return best;
  // A label across its anchor can shut in another with the same anchor, so all try the sides.
  const atSides = strips.map((all) =>
    all.filter(({ x, width, anchor }) => x > anchor.x || x + width < anchor.x),
  );
  return cheapest([best, ...[downwards, ...orders].map((order) => placeInOrder(order, atSides))]);
}
