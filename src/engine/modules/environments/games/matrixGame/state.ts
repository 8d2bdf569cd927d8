import type { Host } from '../../../../contract/host.ts';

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
  /** Per agent: 1 + own last action × actionCount + partner's last action, or 0 if there is no history. */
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

export function pairAgents(
  { partner, isRow }: MatrixGameState,
  rowPlayer: number,
  columnPlayer: number,
): void {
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
  host.dice.shuffle(players);
  for (let i = 0; i + 1 < players.length; i += 2) pairAgents(state, players[i], players[i + 1]);
}

/** Looks up a payoff. If the matrix is not square, an action out of range counts as the player's last one. */
export function lookUpPayoff(matrix: readonly (readonly number[])[], i: number, j: number): number {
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
