import type { Hue } from './frame.ts';

export interface TotalPart {
  label: string;
  colour: Hue;
  /** A full metric id. A part without one takes what the others leave of 100%. */
  metric?: string;
}

/**
 * Stacked bars of metrics under a scene, on one scale across compared runs. The page reads them at the same instant
 * and over the same window as its result, which a scene's own numbers cannot be.
 */
export interface SceneTotals {
  label: string;
  bars: readonly (readonly TotalPart[])[];
  /** The longest bar spans the picture, unless it is below this value. */
  minScale?: number;
}
