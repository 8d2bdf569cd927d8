/**
 * Draws the lines under the agents of the network picture: the links of the topology, recent traffic, repair links
 * that a protocol has added, cut and slowed links, and crosses for lost messages. A glyph is a mark that a module
 * adds to the picture, and the `projection` gives each agent's place on the screen.
 */
import { extent, max, range, sum } from 'd3';
import { GREEN, mix, OCHRE, ORANGE, type Palette } from '../../drawing/draw/palette.ts';
import { arrow, circle, cross } from '../../drawing/draw/shapes.ts';
import { clamp, type PathStyle, type Point, type Surface } from '../../drawing/draw/surface.ts';
import { drawSides } from './drawSides.ts';
import { blockedTest, forEachLink, laneOffset, type NetworkFrame, nodeRadius } from './frame.ts';
import { favoursNodes, findGlyph } from './glyphs.ts';
import { isSampled } from './messageMarks.ts';
import { edgeLength, pointOnEdge, traceEdge } from './projection.ts';
import { listPairs } from './traffic.ts';

/** Canvas takes more than linear time over one path with many crossings, so edges are stroked in batches. */
const EDGES_PER_PATH = 16;
/** A shortcut is a long-range link across a ring, as in a small world. With more, none is singled out. */
const MAX_SHORTCUTS = 250;
/** More shortcuts or repair links than this fade, so that the agents stay in front. */
const MAX_STRONG_LINKS = 20;
const MAX_ADDED_LINKS = 2000;
const MAX_MESH_LINKS = 1200;
/** The share of the nodes' bounding box that a module's own links may cover at full strength. */
const MAX_LINK_COVER = 0.15;
/** Larger nodes stand out from any number of links. */
const MAX_BURIED_RADIUS = 6;
const MIN_CROSS_GAP = 10;
/** An island reaches this many node radii beyond its links. */
const ISLAND_REACH = 1.7;
const ISLAND_TINT = 0.18;

/** Traffic is scaled to at least this weight, so that a single message does not look heavy. */
const MIN_HEAVIEST = 4;

/** The agents at its two ends. */
type Edge = [number, number];

const undirected = ({ from, to }: { from: number; to: number }): Edge => [
  Math.min(from, to),
  Math.max(from, to),
];
const fadeIfMany = ({ length }: readonly Edge[]): number => Math.min(1, Math.sqrt(MAX_STRONG_LINKS / length));

export const cutStyle = (palette: Palette) => ({ stroke: palette.series[ORANGE], dash: [2, 4], width: 1.3 });
export const slowStyle = (palette: Palette) => ({ stroke: palette.series[OCHRE], dash: [7, 3], width: 1.6 });
export const repairStyle = (palette: Palette) => ({ stroke: palette.series[GREEN], width: 2.5 });
/** Shortcuts are grey where a module highlights the links that it has used. */
export const shortcutStyle = ({ palette, glyphs }: NetworkFrame) => ({
  stroke: findGlyph(glyphs, 'links') ? palette.muted : palette.ink,
  width: 1.2,
});
/** For traffic that was inferred, or that need not follow a link of the topology. */
export const INDIRECT_DASH = [4, 3];

export function strokeEdges(
  surface: Surface,
  frame: NetworkFrame,
  edges: readonly Edge[],
  style: PathStyle,
): void {
  for (let first = 0; first < edges.length; first += EDGES_PER_PATH) {
    surface.path(style, (path) => {
      for (const [a, b] of edges.slice(first, first + EDGES_PER_PATH))
        traceEdge(path, frame.projection, a, b);
    });
  }
}

/** The length of some edges in pixels. When zoomed in, most of a long one is out of sight. */
const totalLength = ({ projection }: NetworkFrame, edges: readonly Edge[]): number =>
  sum(edges, ([a, b]) => Math.min(projection.width / 2, edgeLength(projection, a, b)));

