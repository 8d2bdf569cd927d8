/** A slide's pictures, with their headers and their one legend. */
import { shortenLegend } from '../../../drawing/draw/legend.ts';
import type { Size } from '../../../drawing/draw/surface.ts';
import { type Block, gap, stack } from '../block.ts';
import type { ExportableFigure } from '../figure.ts';
import { layOutLegend } from '../legend.ts';
import { fitPanes, HEADER_GAP } from '../panes.ts';
import { mergeLegends } from '../sideBySide.ts';
import type { Slide } from './slide.ts';
import { layOutHeading } from './words.ts';

const LEGEND_GAP = 6;

function layOutKey(figures: readonly ExportableFigure[], { palette, caveat }: Slide, width: number): Block {
  const items = shortenLegend(mergeLegends(figures).filter(({ minor }) => !minor));
  const notes = new Set([...figures.map(({ note }) => note), caveat]);
  const legend = layOutLegend(items, palette, width, [...notes].filter(Boolean).join(' '));
  return stack([gap(legend.height > 0 ? LEGEND_GAP : 0), legend]);
}

/**
 * Pictures above a legend, which together fill a height. What a legend lists depends on its picture's size, so the
 * pictures are laid out again until it fits.
 */
export function fitAboveLegend(
  layOut: (height: number) => [pictures: Block, legend: Block],
  height: number,
  reserved = 0,
): Block {
  const [pictures, legend] = layOut(height - reserved);
  return legend.height > reserved ? fitAboveLegend(layOut, height, legend.height) : stack([pictures, legend]);
}

export function layOutPanes(slide: Slide, room: Size): Block {
  const layout = slide.arrange(room);
  const tag = stack(slide.tag ? [layOutHeading(slide.tag, slide.palette, room.width), gap(HEADER_GAP)] : []);
  const panes = fitAboveLegend((height) => {
    const { block, figures } = fitPanes(slide, layout, { ...room, height });
    return [block, layOutKey(figures, slide, room.width)];
  }, room.height - tag.height);
  return stack([tag, panes]);
}
