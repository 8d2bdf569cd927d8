import type { ScalingSettings } from '../content/schema/document.ts';

/**
 * The parameter and range of the rows of a map that was saved with them. Such a map keeps its own points.
 * With `path`, undefined unless that parameter gives the rows.
 */
export function savedRowsOf(settings: ScalingSettings | undefined, path?: string): ScalingSettings['mapBy'] {
  const rows = settings?.mapBy;
  return path === undefined || rows?.path === path ? rows : undefined;
}
