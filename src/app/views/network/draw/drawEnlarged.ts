/**
 * An inset in the top left corner of the network view, for runs with too many nodes to caption each one. It shows
 * one agent's pie glyph enlarged, with its caption and a dashed line to its node.
 */
import type { LabelPlacer } from '../../drawing/draw/labels.ts';
import { circle, segment, slice } from '../../drawing/draw/shapes.ts';
import { clamp, overlaps, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { wrapText } from '../../drawing/draw/text.ts';
import type { NetworkFrame } from './frame.ts';
import { findGlyph, glyphReading, partColours } from './glyphs.ts';

const LINE_HEIGHT = 15;
const TEXT_WIDTH = 76;
const GAP = 8;

interface Inset {
  agent: number;
  /** The colour of each slice. Every counted unit has a slice of its own. */
  sliceColours: string[];
  captionLines: string[];
  radius: number;
  /** Both the x and the y of the pie's centre. */
  centre: number;
  textLeft: number;
  area: Rect;
}

/** The inset is left out if it would cover a node or a label. */
export function drawEnlarged(surface: Surface, placer: LabelPlacer, frame: NetworkFrame): void {
  const inset = layOutInset(frame);
  if (!inset || placer.taken.some((other) => overlaps(inset.area, other))) return;
  const { palette } = frame;
  const { sliceColours, centre, radius } = inset;
  drawLineToNode(surface, frame, inset);
  const total = sliceColours.length;
  for (const [index, fill] of sliceColours.entries())
    surface.path({ fill, stroke: palette.paper, width: 2 }, (path) =>
      slice(path, centre, centre, radius, index / total, (index + 1) / total),
    );
  placer.reserveDisc(centre, centre, radius);
  const style = { fill: palette.ink, halo: palette.paper, bold: true };
  for (const [line, text] of inset.captionLines.entries())
    placer.write(text, inset.textLeft, GAP + (line + 0.6) * LINE_HEIGHT, style);
}

/** Shows the first agent in view that has a caption. Undefined unless the run has pies that count whole units. */
function layOutInset({ data, palette, projection }: NetworkFrame): Inset | undefined {
  const pie = findGlyph(data.glyphs, 'pie');
  if (!pie?.isCounted) return undefined;
  const captions = findGlyph(data.glyphs, 'caption')?.texts ?? [];
  const agent = captions.findIndex((text, index) => text && projection.onScreen[index]);
  const counts = agent < 0 ? undefined : glyphReading(pie, agent);
  if (!counts) return undefined;
  const radius = clamp(projection.height / 10, 14, 34);
  const centre = radius + GAP;
  const textLeft = centre + radius + GAP;
  return {
    agent,
    sliceColours: partColours(pie, palette).flatMap((colour, part) =>
      Array<string>(counts[part]).fill(colour),
    ),
    captionLines: wrapText(captions[agent], TEXT_WIDTH, { bold: true }),
    radius,
    centre,
    textLeft,
    area: { x: 0, y: 0, width: textLeft + TEXT_WIDTH, height: centre + radius },
  };
}

/** Rings the agent's node, and joins the ring to the inset. */
function drawLineToNode(surface: Surface, { palette, projection }: NetworkFrame, inset: Inset): void {
  const { agent, centre, radius, area, captionLines } = inset;
  const x = projection.x[agent];
  const y = projection.y[agent];
  const ringRadius = projection.radius + 3;
  // The line starts at the pie's centre or, if it would then cross the caption, at the caption's right end.
  const slope = (y - centre) / (x - centre);
  const yAtCaption = centre + slope * (radius + GAP);
  const crossesCaption = x > area.width && yAtCaption < captionLines.length * LINE_HEIGHT + 2 * GAP;
  const startX = crossesCaption ? area.width + GAP / 2 : centre;
  const shareUpToRing = 1 - ringRadius / Math.hypot(x - startX, y - centre);
  surface.path({ stroke: palette.ink, dash: [2, 3] }, (path) =>
    segment(
      path,
      startX,
      centre,
      startX + shareUpToRing * (x - startX),
      centre + shareUpToRing * (y - centre),
    ),
  );
  surface.path({ stroke: palette.ink, width: 1.5 }, (path) => circle(path, x, y, ringRadius));
}
