/**
 * The rules of the two-step game. In the first step, player 1's action selects game A or game B. In the
 * second, both players act in that game and share its payoff.
 */
import type { Host } from '../../../../contract/host.ts';
import { table, type ValuesOf } from '../../../../contract/params.ts';

export const ACTIONS = 2;
/** The stages of an episode, which are also the observations. */
export const FIRST_STEP = 0;
export const GAME_A = 1;
export const GAME_B = 2;
export const STAGES = 3;
export const STAGE_NAMES = ['step 1', 'game A', 'game B'];

const payoffTable = (label: string, help: string, defaults: readonly (readonly number[])[]) =>
  table({
    label,
    help,
    default: defaults,
    min: -1e6,
    max: 1e6,
    maxRows: ACTIONS,
    maxColumns: ACTIONS,
    live: true,
  });

export const params = {
  safe: payoffTable(
    'Game A payoffs',
    'Shared reward for the actions of player 1 (rows) and player 2 (columns).',
    [
      [7, 7],
      [7, 7],
    ],
  ),
  risky: payoffTable(
    'Game B payoffs',
    'Shared reward in game B. By default, the best outcome requires both players to coordinate.',
    [
      [0, 1],
      [1, 8],
    ],
  ),
};
export type Values = ValuesOf<typeof params>;

/** The shared reward. If the table has only one row or column, both actions use it. */
export function payoff(values: Values, stage: number, row: number, column: number): number {
  const matrix = stage === GAME_A ? values.safe : values.risky;
  const payoffRow = matrix[Math.min(row, matrix.length - 1)];
  return payoffRow[Math.min(column, payoffRow.length - 1)];
}

/** Indexed by player 1's action × actions + player 2's action. */
export const listPayoffs = (values: Values, stage: number): number[] =>
  Array.from({ length: ACTIONS * ACTIONS }, (_, joint) =>
    payoff(values, stage, Math.floor(joint / ACTIONS), joint % ACTIONS),
  );

/** The game and the two actions that the pair of `first` plays without exploring. Ties go to the first action. */
export function findGreedyOutcome(host: Host, first: number): [stage: number, row: number, column: number] {
  const choose = (agent: number, stage: number): number => {
    const scores = host.actionScores(agent, stage);
    return scores && scores[1] > scores[0] ? 1 : 0;
  };
  const stage = choose(first, FIRST_STEP) === 0 ? GAME_A : GAME_B;
  return [stage, choose(first, stage), choose(first + 1, stage)];
}
