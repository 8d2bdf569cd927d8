/** One agent's pie, enlarged in a corner, where the nodes are too many for captions. */
import { sum } from 'd3';
import type { LabelPlacer } from '../../drawing/draw/labels.ts';
import { circle, segment, slice } from '../../drawing/draw/shapes.ts';
import { clamp, overlaps, type Surface } from '../../drawing/draw/surface.ts';
import { wrapText } from '../../drawing/draw/text.ts';
import type { NetworkFrame } from './frame.ts';
import { findGlyph, glyphReading, partColours } from './glyphs.ts';

const LINE_HEIGHT = 15;
const TEXT_WIDTH = 76;
const GAP = 8;

export function drawEnlarged(surface: Surface, placer: LabelPlacer, frame: NetworkFrame): void {
  const { data, palette, projection } = frame;
  const pie = findGlyph(data.glyphs, 'pie');
  const texts = findGlyph(data.glyphs, 'caption')?.texts ?? [];
  const agent = pie?.isCounted ? texts.findIndex((text, one) => text && projection.onScreen[one]) : -1;
  const counts = agent < 0 ? undefined : glyphReading(pie, agent);
  if (!pie || !counts) return;
  const radius = clamp(projection.height / 10, 14, 34);
  const centre = radius + GAP;
  const textLeft = centre + radius + GAP;
  const area = { x: 0, y: 0, width: textLeft + TEXT_WIDTH, height: centre + radius };
  if (placer.taken.some((other) => overlaps(area, other))) return;
  const lines = wrapText(texts[agent], TEXT_WIDTH, { bold: true });
  const [x, y] = [projection.x[agent], projection.y[agent]];
  const ring = projection.radius + 3;
  // A leader that would cross the caption starts at its far end.
  const slope = (y - centre) / (x - centre);
  const crossesCaption =
    x > area.width && centre + slope * (radius + GAP) < lines.length * LINE_HEIGHT + 2 * GAP;
  const start = crossesCaption ? area.width + GAP / 2 : centre;
  const share = 1 - ring / Math.hypot(x - start, y - centre);
  surface.path({ stroke: palette.ink, dash: [2, 3] }, (path) =>
    segment(path, start, centre, start + share * (x - start), centre + share * (y - centre)),
  );
  surface.path({ stroke: palette.ink, width: 1.5 }, (path) => circle(path, x, y, ring));
  const total = sum(counts);
  const pieces = partColours(pie, palette).flatMap((colour, part) =>
    Array<string>(counts[part]).fill(colour),
  );
  for (const [index, fill] of pieces.entries())
    surface.path({ fill, stroke: palette.paper, width: 2 }, (path) =>
      slice(path, centre, centre, radius, index / total, (index + 1) / total),
    );
  placer.reserveDisc(centre, centre, radius);
  for (const [line, text] of lines.entries())
    placer.write(text, textLeft, GAP + (line + 0.6) * LINE_HEIGHT, {
      fill: palette.ink,
      halo: palette.paper,
      bold: true,
    });
}
