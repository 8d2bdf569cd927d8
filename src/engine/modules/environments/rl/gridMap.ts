/** Maps of gridworlds: their text format, the built-in maps, and the effect of a move. */

/** Cell kinds. An empty cell is 0. */
export const WALL = 1;
export const START = 2;
export const GOAL = 3;
export const CLIFF = 4;

/** The map character of each cell kind. */
const SYMBOLS = '.#SGC';

export interface GridMap {
  width: number;
  height: number;
  /** Cell kinds in row-major order, with row 0 at the top. */
  cells: Uint8Array;
  /** Index of the start cell. */
  start: number;
}

/** The [dx, dy] of each move action: up, right, down, left. */
export const DIRECTIONS: readonly (readonly [number, number])[] = [
  [0, -1],
  [1, 0],
  [0, 1],
  [-1, 0],
];

export const DIRECTION_NAMES = ['Up', 'Right', 'Down', 'Left'];

/** Rows are separated by line breaks or slashes. */
const splitRows = (text: string): string[] =>
  text
    .split(/[\n/]/)
    .map((row) => row.trim())
    .filter((row) => row !== '');

/**
 * Returns a validation message, or null if the map is valid: rows of equal length made of . # S G C, with
 * exactly one S and at least one G.
 */
export function validateMap(text: string): string | null {
  const rows = splitRows(text);
  if (rows.length === 0) return 'an empty map; expected rows of . # S G C';
  for (const row of rows) {
    if (row.length !== rows[0].length)
      return `a row of ${row.length} cells; expected ${rows[0].length} as in the first row`;
    for (const symbol of row)
      if (!SYMBOLS.includes(symbol)) return `the character "${symbol}"; expected . # S G or C`;
  }
  const starts = rows.join('').split('S').length - 1;
  if (starts !== 1) return `${starts} starts; expected one S`;
  return rows.join('').includes('G') ? null : 'no goal; expected at least one G';
}

/** Parses a map that has passed validation. */
export function parseMap(text: string): GridMap {
  const rows = splitRows(text);
  const cells = Uint8Array.from(rows.join(''), (symbol) => SYMBOLS.indexOf(symbol));
  return { width: rows[0].length, height: rows.length, cells, start: cells.indexOf(START) };
}

/** The textbook's gridworlds and their rewards. */
export const boards = {
  cliff: {
    label: 'Cliff walking',
    help: '4 × 12. Falling off the cliff costs 100 and returns the agent to the start (Sutton & Barto 2018, example 6.6).',
    map: '............/............/............/SCCCCCCCCCCG',
    step: -1,
    goal: -1,
    fall: -100,
  },
  maze: {
    label: 'Dyna maze',
    help: '6 × 9 with walls. Only the goal gives a reward (Sutton & Barto 2018, example 8.1).',
    map: '.......#G/..#....#./S.#....#./..#....../.....#.../.........',
    step: 0,
    goal: 1,
    fall: 0,
  },
  blocking: {
    label: 'Blocking maze',
    help: '6 × 9 with a gap at the right end of a wall. Move the gap during a run to test adaptation (Sutton & Barto 2018, example 8.2).',
    map: '........G/........./........./########./........./...S.....',
    step: 0,
    goal: 1,
    fall: 0,
  },
} as const;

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
