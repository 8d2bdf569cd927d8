import { drawSwatch, type LegendItem, swatchWidth } from '../../drawing/draw/legend.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import { textWidth, truncate } from '../../drawing/draw/text.ts';
import type { Block } from './block.ts';
import { layOutParagraph, type MarkSpan, widerSpace } from './paragraph.ts';

const FONT = { size: 13 };
const SWATCH_GAP = 5;
const ENTRY_GAP = 12;

function toEntry(item: LegendItem, { ink }: Palette, width: number): MarkSpan {
  const indent = swatchWidth(item) + SWATCH_GAP;
  const label = truncate(item.label, width - indent - ENTRY_GAP, FONT);
  return {
    ...FONT,
    width: indent + textWidth(label, FONT),
    draw(surface, { x, y }) {
      drawSwatch(surface, item, x, y);
      surface.text(label, x + indent, y, { ...FONT, fill: ink });
    },
  };
}

/** Sets the entries like words in a paragraph, and a note after them. */
export function layOutLegend(
  items: readonly LegendItem[],
  palette: Palette,
  width: number,
  note = '',
): Block {
  const entries = items.flatMap((item) => [toEntry(item, palette, width), ...widerSpace(ENTRY_GAP)]);
  return layOutParagraph([...entries, { ...FONT, text: note, fill: palette.soft }], width);
}
