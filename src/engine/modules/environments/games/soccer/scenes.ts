import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { COLUMNS, type Game, GOAL_ROWS, ROWS } from './rules.ts';

/** The field has a column for the goal at each end. */
const WIDTH = COLUMNS + 2;
const CELL_KINDS = ['floor', 'outside', 'left goal', 'right goal'];

const PLAYERS: readonly SceneStyle[] = [
  { label: 'Player 1', colour: 'purple' },
  { label: 'Player 2', colour: 'ochre' },
];
const GOALS: Readonly<Record<string, SceneStyle>> = {
  'left goal': { ...PLAYERS[0], label: 'Player 1 scores here', pale: true },
  'right goal': { ...PLAYERS[1], label: 'Player 2 scores here', pale: true },
};

function findCellKind(cell: number): string {
  const column = cell % WIDTH;
  if (column > 0 && column < WIDTH - 1) return 'floor';
  if (!GOAL_ROWS.includes(Math.floor(cell / WIDTH))) return 'outside';
  return column === 0 ? 'left goal' : 'right goal';
}

/** Every pair has its own field, so only one pair is placed. `first` is its first agent. */
export function fieldScene(game: Game, n: number, first: number, score: string): GridScene {
  const places = new Int32Array(n).fill(-1);
  const agentStyles = new Array<SceneStyle | undefined>(first).fill(undefined);
  game.cells.forEach((cell, player) => {
    places[first + player] = Math.floor(cell / COLUMNS) * WIDTH + (cell % COLUMNS) + 1;
    agentStyles[first + player] = { ...PLAYERS[player], glyph: game.ball === player ? '●' : '' };
  });
  return {
    kind: 'grid',
    label: 'Field',
    caption: `score ${score}, and ● has the ball`,
    main: true,
    width: WIDTH,
    height: ROWS,
    cells: Uint8Array.from({ length: WIDTH * ROWS }, (_, cell) => CELL_KINDS.indexOf(findCellKind(cell))),
    cellKinds: CELL_KINDS,
    styles: GOALS,
    places,
    agentStyles,
    placeable: [],
  };
}
