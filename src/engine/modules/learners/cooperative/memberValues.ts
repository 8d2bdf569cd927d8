/**
 * The pictures and the error metric that VDN and QMIX share. They show how the members' own Q-values make up
 * a team's value: VDN adds them, and QMIX passes them through a learned monotonic function, the mixer.
 */
import { formatFixed } from '../../../contract/format.ts';
import type { Host } from '../../../contract/host.ts';
import type { Play } from '../../../contract/play.ts';
import type { MatrixScene, PlotPoint, PlotPosition, PlotScene, Scene } from '../../../contract/scene.ts';
import { meanMetric } from '../shared/runningMean.ts';
import { maxValue } from '../shared/actionSelection.ts';
import { qRow, type QTable } from '../shared/qTable.ts';
import { actionNames, MAX_ACTIONS_SHOWN, numberCell, stateName, workingsScene } from '../shared/workings.ts';

/** Two partners with two actions each, in one state. */
export interface PairValues {
  agents: readonly [number, number];
  state: number;
  /** By member and action. */
  qValues: readonly (readonly number[])[];
}

/** With more states than this, `readPair` takes the pair's current state instead of comparing all. */
const MAX_STATES_COMPARED = 3;
const CURVE_POINTS = 24;
/** The distance of a point's label from its curve, as a share of the plot's height. */
const LABEL_OFFSET = 0.1;
/** The room beside the first member's two values, as a share of the gap between them and as a minimum. */
const SIDE_MARGIN = { share: 0.4, min: 0.1 };
/** The room for labels, in units of the team's value. */
const ROOM_BELOW = 2;
const ROOM_ABOVE = 1;
const CURVE_COLOURS = ['ochre', 'purple'] as const;

export const teamErrorMetric = meanMetric({
  id: 'teamError',
  label: 'Error of the team value',
  short: 'Team value error',
  unit: '',
  better: 'less',
  help: 'Mean size of the team’s TD error. It stays high if the members’ values cannot be combined to fit the payoffs.',
});

/**
 * The Q-values of the agent and its partner, in the state where the second member's two values differ most.
 * Null unless the two have two actions each and observe the same state.
 */
export function readPair(
  table: QTable,
  play: Play,
  agent: number,
  observations: Int32Array,
): PairValues | null {
  const partner = play.partner?.(agent) ?? -1;
  if (partner < 0 || table.actions !== 2 || observations[partner] !== observations[agent]) return null;
  const agents = [Math.min(agent, partner), Math.max(agent, partner)] as const;
  const states = table.states > MAX_STATES_COMPARED ? [observations[agent]] : [...Array(table.states).keys()];
  const pairs = states.map((state) => ({
    agents,
    state,
    qValues: agents.map((member) => [0, 1].map((action) => table.q[qRow(table, member, state) + action])),
  }));
  const valueGap = ({ qValues: [, second] }: PairValues): number => Math.abs(second[1] - second[0]);
  return pairs.reduce((best, pair) => (valueGap(pair) > valueGap(best) ? pair : best));
}

const nameState = (play: Play, state: number): string =>
  play.stateCount() > 1 ? ` in ${stateName(play, state)}` : '';

/**
 * Opens the scene by default only if there is a single pair. With several, the game's own scene shows their
 * mean values, which one pair's would seem to contradict.
 */
export function showIfOnlyPair(scene: Scene, { n }: Host): Scene {
  const pairs = Math.floor(n / 2);
  return { ...scene, main: pairs <= 1 };
}

/** A column for each joint action, which adds up to the team's value. */
export function sumScene({ agents, state, qValues }: PairValues, play: Play): MatrixScene {
  const names = actionNames(play);
  const jointActions = [
    [0, 0],
    [0, 1],
    [1, 0],
    [1, 1],
  ];
  const sums = jointActions.map(([first, second]) => qValues[0][first] + qValues[1][second]);
  return workingsScene({
    label: `Value decomposition${nameState(play, state)}`,
    caption: 'the team’s value is the sum of two own values',
    columns: jointActions.map(([first, second]) => `${names[first]} and ${names[second]}`),
    rows: [
      ...agents.map((agent, member) => ({
        label: `${member > 0 ? '+ ' : ''}Agent ${agent}`,
        cells: jointActions.map((joint) => numberCell(qValues[member][joint[member]])),
      })),
      {
        label: '= Team',
        cells: sums.map((sum) => numberCell(sum, sum === Math.max(...sums))),
        isSummary: true,
      },
    ],
  });
}

