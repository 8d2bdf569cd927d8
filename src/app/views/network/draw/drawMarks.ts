/** Draws the messages in flight, their names, and the highlights around selected things. A mark is one message on screen. */
import { range, sort } from 'd3';
import { BLUE, PURPLE, ORANGE } from '../../drawing/draw/palette.ts';
import { arrow, circle, cross, drawComet, roundedRect } from '../../drawing/draw/shapes.ts';
import {
  clamp,
  contains,
  padRect,
  type PathStyle,
  type Point,
  type Surface,
} from '../../drawing/draw/surface.ts';
import { type LabelPlacer, textBox } from '../../drawing/draw/labels.ts';
import { discSeat, drawSpotlight, type Seat } from '../../drawing/draw/spotlight.ts';
import { outerRadius } from './drawGlyphs.ts';
import { cutStyle, drawTileLoss, placeLosses, slowStyle, strokeEdges, thinIfDense } from './drawEdges.ts';
import { blockedTest, forEachLink, markSegment, type NetworkFrame, usesRaster } from './frame.ts';
import { textColourOn } from '../../drawing/draw/encoding.ts';
import type { MessageMark } from './messageMarks.ts';
import { type MessageStyle, messageStyles, networkColour, UNTYPED } from './messageStyles.ts';
import { findGlyph, glyphColour } from './glyphs.ts';
import { edgeLength, pointOnEdge, sampleEdge } from './projection.ts';
import { drawTileLabels, isLiar, traceTile } from './tiles/drawTiles.ts';
import { listPairs } from './traffic.ts';

/** With more messages and crosses in view, the names would cover them. */
const MAX_NAMED_MARKS = 40;
const MIN_NAMING_RADIUS = 11;
const MAX_NAMING_AGENTS = 32;
const LABEL_OFFSET = 17;
const LABEL_GAP = 2;
const MAX_AVOIDED_LINKS = 150;
/** A name that is nearer to a cross would be read as the cross's. */
const CROSS_CLEARANCE = 16;
/** Where a message's name may stand, in order of preference: the x and y direction, and the text's anchor. */
const LABEL_PLACES = [
  [1, 0, 'start'],
  [-1, 0, 'end'],
  [0, -1, 'middle'],
  [0, 1, 'middle'],
  [0, -1, 'start'],
  [0, -1, 'end'],
  [0, 1, 'start'],
  [0, 1, 'end'],
] as const;

/** Whether the types of message are named in the picture. Otherwise their heads and the legend tell them apart. */
export const namesMessages = ({ data, projection, pixels }: NetworkFrame): boolean =>
  !pixels && projection.radius >= MIN_NAMING_RADIUS && data.n <= MAX_NAMING_AGENTS;

/** Whether a message is drawn as a dot with a fading tail. Otherwise it is an arrow, whose head shows its type. */
export const isComet = (frame: NetworkFrame, { networkHead, hollow }: MessageStyle): boolean =>
  frame.pixels !== undefined || namesMessages(frame) || (networkHead === 'solid' && !hollow);

/** The letter that tells which of its conflicting values a Byzantine agent has sent, if the message kind has `versions`. */
function versionOf({ data, byzantine }: NetworkFrame, row: number): string | undefined {
  const { from, wrong } = data.recording.messages;
  // `versions` is [genuine, forged], and `wrong` is 0 or 1.
  return byzantine[from[row]] ? data.messageKind(row).versions?.[wrong[row]] : undefined;
}

/** Keeps names off the thick links of a glyph, on which they could not be read. */
function reserveLinks(placer: LabelPlacer, { glyphs, projection }: NetworkFrame): void {
  for (const [a, b] of glyphs.flatMap(({ pairs }) => (pairs ? listPairs(pairs) : [])))
    for (const at of sampleEdge(projection, a, b)) placer.reserve(padRect({ ...at, width: 0, height: 0 }, 5));
}

/** Points along the thin links, or along the first of them in a dense graph. */
function sampleLinks(frame: NetworkFrame): Point[] {
  const links = frame.traffic.map(({ from, to }) => [from, to]);
  forEachLink(frame, (a, b) => links.push([a, b]));
  return links.slice(0, MAX_AVOIDED_LINKS).flatMap(([a, b]) => sampleEdge(frame.projection, a, b));
}

/**
 * Names each type of message once, beside the oldest one that has room, and a drop that the legend does not explain.
 * A name that cannot avoid the links hides them behind it.
 */
