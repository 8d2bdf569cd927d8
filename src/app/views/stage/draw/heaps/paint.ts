import { mix, type Palette } from '../../../drawing/draw/palette.ts';
import { roundedRect, segment } from '../../../drawing/draw/shapes.ts';
import type { Rect, Surface } from '../../../drawing/draw/surface.ts';
import { drawTile, toneColour } from '../paint.ts';
import type { HeapCard } from './layout.ts';

const TILE_TEXT = { right: '✓', wrong: '×', waiting: '' };
const POINTER = 8;

/** The heaps of one row, which count over `tasks` tasks. */
export function paintHeaps(
  surface: Surface,
  palette: Palette,
  cards: readonly HeapCard[],
  strip: Rect,
  tasks: number,
): void {
  if (cards.length === 0) return;
  const [left, middle] = [cards[0].box.x - 10, strip.y + strip.height / 2];
  for (const [line, text] of ['In the last', tasks === 1 ? 'task' : `${tasks} tasks`].entries())
    surface.text(text, left, middle + (line - 0.5) * 15, { fill: palette.ink, size: 13, anchor: 'end' });
  for (const { heap, box, texts, tiles, pitch } of cards) {
    const colour = toneColour(palette, heap.tone);
    const fill = mix(palette.paper, colour, heap.tone === 'ink' ? 0.06 : 0.12);
    const { site } = heap;
    surface.path({ fill }, (path) => roundedRect(path, box, 8));
    if (site && site.y < box.y - POINTER && site.x > box.x && site.x < box.x + box.width)
      surface.path({ stroke: mix(palette.paper, colour, 0.25), width: POINTER }, (path) =>
        segment(path, site.x, site.y, site.x, box.y),
      );
    for (const { text, x, y, size } of texts) surface.text(text, x, y, { fill: colour, size, bold: true });
    for (const { state, ...at } of tiles)
      drawTile(surface, palette, { state, text: TILE_TEXT[state] }, at, pitch * 0.88);
  }
}
