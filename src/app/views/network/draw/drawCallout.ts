import { roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth, wrapText } from '../../drawing/draw/text.ts';
import { outerRadius } from './drawGlyphs.ts';
import type { NetworkFrame } from './frame.ts';

const FONT = { size: 13, bold: true };
const MAX_TEXT_WIDTH = 220;
const MAX_LINES = 4;
const LINE_HEIGHT = 17;
const PADDING = 8;
/** The triangle that points from the bubble to its agent. */
const POINTER_LENGTH = 9;
const POINTER_HALF_WIDTH = 7;

/** A speech bubble at an agent, above it if there is room. */
export function drawCallout(surface: Surface, frame: NetworkFrame): void {
  const { projection, palette, callout } = frame;
  if (!callout || !projection.onScreen[callout.agent]) return;
  const [x, y] = [projection.x[callout.agent], projection.y[callout.agent]];
  const room = Math.min(MAX_TEXT_WIDTH, projection.width - 2 * PADDING);
  const lines = wrapText(callout.text, room, FONT).slice(0, MAX_LINES);
  if (lines.length === 0) return;
  const width = Math.max(...lines.map((line) => textWidth(line, FONT))) + 2 * PADDING;
  const height = lines.length * LINE_HEIGHT + PADDING;
  const gap = outerRadius(frame, callout.agent) + 2;
  const fitsAbove = y - gap - POINTER_LENGTH - height >= 0;
  const direction = fitsAbove ? -1 : 1;
  const nearEdge = y + direction * (gap + POINTER_LENGTH);
  const left = clamp(x - width / 2, 0, projection.width - width);
  const box = { x: left, y: fitsAbove ? nearEdge - height : nearEdge, width, height };
  const pointerX = clamp(x, left + 2 * PADDING, left + width - 2 * PADDING);
  surface.path({ fill: palette.ink }, (path) => roundedRect(path, box, 6));
  surface.path({ fill: palette.ink }, (path) => {
    path.moveTo(x, y + direction * gap);
    path.lineTo(pointerX - POINTER_HALF_WIDTH, nearEdge + direction);
    path.lineTo(pointerX + POINTER_HALF_WIDTH, nearEdge + direction);
    path.closePath();
  });
  lines.forEach((line, i) =>
    surface.text(line, left + PADDING, box.y + PADDING / 2 + (i + 0.5) * LINE_HEIGHT, {
      ...FONT,
      fill: palette.paper,
    }),
  );
}
