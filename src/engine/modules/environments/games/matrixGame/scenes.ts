/**
 * The pictures of a matrix game: its payoffs, the learned strategies and a count of the games played. Throughout, i is
 * the row player's action and j the column player's.
 */
import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene, SceneStyle, TableScene } from '../../../../contract/scene.ts';
import type { Values } from './params.ts';
import { describeAsCustom, findSymmetry, listFields, nameActions } from './payoffs.ts';
import type { MatrixGameState } from './state.ts';
import { strategyScenes } from './strategies.ts';

const JUST_PLAYED: SceneStyle = { label: 'Just played', colour: 'blue', pale: true };

/** In pixels: the names of the rows, and a cell with one payoff or with two. */
const WIDTHS = { names: 60, onePayoff: 36, twoPayoffs: 55 };

function payoffScene(state: MatrixGameState, values: Values, names: readonly string[]): MatrixScene {
  const { row: rowPayoffs, column: columnPayoffs, actionCount, latestJointCounts, partner } = state;
  const games = latestJointCounts.reduce((sum, count) => sum + count, 0);
  const pairs = Math.floor(partner.length / 2);
  const isShared = findSymmetry(values) === 'common';
  const createCell = (i: number, j: number): MatrixCell => {
    const payoffs = isShared ? `${rowPayoffs[i][j]}` : `${rowPayoffs[i][j]}, ${columnPayoffs[i][j]}`;
    const cell = { text: payoffs.replaceAll('-', '−'), fields: listFields(values, i, j) };
    const played = latestJointCounts[i * actionCount + j];
    if (pairs > 1) return { ...cell, value: (100 * played) / Math.max(1, games) };
    // A single pair needs no colour scale.
    return played > 0 ? { ...cell, style: JUST_PLAYED } : cell;
  };
  const columnCount = rowPayoffs[0].length;
  return {
    kind: 'matrix',
    label: 'Payoffs',
    caption: isShared ? 'both players earn the same' : 'what the row player and the column player earn',
    valueLabel: 'Pairs that just played it (%)',
    valueRange: [0, 100],
    minWidth: WIDTHS.names + (isShared ? WIDTHS.onePayoff : WIDTHS.twoPayoffs) * columnCount,
    columns: names.slice(0, columnCount),
    rows: rowPayoffs.map((payoffs, i) => ({
      label: names[i],
      cells: payoffs.map((_, j) => createCell(i, j)),
    })),
    settings: describeAsCustom(state, values),
  };
}

function countScene(
  { row: rowPayoffs, jointCounts, actionCount }: MatrixGameState,
  names: readonly string[],
): TableScene {
  return {
    kind: 'table',
    label: 'Joint action counts',
    columns: ['Row player', ...names.slice(0, rowPayoffs[0].length)],
    rows: rowPayoffs.map((payoffs, i) => [
      names[i],
      ...payoffs.map((_, j) => jointCounts[i * actionCount + j]),
    ]),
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
