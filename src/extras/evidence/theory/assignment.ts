/**
 * Assigns each row a distinct column at minimum total cost, by the Hungarian method with potentials in
 * O(rows² × columns) (Kuhn 1955; Jonker & Volgenant, Computing 38, 1987). `cost` is finite and indexed by row
 * × columns + column. Returns the column of each row. Throws a RangeError if rows > columns.
 */
export function minCostAssignment(cost: ArrayLike<number>, rows: number, columns: number): Int32Array {
  if (rows > columns)
    throw new RangeError(
      `minCostAssignment: ${rows} rows and ${columns} columns; expected no more rows than columns`,
    );
  const rowPotential = new Float64Array(rows + 1);
  const columnPotential = new Float64Array(columns + 1);
  /** Each column's row, counted from 1, or 0 for none. Column 0 holds the row being added. */
  const assignedRow = new Int32Array(columns + 1);
  /** The column before each one on the cheapest alternating path from the new row. */
  const previousColumn = new Int32Array(columns + 1);
  for (let row = 1; row <= rows; row++) {
    assignedRow[0] = row;
    const minSlack = new Float64Array(columns + 1).fill(Infinity);
    const visited = new Uint8Array(columns + 1);
    let column = 0;
    // As in Dijkstra's algorithm, visit the column with the least slack until one is free.
    while (assignedRow[column] !== 0) {
      visited[column] = 1;
      const currentRow = assignedRow[column];
      let delta = Infinity;
      let next = 0;
      for (let j = 1; j <= columns; j++) {
        if (visited[j]) continue;
        const reduced =
          cost[(currentRow - 1) * columns + j - 1] - rowPotential[currentRow] - columnPotential[j];
        if (reduced < minSlack[j]) {
          minSlack[j] = reduced;
          previousColumn[j] = column;
        }
        if (minSlack[j] < delta) {
          delta = minSlack[j];
          next = j;
        }
      }
      // Shift the potentials so that the edge to `next` has no slack.
      for (let j = 0; j <= columns; j++) {
        if (visited[j]) {
          rowPotential[assignedRow[j]] += delta;
          columnPotential[j] -= delta;
        } else minSlack[j] -= delta;
      }
      column = next;
    }
    // Augment: each row on the path moves on to the next column.
    while (column !== 0) {
      assignedRow[column] = assignedRow[previousColumn[column]];
      column = previousColumn[column];
    }
  }
  const columnOf = new Int32Array(rows);
  for (let j = 1; j <= columns; j++) if (assignedRow[j] > 0) columnOf[assignedRow[j] - 1] = j - 1;
  return columnOf;
}
