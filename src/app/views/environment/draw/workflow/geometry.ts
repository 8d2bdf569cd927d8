/**
 * Fits a workflow's boxes and edges into a rectangle: left to right, or downwards where that would cut a name.
 * Vertex 0 is the start, vertex v is node v − 1, and then come the end and the waypoints (the points at which an
 * edge crosses a layer that it skips). The start and the end are the terminals. A loop is an edge that leads back,
 * and has a lane of its own under the boxes.
 */
import { max, pairs, range, sum } from 'd3';
import type { WorkflowScene } from '../../../../../engine/contract/scene.ts';
import { Memo } from '../../../drawing/draw/memo.ts';
import { clamp, type Point, type Rect } from '../../../drawing/draw/surface.ts';
import { type Caption, captionOfJunction, hasWords, LINE_HEIGHT, measureCaption } from './captions.ts';
import { type Layering, sortIntoLayers } from './layers.ts';
import { fitName } from './names.ts';

export const HEADER_HEIGHT = 24;
export const NOTE_HEIGHT = 14;
export const BOX_PADDING = 6;
const SINGLE_CALL_HEIGHT = 40;
const MAX_COPY_HEIGHT = 60;
/** A layer of single calls gives width to the layers with parallel copies, and keeps at most this much. */
const NARROW_BOX_WIDTH = 76;
const MAX_BOX_WIDTH = 170;
const MAX_DOWNWARD_HEIGHT = 64;
const MIN_BOX_HEIGHT = 18;
/** The gap between layers, as a share of a box. */
const GAP_SHARE = 0.36;
const TERMINAL_SIZE = 12;
/** Enough for a straight arrow between a terminal and a node. */
const SHORT_GAP = 22;
const WAYPOINT_SIZE = 10;
const SLOT_GAP = 8;
const LOOP_LANE = 20;
/** The shares of the height that the lanes of all loops, and the gaps in a crowded layer, may take. */
const MAX_LOOPS_SHARE = 0.3;
const MAX_GAPS_SHARE = 0.2;
/** The gaps that hold captions may grow by this share of the whole length. */
const MAX_CAPTIONS_SHARE = 0.4;
/** Around a caption: across, for the arrowhead too. */
const CAPTION_MARGIN = { across: 18, downwards: 6 };
export const CURVE_POINTS = 12;

export interface Geometry {
  /** By vertex: the start, the nodes, the end and then the waypoints. */
  boxes: Rect[];
  /** By edge. */
  lines: Point[][];
  isDownwards: boolean;
}

/** Cached, because the layers are the same in every frame and slow to compute for a large workflow. */
const latestLayering = new Memo<Layering>();

export const layeringOf = ({ nodes, edges, source }: WorkflowScene): Layering =>
  latestLayering.get([source, nodes.length], () => sortIntoLayers(nodes.length + 2, edges));

/** The height of a box whose copies all have their full height. */
export const fullHeight = ({ copies, isAssumed, model }: WorkflowScene['nodes'][number]): number =>
  HEADER_HEIGHT +
  (copies.length > 1 ? MAX_COPY_HEIGHT * copies.length : SINGLE_CALL_HEIGHT) +
  BOX_PADDING +
  (isAssumed || model ? NOTE_HEIGHT : 0);

/** Max-min fair sizes: small requests are met in full, and the larger ones share the rest of `room` equally. */
function shareFairly(wanted: readonly number[], room: number): number[] {
  let left = room;
  for (const [i, size] of wanted.toSorted((a, b) => a - b).entries()) {
    const share = left / (wanted.length - i);
    if (size > share) return wanted.map((one) => Math.min(one, share));
    left -= size;
  }
  return [...wanted];
}

/** An S-shaped curve that is horizontal at both ends. */
export const curve = (from: Point, to: Point): Point[] =>
  range(CURVE_POINTS + 1).map((i) => {
    const t = i / CURVE_POINTS;
    // x advances almost evenly, and a little faster at the ends. y follows the smoothstep function.
    const shareX = 0.8 * t + 0.2 * t * (1.5 - 1.5 * t + t * t);
    const shareY = t * t * (3 - 2 * t);
    return { x: from.x + shareX * (to.x - from.x), y: from.y + shareY * (to.y - from.y) };
  });

const entryOf = ({ x, y, height }: Rect): Point => ({ x, y: y + height / 2 });
const exitOf = (box: Rect): Point => ({ ...entryOf(box), x: box.x + box.width });

const transpose = ({ x, y, width, height }: Rect): Rect => ({ x: y, y: x, width: height, height: width });

/** The extent of each of `count` layers of boxes that share a length with the start and the end. */
const thicknessOf = (count: number, length: number): number =>
  Math.max(1, length - 2 * TERMINAL_SIZE) / (count + GAP_SHARE * (count + 1));