/** `read` at evenly spaced values from `left` to `right`. */
function sampleCurve(left: number, right: number, read: (x: number) => number): PlotPosition[] {
  return Array.from({ length: CURVE_POINTS + 1 }, (_, i) => {
    const x = left + ((right - left) * i) / CURVE_POINTS;
    return [x, read(x)];
  });
}

/**
 * The mixer's output against the first member's value, with a curve for each action of the second. A point
 * marks each joint action.
 */
export function mixerScene(
  { agents, state, qValues: [firstValues, secondValues] }: PairValues,
  play: Play,
  mix: (first: number, second: number) => number,
): PlotScene {
  const names = actionNames(play);
  const margin = Math.max(SIDE_MARGIN.min, SIDE_MARGIN.share * Math.abs(firstValues[1] - firstValues[0]));
  const left = Math.min(...firstValues) - margin;
  const right = Math.max(...firstValues) + margin;
  const lines = secondValues.map((second, action) => ({
    positions: sampleCurve(left, right, (first) => mix(first, second)),
    style: { label: `Agent ${agents[1]}’s action: ${names[action]}`, colour: CURVE_COLOURS[action] },
  }));
  const heights = lines.flatMap(({ positions }) => positions.map(([, height]) => height));
  const low = Math.floor(Math.min(...heights)) - ROOM_BELOW;
  const high = Math.ceil(Math.max(...heights)) + ROOM_ABOVE;

  const upperAction = secondValues[1] > secondValues[0] ? 1 : 0;
  const points: PlotPoint[] = [];
  const labels: { at: PlotPosition; text: string }[] = [];
  for (const [action, second] of secondValues.entries()) {
    // Labels go above the upper curve and below the lower one.
    const labelOffset = (action === upperAction ? LABEL_OFFSET : -LABEL_OFFSET) * (high - low);
    for (const first of firstValues) {
      const teamValue = mix(first, second);
      const name = `mix(${formatFixed(first, 1)}, ${formatFixed(second, 1)}) = ${formatFixed(teamValue, 1)}`;
      points.push({ name, at: [first, teamValue], style: { label: '', colour: CURVE_COLOURS[action] } });
      labels.push({ at: [first, teamValue + labelOffset], text: name });
    }
  }
  return {
    kind: 'plot',
    label: `Mixing network${nameState(play, state)}`,
    caption: 'it can bend, but always rises with an agent’s own value',
    yields: true,
    x: { label: `Agent ${agents[0]}’s own value`, range: [left, right] },
    y: { label: 'Team value', range: [low, high] },
    lines,
    points,
    landmarks: labels,
  };
}

/** The values of the agent and its partner, each in its latest state. */
export function memberValuesScene(
  table: QTable,
  play: Play,
  shown: number,
  observations: Int32Array,
): MatrixScene | null {
  const { q, actions } = table;
  if (actions > MAX_ACTIONS_SHOWN) return null;
  const partner = play.partner?.(shown) ?? -1;
  const hasActed = (agent: number): boolean => observations[agent] >= 0;
  const agents = (partner < 0 ? [shown] : [shown, partner]).filter(hasActed);
  const names = actionNames(play);
  return workingsScene({
    label: 'Each agent’s own Q-values',
    caption: 'the best action is shaded',
    columns: names,
    rows: agents.map((agent) => {
      const row = qRow(table, agent, observations[agent]);
      const best = maxValue(q, row, actions);
      const cells = names.map((_, action) => numberCell(q[row + action], q[row + action] === best));
      return { agent, cells };
    }),
  });
}