/** Links that would bury the nodes at this width become thinner and paler. */
export function thinIfDense(frame: NetworkFrame, links: readonly Edge[], width: number): PathStyle {
  const { x, y, radius } = frame.projection;
  if (radius > MAX_BURIED_RADIUS) return { width };
  const span = (places: Iterable<number>): number => {
    const [low = 0, high = 0] = extent(places);
    return high - low + 2 * radius;
  };
  const area = span(x) * span(y);
  const strength = (MAX_LINK_COVER * area) / (width * totalLength(frame, links));
  if (strength >= 1) return { width };
  return { width: Math.max(0.75, strength * width), opacity: Math.max(0.3, strength) };
}

/** Edges fade as their total length approaches the area of the picture, so that dense graphs stay light. */
function edgeOpacity(frame: NetworkFrame, edges: readonly Edge[]): number {
  const { width, height } = frame.projection;
  return clamp(0.17 * Math.sqrt((width * height) / totalLength(frame, edges)), 0.1, 0.85);
}

type Traffic = NetworkFrame['traffic'];

/** The pairs that have exchanged messages recently, or a trace's weighted edges, which have a `unit`. */
function drawTraffic(surface: Surface, frame: NetworkFrame): void {
  const { palette, data, alive } = frame;
  const isBlocked = blockedTest(frame.links, data.n);
  const running = frame.traffic.filter(({ from, to }) => from !== to && alive[from] && alive[to]);
  const open = running.filter(({ from, to }) => !isBlocked(from, to));
  const blocked = running.filter(({ from, to }) => isBlocked(from, to)).map(undirected);
  strokeEdges(surface, frame, blocked, cutStyle(palette));
  const isFromTrace = Boolean(open[0]?.unit);
  // A module's own directed links, such as who informed whom, would be lost among the recent traffic.
  if (findGlyph(frame.glyphs, 'links')?.isDirected && !isFromTrace) return;
  const heaviest = Math.max(MIN_HEAVIEST, max(open, ({ weight }) => weight) ?? 0);
  const opacity = edgeOpacity(
    frame,
    open.map(({ from, to }) => [from, to]),
  );
  // Between nodes with glyphs, plain lines leave the attention to the nodes and the moving messages.
  const isPlain = favoursNodes(frame.glyphs, data);
  const offset = isPlain && !isFromTrace ? 0 : laneOffset(frame);
  const hasLanePerDirection = offset !== 0;
  if (!hasLanePerDirection)
    drawTrafficLines(surface, frame, open, { heaviest, opacity: isPlain ? 0.5 * opacity : opacity });
  else drawTrafficArrows(surface, frame, open, { heaviest, opacity, offset, isFromTrace });
}

/** A line per pair, which is more opaque the closer its weight is to `heaviest`. */
function drawTrafficLines(
  surface: Surface,
  frame: NetworkFrame,
  traffic: Traffic,
  { heaviest, opacity }: { heaviest: number; opacity: number },
): void {
  for (const { from, to, weight, inferred } of traffic) {
    const share = weight / heaviest;
    strokeEdges(surface, frame, [[from, to]], {
      stroke: frame.palette.muted,
      opacity: opacity * (0.5 + 0.5 * share),
      dash: frame.data.graph.complete && !inferred ? undefined : INDIRECT_DASH,
    });
  }
}

/** An arrow per direction, `offset` pixels to one side of the link. Its width shows its weight. */
function drawTrafficArrows(
  surface: Surface,
  frame: NetworkFrame,
  traffic: Traffic,
  look: { heaviest: number; opacity: number; offset: number; isFromTrace: boolean },
): void {
  const { palette, projection } = frame;
  const { heaviest, opacity, offset, isFromTrace } = look;
  // A trace's weights are the subject of the picture; recent traffic is background.
  const emphasis = isFromTrace ? 2 : 1;
  const colour = mix(palette.paper, palette.muted, Math.min(1, 0.85 * opacity * emphasis));
  const size = Math.min(offset, 4.8);
  for (const { from, to, weight, inferred } of traffic) {
    // The arrow stops short of the node. Places on an edge are shares of its length.
    const gap = (nodeRadius(frame, to) + 4) / edgeLength(projection, from, to);
    const tail = pointOnEdge(projection, from, to, 0, offset);
    const tip = pointOnEdge(projection, from, to, 1 - gap, offset);
    const width = 0.8 + 0.4 * size * (weight / heaviest) * emphasis;
    const dash = inferred ? INDIRECT_DASH : undefined;
    surface.path({ fill: colour, stroke: colour, dash, width }, (path) =>
      arrow(path, tail.x, tail.y, tip.x, tip.y, 3 + size),
    );
  }
}

