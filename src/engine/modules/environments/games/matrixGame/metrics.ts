/** Metrics of a matrix game. Throughout, i is the row player's action and j the column player's. */
import type { Metric } from '../../../../contract/metric.ts';
import { listSurvivingPairs } from '../../../../contract/survivors.ts';
import { ratio } from '../../../../math/ratio.ts';
import { lookUpPayoff, type MatrixGameState } from './state.ts';
import type { Values } from './params.ts';
import { readPairs } from './strategies.ts';

/** The sum of both players' payoffs for row action i and column action j. */
const welfare = ({ row, column }: MatrixGameState, i: number, j: number): number =>
  lookUpPayoff(row, i, j) + lookUpPayoff(column, i, j);

/** The mean of a function of the joint action over the games of the latest step, or NaN if there were none. */
function meanOverLatestGames(
  { actionCount, latestJointCounts }: MatrixGameState,
  score: (i: number, j: number) => number,
): number {
  let games = 0;
  let sum = 0;
  for (let i = 0; i < actionCount; i++)
    for (let j = 0; j < actionCount; j++) {
      games += latestJointCounts[i * actionCount + j];
      sum += latestJointCounts[i * actionCount + j] * score(i, j);
    }
  return ratio(sum, games);
}

/** What a player would gain by switching from its mixed strategy to a best response to the other's. */
function deviationGain(
  own: readonly number[],
  other: readonly number[],
  payoff: (action: number, otherAction: number) => number,
): number {
  const actionPayoffs = own.map((_, action) =>
    other.reduce((sum, share, otherAction) => sum + share * payoff(action, otherAction), 0),
  );
  const currentPayoff = actionPayoffs.reduce((sum, value, action) => sum + own[action] * value, 0);
  return Math.max(0, Math.max(...actionPayoffs) - currentPayoff);
}

/** What the two players together would gain if each switched alone to a best response (NashConv). */
const sumDeviationGains = (
  { row, column }: MatrixGameState,
  [rowStrategy, columnStrategy]: readonly number[][],
): number =>
  deviationGain(rowStrategy, columnStrategy, (i, j) => lookUpPayoff(row, i, j)) +
  deviationGain(columnStrategy, rowStrategy, (j, i) => lookUpPayoff(column, i, j));

export const metrics: readonly Metric<MatrixGameState, Values>[] = [
  {
    id: 'optimal',
    label: 'Optimal joint actions',
    unit: '%',
    better: 'more',
    help: 'Percentage of the latest games with the highest possible total payoff. 0 in constant-sum games.',
    period: 'latest games',
    intermittent: true,
    primary: true,
    read(state) {
      const sums = state.row.flatMap((payoffs, i) => payoffs.map((x, j) => x + state.column[i][j]));
      const maxWelfare = Math.max(...sums);
      // In a constant-sum game every joint action has the same welfare, so none is counted as optimal.
      const isConstantSum = maxWelfare - Math.min(...sums) <= 1e-12 * Math.abs(maxWelfare);
      return meanOverLatestGames(state, (i, j) =>
        !isConstantSum && welfare(state, i, j) === maxWelfare ? 100 : 0,
      );
    },
  },
  {
    id: 'welfare',
    label: 'Social welfare',
    unit: '',
    help: 'Total payoff of a pair, averaged over the latest games.',
    period: 'latest games',
    intermittent: true,
    primary: true,
    better: 'more',
    read: (state) => meanOverLatestGames(state, (i, j) => welfare(state, i, j)),
  },
  {
    id: 'same',
    label: 'Matching actions',
    unit: '%',
    help: 'Percentage of the latest games in which both players chose the same action.',
    period: 'latest games',
    intermittent: true,
    read: (state) => meanOverLatestGames(state, (i, j) => (i === j ? 100 : 0)),
  },
  {
    id: 'exploitability',
    label: 'Exploitability',
    unit: '',
    help: 'Payoff that the two players would gain if each switched alone to a best response, averaged over the first fixed pairs. It is 0 at a Nash equilibrium.',
    better: 'less',
    intermittent: true,
    read(state, host, values) {
      const playing = listSurvivingPairs(host);
      // While crashes interrupt every game, the strategies that the players last held still have a value.
      const pairs = playing.length > 0 ? readPairs(host, values, playing) : readPairs(host, values);
      return pairs.reduce((sum, pair) => sum + sumDeviationGains(state, pair), 0) / pairs.length;
    },
  },
  {
    id: 'firstAction',
    label: 'Share of the first action',
    short: 'First action',
    unit: '%',
    help: 'The share of the first action, such as Heads or Rock, in the strategy of agent 0, if pairs are fixed.',
    read(_state, host, values) {
      const rowStrategy = readPairs(host, values, [0]).at(0)?.[0];
      return 100 * (rowStrategy?.[0] ?? NaN);
    },
  },
];
