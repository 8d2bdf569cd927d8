/** Fits a workflow's boxes and edges into a rectangle: left to right, or downwards where that would cut a name. */
import { range, sum } from 'd3';
import type { WorkflowScene } from '../../../../../engine/contract/scene.ts';
import { Memo } from '../../../drawing/draw/memo.ts';
import { clamp, type Point, type Rect } from '../../../drawing/draw/surface.ts';
import { type Layering, sortIntoLayers } from './layers.ts';
import { fitName } from './names.ts';

export const HEADER_HEIGHT = 24;
export const NOTE_HEIGHT = 14;
export const BOX_PADDING = 6;
const COPY_HEIGHT = 20;
const MAX_BOX_WIDTH = 170;
const MAX_DOWNWARD_HEIGHT = 64;
const MIN_BOX_HEIGHT = 18;
/** The gap between layers, as a share of a box. */
const GAP_SHARE = 0.36;
const TERMINAL_SIZE = 12;
const WAYPOINT_SIZE = 10;
const SLOT_GAP = 8;
const LOOP_LANE = 20;
const CURVE_POINTS = 12;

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
  latestLayering.get([source], () => sortIntoLayers(nodes.length + 2, edges));

/** The height of a box whose copies all have their full height. */
export const fullHeight = ({ copies, isAssumed }: WorkflowScene['nodes'][number]): number =>
  HEADER_HEIGHT + COPY_HEIGHT * copies.length + BOX_PADDING + (isAssumed ? NOTE_HEIGHT : 0);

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
const curve = (from: Point, to: Point): Point[] =>
  range(CURVE_POINTS + 1).map((i) => {
    const t = i / CURVE_POINTS;
    const along = 0.8 * t + 0.2 * t * (1.5 - 1.5 * t + t * t);
    return { x: from.x + along * (to.x - from.x), y: from.y + t * t * (3 - 2 * t) * (to.y - from.y) };
  });

const entryOf = ({ x, y, height }: Rect): Point => ({ x, y: y + height / 2 });
const exitOf = (box: Rect): Point => ({ ...entryOf(box), x: box.x + box.width });

const transpose = ({ x, y, width, height }: Rect): Rect => ({ x: y, y: x, width: height, height: width });

/** The extent of each of `count` layers of boxes that share a length with the start and the end. */
const thicknessOf = (count: number, length: number): number =>
  Math.max(1, length - 2 * TERMINAL_SIZE) / (count + GAP_SHARE * (count + 1));

/** Lays out from left to right. A downward layout is the transpose of this. */
function arrange(scene: WorkflowScene, { layers, routes }: Layering, rect: Rect, isDownwards: boolean) {
  const { nodes, edges } = scene;
  const loopCount = routes.filter((route) => route === null).length;
  const lane = Math.min(LOOP_LANE, (0.3 * rect.height) / Math.max(1, loopCount));
  const room = rect.height - lane * loopCount;
  const count = layers.length - 2;
  const free = rect.width - 2 * TERMINAL_SIZE;
  const thickness = Math.min(
    thicknessOf(count, rect.width),
    isDownwards ? MAX_DOWNWARD_HEIGHT : MAX_BOX_WIDTH,
  );
  const gap = (free - count * thickness) / (count + 1);

  // Vertex 0 is the start, so vertex v is node v − 1. Later vertices are the end and the waypoints.
  const boxes: Rect[] = [];
  for (const [depth, layer] of layers.entries()) {
    const isTerminal = depth === 0 || depth > count;
    const wanted = layer.map((vertex) => {
      const node = nodes[vertex - 1];
      if (!node) return isTerminal ? TERMINAL_SIZE : WAYPOINT_SIZE;
      return isDownwards ? MAX_BOX_WIDTH : fullHeight(node);
    });
    const slotGap = Math.min(SLOT_GAP, (0.2 * room) / layer.length);
    const sizes = shareFairly(wanted, room - slotGap * layer.length);
    const spacing = Math.min((room - sum(sizes)) / layer.length, 5 * SLOT_GAP);
    const x = rect.x + (depth === 0 ? 0 : TERMINAL_SIZE + gap + (depth - 1) * (thickness + gap));
    let y = rect.y + (room - sum(sizes) - spacing * (layer.length - 1)) / 2;
    for (const [i, vertex] of layer.entries()) {
      boxes[vertex] = { x, y, width: isTerminal ? TERMINAL_SIZE : thickness, height: sizes[i] };
      y += sizes[i] + spacing;
    }
  }

  let loops = 0;
  const lines = routes.map((route, index): Point[] => {
    if (route)
      return route.slice(1).flatMap((vertex, i) => curve(exitOf(boxes[route[i]]), entryOf(boxes[vertex])));
    // A loop runs through the gaps between layers, and under every box that it passes.
    const [from, to] = [boxes[edges[index].from], boxes[edges[index].to]];
    const passed = boxes.filter(({ x }) => x >= to.x && x <= from.x);
    const y = Math.max(...passed.map((box) => box.y + box.height)) + lane * (0.7 + loops++);
    const reach = clamp(0.4 * gap, 4, 22);
    const [tail, tip] = [from, to].map((box) => box.y + 0.5 * box.height + Math.min(14, 0.3 * box.height));
    const [right, left] = [from.x + from.width + reach, to.x - reach];
    return [
      { x: right - reach, y: tail },
      { x: right, y: tail },
      { x: right, y },
      { x: left, y },
      { x: left, y: tip },
      { x: to.x, y: tip },
    ];
  });
  return { boxes, lines };
}

export function layOutWorkflow(scene: WorkflowScene, layering: Layering, rect: Rect): Geometry {
  const count = layering.layers.length - 2;
  const width = Math.min(thicknessOf(count, rect.width), MAX_BOX_WIDTH);
  const isNarrow =
    width < MAX_BOX_WIDTH && scene.nodes.some(({ name }) => fitName(name, width) === undefined);
  const isDownwards = isNarrow && thicknessOf(count, rect.height) >= MIN_BOX_HEIGHT;
  if (!isDownwards) return { ...arrange(scene, layering, rect, false), isDownwards };
  const { boxes, lines } = arrange(scene, layering, transpose(rect), true);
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
