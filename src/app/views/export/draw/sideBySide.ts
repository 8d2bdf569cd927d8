import { groups, max } from 'd3';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import type { Surface } from '../../drawing/draw/surface.ts';
import type { ExportableFigure } from './figure.ts';
import { drawHeader, NAME_HEIGHT, type RunHeader } from './header.ts';

const GAP = 24;
const MAX_COLUMNS = 3;

export interface NamedFigure extends RunHeader {
  figure: ExportableFigure;
}

/** The entries of all the legends, without duplicates. */
function mergeLegends(runs: readonly NamedFigure[]): LegendItem[] {
  const items = runs.flatMap(({ figure }) => figure.legend);
  const duplicates = groups(items, ({ label, mark, colour }) => `${label} ${mark} ${colour}`);
  return duplicates.map(([, alike]) => alike[0]);
}

/** What the figures' captions say after their runs' names: once if they all agree, or else for each run. */
function listRemarks(runs: readonly NamedFigure[]): string[] {
  const remarks = runs.map(({ figure }) => figure.remarks ?? figure.caption);
  if (remarks.every((text) => text === remarks[0])) return [remarks[0]];
  return remarks.map((text, index) => text && `${runs[index].runName}: ${text}`);
}

/** The pictures of compared runs as one figure, each under its run's name and all under one legend. */
export function joinFigures(runs: readonly NamedFigure[], caption: string): ExportableFigure {
  const { palette } = runs[0].figure;
  const columns = runs.length === 4 ? 2 : Math.min(runs.length, MAX_COLUMNS);
  const cell = {
    width: (max(runs, ({ figure }) => figure.size.width) ?? 0) + GAP,
    height: (max(runs, ({ figure }) => figure.size.height) ?? 0) + NAME_HEIGHT + GAP,
  };
  const draw = (surface: Surface): void => {
    for (const [index, { figure }] of runs.entries()) {
      const x = (index % columns) * cell.width;
      const y = Math.floor(index / columns) * cell.height;
      drawHeader(surface, palette, runs[index], { x, y }, figure.size.width);
      surface.clip({ x, y: y + NAME_HEIGHT, ...figure.size }, () => figure.draw(surface), { x: 0, y: 0 });
    }
  };
  return {
    title: [...new Set(runs.map(({ figure }) => figure.title))].join('; '),
    caption: [caption, ...listRemarks(runs)].filter(Boolean).join(' '),
    palette,
    legend: mergeLegends(runs),
    size: { width: columns * cell.width - GAP, height: Math.ceil(runs.length / columns) * cell.height - GAP },
    draw,
    tables: {},
  };
}