/** On a ring of mostly short links, the few that span more than a tenth of it. */
export function listShortcuts(frame: NetworkFrame): Edge[] {
  const { n, targets } = frame.data.graph;
  // Only a ring has curved links.
  if (!frame.projection.curved) return [];
  const shortcuts: Edge[] = [];
  forEachLink(frame, (a, b) => {
    const distanceAlongRing = Math.min(b - a, n - b + a);
    if (distanceAlongRing > Math.max(4, n / 10)) shortcuts.push([a, b]);
  });
  // `targets` lists each link twice, so this allows a quarter of the links.
  return shortcuts.length <= Math.min(MAX_SHORTCUTS, targets.length / 8) ? shortcuts : [];
}

/** The repair links. `addedLinks` is a flat list with two agents per link. */
export function drawAddedLinks(surface: Surface, frame: NetworkFrame): void {
  const links = listPairs(frame.addedLinks.subarray(0, 2 * MAX_ADDED_LINKS));
  // Between islands, the repairs are the subject of the picture.
  const opacity = frame.hasIslands ? 1 : Math.min(fadeIfMany(links), 1.6 * edgeOpacity(frame, links));
  strokeEdges(surface, frame, links, {
    ...repairStyle(frame.palette),
    ...(frame.pixels && { width: 1.3 }),
    opacity,
  });
}

/** The middle of each link that has lost messages in either direction. Links that meet there share a place. */
export function placeLosses({ losses, projection }: NetworkFrame): Point[] {
  const places: Point[] = [];
  for (const { from, to } of losses) {
    const at = pointOnEdge(projection, from, to, 0.5);
    if (places.every(({ x, y }) => Math.hypot(x - at.x, y - at.y) >= MIN_CROSS_GAP)) places.push(at);
  }
  return places;
}

/** One cross stays on a link that has lost messages. It is small if they are only fragments of an update. */
function drawLosses(surface: Surface, frame: NetworkFrame): void {
  // The frame's own glyphs leave out the pies where the nodes are too small for them.
  const areFragments = findGlyph(frame.data.glyphs, 'pie')?.isCounted;
  const size = areFragments ? 2.5 : clamp(0.22 * frame.projection.radius, 3, 6);
  const style = { stroke: frame.palette.series[ORANGE], width: size / 2 };
  for (const { x, y } of placeLosses(frame)) surface.path(style, (path) => cross(path, x, y, size));
}

/** Between tiles, the cross of a lost message is small and in the middle of its link. */
export function drawTileLoss(
  surface: Surface,
  { projection, palette }: NetworkFrame,
  from: number,
  to: number,
): void {
  const { x, y } = pointOnEdge(projection, from, to, 0.5);
  const size = clamp(0.14 * projection.radius, 2, 7);
  surface.path({ stroke: palette.series[ORANGE], width: size / 2 }, (path) => cross(path, x, y, size));
}

/** Links that were cut (a latency factor of 0) or slowed one by one. */
export function drawChangedLinks(surface: Surface, frame: NetworkFrame): void {
  for (const { from, to, factor } of frame.links.links) {
    const style = (factor === 0 ? cutStyle : slowStyle)(frame.palette);
    strokeEdges(surface, frame, [undirected({ from, to })], style);
  }
}

