import { distance, type Field } from './field.ts';
import type { Values } from './params.ts';

/**
 * Encodes what a forager observes as a state index: (food offset × `LOAD_STATES` + load state) × `BEARINGS` +
 * teammate direction. The last part is left out if agents observe only food.
 */

/** Load states: the nearest item can be loaded (collected) alone, with the agents next to it, or not yet. */
const [CAN_LOAD_ALONE, CAN_LOAD_TOGETHER, TOO_HEAVY] = [0, 1, 2];
const LOAD_STATES = 3;
/** The nearest teammate is out of sight or in one of eight directions. */
const BEARINGS = 9;
/** The centre of the 3 × 3 cells around an agent. */
const OWN_CELL = 4;

/** The cells within sight, plus offset 0 for "no food visible". */
const countOffsets = (sight: number): number => (2 * sight + 1) * (2 * sight + 1) + 1;

/** Number of observations: food offset × load state × teammate direction. */
export const countStates = ({ sight, senses }: Values): number =>
  countOffsets(sight) * LOAD_STATES * (senses === 'fellow' ? BEARINGS : 1);

/** One-hot features for the offset, the load state and the direction. */
export const countFeatures = ({ sight, senses }: Values): number =>
  countOffsets(sight) + LOAD_STATES + (senses === 'fellow' ? BEARINGS : 0);

/** Writes the active features of a state and returns their count. */
export function writeFeatures({ sight, senses }: Values, state: number, out: Int32Array): number {
  const seesTeammate = senses === 'fellow';
  const rest = seesTeammate ? Math.floor(state / BEARINGS) : state;
  out[0] = Math.floor(rest / LOAD_STATES);
  out[1] = countOffsets(sight) + (rest % LOAD_STATES);
  if (!seesTeammate) return 2;
  out[2] = countOffsets(sight) + LOAD_STATES + (state % BEARINGS);
  return 3;
}

/** The observation of an agent in the cell `position`. */
export function observe(field: Field, values: Values, agent: number, position: number): number {
  const { size, sight, senses } = values;
  const item = nearestFood(field, values, position);
  const offset = item < 0 ? 0 : offsetIndex(size, sight, position, field.food[item]);
  const state = offset * LOAD_STATES + (item < 0 ? 0 : loadState(field, size, agent, position, item));
  return senses === 'fellow' ? state * BEARINGS + teammateDirection(field, values, agent, position) : state;
}

/** Index of an offset within sight, starting at 1. */
function offsetIndex(size: number, sight: number, from: number, to: number): number {
  const dx = (to % size) - (from % size);
  const dy = Math.floor(to / size) - Math.floor(from / size);
  return 1 + (dy + sight) * (2 * sight + 1) + dx + sight;
}

function inSight({ size, sight }: Values, from: number, to: number): boolean {
  const dx = Math.abs((to % size) - (from % size));
  const dy = Math.abs(Math.floor(to / size) - Math.floor(from / size));
  return dx <= sight && dy <= sight;
}

/** The nearest visible food item (lowest index on a tie), or -1. */
function nearestFood({ food }: Field, values: Values, position: number): number {
  let best = -1;
  let minDistance = Infinity;
  for (let i = 0; i < food.length; i++) {
    if (food[i] < 0 || !inSight(values, position, food[i])) continue;
    const gap = distance(values.size, position, food[i]);
    if (gap < minDistance) {
      minDistance = gap;
      best = i;
    }
  }
  return best;
}

function loadState(
  { level, cell, food, foodLevel }: Field,
  size: number,
  agent: number,
  position: number,
  item: number,
): number {
  if (level[agent] >= foodLevel[item]) return CAN_LOAD_ALONE;
  // The agent's own level always counts. If it is next to the item, the loop adds it.
  let sum = distance(size, position, food[item]) === 1 ? 0 : level[agent];
  for (let other = 0; other < cell.length; other++) {
    const otherPosition = other === agent ? position : cell[other];
    if (distance(size, otherPosition, food[item]) === 1) sum += level[other];
  }
  return sum >= foodLevel[item] ? CAN_LOAD_TOGETHER : TOO_HEAVY;
}

/** Direction of the nearest teammate from 1 to 8, or 0 if none is visible. */
function teammateDirection({ cell }: Field, values: Values, agent: number, position: number): number {
  let best = -1;
  let minDistance = Infinity;
  for (let other = 0; other < cell.length; other++) {
    if (other === agent || !inSight(values, position, cell[other])) continue;
    const gap = distance(values.size, position, cell[other]);
    if (gap < minDistance) {
      minDistance = gap;
      best = other;
    }
  }
  if (best < 0) return 0;
  const dx = Math.sign((cell[best] % values.size) - (position % values.size));
  const dy = Math.sign(Math.floor(cell[best] / values.size) - Math.floor(position / values.size));
  // An index into the 3 × 3 cells around the agent, row by row.
  const bearing = (dy + 1) * 3 + dx + 1;
  // Two agents share a cell only on an overcrowded grid.
  if (bearing === OWN_CELL) return 0;
  // The other eight cells are numbered from 1.
  return bearing < OWN_CELL ? bearing + 1 : bearing;
}
