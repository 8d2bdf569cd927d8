import { readRows, type TextRow } from '../delimited.ts';
import type { GraphBuilder } from './builder.ts';

function checkEntryCount(entries: readonly TextRow[], expected: number): void {
  if (entries.length !== expected)
    throw new RangeError(`${entries.length} entries; expected ${expected} (is the file truncated?)`);
}

/** Adds coordinates to the entries of the array format: column by column, and only the lower triangle unless general. */
function addCoordinates(entries: TextRow[], size: number, banner: string): void {
  const isGeneral = banner.includes('general');
  // A skew-symmetric matrix also leaves out its diagonal, which is zero.
  const omitsDiagonal = banner.includes('skew');
  const triangleSize = (size * (size + 1)) / 2 - (omitsDiagonal ? size : 0);
  checkEntryCount(entries, isGeneral ? size * size : triangleSize);
  let next = 0;
  for (let column = 1; column <= size; column++) {
    const triangleStart = omitsDiagonal ? column + 1 : column;
    for (let row = isGeneral ? 1 : triangleStart; row <= size; row++) {
      entries[next].cells.unshift(String(row), String(column));
      next += 1;
    }
  }
}

/** Reads a square Matrix Market matrix. Each nonzero entry is an edge. */
export function readMatrixMarket(text: string, graph: GraphBuilder): void {
  const banner = text.trimStart().split('\n', 1)[0].toLowerCase();
  const [sizeRow, ...entries] = readRows(text, ' ');
  if (!sizeRow) throw new RangeError('no size line; expected the numbers of rows, columns and entries');
  const [rows, columns, count] = sizeRow.cells.map(Number);
  if (rows !== columns)
    throw new RangeError(`line ${sizeRow.line}: a ${rows} × ${columns} matrix; expected a square one`);
  graph.addNumberedNodes(rows);
  if (banner.includes('array')) addCoordinates(entries, rows, banner);
  else checkEntryCount(entries, count);
  for (const { line, cells } of entries) {
    const values = cells.slice(2).map(Number);
    if (values.length > 0 && values.every((value) => value === 0)) continue;
    graph.connect(cells[0], cells[1], `line ${line}`);
    graph.isWeighted ||= values.some((value) => value !== 1);
  }
}
