import { max } from 'd3';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { mergeItems } from '../../drawing/draw/mergedLegend.ts';
import type { Point, Size, Surface } from '../../drawing/draw/surface.ts';
import { type Block, gap, pictureBlock, stack } from './block.ts';
import type { ExportableFigure } from './figure.ts';
import { layOutHeaders, type RunHeader } from './header.ts';

export const PANE_GAP = { width: 24, height: 10 };
export const HEADER_GAP = 4;
const MAX_COLUMNS = 3;

export interface NamedFigure extends RunHeader {
  figure: ExportableFigure;
}

/** The entries of all the legends, without duplicates. */
export const mergeLegends = (figures: readonly ExportableFigure[]): LegendItem[] =>
  mergeItems(figures.flatMap(({ legend }) => legend));

/** What the figures' captions say after their runs' names: once if they all agree, or else for each run. */
function listRemarks(runs: readonly NamedFigure[]): string[] {
  const remarks = runs.map(({ figure }) => figure.remarks ?? figure.caption);
  if (remarks.every((text) => text === remarks[0])) return [remarks[0]];
  return remarks.map((text, index) => text && `${runs[index].runName}: ${text}`);
}

/** Pictures under their headers, if they have any, in cells of one size. */
export function layOutGrid(
  figures: readonly ExportableFigure[],
  headers: readonly Block[],
  columns: number,
): Block & Size {
  const panes = figures.map((figure, i) =>
    stack([...(headers[i] ? [headers[i], gap(HEADER_GAP)] : []), pictureBlock(figure)]),
  );
  const cell = {
    width: (max(figures, ({ size }) => size.width) ?? 0) + PANE_GAP.width,
    height: (max(panes, ({ height }) => height) ?? 0) + PANE_GAP.height,
  };
  return {
    width: columns * cell.width - PANE_GAP.width,
    height: Math.ceil(panes.length / columns) * cell.height - PANE_GAP.height,
    draw(surface: Surface, { x, y }: Point) {
      for (const [i, pane] of panes.entries())
        pane.draw(surface, {
          x: x + (i % columns) * cell.width,
          y: y + Math.floor(i / columns) * cell.height,
        });
    },
  };
}

/** The pictures of compared runs as one figure, each under its run's name and all under one legend. */
export function joinFigures(runs: readonly NamedFigure[], caption: string): ExportableFigure {
  const figures = runs.map(({ figure }) => figure);
  const [{ palette, size }] = figures;
  const columns = runs.length === 4 ? 2 : Math.min(runs.length, MAX_COLUMNS);
  const grid = layOutGrid(figures, layOutHeaders(runs, palette, size.width), columns);
  return {
    title: [...new Set(runs.map(({ figure }) => figure.title))].join('; '),
    caption: [caption, ...listRemarks(runs)].filter(Boolean).join(' '),
    palette,
    legend: mergeLegends(figures),
    size: { width: grid.width, height: grid.height },
    draw: (surface) => grid.draw(surface, { x: 0, y: 0 }),
    tables: {},
  };
}
