import { range } from 'd3';
import { drawLeaving } from '../../drawing/draw/glide.ts';
import { agentLook, ORANGE } from '../../drawing/draw/palette.ts';
import { circle, cross, symbol } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { GlyphPainter } from './drawGlyphs.ts';
import { drawNames } from './drawNames.ts';
import { drawStrips } from './drawStrips.ts';
import { type NetworkFrame, nodeRadius } from './frame.ts';
import { drawDiscs } from './tiles/drawDiscs.ts';
import { drawTiles } from './tiles/drawTiles.ts';

/** In a smaller circle a cross blurs into a grey dot, so the cross reaches beyond it. */
const MIN_ENCLOSING_RADIUS = 6;

/**
 * A running agent is a symbol in the style of its colour class, under any glyphs (marks that its modules add). A crashed
 * one is a crossed circle. A Byzantine one also gets a small triangle at its upper right, unless it is a triangle itself.
 */
function drawNode(surface: Surface, frame: NetworkFrame, agent: number, glyphs: GlyphPainter): void {
  const { palette, colours, projection } = frame;
  const x = projection.x[agent];
  const y = projection.y[agent];
  const radius = nodeRadius(frame, agent);
  const { fill, shape, appliesWhenCrashed } = colours.styles[colours.classes[agent]];
  if (frame.alive[agent]) {
    const look = agentLook(palette, fill);
    // A small grey agent is mostly outline, so it gets a lighter inside to stay fainter than the others.
    if (look.stroke && radius < MIN_ENCLOSING_RADIUS) look.fill = palette.grid;
    surface.path(look, (path) => symbol(path, shape, x, y, radius));
    if (frame.glyphs.length > 0) glyphs.draw(agent);
  } else {
    const look = appliesWhenCrashed
      ? { fill, stroke: palette.ink }
      : { fill: palette.paper, stroke: palette.soft };
    surface.path({ ...look, width: radius > 8 ? 1.5 : 1 }, (path) => {
      circle(path, x, y, radius);
      cross(path, x, y, 0.42 * radius);
    });
    if (radius < MIN_ENCLOSING_RADIUS && !appliesWhenCrashed)
      surface.path({ stroke: palette.soft, width: 0.3 * radius }, (path) => cross(path, x, y, radius));
  }
  if (frame.byzantine[agent] && shape !== 'triangle') {
    const badgeSize = clamp(0.48 * radius, 3.5, 11);
    surface.path({ fill: palette.series[ORANGE], stroke: palette.paper, width: 1.2 }, (path) =>
      symbol(path, 'triangle', x + 0.85 * radius, y - 0.75 * radius, badgeSize),
    );
  }
}

/** Nodes with their glyphs and names. Returns the areas that other labels must avoid. */
export function drawNodes(surface: Surface, frame: NetworkFrame): readonly Rect[] {
  const agents = range(frame.data.n).filter((agent) => frame.projection.onScreen[agent]);
  drawLeaving(surface, frame.palette, frame.leaving);
  if (frame.pixels) {
    const { loupe } = frame.projection;
    if (loupe) drawDiscs(surface, frame, agents, loupe);
    else drawTiles(surface, frame, agents);
    return [];
  }
  const glyphs = new GlyphPainter(surface, frame);
  for (const agent of agents) drawNode(surface, frame, agent, glyphs);
  return drawNames(surface, frame, agents, drawStrips(surface, frame, agents));
}
