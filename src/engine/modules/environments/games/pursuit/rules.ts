/**
 * Movement and capture in the pursuit game, in which hunters chase prey on a square grid. `cells` holds each
 * agent's cell as row × size + column: first those of the `hunters`, and then those of the prey.
 */
import type { Host } from '../../../../contract/host.ts';
import { DIRECTIONS } from '../../rl/gridMap.ts';

/** The parameters that determine movement, observation and capture. See params.ts. */
export interface PursuitRules {
  size: number;
  prey: number;
  /** How many hunters a capture needs. */
  captors: 'one' | 'two';
  /** A hunter's vision range, in cells. */
  depth: number;
  senses: 'prey' | 'both' | 'shared' | 'told';
  borders: 'walls' | 'torus';
  /** With 'in turn', a capture is also tested after the hunters' move, before the prey can move away. */
  order: 'in turn' | 'at once';
}

/** The last `prey` agents are prey, but at least one agent remains a hunter. */
export const countHunters = (n: number, { prey }: PursuitRules): number =>
  n < 2 ? n : Math.max(1, n - prey);

/** The destination of a move. A move into a wall leaves the agent in its cell. */
export function nextCell({ size, borders }: PursuitRules, cell: number, direction: number): number {
  let x = (cell % size) + DIRECTIONS[direction][0];
  let y = Math.floor(cell / size) + DIRECTIONS[direction][1];
  if (borders === 'torus') {
    x = (x + size) % size;
    y = (y + size) % size;
  } else if (x < 0 || y < 0 || x >= size || y >= size) return cell;
  return y * size + x;
}

/** The signed difference between two coordinates. On a torus it takes the shorter way around. */
function axisOffset({ size, borders }: PursuitRules, from: number, to: number): number {
  const difference = to - from;
  if (borders === 'walls') return difference;
  const wrapped = ((difference % size) + size) % size;
  return wrapped * 2 > size ? wrapped - size : wrapped;
}

/** The [dx, dy] from one cell to another. */
export function displacement(rules: PursuitRules, from: number, to: number): [number, number] {
  const { size } = rules;
  return [
    axisOffset(rules, from % size, to % size),
    axisOffset(rules, Math.floor(from / size), Math.floor(to / size)),
  ];
}

export const canSee = (rules: PursuitRules, from: number, to: number): boolean =>
  displacement(rules, from, to).every((offset) => Math.abs(offset) <= rules.depth);

/**
 * Sets `captors` to 1 for each running hunter that takes part in a capture. Returns whether any prey was captured.
 */
export function markCaptors(
  rules: PursuitRules,
  cells: Int32Array,
  hunters: number,
  captors: Uint8Array,
  alive: Uint8Array,
): boolean {
  captors.fill(0);
  let isCaptured = false;
  for (let prey = hunters; prey < cells.length; prey++) {
    let inRange = 0;
    for (let hunter = 0; hunter < hunters; hunter++)
      if (alive[hunter] && isInCaptureRange(rules, cells[hunter], cells[prey])) inRange += 1;
    if (inRange < (rules.captors === 'one' ? 1 : 2)) continue;
    isCaptured = true;
    for (let hunter = 0; hunter < hunters; hunter++)
      if (alive[hunter] && isInCaptureRange(rules, cells[hunter], cells[prey])) captors[hunter] = 1;
  }
  return isCaptured;
}

/** A lone hunter must be on the prey's cell. When two are needed, they may also be adjacent to it. */
export function isInCaptureRange(rules: PursuitRules, hunterCell: number, preyCell: number): boolean {
  if (rules.captors === 'one') return hunterCell === preyCell;
  const [dx, dy] = displacement(rules, hunterCell, preyCell);
  return Math.abs(dx) + Math.abs(dy) <= 1;
}

/** Moves the capturing hunters to random cells, unoccupied ones if possible. The prey stays where it is. */
export function repositionCaptors(
  { size }: PursuitRules,
  host: Host,
  cells: Int32Array,
  captors: Uint8Array,
): void {
  const cellCount = size * size;
  const occupied = new Set(cells);
  // Twice as many distinct cells as agents are certain to include a free one for every agent.
  const candidates = host.moduleRandom.sample(cellCount, Math.min(cellCount, 2 * cells.length));
  const free = Array.from(candidates).filter((cell) => !occupied.has(cell));
  for (let agent = 0; agent < cells.length; agent++)
    if (captors[agent] === 1) cells[agent] = free.pop() ?? host.moduleRandom.below(cellCount);
}

/** Moves every agent to a random cell. The cells are distinct if the grid is large enough. */
export function repositionAll({ size }: PursuitRules, host: Host, cells: Int32Array): void {
  const cellCount = size * size;
  if (cells.length <= cellCount) cells.set(host.moduleRandom.sample(cellCount, cells.length));
  else for (let agent = 0; agent < cells.length; agent++) cells[agent] = host.moduleRandom.below(cellCount);
}
