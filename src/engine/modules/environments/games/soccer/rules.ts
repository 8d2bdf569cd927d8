/**
 * The rules of Littman's two-player grid soccer, and its encoding as a state index. A cell is row × `COLUMNS`
 * + column.
 */

export const ROWS = 4;
export const COLUMNS = 5;
export const CELLS = ROWS * COLUMNS;
/** The goals lie beyond both ends of these rows. */
export const GOAL_ROWS: readonly number[] = [1, 2];

/** The [dx, dy] of each action: north, east, south, west, stand. */
export const MOVES: readonly (readonly [number, number])[] = [
  [0, -1],
  [1, 0],
  [0, 1],
  [-1, 0],
  [0, 0],
];
export const MOVE_NAMES: readonly string[] = ['Up', 'Right', 'Down', 'Left', 'Stand'];
export const STAND = 4;

/** Player 0 scores on the left and player 1 on the right. */
export type Player = 0 | 1;
/** The player who scored, or -1 if there was no goal. */
export type Scorer = Player | -1;

export interface Game {
  /** Position of each player. */
  cells: [number, number];
  /** The player in possession. */
  ball: Player;
}

/** The initial positions in figure 2 of Littman 1994. */
export const kickOff = (ball: Player): Game => ({ cells: [1 * COLUMNS + 3, 2 * COLUMNS + 1], ball });

const opponent = (player: Player): Player => (player === 0 ? 1 : 0);

/**
 * Moves one player, in place. A move into the opponent's cell fails and gives the opponent the ball. Carrying
 * the ball into the opponent's goal scores.
 */
function movePlayer(game: Game, player: Player, action: number): Scorer {
  const from = game.cells[player];
  const x = (from % COLUMNS) + MOVES[action][0];
  const y = Math.floor(from / COLUMNS) + MOVES[action][1];
  if (y < 0 || y >= ROWS) return -1;
  if (x < 0 || x >= COLUMNS) {
    const isOpponentsEnd = player === 0 ? x < 0 : x >= COLUMNS;
    const scores = game.ball === player && isOpponentsEnd && GOAL_ROWS.includes(y);
    return scores ? player : -1;
  }
  const to = y * COLUMNS + x;
  if (to === game.cells[opponent(player)]) {
    if (to !== from) game.ball = opponent(player);
    return -1;
  }
  game.cells[player] = to;
  return -1;
}

/** Executes both players' actions in sequence, starting with `first`. A goal ends the step. */
export function playStep(game: Game, actions: readonly [number, number], first: Player): Scorer {
  const scorer = movePlayer(game, first, actions[first]);
  return scorer >= 0 ? scorer : movePlayer(game, opponent(first), actions[opponent(first)]);
}

/** A player's observation: its own cell, the opponent's cell, and whether it has the ball. */
export const encodeState = (game: Game, player: Player): number =>
  (game.cells[player] * CELLS + game.cells[opponent(player)]) * 2 + (game.ball === player ? 1 : 0);
export const STATE_COUNT = CELLS * CELLS * 2;

/** The inverse of `encodeState`. */
export function decodeState(state: number, player: Player): Game {
  const ownCell = Math.floor(state / 2 / CELLS);
  const opponentCell = Math.floor(state / 2) % CELLS;
  const hasBall = state % 2 === 1;
  return {
    cells: player === 0 ? [ownCell, opponentCell] : [opponentCell, ownCell],
    ball: hasBall ? player : opponent(player),
  };
}