/** The measures of a left-to-right layout. */
interface Spacing {
  /** The width of a layer of nodes, and the distance between two layers. */
  thickness: number;
  gap: number;
  /** The distance from the start to the first layer, and from the last to the end. */
  endGap: number;
  /** What each gap gets on top of that for its captions, from the one after the start on. */
  captionGaps: number[];
  laneHeight: number;
  /** The height that the lanes leave for the boxes. */
  room: number;
}

/** By gap between layers: the captions of the forward edges that begin there, and of the junctions after it. */
function listCaptions({ nodes, edges }: WorkflowScene, { layers, routes }: Layering): Caption[][] {
  return pairs(layers, (before, after) => [
    ...edges.filter(({ from }, index) => routes[index] && before.includes(from)),
    ...after.flatMap((vertex) => nodes[vertex - 1] ?? []).map(captionOfJunction),
  ]).map((captions) => captions.filter(hasWords));
}

/** How much each gap must grow to have the length that it `needs`. The layers shrink, and with them the other gaps. */
function widenGaps(needs: readonly number[], gapIn: (length: number) => number, length: number): number[] {
  const lackIn = (rest: number): number[] => needs.map((need) => Math.max(0, need - gapIn(rest)));
  const lacks = lackIn(length - sum(lackIn(length - sum(lackIn(length)))));
  const share = Math.min(1, (MAX_CAPTIONS_SHARE * length) / sum(lacks));
  return lacks.map((lack) => share * lack);
}

/** `needs` are the lengths that the gaps' captions need. */
function measureSpacing(
  { nodes }: WorkflowScene,
  { layers, routes }: Layering,
  rect: Rect,
  maxThickness: number,
  needs: readonly number[],
): Spacing {
  const loopCount = routes.filter((route) => route === null).length;
  const laneHeight = Math.min(LOOP_LANE, (MAX_LOOPS_SHARE * rect.height) / Math.max(1, loopCount));
  const nodeLayers = layers.length - 2;
  const thicknessIn = (length: number): number => Math.min(thicknessOf(nodeLayers, length), maxThickness);
  const gapIn = (length: number): number =>
    (length - 2 * TERMINAL_SIZE - nodeLayers * thicknessIn(length)) / (nodeLayers + 1);
  const captionGaps = widenGaps(needs, gapIn, rect.width);
  const length = rect.width - sum(captionGaps);
  const [thickness, gap] = [thicknessIn(length), gapIn(length)];
  const isParallel = (vertex: number): boolean => nodes[vertex - 1]?.copies.length > 1;
  const hasPlainEnds = [layers[1], layers[nodeLayers]].every(
    (layer) => layer.length === 1 && !isParallel(layer[0]),
  );
  const canShorten = hasPlainEnds && layers.flat().some(isParallel) && sum(needs) === 0 && loopCount === 0;
  const endGap = canShorten ? Math.min(gap, SHORT_GAP) : gap;
  return { thickness, gap, endGap, captionGaps, laneHeight, room: rect.height - laneHeight * loopCount };
}

/** The width of each layer of nodes. Parallel copies get what single calls can spare, because their lengths are compared. */
function shareWidth(
  { nodes }: WorkflowScene,
  { layers }: Layering,
  { thickness, gap, endGap }: Spacing,
): number[] {
  const members = layers.slice(1, -1).map((layer) => layer.flatMap((vertex) => nodes[vertex - 1] ?? []));
  const isParallel = members.map((layer) => layer.some(({ copies }) => copies.length > 1));
  const parallelCount = isParallel.filter(Boolean).length;
  const narrow = Math.min(NARROW_BOX_WIDTH, 0.8 * thickness);
  const spare = members.map((layer, i) => {
    const canShrink =
      parallelCount > 0 && !isParallel[i] && layer.every(({ name }) => fitName(name, narrow, 1));
    return canShrink ? thickness - narrow : 0;
  });
  const freed = sum(spare) + 2 * (gap - endGap);
  return spare.map((given, i) => thickness + (isParallel[i] ? freed / parallelCount : -given));
}

/** A box for each vertex. Each layer is a column, centred vertically. `nodeHeights` are the heights that the nodes want. */
function placeBoxes(
  layers: Layering['layers'],
  nodeHeights: readonly number[],
  layerWidths: readonly number[],
  rect: Rect,
  { gap, endGap, captionGaps, room }: Spacing,
): Rect[] {
  const widths = [TERMINAL_SIZE, ...layerWidths, TERMINAL_SIZE];
  const gaps = [endGap, ...layerWidths.slice(1).map(() => gap), endGap].map(
    (usual, i) => usual + captionGaps[i],
  );
  const boxes: Rect[] = [];
  for (const [depth, layer] of layers.entries()) {
    const isTerminal = depth === 0 || depth === layers.length - 1;
    const pointSize = isTerminal ? TERMINAL_SIZE : WAYPOINT_SIZE;
    // Terminals and waypoints lie outside `nodeHeights`.
    const wanted = layer.map((vertex) => nodeHeights[vertex - 1] ?? pointSize);
    const leastGap = Math.min(SLOT_GAP, (MAX_GAPS_SHARE * room) / layer.length);
    const heights = shareFairly(wanted, room - leastGap * layer.length);
    const spare = room - sum(heights);
    const boxGap = Math.min(spare / layer.length, 5 * SLOT_GAP);
    const x = rect.x + sum(widths.slice(0, depth)) + sum(gaps.slice(0, depth));
    let y = rect.y + (spare - boxGap * (layer.length - 1)) / 2;
    for (const [i, vertex] of layer.entries()) {
      boxes[vertex] = { x, y, width: widths[depth], height: heights[i] };
      y += heights[i] + boxGap;
    }
  }
  return boxes;
}

