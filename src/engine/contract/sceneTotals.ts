import type { Hue } from './frame.ts';

/** One segment of a stacked bar. */
export interface TotalPart {
  label: string;
  colour: Hue;
  /** A full metric id. A part without one takes what the others leave of 100%. */
  metric?: string;
}

/**
 * Stacked bars under a scene, on one scale across compared runs. They name metrics instead of holding numbers, so that
 * the page can read them at the same instant and over the same window as the result that it states.
 */
export interface SceneTotals {
  label: string;
  bars: readonly (readonly TotalPart[])[];
  /** The least value that the picture's full width stands for. A longer bar extends the scale. */
  minScale?: number;
  /** Each bar has room for only one line of text. */
  isLow?: boolean;
}
