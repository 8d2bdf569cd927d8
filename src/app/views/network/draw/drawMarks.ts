import { type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, circle, cross, drawComet } from '../../drawing/draw/shapes.ts';
import { clamp, type PathStyle, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { LabelPlacer } from '../../drawing/draw/labels.ts';
import { outerRadius } from './drawGlyphs.ts';
import { cutStyle, slowStyle, strokeEdges } from './drawEdges.ts';
import { markSegment, type NetworkFrame } from './frame.ts';
import { type MessageStyle, messageStyles } from './messageStyles.ts';
import { findGlyph, glyphColour } from './glyphs.ts';
import { edgeLength, pointOnEdge } from './projection.ts';
import { listPairs } from './traffic.ts';

/** With more messages in view, or smaller nodes, their names are left to the legend. */
const MAX_NAMED_MARKS = 40;
const MIN_NAMING_RADIUS = 17;

/** Muted arrows would disappear against the edges. */
const markColour = (palette: Palette, { colour }: MessageStyle): string =>
  colour === 'muted' ? palette.soft : resolveColour(palette, colour);

/** Names each type of message once, beside its oldest moving arrow, avoiding the `taken` areas. */
export function drawMessageNames(surface: Surface, frame: NetworkFrame, taken: readonly Rect[]): void {
  const { data, palette, projection, marks } = frame;
  if (marks.length > MAX_NAMED_MARKS || projection.radius < MIN_NAMING_RADIUS || taken.length === 0) return;
  const placer = new LabelPlacer(surface, { x: 0, y: 0, width: projection.width, height: projection.height });
  for (const area of taken) placer.reserve(area);
  const { sentAt, serial } = data.recording.messages;
  const moving = marks
    .filter(({ state }) => state === 'moving')
    .sort((a, b) => sentAt[a.row] - sentAt[b.row] || serial[a.row] - serial[b.row])
    .map((mark) => ({ row: mark.row, tip: markSegment(frame, mark)[1] }));
  for (const { x, y } of marks.flatMap((mark) => markSegment(frame, mark)))
    placer.reserve({ x: x - 9, y: y - 9, width: 18, height: 18 });
  const named = new Set<MessageStyle>();
  for (const { row, tip } of moving) {
    const style = messageStyles(data).of(row);
    if (named.has(style) || style.hollow) continue;
    const text = { fill: markColour(palette, style), halo: palette.paper };
    if (
      placer.place(style.label, tip.x + 16, tip.y, text) ||
      placer.place(style.label, tip.x - 16, tip.y, { ...text, anchor: 'end' })
    )
      named.add(style);
  }
}

/** In larger graphs, messages come in crowds. */
const MAX_AGENTS_WITH_ARROWS = 12;

export const isComet = ({ data }: NetworkFrame, { head, hollow }: MessageStyle): boolean =>
  data.n > MAX_AGENTS_WITH_ARROWS && head === 'solid' && !hollow;

export function drawMessages(surface: Surface, frame: NetworkFrame): void {
  drawLinkGlyph(surface, frame);
  const { palette, projection } = frame;
  const styles = messageStyles(frame.data);
  const headSize = clamp(2.2 + 0.42 * projection.radius, 3, 14);
  const width = clamp(0.8 + 0.06 * projection.radius, 1, 2);
  for (const mark of frame.marks) {
    const [tail, tip] = markSegment(frame, mark);
    if (mark.state === 'dropped') {
      surface.path({ stroke: palette.ink, width }, (path) =>
        cross(path, tip.x, tip.y, Math.min(5.5, 0.6 * headSize)),
      );
      continue;
    }
    const style = styles.of(mark.row);
    const colour = markColour(palette, style);
    const opacity = mark.state === 'arrived' ? 0.35 : undefined;
    if (isComet(frame, style)) {
      drawComet(surface, colour, tail, tip, clamp(1.2 + 0.15 * projection.radius, 1.8, 4), opacity);
      continue;
    }
    surface.path(
      {
        fill: style.hollow ? palette.paper : colour,
        stroke: colour,
        width,
        opacity,
      },
      (path) =>
        arrow(
          path,
          tail.x,
          tail.y,
          tip.x,
          tip.y,
          style.colour === 'muted' ? 0.75 * headSize : headSize,
          style.head,
        ),
    );
  }
}

/** Rings around isolated, slowed and selected agents, and the selected edge or message. */
export function drawHighlights(surface: Surface, frame: NetworkFrame): void {
  const { palette, projection, data } = frame;
  const ring = (agent: number, gap: number, style: PathStyle): void =>
    surface.path(style, (path) =>
      circle(path, projection.x[agent], projection.y[agent], outerRadius(frame, agent) + gap),
    );
  for (const { agent, factor } of frame.links.agents)
    ring(agent, 7.5, { ...(factor === 0 ? cutStyle : slowStyle)(palette), width: 2 });
  const style = { stroke: palette.ink, width: 2 };
  for (const target of frame.highlights) {
    if (target.kind === 'agent') ring(target.agent, 4, style);
    else if (target.kind === 'edge')
      strokeEdges(surface, frame, [[target.from, target.to]], { ...style, width: 4, opacity: 0.4 });
    else {
      const mark = frame.marks.find(({ row }) => data.recording.messages.serial[row] === target.serial);
      const tip = mark && markSegment(frame, mark)[1];
      if (tip) surface.path(style, (path) => circle(path, tip.x, tip.y, 11));
    }
  }
}

/** These links change with the agents' state, and lie under the messages that they carry. */
function drawLinkGlyph(surface: Surface, frame: NetworkFrame): void {
  const { palette, alive, projection } = frame;
  const glyph = findGlyph(frame.glyphs, 'links');
  if (!glyph?.pairs) return;
  const links = listPairs(glyph.pairs).filter(([a, b]) => alive[a] && alive[b]);
  const stroke = glyphColour(glyph, palette, palette.soft);
  const width = clamp(0.3 * projection.radius, 1.5, 4);
  strokeEdges(surface, frame, links, { stroke, width: glyph.isDirected ? width / 2 : width });
  if (!glyph.isDirected) return;
  for (const [from, to] of links) {
    const end = 1 - outerRadius(frame, to) / edgeLength(projection, from, to);
    const [tail, tip] = [end - 0.01, end].map((share) => pointOnEdge(projection, from, to, share));
    surface.path({ fill: stroke }, (path) => arrow(path, tail.x, tail.y, tip.x, tip.y, 3.2 * width));
  }
}
