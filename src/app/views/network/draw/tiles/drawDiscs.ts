/** Draws the agents of a run with a `pixels` glyph as discs that fill up with their match, above a loupe. */
import { PIXEL_COUNT } from '../../../../../engine/contract/pixels.ts';
import { mix, OCHRE, ORANGE } from '../../../drawing/draw/palette.ts';
import { drawPixels } from '../../../drawing/draw/pixels.ts';
import { circle, cross, discBelow, roundedRect, segment, symbol } from '../../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import { type NetworkFrame, nodeRadius } from '../frame.ts';
import { glyphReading } from '../glyphs.ts';
import { isStraggler, mixColours, type TileColours } from './drawTiles.ts';
import { findTypicalAgent, matchOf, stateOf } from './loupe.ts';
import { CAPTION_HEIGHT, hasLoupeCaption } from './loupePlace.ts';

/** In radii of a disc. A triangle looks smaller than a circle of the same radius. */
const LIAR_SIZE = 1.45;
/** Between a disc and the ring that marks a straggler, or the agent in the loupe. */
const RING_GAP = { straggler: 1.5, typical: 3 };
/** The share of the loupe's side that its picture takes. */
const PICTURE_SHARE = 0.8;

function drawDisc(surface: Surface, frame: NetworkFrame, agent: number, mixed: TileColours): void {
  const { palette, projection, colours } = frame;
  const [x, y] = [projection.x[agent], projection.y[agent]];
  const radius = nodeRadius(frame, agent);
  if (!frame.alive[agent])
    return surface.path({ stroke: palette.soft, width: 1.2 }, (path) => cross(path, x, y, 0.7 * radius));
  if (frame.byzantine[agent])
    return surface.path({ fill: palette.series[ORANGE], stroke: palette.paper }, (path) =>
      symbol(path, 'triangle', x, y, LIAR_SIZE * radius),
    );
  const ink = mixed.inks[colours.classes[agent]];
  // A deceived agent's disc is almost empty, so a tint tells it from one that merely knows little.
  const fill = ink === palette.series[ORANGE] ? mix(mixed.ground, ink, 0.3) : mixed.ground;
  surface.path({ fill, stroke: ink }, (path) => circle(path, x, y, radius));
  surface.path({ fill: ink }, (path) => discBelow(path, x, y, radius, clamp(matchOf(frame, agent), 0, 1)));
  if (isStraggler(frame, agent))
    surface.path({ stroke: palette.series[OCHRE], width: 1.8 }, (path) =>
      circle(path, x, y, radius + RING_GAP.straggler),
    );
}

function drawLoupe(surface: Surface, frame: NetworkFrame, box: Rect, mixed: TileColours): void {
  const { palette, projection, colours } = frame;
  const agent = findTypicalAgent(frame);
  if (agent === undefined) return;
  const centre = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const [x, y] = [projection.x[agent], projection.y[agent]];
  const ring = nodeRadius(frame, agent) + RING_GAP.typical;
  // The leader starts at the ring, and the loupe then covers its other end.
  const start = ring / Math.hypot(centre.x - x, centre.y - y);
  surface.path({ stroke: palette.ink, dash: [2, 3] }, (path) =>
    segment(path, x + start * (centre.x - x), y + start * (centre.y - y), centre.x, centre.y),
  );
  surface.path({ stroke: palette.ink, width: 1.5 }, (path) => circle(path, x, y, ring));
  surface.path({ fill: mixed.ground, stroke: palette.muted }, (path) =>
    roundedRect(path, box, box.width / 8),
  );
  const weights = glyphReading(frame.pixels, agent)?.subarray(0, PIXEL_COUNT) ?? [];
  drawPixels(surface, weights, centre, PICTURE_SHARE * box.width, mixed.inks[colours.classes[agent]]);
  if (!hasLoupeCaption(projection)) return;
  const font = { size: 13 };
  const whole = ['Typical guess', stateOf(frame, agent)].filter(Boolean).join(': ');
  const caption = textWidth(whole, font) <= projection.width ? whole : 'Typical guess';
  const below = box.y + box.height + 0.6 * CAPTION_HEIGHT;
  surface.text(caption, centre.x, below, { ...font, fill: palette.soft, anchor: 'middle' });
}

export function drawDiscs(
  surface: Surface,
  frame: NetworkFrame,
  agents: readonly number[],
  loupe: Rect,
): void {
  const mixed = mixColours(frame);
  // Liars come last, because they are larger than their places on a ring.
  const ordered = agents.toSorted((a, b) => frame.byzantine[a] - frame.byzantine[b]);
  for (const agent of ordered) drawDisc(surface, frame, agent, mixed);
  drawLoupe(surface, frame, loupe, mixed);
}
