/** The state of a matrix game: its payoffs, who is paired with whom, and what has been played. */
import type { Host } from '../../../../contract/host.ts';
import type { Payoffs } from '../../../../math/matrixGames.ts';

type Matrix = Payoffs['row'];

/** The observation of an agent that remembers no round. */
export const NO_HISTORY = 0;

export interface MatrixGameState {
  /** Payoffs of the row player and the column player, both indexed by [row action][column action]. */
  row: number[][];
  column: number[][];
  /** The larger of the two players' action counts. */
  actionCount: number;
  /** Each agent's partner, or -1. */
  partner: Int32Array;
  /** 1 for row players. */
  isRow: Uint8Array;
  /** Per agent: 1 + own last action × actionCount + partner's last action, or `NO_HISTORY`. */
  observation: Int32Array;
  /** Games played by all pairs, indexed by row action × actionCount + column action. */
  jointCounts: Float64Array;
  /** The same counts for the latest step only. */
  latestJointCounts: Float64Array;
  /** Rounds played in the current match, if agents are paired for matches. */
  matchRound: number;
  /** For scenes: the first pair's mixed strategies, oldest first, by time, player and action. */
  trail: number[][][];
}

const copyMatrix = (matrix: Matrix): number[][] => matrix.map((payoffs) => [...payoffs]);

export const haveSameShape = (a: Matrix, b: Matrix): boolean =>
  a.length === b.length && a[0].length === b[0].length;

/** Agents start in the pairs 0 and 1, 2 and 3, and so on. */
export function createState(n: number, { row, column }: Payoffs): MatrixGameState {
  const actionCount = Math.max(row.length, row[0].length);
  const state: MatrixGameState = {
    row: copyMatrix(row),
    column: copyMatrix(column),
    actionCount,
    partner: new Int32Array(n).fill(-1),
    isRow: new Uint8Array(n),
    observation: new Int32Array(n),
    jointCounts: new Float64Array(actionCount * actionCount),
    latestJointCounts: new Float64Array(actionCount * actionCount),
    matchRound: 0,
    trail: [],
  };
  for (let agent = 0; agent + 1 < n; agent += 2) pairAgents(state, agent, agent + 1);
  return state;
}

/** Returns false and changes nothing if the new game has a different size. */
export function replacePayoffs(state: MatrixGameState, { row, column }: Payoffs): boolean {
  if (!haveSameShape(row, state.row)) return false;
  state.row = copyMatrix(row);
  state.column = copyMatrix(column);
  return true;
}

function pairAgents({ partner, isRow }: MatrixGameState, rowPlayer: number, columnPlayer: number): void {
  partner[rowPlayer] = columnPlayer;
  partner[columnPlayer] = rowPlayer;
  isRow[rowPlayer] = 1;
  isRow[columnPlayer] = 0;
}

/** Pairs the agents that act in this step uniformly at random. */
export function pairAtRandom(state: MatrixGameState, host: Host, actions: Int32Array): void {
  state.partner.fill(-1);
  const players: number[] = [];
  for (let agent = 0; agent < host.n; agent++) if (actions[agent] >= 0) players.push(agent);
  host.moduleRandom.shuffle(players);
  for (let i = 0; i + 1 < players.length; i += 2) pairAgents(state, players[i], players[i + 1]);
}

/** Looks up a payoff. If the matrix is not square, an action out of range counts as the player's last one. */
export function lookUpPayoff(matrix: Matrix, i: number, j: number): number {
  const payoffs = matrix[Math.min(i, matrix.length - 1)];
  return payoffs[Math.min(j, payoffs.length - 1)];
}

export function agentPayoff(
  { row, column, isRow }: MatrixGameState,
  agent: number,
  action: number,
  partnerAction: number,
): number {
  return isRow[agent]
    ? lookUpPayoff(row, action, partnerAction)
    : lookUpPayoff(column, partnerAction, action);
}
