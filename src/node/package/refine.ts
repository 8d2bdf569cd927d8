/**
 * The `refine` option of a study: adds values to its axis where the results change most, and keeps the runs that
 * are already done. A cell is one design at one point, and runs are numbered through all cells, seed by seed.
 */
import { bordersOf, finer } from '../../analysis/studies/findings/borders.ts';
import { pointOf } from '../../analysis/studies/point.ts';
import type { Cell, Plan, Row, Study } from '../../analysis/studies/study.ts';

const keyOf = ({ design, values }: Cell): string => JSON.stringify([design, values]);

/**
 * Adds a midpoint wherever the best design changes or the metric jumps along the one varied path.
 * Returns null if there is nothing to add.
 */
export function refineStudy(study: Study, { shares }: Plan, rows: readonly Row[]): Study | null {
  const [axis, ...others] = Object.entries(study.vary);
  if (!axis || others.length > 0) return null;
  const [path, values] = axis;
  const points = [...Map.groupBy(rows, keyOf).values()].map((cellRows) => pointOf(study, cellRows, shares));
  // A study does not say whether higher or lower is better, so both are refined.
  const borders = (['more', 'less'] as const).flatMap((better) => bordersOf(points, values, better));
  const withMidpoints = finer(values, borders);
  return withMidpoints.length > values.length ? { ...study, vary: { [path]: withMidpoints } } : null;
}

/** Renumbers rows for a plan with more cells. */
export function renumberRows(rows: readonly Row[], before: Plan, { cells }: Plan): Row[] {
  const cellIndices = new Map(cells.map((cell, i) => [keyOf(cell), i]));
  return rows.flatMap((row) => {
    const cellIndex = cellIndices.get(keyOf(row));
    const seedIndex = Math.floor(row.run / before.cells.length);
    return cellIndex === undefined ? [] : [{ ...row, run: cellIndex + cells.length * seedIndex }];
  });
}
