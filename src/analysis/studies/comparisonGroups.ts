/**
 * Finds which cells of a study are compared with each other. A cell is one design at one point, given by its
 * index.
 */
import { group } from 'd3';
import type { Cell } from './study.ts';

/**
 * For each cell, the cells it is compared with, including itself. Those are the cells at the same point, and the
 * baselines in its row. A row holds the cells that differ only in the value of `axisPath`. A baseline fixes that
 * value, so it is compared with its whole row.
 */
export function comparisonGroups(
  cells: readonly Cell[],
  isBaseline: readonly boolean[],
  axisPath?: string,
): number[][] {
  const pointKey = (i: number): string => JSON.stringify(Object.entries(cells[i].values));
  const rowKey = (i: number): string =>
    JSON.stringify(Object.entries(cells[i].values).filter(([path]) => path !== axisPath));
  const indices = [...cells.keys()];
  const byPoint = group(
    indices.filter((i) => !isBaseline[i]),
    pointKey,
  );
  const byRow = group(indices, rowKey);
  return indices.map((i) => {
    const row = byRow.get(rowKey(i)) ?? [];
    if (isBaseline[i]) return row;
    return [...(byPoint.get(pointKey(i)) ?? []), ...row.filter((other) => isBaseline[other])];
  });
}

/** The cell of the design `against` at the same point, or its first cell if that design fixes the varied path. */
export function referenceCell(cells: readonly Cell[], against: string | undefined, { values }: Cell): number {
  const key = JSON.stringify(values);
  const same = cells.findIndex(
    ({ design, values: own }) => design === against && JSON.stringify(own) === key,
  );
  return same < 0 ? cells.findIndex(({ design }) => design === against) : same;
}