/** A loop runs through the gaps between layers, and under every box that it passes. */
function traceLoop(
  from: Rect,
  to: Rect,
  boxes: readonly Rect[],
  lane: number,
  { gap, laneHeight }: Spacing,
): Point[] {
  const passed = boxes.filter(({ x }) => x >= to.x && x <= from.x);
  const laneY = Math.max(...passed.map((box) => box.y + box.height)) + laneHeight * (0.7 + lane);
  const reach = clamp(0.4 * gap, 4, 22);
  // Forward edges meet a box at its middle, so a loop meets it lower down.
  const [tailY, tipY] = [from, to].map((box) => box.y + 0.5 * box.height + Math.min(14, 0.3 * box.height));
  const [right, left] = [from.x + from.width + reach, to.x - reach];
  return [
    { x: right - reach, y: tailY },
    { x: right, y: tailY },
    { x: right, y: laneY },
    { x: left, y: laneY },
    { x: left, y: tipY },
    { x: to.x, y: tipY },
  ];
}

/** Lays out from left to right. */
function arrange(
  scene: WorkflowScene,
  layering: Layering,
  rect: Rect,
  spacing: Spacing,
  nodeHeights: readonly number[],
) {
  const boxes = placeBoxes(layering.layers, nodeHeights, shareWidth(scene, layering, spacing), rect, spacing);
  const lines: Point[][] = [];
  let nextLane = 0;
  for (const [index, route] of layering.routes.entries()) {
    const { from, to } = scene.edges[index];
    if (route) lines.push(pairs(route).flatMap(([a, b]) => curve(exitOf(boxes[a]), entryOf(boxes[b]))));
    else lines.push(traceLoop(boxes[from], boxes[to], boxes, nextLane++, spacing));
  }
  return { boxes, lines };
}

export function layOutWorkflow(scene: WorkflowScene, layering: Layering, rect: Rect): Geometry {
  const captions = listCaptions(scene, layering);
  const widths = captions.map((list) => max(list, (one) => measureCaption(one) + CAPTION_MARGIN.across) ?? 0);
  const heights = captions.map(({ length }) => (length > 0 ? LINE_HEIGHT + CAPTION_MARGIN.downwards : 0));
  const across = measureSpacing(scene, layering, rect, MAX_BOX_WIDTH, widths);
  const downwards = measureSpacing(scene, layering, transpose(rect), MAX_DOWNWARD_HEIGHT, heights);
  const cutsName =
    across.thickness < MAX_BOX_WIDTH && scene.nodes.some(({ name }) => !fitName(name, across.thickness));
  const isDownwards = cutsName && thicknessOf(captions.length - 1, rect.height) >= MIN_BOX_HEIGHT;
  if (!isDownwards) {
    // Where the room is too small for both, the nodes' names come before the captions.
    const spacing = cutsName
      ? measureSpacing(
          scene,
          layering,
          rect,
          MAX_BOX_WIDTH,
          widths.map(() => 0),
        )
      : across;
    return { ...arrange(scene, layering, rect, spacing, scene.nodes.map(fullHeight)), isDownwards };
  }
  // A downward layout is a left-to-right one with x and y swapped, so widths take the place of heights.
  const nodeWidths = scene.nodes.map(() => MAX_BOX_WIDTH);
  const { boxes, lines } = arrange(scene, layering, transpose(rect), downwards, nodeWidths);
  return {
    boxes: boxes.map(transpose),
    lines: lines.map((line) => line.map(({ x, y }) => ({ x: y, y: x }))),
    isDownwards,
  };
}

/** The point at a share of a line's length. */
export function pointAlong(line: readonly Point[], share: number): Point {
  const lengths = line.slice(1).map(({ x, y }, i) => Math.hypot(x - line[i].x, y - line[i].y));
  let left = share * sum(lengths);
  for (const [i, length] of lengths.entries()) {
    const t = left / length;
    if (t <= 1)
      return {
        x: line[i].x + t * (line[i + 1].x - line[i].x),
        y: line[i].y + t * (line[i + 1].y - line[i].y),
      };
    left -= length;
  }
  return line[line.length - 1];
}
