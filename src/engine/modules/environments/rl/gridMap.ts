/** Moves on a grid, and their effect in a gridworld. */
import { CLIFF, GOAL, type GridMap, WALL } from './gridWorld/formula.ts';

/** The [dx, dy] of each move action: up, right, down, left. */
export const DIRECTIONS: readonly (readonly [number, number])[] = [
  [0, -1],
  [1, 0],
  [0, 1],
  [-1, 0],
];

export const DIRECTION_NAMES = ['Up', 'Right', 'Down', 'Left'];

export interface Rewards {
  /** For a step that reaches neither a goal nor the cliff. */
  step: number;
  goal: number;
  /** For stepping off the cliff. */
  fall: number;
}

/**
 * The deterministic transition function. Walls and borders block the move, the cliff sends the agent back to
 * the start, and a goal ends the episode. `cliff` is the cell of a fall, or -1.
 */
export function transition(
  map: GridMap,
  rewards: Rewards,
  cell: number,
  direction: number,
): { next: number; reward: number; done: boolean; cliff: number } {
  const { width, cells } = map;
  const move = DIRECTIONS[direction];
  const x = (cell % width) + move[0];
  const target = cell + move[0] + move[1] * width;
  const isInside = x >= 0 && x < width && target >= 0 && target < cells.length;
  const reached = isInside && cells[target] !== WALL ? target : cell;
  const falls = cells[reached] === CLIFF;
  const done = cells[reached] === GOAL;
  let reward = rewards.step;
  if (falls) reward = rewards.fall;
  else if (done) reward = rewards.goal;
  // With a single literal, the compiler need not allocate the result.
  return { next: falls ? map.start : reached, reward, done, cliff: falls ? reached : -1 };
}
