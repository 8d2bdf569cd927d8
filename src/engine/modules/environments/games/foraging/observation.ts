/**
 * Encodes what a forager observes as a state index: (food offset × `LOAD_STATES` + load state) × `BEARINGS` +
 * teammate direction. The last part is left out if agents observe only food. A cell is row × size + column.
 */
import { countOffsets, encodeOffset } from '../offsets.ts';
import { distance, type Field } from './field.ts';
import type { Values } from './params.ts';

/** Load states: the nearest item can be loaded (collected) alone, with the agents next to it, or not yet. */
const [CAN_LOAD_ALONE, CAN_LOAD_TOGETHER, TOO_HEAVY] = [0, 1, 2];
const LOAD_STATES = 3;
/** The nearest teammate is out of sight or in one of eight directions. */
const BEARINGS = 9;
/** The offset of food, or the direction of a teammate, if none is in sight. */
const NOT_VISIBLE = 0;
/** The centre of the 3 × 3 cells around an agent. */
const OWN_CELL = 4;

const seesTeammate = (senses: Values['senses']): boolean => senses === 'fellow';

/** Number of observations: food offset × load state × teammate direction. */
export const countStates = ({ sight, senses }: Values): number =>
  countOffsets(sight) * LOAD_STATES * (seesTeammate(senses) ? BEARINGS : 1);

/** One-hot features for the offset, the load state and the direction. */
export const countFeatures = ({ sight, senses }: Values): number =>
  countOffsets(sight) + LOAD_STATES + (seesTeammate(senses) ? BEARINGS : 0);

/** Splits a state into its parts, writes the index of each part's active feature, and returns their count. */
export function writeFeatures({ sight, senses }: Values, state: number, out: Int32Array): number {
  const foodState = seesTeammate(senses) ? Math.floor(state / BEARINGS) : state;
  out[0] = Math.floor(foodState / LOAD_STATES);
  out[1] = countOffsets(sight) + (foodState % LOAD_STATES);
  if (!seesTeammate(senses)) return 2;
  out[2] = countOffsets(sight) + LOAD_STATES + (state % BEARINGS);
  return 3;
}

/** An agent's observation. A crashed teammate is still visible, but does not count as help with a load. */
export function observe(field: Field, values: Values, agent: number, alive: Uint8Array): number {
  const position = field.cell[agent];
  const { size, sight, senses } = values;
  const item = findNearest(field.food, values, position);
  let state = NOT_VISIBLE;
  if (item >= 0) {
    const offset = offsetIndex(size, sight, position, field.food[item]);
    state = offset * LOAD_STATES + loadState(field, size, agent, item, alive);
  }
  return seesTeammate(senses) ? state * BEARINGS + teammateDirection(field, values, agent, position) : state;
}

/** Index of an offset within sight, starting at 1. */
function offsetIndex(size: number, sight: number, from: number, to: number): number {
  const dx = (to % size) - (from % size);
  const dy = Math.floor(to / size) - Math.floor(from / size);
  return encodeOffset(dx, dy, sight);
}

function inSight({ size, sight }: Values, from: number, to: number): boolean {
  const dx = Math.abs((to % size) - (from % size));
  const dy = Math.abs(Math.floor(to / size) - Math.floor(from / size));
  return dx <= sight && dy <= sight;
}

/** The index of the nearest visible one of `cells` (the lowest on a tie), or -1. Collected food has a negative cell. */
function findNearest(cells: Int32Array, values: Values, position: number, skippedIndex = -1): number {
  let best = -1;
  let minDistance = Infinity;
  for (let i = 0; i < cells.length; i++) {
    if (i === skippedIndex || cells[i] < 0 || !inSight(values, position, cells[i])) continue;
    const gap = distance(values.size, position, cells[i]);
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
  item: number,
  alive: Uint8Array,
): number {
  if (level[agent] >= foodLevel[item]) return CAN_LOAD_ALONE;
  // The agent counts itself wherever it is, and the others if they are next to the item.
  let sum = level[agent];
  for (let other = 0; other < cell.length; other++)
    if (other !== agent && alive[other] && distance(size, cell[other], food[item]) === 1) sum += level[other];
  return sum >= foodLevel[item] ? CAN_LOAD_TOGETHER : TOO_HEAVY;
}

/** Direction of the nearest teammate from 1 to 8, or 0 if none is visible. */
function teammateDirection({ cell }: Field, values: Values, agent: number, position: number): number {
  const teammate = findNearest(cell, values, position, agent);
  if (teammate < 0) return NOT_VISIBLE;
  const dx = Math.sign((cell[teammate] % values.size) - (position % values.size));
  const dy = Math.sign(Math.floor(cell[teammate] / values.size) - Math.floor(position / values.size));
  // An index into the 3 × 3 cells around the agent, row by row.
  const bearing = (dy + 1) * 3 + dx + 1;
  // Two agents share a cell only on an overcrowded grid.
  if (bearing === OWN_CELL) return NOT_VISIBLE;
  // The other eight cells are numbered from 1.
  return bearing < OWN_CELL ? bearing + 1 : bearing;
}
