import type { Board } from '../../../../contract/board.ts';
import { CLIFF, GOAL, type GridMap, START, WALL } from '../gridMap.ts';

/** Names of the cell kinds, indexed by the constants in gridMap.ts. */
const cellKinds = ['floor', 'wall', 'start', 'goal', 'cliff'];

/** A copy of the map and the agents' positions, for the views. */
export const toBoard = ({ width, height, cells }: GridMap, positions: Int32Array): Board => ({
  width,
  height,
  cellKinds,
  cells: cells.slice(),
  places: positions.slice(),
  placeable: ['floor', 'wall', 'cliff', 'start', 'goal'],
  required: ['start', 'goal'],
});

/**
 * Returns a copy of the map with one cell changed, so that earlier snapshots stay valid. A new start replaces
 * the old one. Returns an error message instead if the edit would remove the start or the last goal.
 */
export function editCell(map: GridMap, cell: number, kindName: string): GridMap | string {
  const kind = cellKinds.indexOf(kindName);
  if (map.cells[cell] === START && kind !== START) return 'The start cell cannot be changed.';
  const cells = map.cells.slice();
  if (kind === START) cells[map.start] = cellKinds.indexOf('floor');
  cells[cell] = kind;
  if (!cells.includes(GOAL)) return 'The last goal cannot be removed.';
  return { ...map, cells, start: cells.indexOf(START) };
}

/** Whether an agent can never be in this cell between steps. Reaching a goal resets it to the start. */
export const isBlocked = ({ cells }: GridMap, cell: number): boolean =>
  cells[cell] === WALL || cells[cell] === CLIFF || cells[cell] === GOAL;
