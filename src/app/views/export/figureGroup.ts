import { createContext, type RefObject } from 'react';
import type { ExportableFigure } from './draw/figure.ts';

/** The picture of each compared run, by its element, so that all can be exported as one figure. */
export type FigureGroup = Map<Element, { runName: string; figure: RefObject<() => ExportableFigure> }>;

export const FigureGroupContext = createContext<FigureGroup | null>(null);
