/** Finds room for a label of one or more lines beside a node, on the side that faces away from its links. */
import { least, range, sort } from 'd3';
import {
  clamp,
  contains,
  FONT_SIZE,
  padRect,
  type Point,
  type Size,
  type TextStyle,
} from '../../drawing/draw/surface.ts';
import type { LabelPlacer } from '../../drawing/draw/labels.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { layOutBadge, outerRadius } from './drawGlyphs.ts';
import { findStrips, measureStripPitch } from './drawStrips.ts';
import type { NetworkFrame } from './frame.ts';
import { sampleEdge } from './projection.ts';

const MIN_LINE_HEIGHT = 15;
const LINE_GAP = 2;
/** The gaps between a node and a label at its side, and a label straight above or below it. */
const SIDE_GAP = 5;
const VERTICAL_GAP = 3;
/** How far a disc reaches along each axis in a diagonal direction, as a share of its radius. */
const DIAGONAL_REACH = 0.72;

/** Messages travel up to this far from the middle of their link. */
const LANE_GAP = 10;
/** A taller label gives way to a shorter form rather than cover a link. */
const MAX_LINES_ON_LINKS = 2;
/** An agent with more links has no clear side. */
const MAX_AVOIDED_LINKS = 16;

/** Each part is −1, 0 or 1. A positive `dy` points down. */
interface Direction {
  dx: number;
  dy: number;
}

const DIRECTIONS: readonly Direction[] = [
  { dx: 1, dy: 0 },
  { dx: -1, dy: 0 },
  { dx: 0, dy: -1 },
  { dx: 0, dy: 1 },
  { dx: 1, dy: -1 },
  { dx: -1, dy: -1 },
  { dx: 1, dy: 1 },
  { dx: -1, dy: 1 },
];

/** The node that a label belongs to. */
interface LabelledNode {
  frame: NetworkFrame;
  agent: number;
  /** Whether every node has a caption beside it. Such labels keep further from the links. */
  isCaptioned: boolean;
}

/** Writes the first text beside a node, and any others under it in bold. Returns whether there was room. */
export function placeBeside(
  placer: LabelPlacer,
  node: LabelledNode,
  texts: readonly string[],
  style: TextStyle,
): boolean {
  const { frame, agent } = node;
  const lines = texts
    .map((text, line) => ({ text, font: { ...style, anchor: 'middle', bold: line > 0 } as const }))
    .filter(({ text }) => text !== '');
  const width = Math.max(...lines.map(({ text, font }) => textWidth(text, font)));
  const lineHeight = Math.max(MIN_LINE_HEIGHT, (style.size ?? FONT_SIZE) + LINE_GAP);
  const size = { width, height: lines.length * lineHeight };
  const lineY = (centre: Point, line: number): number =>
    centre.y + (line - (lines.length - 1) / 2) * lineHeight;
  const fitsAt = (centre: Point): boolean =>
    lines.every(({ text, font }, line) => placer.fits(text, centre.x, lineY(centre, line), font));

  const free = listDirections(node)
    .map((direction) => findLabelCentre(node, size, direction))
    .filter(fitsAt);
  const lanes = sampleLinks(node);
  const countCovered = ({ x, y }: Point): number => {
    const box = padRect({ x: x - width / 2, y: y - size.height / 2, ...size }, LANE_GAP);
    return lanes.filter((at) => contains(box, at)).length;
  };
  const isAtEdge = ({ y }: Point): boolean => Math.min(y, frame.projection.height - y) <= size.height / 2;
  const position = least(free, (centre) => countCovered(centre) + (isAtEdge(centre) ? 0.5 : 0));
  if (!position || (lines.length > MAX_LINES_ON_LINKS && countCovered(position) > 0)) return false;
  const background = isCentral(frame, agent) ? frame.palette.paper : undefined;
  for (const [line, { text, font }] of lines.entries())
    placer.write(text, position.x, lineY(position, line), font, background);
  return true;
}

/**
 * Writes a hub's name and caption in the picture's corner, if the caption is longer than a spoke and would cross many.
 * Returns whether it did.
 */
export function placeInCorner(
  placer: LabelPlacer,
  { frame, agent }: LabelledNode,
  caption: string,
  style: TextStyle,
): boolean {
  const bold = { ...style, bold: true };
  if (!isCentral(frame, agent) || textWidth(caption, bold) <= frame.projection.extent.width / 2) return false;
  const name = frame.data.agentName(agent);
  const lineY = (line: number): number => (line + 0.5) * MIN_LINE_HEIGHT + VERTICAL_GAP;
  const lines = [[name, ...splitInHalf(caption)], [`${name}: ${caption}`]].find((form) =>
    form.every((text, line) => placer.fits(text, 1, lineY(line), bold)),
  );
  for (const [line, text] of lines?.entries() ?? [])
    placer.write(text, 1, lineY(line), text === name ? style : bold);
  return lines !== undefined;
}

