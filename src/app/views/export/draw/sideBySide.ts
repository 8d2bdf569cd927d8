import type { LegendItem } from '../../drawing/draw/legend.ts';
import { condenseItems, mergeItems } from '../../drawing/draw/mergedLegend.ts';
import type { Size } from '../../drawing/draw/surface.ts';
import type { Block } from './block.ts';
import type { ExportableFigure, GetFigure } from './figure.ts';
import { layOutHeaders, type RunHeader } from './header.ts';
import { fitPanes, layOutGrid } from './panes.ts';

const MAX_COLUMNS = 3;
/** The room in which ticked runs are laid out as on the page. */
const PAGE_ROOM = { width: 960, height: 640 };

export interface NamedFigure extends RunHeader {
  getFigure: GetFigure;
}

/** The entries of all the legends, without duplicates. */
export function mergeLegends(figures: readonly ExportableFigure[]): LegendItem[] {
  const items = mergeItems(figures.flatMap(({ legend }) => legend));
  const isBrief = figures[0].arrange?.(PAGE_ROOM).hasBriefLegend;
  return isBrief ? condenseItems(items).filter(({ minor }) => !minor) : items;
}

/** What the figures' captions say after their runs' names: once if they all agree, or else for each run. */
function listRemarks(runs: readonly NamedFigure[], figures: readonly ExportableFigure[]): string[] {
  const remarks = figures.map((figure) => figure.remarks ?? figure.caption);
  if (remarks.every((text) => text === remarks[0])) return [remarks[0]];
  return remarks.map((text, index) => text && `${runs[index].runName}: ${text}`);
}

/** Each figure at its own size, or in the layout that the page has for what the runs differ in. */
function layOutRuns(runs: readonly NamedFigure[]): { block: Block & Size; figures: ExportableFigure[] } {
  const figures = runs.map(({ getFigure }) => getFigure());
  const [{ palette, size, arrange }] = figures;
  if (!arrange) {
    const columns = runs.length === 4 ? 2 : Math.min(runs.length, MAX_COLUMNS);
    return { block: layOutGrid(figures, layOutHeaders(runs, palette, size.width), columns), figures };
  }
  const pictures = runs.map(({ getFigure }) => getFigure);
  const fitted = fitPanes({ pictures, headers: runs, palette }, arrange(PAGE_ROOM), PAGE_ROOM);
  return { ...fitted, block: { ...fitted.block, width: PAGE_ROOM.width } };
}

/** The pictures of compared runs as one figure, each under its run's name and all under one legend. */
export function joinFigures(runs: readonly NamedFigure[], caption: string): ExportableFigure {
  const { block, figures } = layOutRuns(runs);
  return {
    title: [...new Set(figures.map(({ title }) => title))].join('; '),
    caption: [caption, ...listRemarks(runs, figures)].filter(Boolean).join(' '),
    palette: figures[0].palette,
    legend: mergeLegends(figures),
    size: { width: block.width, height: block.height },
    draw: (surface) => block.draw(surface, { x: 0, y: 0 }),
    tables: {},
  };
}
