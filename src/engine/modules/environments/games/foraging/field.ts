/**
 * The grid of level-based foraging and its rules: placing agents and food, moving, and loading (collecting)
 * food. A cell is row × size + column.
 */
import type { Host } from '../../../../contract/host.ts';
import { DIRECTIONS } from '../../rl/gridMap.ts';
import type { Values } from './params.ts';

/** No food item needs more agents than this. */
const MAX_LOADERS = 3;
/** An item that finds no free cell in this many draws is omitted. */
const MAX_PLACEMENT_ATTEMPTS = 200;

/** Positions and levels of agents and food. */
export interface Field {
  /** Cell and level of each agent. */
  cell: Int32Array;
  level: Int32Array;
  /** Cell of each food item (-1 once collected) and its level. */
  food: Int32Array;
  foodLevel: Int32Array;
  /** Sum of the food levels at the start of the episode, used to normalize rewards. */
  totalFoodLevel: number;
}

export const createField = (n: number, food: number): Field => ({
  cell: new Int32Array(n),
  level: new Int32Array(n),
  food: new Int32Array(food).fill(-1),
  foodLevel: new Int32Array(food),
  totalFoodLevel: 0,
});

/** Manhattan distance. */
export function distance(size: number, a: number, b: number): number {
  return Math.abs((a % size) - (b % size)) + Math.abs(Math.floor(a / size) - Math.floor(b / size));
}

/** Index of the food item in a cell, or -1. */
const foodAt = (field: Field, cell: number): number => field.food.indexOf(cell);

/** Starts an episode with new levels and positions. */
export function resetField(field: Field, host: Host, values: Values): void {
  const { level } = field;
  for (let agent = 0; agent < level.length; agent++)
    level[agent] = 1 + host.moduleRandom.below(values.levels);
  placeFood(field, host, values);
  placeAgents(field, host, values.size);
}

/** Every item is light enough for the strongest agents together. */
function placeFood(field: Field, host: Host, { size, together: forceCooperation }: Values): void {
  const { level, food, foodLevel } = field;
  const strongest = Int32Array.from(level).sort().reverse().slice(0, MAX_LOADERS);
  const maxFoodLevel = strongest.reduce((sum, value) => sum + value, 0);
  food.fill(-1);
  field.totalFoodLevel = 0;
  for (let i = 0; i < food.length; i++) {
    const position = findFoodCell(field, host, size);
    if (position < 0) continue;
    food[i] = position;
    foodLevel[i] = forceCooperation ? maxFoodLevel : 1 + host.moduleRandom.below(maxFoodLevel);
    field.totalFoodLevel += foodLevel[i];
  }
}

/** Puts the agents on cells without food. They share cells only if there are too few. */
function placeAgents(field: Field, host: Host, size: number): void {
  const { cell } = field;
  const free: number[] = [];
  for (let position = 0; position < size * size; position++)
    if (foodAt(field, position) < 0) free.push(position);
  const distinctCells =
    cell.length <= free.length ? host.moduleRandom.sample(free.length, cell.length) : null;
  for (let agent = 0; agent < cell.length; agent++)
    cell[agent] = free[distinctCells ? distinctCells[agent] : host.moduleRandom.below(free.length)];
}

/** An interior cell with no adjacent food, or -1 if none was found. */
function findFoodCell({ food }: Field, host: Host, size: number): number {
  for (let i = 0; i < MAX_PLACEMENT_ATTEMPTS; i++) {
    const x = 1 + host.moduleRandom.below(size - 2);
    const y = 1 + host.moduleRandom.below(size - 2);
    const near = food.some(
      (other) =>
        other >= 0 && Math.abs((other % size) - x) <= 1 && Math.abs(Math.floor(other / size) - y) <= 1,
    );
    if (!near) return y * size + x;
  }
  return -1;
}

/**
 * Moves all agents simultaneously. A move is an index into `DIRECTIONS`, or negative to stay. A move into an occupied
 * or contested cell fails.
 */
export function moveAgents(field: Field, size: number, moves: Int32Array): void {
  const { cell } = field;
  const targets = new Int32Array(cell.length);
  // Per cell: how many agents want to enter it, counted up to 2 so that a byte cannot overflow.
  const claims = new Uint8Array(size * size);
  const occupied = new Uint8Array(size * size);
  for (let agent = 0; agent < cell.length; agent++) occupied[cell[agent]] = 1;
  for (let agent = 0; agent < cell.length; agent++) {
    const to = moves[agent] < 0 ? cell[agent] : nextCell(field, size, cell[agent], moves[agent]);
    targets[agent] = to;
    if (to !== cell[agent]) claims[to] = Math.min(2, claims[to] + 1);
  }
  for (let agent = 0; agent < cell.length; agent++)
    if (targets[agent] !== cell[agent] && claims[targets[agent]] === 1 && !occupied[targets[agent]])
      cell[agent] = targets[agent];
}

/** The destination of a move, or the same cell if the border or food blocks it. */
export function nextCell(field: Field, size: number, from: number, move: number): number {
  const x = (from % size) + DIRECTIONS[move][0];
  const y = Math.floor(from / size) + DIRECTIONS[move][1];
  if (x < 0 || y < 0 || x >= size || y >= size) return from;
  return foodAt(field, y * size + x) >= 0 ? from : y * size + x;
}

/**
 * Collects every item whose adjacent loaders reach its level, and returns how many. Rewards are split by
 * level and normalized so that collecting all food pays 1 in total. `loads` is 1 for each agent that tries to load, and
 * `penalty` is added to the reward of one that collects nothing.
 */
export function loadFood(
  field: Field,
  size: number,
  loads: Uint8Array,
  rewards: Float64Array,
  penalty: number,
): number {
  const { cell, level, food, foodLevel, totalFoodLevel } = field;
  const succeeded = new Uint8Array(cell.length);
  let collected = 0;
  for (let i = 0; i < food.length; i++) {
    if (food[i] < 0) continue;
    let loadersLevel = 0;
    for (let agent = 0; agent < cell.length; agent++)
      if (loads[agent] && distance(size, cell[agent], food[i]) === 1) loadersLevel += level[agent];
    if (loadersLevel < foodLevel[i]) continue;
    for (let agent = 0; agent < cell.length; agent++) {
      if (!loads[agent] || distance(size, cell[agent], food[i]) !== 1) continue;
      rewards[agent] += (level[agent] * foodLevel[i]) / (loadersLevel * totalFoodLevel);
      succeeded[agent] = 1;
    }
    food[i] = -1;
    collected += 1;
  }
  for (let agent = 0; agent < cell.length; agent++)
    if (loads[agent] && !succeeded[agent]) rewards[agent] += penalty;
  return collected;
}
