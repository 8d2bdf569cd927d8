/** The geometry of the traffic junction: the cells that a car passes on each route through it. */

/** The routes that a car can take through the junction, and their number. */
const RIGHT_TURN = 0;
export const STRAIGHT = 1;
const LEFT_TURN = 2;
export const ROUTES = 3;
/** The roads by which a car can enter: south, west, north and east. */
export const ARMS = 4;

/** The cells of one route in driving order. */
export type Path = Int32Array;

/**
 * All paths through two crossing two-lane roads, indexed by arm × 3 + route. `size` is even, and cars
 * drive on the right.
 */
export function buildPaths(size: number): Path[] {
  const paths: Path[] = [];
  for (let arm = 0; arm < ARMS; arm++)
    for (let route = 0; route < ROUTES; route++)
      paths.push(Int32Array.from(fromSouth(size, route), ([x, y]) => rotateCell(size, x, y, arm)));
  return paths;
}

/** The [x, y] cells of a route that enters from the south. The other arms are rotations of it. */
function fromSouth(size: number, route: number): [number, number][] {
  // y grows southwards, and the four lanes are the two middle columns and the two middle rows.
  const northboundColumn = size / 2;
  const eastboundRow = size / 2;
  const westboundRow = eastboundRow - 1;
  const cells: [number, number][] = [];
  const turnRow = route === RIGHT_TURN ? eastboundRow : westboundRow;
  const lastRow = route === STRAIGHT ? 0 : turnRow;
  for (let y = size - 1; y >= lastRow; y--) cells.push([northboundColumn, y]);
  if (route === RIGHT_TURN) for (let x = northboundColumn + 1; x < size; x++) cells.push([x, turnRow]);
  if (route === LEFT_TURN) for (let x = northboundColumn - 1; x >= 0; x--) cells.push([x, turnRow]);
  return cells;
}

/** The cell at (x, y) after `quarters` quarter turns of the board clockwise. */
function rotateCell(size: number, x: number, y: number, quarters: number): number {
  let [column, row] = [x, y];
  for (let i = 0; i < quarters; i++) [column, row] = [size - 1 - row, column];
  return row * size + column;
}

/** Length of the longest path, a left turn. */
export const longestPath = (size: number): number => size + 1;