export function drawMessageNames(placer: LabelPlacer, frame: NetworkFrame): void {
  const { data, palette, marks } = frame;
  if (!namesMessages(frame)) return;
  const { sentAt, serial } = data.recording.messages;
  const crosses = placeLosses(frame);
  for (const { x, y } of crosses) placer.reserveDisc(x, y, CROSS_CLEARANCE);
  for (const [tail, { x, y }] of marks.map((mark) => markSegment(frame, mark))) {
    placer.reserve({ x: x - 7, y: y - 7, width: 14, height: 14 });
    placer.reserveDisc((tail.x + x) / 2, (tail.y + y) / 2, 4);
  }
  reserveLinks(placer, frame);
  const isCrowded = marks.length + crosses.length > MAX_NAMED_MARKS;
  const candidates = marks
    .filter(({ state }) => (state === 'dropped' ? crosses.length === 0 : state === 'moving' && !isCrowded))
    .filter(({ row }) => !versionOf(frame, row))
    .sort((a, b) => sentAt[a.row] - sentAt[b.row] || serial[a.row] - serial[b.row]);
  const links = candidates.length > 0 ? sampleLinks(frame) : [];
  const named = new Set<string>();
  for (const mark of candidates) {
    const style = messageStyles(data).of(mark.row);
    const isDropped = mark.state === 'dropped';
    const label = frame.labels?.[`message.${data.messageKind(mark.row).id}`] ?? style.label;
    const name = isDropped ? 'dropped' : label;
    if (named.has(name)) continue;
    const fill = isDropped
      ? palette.series[ORANGE]
      : networkColour(style.keepsColour ? style : UNTYPED, palette);
    const text = { fill, halo: palette.paper };
    const [, { x, y }] = markSegment(frame, mark);
    const free = LABEL_PLACES.flatMap(([dx, dy, anchor]) => {
      const place = { x: x + dx * LABEL_OFFSET, y: y + dy * LABEL_OFFSET, style: { ...text, anchor } };
      const box = padRect(textBox(name, place.x, place.y, place.style), LABEL_GAP);
      return placer.findRoom(box) ? { ...place, isOnLink: links.some((at) => contains(box, at)) } : [];
    });
    const place = free.find(({ isOnLink }) => !isOnLink) ?? free.at(0);
    if (!place) continue;
    placer.write(name, place.x, place.y, place.style, place.isOnLink ? palette.paper : undefined);
    named.add(name);
  }
}

function drawVersion(
  surface: Surface,
  frame: NetworkFrame,
  { x, y }: Point,
  letter: string,
  fill: string,
): void {
  const { palette, projection } = frame;
  const size = clamp(0.6 * projection.radius, 15, 22);
  surface.path({ fill, stroke: palette.paper }, (path) =>
    roundedRect(path, { x: x - size / 2, y: y - size / 2, width: size, height: size }, 4),
  );
  const font = { size: Math.round(0.65 * size), bold: true, anchor: 'middle' } as const;
  surface.text(letter, x, y, { ...font, fill: textColourOn(fill, palette) });
}

function drawMessage(surface: Surface, frame: NetworkFrame, mark: MessageMark): void {
  const { data, palette, projection } = frame;
  const headSize = clamp(2.2 + 0.42 * projection.radius, 3, 14);
  const width = clamp(0.8 + 0.06 * projection.radius, 1, 2);
  const [tail, tip] = markSegment(frame, mark);
  if (mark.state === 'dropped') {
    const size = Math.min(4.5, 0.6 * headSize);
    surface.path({ stroke: palette.series[ORANGE], width }, (path) => cross(path, tip.x, tip.y, size));
    return;
  }

  const style = messageStyles(data).of(mark.row);
  const version = versionOf(frame, mark.row);
  const colour = networkColour(version ? UNTYPED : style, palette);
  const hollowFill = style.hollow ? palette.paper : undefined;
  const opacity = mark.state === 'arrived' ? 0.35 : undefined;
  if (!version && !isComet(frame, style)) {
    surface.path({ fill: hollowFill ?? colour, stroke: colour, width, opacity }, (path) =>
      arrow(path, tail.x, tail.y, tip.x, tip.y, headSize, style.networkHead),
    );
    return;
  }

  const radius = clamp(1.2 + 0.15 * projection.radius, 1.8, 6);
  const isTriangle = !version && style.networkHead === 'burst';
  drawComet(surface, colour, tail, tip, radius, { opacity, core: hollowFill, isWrong: isTriangle });
  if (version && mark.state === 'moving') {
    const isWrong = data.recording.messages.wrong[mark.row];
    drawVersion(surface, frame, tip, version, palette.series[isWrong ? PURPLE : BLUE]);
  }
}

/** Between tiles every message is a small comet, whatever its type. */
function drawTileMessage(surface: Surface, frame: NetworkFrame, mark: MessageMark): void {
  const { data, palette, projection } = frame;
  const radius = clamp(1 + 0.085 * projection.radius, 2, 5);
  const { from, to } = data.recording.messages;
  if (mark.state === 'dropped') return drawTileLoss(surface, frame, from[mark.row], to[mark.row]);
  const style = messageStyles(data).of(mark.row);
  drawComet(surface, networkColour(style, palette), ...markSegment(frame, mark), radius, {
    opacity: mark.state === 'arrived' ? 0.35 : 1,
    isWrong: style.networkHead === 'burst',
  });
}