/** Tints the ground under the running agents and their `links`, so that each component is one shape. */
function drawIslands(surface: Surface, frame: NetworkFrame, links: readonly Edge[]): void {
  const { palette, colours, alive, projection } = frame;
  const reach = ISLAND_REACH * projection.radius;
  for (const [index, { fill }] of colours.styles.entries()) {
    const isMember = (agent: number): boolean => alive[agent] === 1 && colours.classes[agent] === index;
    const isInside = (link: Edge): boolean => link.every(isMember);
    const tint = mix(palette.paper, fill, ISLAND_TINT);
    surface.path({ fill: tint }, (path) => {
      for (const agent of range(frame.data.n).filter(isMember))
        circle(path, projection.x[agent], projection.y[agent], reach);
    });
    strokeEdges(surface, frame, links.filter(isInside), { stroke: tint, width: 2 * reach });
    strokeEdges(surface, frame, links.filter(isInside), { stroke: fill, width: 1.5 });
  }
}

function drawTopology(surface: Surface, frame: NetworkFrame): void {
  const { palette, alive, links } = frame;
  const isBlocked = blockedTest(links, frame.data.n);
  const open: Edge[] = [];
  const toCrashed: Edge[] = [];
  const blocked: Edge[] = [];
  const shortcuts: Edge[] = [];
  const { n } = frame.data;
  const shortcutKeys = new Set(listShortcuts(frame).map(([a, b]) => a * n + b));
  forEachLink(frame, (a, b) => {
    if (isBlocked(a, b)) blocked.push([a, b]);
    else if (!alive[a] || !alive[b]) toCrashed.push([a, b]);
    else if (shortcutKeys.has(a * n + b)) shortcuts.push([a, b]);
    else open.push([a, b]);
  });
  const opacity = edgeOpacity(frame, [...open, ...blocked]);
  const crashedOpacity = 0.3 * edgeOpacity(frame, [...open, ...toCrashed, ...blocked]);
  if (frame.hasIslands) drawIslands(surface, frame, open);
  else {
    if (!frame.pixels)
      strokeEdges(surface, frame, toCrashed, { stroke: palette.muted, opacity: crashedOpacity });
    strokeEdges(surface, frame, open, { stroke: palette.muted, opacity });
  }
  if (frame.pixels) {
    const fromLiars = open.filter((link) => link.some((agent) => frame.byzantine[agent]));
    strokeEdges(surface, frame, fromLiars, { stroke: palette.series[ORANGE], width: 1.4, opacity });
  }
  strokeEdges(surface, frame, shortcuts, { ...shortcutStyle(frame), opacity: 0.7 * fadeIfMany(shortcuts) });
  strokeEdges(surface, frame, blocked, { ...cutStyle(palette), opacity });
}

/** One link of a mesh in this many is drawn. */
export const meshSampling = ({ data: { n } }: NetworkFrame): number =>
  Math.ceil((n * (n - 1)) / 2 / MAX_MESH_LINKS);

/** The links between all running agents. Between tiles, they have the colour of the messages that crowd them. */
function drawMesh(surface: Surface, frame: NetworkFrame): void {
  const { n } = frame.data;
  const isBlocked = blockedTest(frame.links, n);
  const sampling = meshSampling(frame);
  const running = range(n).filter((agent) => frame.alive[agent]);
  const links = running.flatMap((a) =>
    running
      .filter((b) => a < b && isSampled(a * n + b, sampling) && !isBlocked(a, b))
      .map((b): Edge => [a, b]),
  );
  const { live, muted } = frame.palette;
  const opacity = edgeOpacity(frame, links);
  const isBetweenTiles = frame.pixels && !frame.projection.loupe;
  const style = isBetweenTiles ? { stroke: live, opacity: 0.4 * opacity } : { stroke: muted, opacity };
  strokeEdges(surface, frame, links, style);
}

/** Everything under the nodes. It changes rarely, so the screen caches it. */
export function drawEdges(surface: Surface, frame: NetworkFrame): void {
  drawSides(surface, frame);
  drawTopology(surface, frame);
  if (frame.isMesh) drawMesh(surface, frame);
  else drawTraffic(surface, frame);
  drawAddedLinks(surface, frame);
  drawChangedLinks(surface, frame);
  if (frame.pixels) for (const { from, to } of frame.losses) drawTileLoss(surface, frame, from, to);
  else drawLosses(surface, frame);
}
