import { cross, range } from 'd3';
import { roundedRect } from '../../drawing/draw/shapes.ts';
import {
  clamp,
  contains,
  overlaps,
  type Point,
  type Rect,
  type Surface,
} from '../../drawing/draw/surface.ts';
import { textWidth, wrapText } from '../../drawing/draw/text.ts';
import { outerRadius } from './drawGlyphs.ts';
import type { Callout, NetworkFrame } from './frame.ts';

const FONT = { size: 13, bold: true };
const MAX_LINES = 4;
const LINE_HEIGHT = 17;
const PADDING = 8;
/** The widths of the text, and the lengths of the triangle that points to the agent, each in order of preference. */
const TEXT_WIDTHS = [220, 140, 90];
const POINTER_LENGTHS = [9, 24, 40, 60, 90];
const POINTER_HALF_WIDTH = 5;
/** The pointer is tested for obstacles at points this far apart. */
const POINTER_STEP = 3;
/** In radians from the direction that faces away from the other agents: straight out first, then to either side. */
const TURNS = range(24).map((i) => ((i % 2 === 0 ? 1 : -1) * Math.ceil(i / 2) * Math.PI) / 12);

interface Bubble {
  lines: string[];
  box: Rect;
  /** The pointer runs from `tip`, at the agent, to `base`, inside the box. */
  tip: Point;
  base: Point;
  angle: number;
}

/** The nearest place for the bubble at which neither it nor its pointer covers anything that is `taken`. */
function placeCallout(
  frame: NetworkFrame,
  { agent, text }: Callout,
  taken: readonly Rect[],
): Bubble | undefined {
  const { projection } = frame;
  const node = { x: projection.x[agent], y: projection.y[agent] };
  const outwards = Math.atan2(node.y - projection.centre.y, node.x - projection.centre.x);
  const gap = outerRadius(frame, agent) + 2;
  const obstacles = taken.filter((area) => !contains(area, node));
  const forms = TEXT_WIDTHS.map((room) => wrapText(text, room, FONT)).filter(
    ({ length }, i) => length > 0 && (i === 0 || length <= MAX_LINES),
  );
  for (const [length, lines] of cross(POINTER_LENGTHS, forms)) {
    const width = Math.max(...lines.map((line) => textWidth(line, FONT))) + 2 * PADDING;
    const height = lines.length * LINE_HEIGHT + PADDING;
    for (const angle of TURNS.map((turn) => outwards + turn)) {
      const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
      const along = (distance: number): Point => ({
        x: node.x + (gap + distance) * dx,
        y: node.y + (gap + distance) * dy,
      });
      // The pointer meets the side or the corner of the box that faces the agent.
      const edge = along(length);
      const reach = Math.max(Math.abs(dx), Math.abs(dy));
      const box = {
        x: clamp(edge.x + ((dx / reach - 1) * width) / 2, 0, projection.width - width),
        y: clamp(edge.y + ((dy / reach - 1) * height) / 2, 0, projection.height - height),
        width,
        height,
      };
      const [tip, base] = [along(0), along(length + PADDING)];
      const pointer = range(0, length, POINTER_STEP).map(along);
      const isFree =
        !taken.some((area) => overlaps(area, box)) &&
        !obstacles.some((area) => pointer.some((point) => contains(area, point)));
      if (isFree && contains(box, base) && !contains(box, tip)) return { lines, box, tip, base, angle };
    }
  }
  return undefined;
}

/** A speech bubble at an agent. A picture without room for it leaves it out, since the run's status says the same. */
export function drawCallout(surface: Surface, frame: NetworkFrame, taken: readonly Rect[]): void {
  const { projection, palette, callout } = frame;
  const bubble = callout && projection.onScreen[callout.agent] && placeCallout(frame, callout, taken);
  if (!bubble) return;
  const { lines, box, tip, base, angle } = bubble;
  const across = { x: POINTER_HALF_WIDTH * Math.sin(angle), y: -POINTER_HALF_WIDTH * Math.cos(angle) };
  surface.path({ fill: palette.ink }, (path) => roundedRect(path, box, 6));
  surface.path({ fill: palette.ink }, (path) => {
    path.moveTo(tip.x, tip.y);
    path.lineTo(base.x + across.x, base.y + across.y);
    path.lineTo(base.x - across.x, base.y - across.y);
    path.closePath();
  });
  lines.forEach((line, i) =>
    surface.text(line, box.x + PADDING, box.y + PADDING / 2 + (i + 0.5) * LINE_HEIGHT, {
      ...FONT,
      fill: palette.paper,
    }),
  );
}
