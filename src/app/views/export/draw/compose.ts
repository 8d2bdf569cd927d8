import { drawSwatch, type LegendItem, swatchWidth } from '../../drawing/draw/legend.ts';
import type { Point, Size, Surface } from '../../drawing/draw/surface.ts';
import { textWidth, truncate, wrapText } from '../../drawing/draw/text.ts';
import type { ExportableFigure } from './figure.ts';
import { drawHeader, NAME_HEIGHT } from './header.ts';

const MARGIN = 24;
const LINE_HEIGHT = 20;
const TITLE_FONT = { size: 16, bold: true };
const LEGEND_FONT = { size: 13 };

export interface Composition {
  size: Size;
  draw(surface: Surface): void;
}

interface LegendEntry extends Point {
  item: LegendItem;
  label: string;
  /** The distance from the left of the swatch to the label. */
  indent: number;
}

/** Sets the entries like words in a paragraph, starting one line below `top`. */
function layOutLegend(items: readonly LegendItem[], width: number, top: number): LegendEntry[] {
  const entries: LegendEntry[] = [];
  let x = MARGIN;
  let y = top;
  for (const item of items) {
    const indent = swatchWidth(item) + 5;
    const label = truncate(item.label, width - indent, LEGEND_FONT);
    const entryWidth = indent + textWidth(label, LEGEND_FONT);
    const startsLine = entries.length === 0 || x + entryWidth > MARGIN + width;
    if (startsLine) {
      x = MARGIN;
      y += LINE_HEIGHT;
    }
    entries.push({ item, label, indent, x, y });
    x += entryWidth + 16;
  }
  return entries;
}

/** Lays out a figure that stands alone: title, picture, legend and caption on an opaque background. */
export function composeFigure(figure: ExportableFigure): Composition {
  const { palette, runHeader } = figure;
  const width = Math.max(figure.size.width, 360);
  const title = wrapText(figure.title, width, TITLE_FONT);
  const caption = wrapText(figure.caption, width);
  const top = MARGIN + title.length * LINE_HEIGHT;
  const picture = {
    x: MARGIN + (width - figure.size.width) / 2,
    y: top + (runHeader ? NAME_HEIGHT : 0) + 8,
    width: figure.size.width,
    height: figure.size.height,
  };
  const legendTop = picture.y + picture.height - 4;
  const legend = layOutLegend(figure.legend, width, legendTop);
  const captionTop = (legend.at(-1)?.y ?? legendTop) + LINE_HEIGHT + 6;
  const size = {
    width: Math.ceil(width + 2 * MARGIN),
    height: Math.ceil(captionTop + (caption.length - 1) * LINE_HEIGHT + MARGIN),
  };
  const draw = (surface: Surface): void => {
    surface.path({ fill: palette.paper }, (path) => path.rect(0, 0, size.width, size.height));
    title.forEach((line, i) =>
      surface.text(line, MARGIN, MARGIN + 6 + i * LINE_HEIGHT, { ...TITLE_FONT, fill: palette.ink }),
    );
    if (runHeader) drawHeader(surface, palette, runHeader, { x: MARGIN, y: top }, width);
    surface.clip(picture, () => figure.draw(surface), { x: 0, y: 0 });
    for (const entry of legend) {
      drawSwatch(surface, entry.item, entry.x, entry.y);
      surface.text(entry.label, entry.x + entry.indent, entry.y, { ...LEGEND_FONT, fill: palette.ink });
    }
    caption.forEach((line, i) =>
      surface.text(line, MARGIN, captionTop + i * LINE_HEIGHT, { fill: palette.soft }),
    );
  };
  return { size, draw };
}