export function drawMessages(surface: Surface, frame: NetworkFrame): void {
  if (frame.pixels) {
    for (const mark of frame.marks) drawTileMessage(surface, frame, mark);
    return;
  }
  drawLinkGlyph(surface, frame);
  const { from, to } = frame.data.recording.messages;
  const { n } = frame.data;
  // A link with recent losses has its cross already. `from * n + to` is a link's key.
  const lossy = new Set(frame.losses.map((link) => link.from * n + link.to));
  const marks = frame.marks.filter(
    ({ row, state }) => state !== 'dropped' || !lossy.has(from[row] * n + to[row]),
  );
  // Messages that carry a version letter are drawn last.
  for (const mark of sort(marks, ({ row }) => versionOf(frame, row) !== undefined))
    drawMessage(surface, frame, mark);
}

function findSeat(frame: NetworkFrame, agent: number): Seat {
  const { x, y } = frame.projection;
  const seat = discSeat([agent], { x: x[agent], y: y[agent], radius: outerRadius(frame, agent) });
  if (!frame.pixels || frame.projection.loupe) return seat;
  return {
    ...seat,
    isSquare: !isLiar(frame, agent),
    trace: (path, gap) => traceTile(path, frame, agent, gap),
  };
}

/** Tiles hold all that is known of their agents, so whatever lies between them fades too. A crowd does not fade. */
export function drawSenders(surface: Surface, frame: NetworkFrame): void {
  const { palette, projection, data, spotlight, pixels } = frame;
  if (!spotlight) return;
  const isCrowd = usesRaster(projection);
  const agents = isCrowd ? spotlight.links.flatMap(({ from, to }) => [from, to]) : range(data.n);
  const seats = agents.map((agent) => findSeat(frame, agent));
  drawSpotlight(surface, palette, spotlight, seats, { veil: pixels && projection });
  if (pixels && !isCrowd)
    drawTileLabels(
      surface,
      frame,
      agents.filter((agent) => projection.onScreen[agent]),
    );
}

/** Rings around isolated, slowed and selected agents, and the selected edge or message. */
export function drawHighlights(surface: Surface, frame: NetworkFrame): void {
  const { palette, data, spotlight } = frame;
  const ring = (agent: number, gap: number, style: PathStyle): void =>
    surface.path(style, (path) => findSeat(frame, agent).trace(path, gap));
  // The factor multiplies the latency of the agent's links, and 0 means that they are cut.
  for (const { agent, factor } of frame.links.agents)
    ring(agent, 7.5, { ...(factor === 0 ? cutStyle : slowStyle)(palette), width: 2 });
  const style = { stroke: palette.ink, width: 2 };
  for (const target of frame.highlights) {
    if (target.kind === 'agent') ring(target.agent, 4, style);
    else if (target.kind === 'edge')
      strokeEdges(surface, frame, [[target.from, target.to]], { ...style, width: 4, opacity: 0.4 });
    else {
      if (spotlight && spotlight.agent >= 0) ring(spotlight.agent, 4, style);
      const mark = frame.marks.find(({ row }) => data.recording.messages.serial[row] === target.serial);
      const tip = mark && markSegment(frame, mark)[1];
      if (tip) surface.path(style, (path) => circle(path, tip.x, tip.y, 11));
    }
  }
}

/** The links that a module reports, such as who informed whom. They change often, so they are drawn with the messages. */
function drawLinkGlyph(surface: Surface, frame: NetworkFrame): void {
  const { palette, alive, projection } = frame;
  const glyph = findGlyph(frame.glyphs, 'links');
  if (!glyph?.pairs) return;
  const isBlocked = blockedTest(frame.links, frame.data.n);
  const links = listPairs(glyph.pairs).filter(([a, b]) => alive[a] && alive[b] && !isBlocked(a, b));
  const stroke = glyphColour(glyph, palette, palette.soft);
  // A ring's nodes are small, but its middle has room for thick lines.
  const width = clamp(0.24 * projection.radius, projection.curved ? 3 : 2, 4);
  if (!glyph.isDirected)
    return strokeEdges(surface, frame, links, { stroke, ...thinIfDense(frame, links, width) });
  const shaft = clamp(0.12 * projection.radius, 0.75, 4);
  strokeEdges(surface, frame, links, { stroke, ...thinIfDense(frame, links, shaft) });
  const head = Math.min(18, 6.4 * shaft);
  for (const [from, to] of links) {
    // The share of the link at which it meets the node's rim. A very short arrow there adds just the head.
    const end = 1 - outerRadius(frame, to) / edgeLength(projection, from, to);
    const [tail, tip] = [end - 0.01, end].map((share) => pointOnEdge(projection, from, to, share));
    surface.path({ fill: stroke }, (path) => arrow(path, tail.x, tail.y, tip.x, tip.y, head));
  }
}
