/** A gridworld's map: its text format, the built-in maps, and the effect of drawing on it. */

/** Cell kinds. An empty cell is 0. */
export const WALL = 1;
export const START = 2;
export const GOAL = 3;
export const CLIFF = 4;

/** The map character of each cell kind. */
const SYMBOLS = '.#SGC';

/** The name of each cell kind. */
export const cellKinds = ['floor', 'wall', 'start', 'goal', 'cliff'];

export interface GridMap {
  width: number;
  height: number;
  /** Cell kinds in row-major order, with row 0 at the top. */
  cells: Uint8Array;
  /** Index of the start cell. */
  start: number;
}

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
    map: '............/............/............/SCCCCCCCCCCG',
    step: -1,
    goal: -1,
    fall: -100,
  },
  maze: {
    map: '.......#G/..#....#./S.#....#./..#....../.....#.../.........',
    step: 0,
    goal: 1,
    fall: 0,
  },
  blocking: {
    map: '........G/........./........./########./........./...S.....',
    step: 0,
    goal: 1,
    fall: 0,
  },
} as const;

/** The parameters that give the map and its rewards. */
export type MapValues = Record<'side' | 'step' | 'goal' | 'fall', number> & {
  board: keyof typeof boards | 'room' | 'own';
  map: string;
};

const ROOM_REWARDS = { step: 0, goal: 1, fall: 0 };

/** A preset board has its own rewards. The user's map takes them from the parameters. */
export function rewardsOf(values: MapValues): typeof ROOM_REWARDS {
  if (values.board === 'room') return ROOM_REWARDS;
  return values.board === 'own' ? values : boards[values.board];
}

export function mapTextOf({ board, map, side }: MapValues): string {
  if (board !== 'room') return board === 'own' ? map : boards[board].map;
  const floor = '.'.repeat(side - 1);
  return `${floor}G/${`${floor}./`.repeat(side - 2)}S${floor}`;
}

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

/** The values of a custom map that is the present one, with its rewards, after some cells have been painted. */
export function paintMap(values: MapValues, cells: readonly number[], kindName: string): Partial<MapValues> {
  let map = parseMap(mapTextOf(values));
  for (const cell of cells.filter((index) => index < map.cells.length)) {
    const edited = editCell(map, cell, kindName);
    if (typeof edited !== 'string') map = edited;
  }
  const symbols = Array.from(map.cells, (kind) => SYMBOLS[kind]).join('');
  const rows = Array.from({ length: map.height }, (_, row) =>
    symbols.slice(row * map.width, (row + 1) * map.width),
  );
  if (values.board === 'own') return { map: rows.join('/') };
  const { step, goal, fall } = rewardsOf(values);
  return { board: 'own', map: rows.join('/'), step, goal, fall };
}
