/**
 * Draws the marks of a grid scene. A mark with an `action` is an arrow within its cell, in the direction of that move.
 * Any other mark highlights its cell with a tint and an outline. `weight` is a mark's strength, from 0 to 1.
 */
import type { GridMark, GridScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { hueColours, mix, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, FONT_SIZE, type Rect, type Surface } from '../../drawing/draw/surface.ts';

/** The share of its own colour in a highlight and in a pale arrow. The rest is the paper's. */
const HIGHLIGHT_TINT = 0.38;
const ARROW_TINT = 0.7;
/** Arrows begin this share of a cell from its centre, so that those of different actions stay apart. */
const CENTRE_GAP = 0.06;
/** The dimensions of an arrow of weight 1, as shares of a cell. */
const PLAIN_ARROW = { length: 0.41, head: 0.16, width: 0.045 };
const PALE_ARROW = { length: 0.44, head: 0.26, width: 0.15 };
const MIN_TEXT_CELL = 30;
/** A shorter arrow, in pixels, would be a speck. */
const MIN_ARROW_LENGTH = 3;

const tint = (palette: Palette, { style }: GridMark, share = 1): string =>
  mix(palette.paper, resolveColour(palette, hueColours[style.colour]), share);

/** The fill of a cell with these marks. */
export const highlight = (palette: Palette, fill: string, marks: readonly GridMark[]): string =>
  marks
    .filter(({ action }) => action === undefined)
    .reduce((below, mark) => mix(below, tint(palette, mark, HIGHLIGHT_TINT), mark.weight ?? 1), fill);

function drawOutline(surface: Surface, palette: Palette, mark: GridMark, box: Rect): LegendItem {
  const look = { stroke: tint(palette, mark), width: clamp(box.width / 24, 1, 3), opacity: mark.weight };
  surface.path(look, (path) => roundedRect(path, box, box.width / 14));
  return { label: mark.style.label, mark: 'box', colour: tint(palette, mark, HIGHLIGHT_TINT) };
}

/** The arrow points away from the centre of the cell. Its area is in proportion to its weight. */
function drawAction(
  surface: Surface,
  palette: Palette,
  mark: GridMark,
  box: Rect,
  move: readonly number[],
): LegendItem {
  const { style, weight = 1 } = mark;
  const colour = tint(palette, mark, style.pale ? ARROW_TINT : 1);
  const scale = box.width * Math.sqrt(weight);
  const [dx, dy] = move.map(Math.sign);
  const locate = (distance: number): [number, number] => [
    box.x + box.width / 2 + (CENTRE_GAP * box.width + distance) * dx,
    box.y + box.width / 2 + (CENTRE_GAP * box.width + distance) * dy,
  ];
  const { length, head, width } = style.pale ? PALE_ARROW : PLAIN_ARROW;
  // The shaft reaches a little into the head, so that no gap shows.
  const shaftLength = length - 0.9 * head;
  if (length * scale >= MIN_ARROW_LENGTH) {
    surface.path({ stroke: colour, width: Math.max(1, width * scale) }, (path) =>
      segment(path, ...locate(0), ...locate(shaftLength * scale)),
    );
    surface.path({ fill: colour }, (path) =>
      arrow(path, ...locate(0), ...locate(length * scale), head * scale),
    );
  }
  return { label: style.label, mark: 'arrow', colour };
}

export function drawMarks(
  surface: Surface,
  palette: Palette,
  { marks = [], moves, places }: GridScene,
  boxes: readonly Rect[],
): LegendItem[] {
  const legend = new Map<string, LegendItem>();
  for (const mark of marks) {
    const box = boxes[mark.cell];
    const move = mark.action === undefined ? undefined : moves?.[mark.action];
    const item = move
      ? drawAction(surface, palette, mark, box, move)
      : drawOutline(surface, palette, mark, box);
    if (item.label && !legend.has(item.label)) legend.set(item.label, item);
    // A mark's text stands in the top right corner, unless an agent would cover it.
    if (mark.text && !places.includes(mark.cell) && box.width >= MIN_TEXT_CELL)
      surface.text(mark.text, box.x + 0.95 * box.width, box.y + 0.2 * box.height, {
        fill: palette.ink,
        size: clamp(0.16 * box.width, FONT_SIZE, 14),
        bold: true,
        anchor: 'end',
      });
  }
  return [...legend.values()];
}
