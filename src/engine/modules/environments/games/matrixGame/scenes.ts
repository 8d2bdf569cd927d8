import type { Host } from '../../../../contract/host.ts';
import type { Bar, BarsScene, MatrixScene, Scene, TableScene } from '../../../../contract/scene.ts';
import type { Values } from './params.ts';
import { describeAsCustom, listFields, nameActions } from './payoffs.ts';
import type { MatrixGameState } from './state.ts';

/** Responses are averaged over at most this many agents, because they are read in every frame. */
const MAX_AGENTS_READ = 64;

function payoffScene(state: MatrixGameState, values: Values, names: readonly string[]): MatrixScene {
  const { row, column, actionCount, latestJointCounts } = state;
  const games = latestJointCounts.reduce((sum, count) => sum + count, 0);
  return {
    kind: 'matrix',
    label: 'Payoffs',
    caption: 'row player, column player',
    main: true,
    valueLabel: 'Share of the latest games (%)',
    valueRange: [0, 100],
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

/** In a two-action game with memory: how many agents answer each outcome with the first action. */
function responseScenes(host: Host, names: readonly string[]): BarsScene[] {
  if (!host.actionScores(0, 0)) return [];
  const agents = Math.min(host.n, MAX_AGENTS_READ);
  const [first, second] = names.map((name) => name.toLowerCase());
  const outcomes = [`Both ${first}`, `Partner alone: ${second}`, `Itself alone: ${second}`, `Both ${second}`];
  const bars = outcomes.map((label, outcome): Bar => {
    let count = 0;
    for (let agent = 0; agent < agents; agent++) {
      const [score, other] = host.actionScores(agent, 1 + outcome) ?? [];
      count += score === other ? 0.5 : Number(score > other);
    }
    return { label, value: Math.round((100 * count) / agents), unit: '%', colour: 'green' };
  });
  const caption = `agents that choose “${first}” after:`;
  return [{ kind: 'bars', label: 'Learned response', caption, main: true, bars }];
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
  const responses = values.remembers && state.actionCount === 2 ? responseScenes(host, names) : [];
  return [payoffScene(state, values, names), ...responses, countScene(state, names)];
}
