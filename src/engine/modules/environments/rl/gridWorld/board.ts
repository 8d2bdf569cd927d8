import type { Board } from '../../../../contract/board.ts';
import { cellKinds, CLIFF, GOAL, type GridMap, WALL } from './formula.ts';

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

/** Whether an agent can never be in this cell between steps. Reaching a goal resets it to the start. */
export const isBlocked = ({ cells }: GridMap, cell: number): boolean =>
  cells[cell] === WALL || cells[cell] === CLIFF || cells[cell] === GOAL;