/** Two lines with about as many words each. */
export function splitInHalf(text: string): string[] {
  const words = text.split(' ');
  const half = Math.ceil(words.length / 2);
  return [words.slice(0, half).join(' '), words.slice(half).join(' ')];
}

/** Points along the links of an agent, on which its messages travel. */
function sampleLinks({ frame, agent }: LabelledNode): Point[] {
  const { data, projection } = frame;
  const { complete, offsets, targets, n } = data.graph;
  const others = complete ? range(n) : [...targets.subarray(offsets[agent], offsets[agent + 1])];
  if (others.length > MAX_AVOIDED_LINKS) return [];
  const isOutside = ({ x, y }: Point): boolean =>
    Math.hypot(x - projection.x[agent], y - projection.y[agent]) > outerRadius(frame, agent);
  return others.flatMap((other) => sampleEdge(projection, agent, other)).filter(isOutside);
}

/** Whether an agent is in the middle of the picture, where its links go in every direction. */
function isCentral({ projection: { x, y, centre, extent } }: NetworkFrame, agent: number): boolean {
  return Math.hypot(x[agent] - centre.x, y[agent] - centre.y) < Math.max(extent.width, extent.height) / 5;
}

/** The vector from the middle of the layout to an agent, in shares of the layout's width and height. */
function findOutwards({ projection: { x, y, centre, extent } }: NetworkFrame, agent: number): Point {
  return { x: (x[agent] - centre.x) / (extent.width || 1), y: (y[agent] - centre.y) / (extent.height || 1) };
}

/** The directions in which a label may stand, those that face most outwards first. */
function listDirections({ frame, agent, isCaptioned }: LabelledNode): Direction[] {
  const outwards = findOutwards(frame, agent);
  // A caption that faced inwards would lie across the links, and might be taken for a neighbour's.
  const mayFaceInwards = !isCaptioned || isCentral(frame, agent);
  const allowed = DIRECTIONS.filter(
    ({ dx, dy }) => mayFaceInwards || dx * outwards.x + dy * outwards.y > -0.1,
  );
  // Text is wide, so the sides count double, and more if a strip is above or below the node.
  const sideWeight = findStrips(frame) ? 6 : 2;
  const preference = ({ dx, dy }: Direction): number =>
    (sideWeight * dx * outwards.x + dy * outwards.y) / Math.hypot(dx, dy);
  // Rounding keeps the order of equal directions the same for every agent.
  return sort(allowed, (direction) => -Math.round(1000 * preference(direction)));
}

/** The centre of a label of some size that stands next to a node in one direction. */
function findLabelCentre(
  { frame, agent, isCaptioned }: LabelledNode,
  { width, height }: Size,
  { dx, dy }: Direction,
): Point {
  const { projection } = frame;
  const x = projection.x[agent];
  const y = projection.y[agent];
  const radius = outerRadius(frame, agent);
  if (dx === 0) {
    // Above or below a node at the side of the layout, a wide caption shifts outwards, away from the links.
    const side = clamp(2 * findOutwards(frame, agent).x, -1, 1);
    const shift = isCaptioned ? side * Math.max(0, width / 2 - radius / 2) : 0;
    const isPastStrip = findStrips(frame) && dy === (y > projection.centre.y + 1 ? 1 : -1);
    const strip = isPastStrip ? measureStripPitch(projection.radius) : 0;
    return {
      x: clamp(x + shift, width / 2 + 1, projection.width - width / 2 - 1),
      y: y + dy * (radius + strip + VERTICAL_GAP + height / 2),
    };
  }
  // A label that would stick out above or below slides in along the side of its node.
  const wantedY = y + dy * (DIAGONAL_REACH * radius + height / 2);
  const centreY = clamp(wantedY, height / 2, projection.height - height / 2);
  const reach = dy === 0 || centreY !== wantedY ? radius : DIAGONAL_REACH * radius;
  let distance = reach + SIDE_GAP + width / 2;
  if (dx > 0 && dy >= 0) {
    // A label at the right or lower right clears the whole node, and the badge that may stick out there.
    const badge = layOutBadge(frame, agent)?.box;
    const overhang = badge ? Math.max(0, badge.x + badge.width - x - radius) : 0;
    distance += overhang + radius - reach;
  }
  return { x: x + dx * distance, y: centreY };
}
