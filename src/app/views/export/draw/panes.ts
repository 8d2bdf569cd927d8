/** Lays out the pictures of compared runs with their headers, as the page has them. */
import type { Palette } from '../../drawing/draw/palette.ts';
import type { Size } from '../../drawing/draw/surface.ts';
import { max } from 'd3';
import { type Block, gap, pictureBlock, stack } from './block.ts';
import type { ExportableFigure, GetFigure, PaneLayout } from './figure.ts';
import { layOutCentredHeaders, layOutHeaders, layOutMeasure, type RunHeader } from './header.ts';

const PANE_GAP = { width: 24, height: 10 };
export const HEADER_GAP = 4;
/** The width of a header that stands beside its picture. */
const BESIDE_WIDTH = 170;

function placeBeside(header: Block, picture: Block): Block {
  return {
    height: picture.height,
    draw(surface, { x, y }) {
      header.draw(surface, { x, y: y + Math.max(0, picture.height - header.height) / 2 });
      picture.draw(surface, { x: x + BESIDE_WIDTH, y });
    },
  };
}

/** Blocks in cells of one size. */
function layOutCells(panes: readonly Block[], width: number, columns: number): Block & Size {
  const cell = {
    width: width + PANE_GAP.width,
    height: (max(panes, ({ height }) => height) ?? 0) + PANE_GAP.height,
  };
  return {
    width: columns * cell.width - PANE_GAP.width,
    height: Math.ceil(panes.length / columns) * cell.height - PANE_GAP.height,
    draw(surface, { x, y }) {
      for (const [i, pane] of panes.entries())
        pane.draw(surface, {
          x: x + (i % columns) * cell.width,
          y: y + Math.floor(i / columns) * cell.height,
        });
    },
  };
}

/** Pictures under their headers, if they have any. */
export function layOutGrid(
  figures: readonly ExportableFigure[],
  headers: readonly Block[],
  columns: number,
): Block & Size {
  const panes = figures.map((figure, i) =>
    stack([...(headers[i] ? [headers[i], gap(HEADER_GAP)] : []), pictureBlock(figure)]),
  );
  return layOutCells(panes, max(figures, ({ size }) => size.width) ?? 0, columns);
}

interface Panes {
  pictures: readonly GetFigure[];
  /** One for each picture, or none where the pictures have their own. */
  headers: readonly RunHeader[];
  palette: Palette;
}

/** Draws the pictures at the size with which they and their headers fill the room. */
export function fitPanes(
  { pictures, headers, palette }: Panes,
  { columns, titles = 'above', measure, maxAspect = Infinity }: PaneLayout,
  room: Size,
): { block: Block; figures: ExportableFigure[] } {
  const rows = Math.ceil(pictures.length / columns);
  const width = Math.floor((room.width - (columns - 1) * PANE_GAP.width) / columns);
  const heading = stack(measure ? [layOutMeasure(measure, palette, room.width), gap(2 * HEADER_GAP)] : []);
  const cellHeight = Math.floor((room.height - heading.height - (rows - 1) * PANE_GAP.height) / rows);
  if (titles === 'beside') {
    const blocks = layOutHeaders(headers, palette, BESIDE_WIDTH - HEADER_GAP);
    const figures = pictures.map((getFigure) =>
      getFigure({ width: width - BESIDE_WIDTH, height: cellHeight }),
    );
    const panes = figures.map((figure, i) => placeBeside(blocks[i], pictureBlock(figure)));
    return { block: stack([heading, layOutCells(panes, width, columns)]), figures };
  }
  const shown = measure ? headers.map((one) => omitMeasure(one, measure)) : headers;
  const blocks = (titles === 'centred' ? layOutCentredHeaders : layOutHeaders)(shown, palette, width);
  const free = cellHeight - (blocks.length > 0 ? blocks[0].height + HEADER_GAP : 0);
  const size = { width, height: Math.max(1, Math.floor(Math.min(free, maxAspect * width))) };
  const figures = pictures.map((getFigure) => getFigure(size));
  return { block: stack([heading, layOutGrid(figures, blocks, columns)]), figures };
}

/** The heading above all panes has said the measure. A run without a figure still says why. */
function omitMeasure(run: RunHeader, { said }: NonNullable<PaneLayout['measure']>): RunHeader {
  return run.header?.measure === said ? { ...run, header: { ...run.header, measure: '' } } : run;
}
