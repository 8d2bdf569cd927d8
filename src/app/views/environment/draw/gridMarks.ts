/** The highlighted cells of a grid scene, and the arrows within its cells. */
import type { GridMark, GridScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { hueColours, mix, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { arrow, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Rect, type Surface } from '../../drawing/draw/surface.ts';

/** The share of its own colour in a highlight and in a pale arrow. The rest is the paper's. */
const HIGHLIGHT_TINT = 0.38;
const ARROW_TINT = 0.7;
const MIN_TEXT_CELL = 30;
/** A shorter arrow, in pixels, would be a speck. */
const MIN_ARROW_LENGTH = 2;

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

/** The arrow runs from the centre of the cell, and reaches the edge at full weight. */
function drawAction(
  surface: Surface,
  palette: Palette,
  mark: GridMark,
  box: Rect,
  move: readonly number[],
): LegendItem {
  const { style, weight = 1 } = mark;
  const size = box.width;
  const colour = tint(palette, mark, style.pale ? ARROW_TINT : 1);
  const length = 0.47 * size * weight;
  const head = Math.min(length, (style.pale ? 0.26 : 0.17) * size);
  const [x, y] = [box.x + size / 2, box.y + size / 2];
  const [dx, dy] = move.map(Math.sign);
  const shaft = length - 0.9 * head;
  if (length >= MIN_ARROW_LENGTH) {
    const width = style.pale ? size / 7 : clamp(size / 24, 1, 3);
    surface.path({ stroke: colour, width }, (path) => segment(path, x, y, x + shaft * dx, y + shaft * dy));
    surface.path({ fill: colour }, (path) => arrow(path, x, y, x + length * dx, y + length * dy, head));
  }
  return { label: style.label, mark: 'arrow', colour };
}

export function drawMarks(
  surface: Surface,
  palette: Palette,
  { marks = [], moves }: GridScene,
  boxes: readonly Rect[],
): LegendItem[] {
  const legend = new Map<string, LegendItem>();
  for (const mark of marks) {
    const box = boxes[mark.cell];
    const move = moves?.[mark.action ?? -1];
    const item = move
      ? drawAction(surface, palette, mark, box, move)
      : drawOutline(surface, palette, mark, box);
    if (item.label && !legend.has(item.label)) legend.set(item.label, item);
    if (mark.text && box.width >= MIN_TEXT_CELL)
      surface.text(mark.text, box.x + 0.92 * box.width, box.y + 0.2 * box.height, {
        fill: palette.ink,
        size: clamp(0.2 * box.width, 10, 16),
        bold: true,
        anchor: 'end',
      });
  }
  return [...legend.values()];
}
