/**
 * The pictures of one pair's game of soccer: the field, and the probabilities of each player's next move.
 * `first` is the agent that is the pair's player 0.
 */
import type { Host } from '../../../../contract/host.ts';
import type { GridArrow, GridScene, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { COLUMNS, encodeState, type Game, GOAL_ROWS, MOVE_NAMES, MOVES, type Player, ROWS } from './rules.ts';

/** The field has a column for the goal at each end. */
const WIDTH = COLUMNS + 2;
const CELL_KINDS = ['floor', 'outside', 'left goal', 'right goal'];

/** A move has an arrow if it is likelier than in an even mix, allowing for rounding. */
const MIN_MOVE_CHANCE = 1 / MOVES.length + 0.01;

const PLAYERS: readonly SceneStyle[] = [
  { label: 'Player 1, attacking left', colour: 'purple' },
  { label: 'Player 2, attacking right', colour: 'ochre' },
];
const LIKELY_MOVE: SceneStyle = { label: 'Likely move', colour: 'ink' };
const CELL_STYLES: Readonly<Record<string, SceneStyle>> = {
  floor: { label: '', colour: 'green', pale: true },
  'left goal': { label: '', colour: 'grey', pale: true, glyph: 'Goal' },
  'right goal': { label: '', colour: 'grey', pale: true, glyph: 'Goal' },
};

function findCellKind(cell: number): string {
  const column = cell % WIDTH;
  if (column > 0 && column < WIDTH - 1) return 'floor';
  if (!GOAL_ROWS.includes(Math.floor(cell / WIDTH))) return 'outside';
  return column === 0 ? 'left goal' : 'right goal';
}

/** Converts a cell of the rules to a cell of the drawn field, which is wider. */
const drawnCellOf = (cell: number): number => Math.floor(cell / COLUMNS) * WIDTH + (cell % COLUMNS) + 1;

const chancesOf = (game: Game, host: Host, first: number, player: Player): Float32Array | undefined =>
  host.policy(first + player, Int32Array.of(encodeState(game, player)))?.chances ?? undefined;

function likelyMoves(game: Game, host: Host, first: number, player: Player): GridArrow[] {
  const chances = chancesOf(game, host, first, player);
  if (!chances) return [];
  const from = drawnCellOf(game.cells[player]);
  return MOVES.flatMap(([dx, dy], action) => {
    const to = from + dy * WIDTH + dx;
    const isOnField = to >= 0 && to < WIDTH * ROWS && findCellKind(to) !== 'outside';
    return chances[action] > MIN_MOVE_CHANCE && isOnField ? [{ from, to, style: LIKELY_MOVE }] : [];
  });
}

/** Every pair has its own field, so only one pair is placed. A place of -1 hides an agent. */
export function fieldScene(game: Game, host: Host, first: number): GridScene {
  const places = new Int32Array(host.n).fill(-1);
  const agentStyles = new Array<SceneStyle | undefined>(first).fill(undefined);
  game.cells.forEach((cell, player) => {
    places[first + player] = drawnCellOf(cell);
    agentStyles[first + player] = { ...PLAYERS[player], glyph: game.ball === player ? '●' : '' };
  });
  return {
    kind: 'grid',
    label: 'Field',
    caption: 'the dot is the ball; running into the opponent loses it',
    main: true,
    width: WIDTH,
    height: ROWS,
    cells: Uint8Array.from({ length: WIDTH * ROWS }, (_, cell) => CELL_KINDS.indexOf(findCellKind(cell))),
    cellKinds: CELL_KINDS,
    styles: CELL_STYLES,
    places,
    agentStyles,
    arrows: [...likelyMoves(game, host, first, 0), ...likelyMoves(game, host, first, 1)],
    placeable: [],
  };
}

export const movesScene = (game: Game, host: Host, first: number, goals: readonly number[]): MatrixScene => ({
  kind: 'matrix',
  label: 'Next move',
  caption: 'each player’s chances in this position; goals since the start',
  main: true,
  yields: true,
  isFooter: true,
  columns: MOVE_NAMES,
  valueLabel: 'Chance (%)',
  valueRange: [0, 100],
  rows: ([0, 1] as const).map((player) => {
    const chances = chancesOf(game, host, first, player);
    return {
      label: `Player ${player + 1}`,
      cells: MOVES.map((_, action) =>
        chances ? { value: 100 * chances[action], text: `${Math.round(100 * chances[action])}%` } : null,
      ),
      note: `${goals[player]} ${goals[player] === 1 ? 'goal' : 'goals'}`,
      agent: first + player,
    };
  }),
});
