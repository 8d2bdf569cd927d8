import type { Host } from '../../../../contract/host.ts';
import type { MatrixScene, Scene, TableScene } from '../../../../contract/scene.ts';
import type { Values } from './params.ts';
import { describeAsCustom, listFields, nameActions } from './payoffs.ts';
import type { MatrixGameState } from './state.ts';
import { strategyScenes } from './strategies.ts';

function payoffScene(state: MatrixGameState, values: Values, names: readonly string[]): MatrixScene {
  const { row, column, actionCount, latestJointCounts } = state;
  const games = latestJointCounts.reduce((sum, count) => sum + count, 0);
  return {
    kind: 'matrix',
    label: 'Payoffs',
    caption: 'row player, column player',
    valueLabel: 'Share of the latest games (%)',
    valueRange: [0, 100],
    minWidth: 60 + 55 * row[0].length,
    columns: names.slice(0, row[0].length),
    rows: row.map((payoffs, i) => ({
      label: names[i],
      cells: payoffs.map((payoff, j) => ({
        text: `${payoff}, ${column[i][j]}`.replaceAll('-', '−'),
        value: games > 0 ? (100 * latestJointCounts[i * actionCount + j]) / games : 0,
        fields: listFields(values, i, j),
      })),
    })),
    settings: describeAsCustom(state, values),
  };
}

function countScene(
  { row, jointCounts, actionCount }: MatrixGameState,
  names: readonly string[],
): TableScene {
  return {
    kind: 'table',
    label: 'Joint action counts',
    columns: ['Row player', ...names.slice(0, row[0].length)],
    rows: row.map((payoffs, i) => [names[i], ...payoffs.map((_, j) => jointCounts[i * actionCount + j])]),
  };
}

export function matrixGameScenes(state: MatrixGameState, host: Host, values: Values): Scene[] {
  const names = nameActions(values, state.actionCount);
  const learned = strategyScenes(state, host, values, names);
  return [
    { ...payoffScene(state, values, names), main: learned.length > 0, yields: true },
    ...learned,
    countScene(state, names),
  ];
}
