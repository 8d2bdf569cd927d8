/** The input of the network view's drawing functions, and the geometry that drawing and picking share. */
import type { GlyphValues } from '../../../../engine/contract/explanation.ts';
import type { LinkState } from '../../../../engine/contract/recording.ts';
import type { Failure } from '../../../session/failures.ts';
import type { RunData } from '../../../session/runData.ts';
import type { Place } from '../../drawing/draw/glide.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import { clamp, type Point } from '../../drawing/draw/surface.ts';
import type { Spotlight } from '../../drawing/store/spotlight.ts';
import type { NodeColours } from '../../drawing/draw/encoding.ts';
import type { MessageMark } from './messageMarks.ts';
import { edgeLength, type Projection, pointOnEdge, scaleRadius } from './projection.ts';
import type { Selection } from '../../drawing/draw/selection.ts';
import type { WeightedEdge } from './traffic.ts';

/** With more agents in view, pixels are written directly instead of through canvas paths. */
const MAX_VECTOR_AGENTS = 1200;
const MAX_VECTOR_EDGES = 8000;
const MAX_RASTER_EDGES = 60_000;
/** With more traffic edges, direction is left to the moving messages. */
const MAX_DIRECTED_EDGES = 60;

/** A remark about one agent, drawn as a speech bubble. */
export interface Callout {
  agent: number;
  text: string;
}

/** Everything needed to draw the network at one moment. */
export interface NetworkFrame {
  data: RunData;
  time: number;
  palette: Palette;
  projection: Projection;
  colours: NodeColours;
  /** The glyphs that the nodes have room for. */
  glyphs: readonly GlyphValues[];
  /** A run beside this one has counts in its nodes. */
  isBesideCounts?: boolean;
  /** The glyph that makes each agent a tile with a picture, if there is one. */
  pixels?: GlyphValues;
  /** All links of a complete graph are drawn, in place of `traffic`: it is compared, or its tiles use most of them. */
  isMesh?: boolean;
  /** Factors on the node radius. */
  sizes?: Float32Array;
  /** Agents of the previous run that are shrinking away. */
  leaving?: readonly Place[];
  alive: Uint8Array;
  byzantine: Uint8Array;
  /** The faults of the network: cut or slowed `links`, isolated or slowed `agents`, and a partition's `groups`. */
  links: LinkState;
  /** False while the layout of a large graph is being computed. */
  showsLinks: boolean;
  /** Agents have crashed, and each component of the survivors is laid out by itself. */
  hasIslands?: boolean;
  traffic: readonly WeightedEdge[];
  /** The links that have lost messages recently, weighted by how many. */
  losses: readonly WeightedEdge[];
  /** Links that mitigations have added, as pairs of agents. */
  addedLinks: Int32Array;
  /** The messages to draw. */
  marks: readonly MessageMark[];
  /** The selection and whatever is under the pointer. */
  highlights: readonly Selection[];
  spotlight?: Spotlight | null;
  callout?: Callout;
  /** Other names for types of message, by "message." and the id. */
  labels?: Readonly<Record<string, string>>;
  /** The failed task whose causes are highlighted. */
  failure?: Failure;
}

export const usesRaster = ({ onScreenCount }: Projection): boolean => onScreenCount > MAX_VECTOR_AGENTS;

export const nodeRadius = ({ projection, sizes }: NetworkFrame, agent: number): number =>
  scaleRadius(projection.radius, sizes?.[agent]);

/** The distance of each direction's lane from the centre line, or 0 if edges are drawn undirected. */
export function laneOffset({ data, traffic, projection, pixels }: NetworkFrame): number {
  const hasRoomForLanes = !pixels && traffic.length <= MAX_DIRECTED_EDGES && projection.radius >= 8;
  return data.graph.complete && hasRoomForLanes ? Math.min(9, 0.36 * projection.radius) : 0;
}

/** One link in this many is drawn. */
export function linkSampling({ data, projection }: NetworkFrame): number {
  // An estimate: all links, each of which `targets` lists twice, times the share of the agents that are in view.
  const inView = (data.graph.targets.length / 2) * (projection.onScreenCount / data.n);
  return Math.ceil(inView / (usesRaster(projection) ? MAX_RASTER_EDGES : MAX_VECTOR_EDGES)) || 1;
}

/** Visits the topology's links that are drawn. In large graphs those are the links with an end in view. */
export function forEachLink(frame: NetworkFrame, visit: (a: number, b: number) => void): void {
  const { n, offsets, targets, complete } = frame.data.graph;
  if (complete || !frame.showsLinks) return;
  const { onScreen } = frame.projection;
  const sampling = linkSampling(frame);
  const isSmall = targets.length <= MAX_VECTOR_EDGES;
  let count = 0;
  for (let a = 0; a < n; a++) {
    for (let edge = offsets[a]; edge < offsets[a + 1]; edge++) {
      const b = targets[edge];
      // The adjacency lists hold each link twice, once from each end.
      if (a >= b) continue;
      if (!isSmall && !onScreen[a] && !onScreen[b]) continue;
      if (count % sampling === 0) visit(a, b);
      count++;
    }
  }
}

/** Returns a test for whether a link is cut, crosses a partition or ends at an isolated agent. */
export function blockedTest(
  { links, agents, groups }: LinkState,
  n: number,
): (a: number, b: number) => boolean {
  if (links.length === 0 && agents.length === 0 && !groups) return () => false;
  // A latency factor of 0 means that nothing gets through. The key of a link is `from * n + to`.
  const cut = new Set(links.filter(({ factor }) => factor === 0).map(({ from, to }) => from * n + to));
  const isolated = new Set(agents.filter(({ factor }) => factor === 0).map(({ agent }) => agent));
  return (a, b) => groups?.[a] !== groups?.[b] || cut.has(a * n + b) || isolated.has(a) || isolated.has(b);
}

/** Where an arrow's tail starts, how far it travels and how long the arrow is, as shares of the link. */
export function arrowCourse(
  frame: NetworkFrame,
  from: number,
  to: number,
): Record<'start' | 'travel' | 'body', number> {
  const { projection } = frame;
  const length = edgeLength(projection, from, to);
  if (frame.pixels) {
    // The links between tiles are short, so a message slides out from under one and into the next.
    const { x, y, radius } = projection;
    const rim = Math.min(0.4, radius / Math.max(Math.abs(x[to] - x[from]), Math.abs(y[to] - y[from])));
    const body = clamp(0.6 * radius, 8, 26) / length;
    return { start: rim - 0.8 * body, travel: 1 - 2 * rim, body };
  }
  const start = Math.min(0.35, (nodeRadius(frame, from) + 1) / length);
  const end = 1 - Math.min(0.35, (nodeRadius(frame, to) + 2) / length);
  const body = Math.min(0.45 * (end - start), clamp(2.4 * projection.radius, 8, 30) / length);
  return { start, travel: end - start - body, body };
}

/** The tail and tip of a message's arrow, which travels between the rims of its two nodes. */
export function markSegment(frame: NetworkFrame, { row, progress }: MessageMark): [Point, Point] {
  const { projection } = frame;
  const from = frame.data.recording.messages.from[row];
  const to = frame.data.recording.messages.to[row];
  const { start, travel, body } = arrowCourse(frame, from, to);
  const tail = start + progress * travel;
  const offset = laneOffset(frame);
  return [
    pointOnEdge(projection, from, to, tail, offset),
    pointOnEdge(projection, from, to, tail + body, offset),
  ];
}
