import type { Host } from '../../../../contract/host.ts';
import type { MatrixScene, Scene, SceneStyle, TableScene } from '../../../../contract/scene.ts';
import type { Values } from './params.ts';
import { describeAsCustom, findSymmetry, listFields, nameActions } from './payoffs.ts';
import type { MatrixGameState } from './state.ts';
import { strategyScenes } from './strategies.ts';

const JUST_PLAYED: SceneStyle = { label: 'Just played', colour: 'blue', pale: true };

function payoffScene(state: MatrixGameState, values: Values, names: readonly string[]): MatrixScene {
  const { row, column, actionCount, latestJointCounts, partner } = state;
  const games = latestJointCounts.reduce((sum, count) => sum + count, 0);
  const isShared = findSymmetry(values) === 'common';
  return {
    kind: 'matrix',
    label: 'Payoffs',
    caption: isShared ? 'both players earn the same' : 'what the row player and the column player earn',
    valueLabel: 'Pairs that just played it (%)',
    valueRange: [0, 100],
    minWidth: 60 + (isShared ? 36 : 55) * row[0].length,
    columns: names.slice(0, row[0].length),
    rows: row.map((payoffs, i) => ({
      label: names[i],
      cells: payoffs.map((payoff, j) => {
        const played = latestJointCounts[i * actionCount + j];
        return {
          text: (isShared ? `${payoff}` : `${payoff}, ${column[i][j]}`).replaceAll('-', '−'),
          // A single pair needs no colour scale.
          ...(partner.length > 3
            ? { value: (100 * played) / Math.max(1, games) }
            : played > 0 && { style: JUST_PLAYED }),
          fields: listFields(values, i, j),
        };
      }),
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
