import { createContext, type RefObject } from 'react';
import type { ExportableFigure, GetFigure } from './draw/figure.ts';
import type { NamedFigure } from './draw/sideBySide.ts';

/** The pictures of compared runs, which can be exported as one figure. */
export interface FigureGroup {
  figures: Map<Element, { runName: string; figure: RefObject<GetFigure> }>;
  /** The index of each picture's run, in the order of the page. */
  runs: readonly number[];
  caption: string;
  readHeader: (run: number) => NamedFigure['header'];
  arrange?: ExportableFigure['arrange'];
}

export const FigureGroupContext = createContext<FigureGroup | null>(null);
