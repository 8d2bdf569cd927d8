import type { Chance } from '../../../contract/chance.ts';
import { log, log1p } from '../../../math/index.ts';
import { isPauseDue, type Resumable } from '../../../contract/resumable.ts';

/**
 * Visits each candidate pair independently with probability p. It skips geometrically distributed gaps, so
 * the time is proportional to the number of pairs visited (Batagelj & Brandes, Physical Review E 71 (2005)
 * 036113, algorithm 1). The candidates are (row, column) with 0 <= row < n and start(row) <= column <
 * end(row).
 */
export function* visitRandomPairs(
  n: number,
  p: number,
  chance: Chance,
  start: (row: number) => number,
  end: (row: number) => number,
  visit: (row: number, column: number) => void,
): Resumable {
  if (!(p > 0)) return;
  const scale = p < 1 ? 1 / log1p(-p) : 0;
  const sampleGap = () => (scale === 0 ? 0 : Math.floor(log(1 - chance.uniform()) * scale));
  let row = 0;
  let column = start(0) + sampleGap();
  while (row < n) {
    const rowEnd = end(row);
    if (column < rowEnd) {
      visit(row, column);
      column += 1 + sampleGap();
    } else {
      if (isPauseDue(row)) yield;
      row++;
      // The rest of the gap carries over into the next row.
      if (row < n) column = start(row) + (column - rowEnd);
    }
  }
}
