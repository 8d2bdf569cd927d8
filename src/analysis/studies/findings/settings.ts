/** Samples parameter settings from their plausible ranges, and reads a study's results at them. */
import { group } from 'd3';
import type { Chance } from '../../../engine/contract/chance.ts';
import type { ByPath, Row, Study } from '../study.ts';

/** The plausible range of a parameter. */
export interface Range {
  from: number;
  to: number;
  /** Only whole numbers, such as agents. */
  whole?: boolean;
}

export type Ranges = Readonly<Record<string, Range>>;

/** The value at a position from 0 to 1 within a range. */
export const valueWithin = ({ from, to, whole }: Range, share: number): number =>
  whole ? Math.min(to, Math.floor(from + share * (to - from + 1))) : from + share * (to - from);

/** A Latin hypercube sample as study points (McKay, Beckman & Conover, Technometrics 21, 1979). */
export function settingsWithin(ranges: Ranges, count: number, chance: Chance): ByPath[] {
  const points = Array.from({ length: count }, (): Record<string, number> => ({}));
  // Each range is cut into `count` strata, and every point gets a random value from a different one.
  for (const [path, range] of Object.entries(ranges))
    for (const [i, stratum] of chance.permutation(count).entries())
      points[i][path] = valueWithin(range, (stratum + chance.uniform()) / count);
  return points;
}

/** One design's rows at each of a study's `points`. There are none where it did not run. */
export function rowsAt({ points = [], designs }: Study, rows: readonly Row[], design: string): Row[][] {
  const own = rows.filter((row) => row.design === design);
  // Parameters that the design fixes or lacks do not distinguish its points.
  const paths = Object.keys(own[0]?.values ?? {}).filter((path) => !Object.hasOwn(designs[design], path));
  const keyOf = (values: ByPath): string => JSON.stringify(paths.map((path) => values[path]));
  const rowsByPoint = group(own, ({ values }) => keyOf(values));
  return points.map((point) => rowsByPoint.get(keyOf(point)) ?? []);
}
