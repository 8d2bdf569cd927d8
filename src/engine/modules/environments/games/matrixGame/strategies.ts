/**
 * Pictures of what the players of a one-shot game have learned. Agents 2k and 2k + 1 are the row and column
 * players of pair k. `strategyScenes`, at the end, chooses the picture by the number of actions.
 */
import { formatRounded } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PolicyView } from '../../../../contract/play.ts';
import type {
  MatrixScene,
  PlotPoint,
  PlotPosition,
  PlotScene,
  Scene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import { gradientLines } from './gradient.ts';
import type { Values } from './params.ts';
import type { MatrixGameState } from './state.ts';

type Strategy = NonNullable<PolicyView['strategy']>;
/** The action probabilities of a pair: the row player's, then the column player's. */
type PairStrategies = number[][];

const MAX_PAIRS = 16;
const MAX_AGENTS_LISTED = 6;
const TRAIL_LENGTH = 500;
/** `state.trail` is the path of the first pair's strategies. It grows once a probability has changed by this much. */
const TRAIL_STEP = 0.01;
const TRIANGLE_HEIGHT = Math.sqrt(3) / 2;
/** An action's name stands this far above or below its corner of the triangle. */
const NAME_GAP = 0.08;
/** The names of the bottom corners are moved inwards by this much, so that they stay inside the plot. */
const NAME_INSET = 0.06;

const PLAYERS: readonly SceneStyle[] = [
  { label: 'Row player', colour: 'purple' },
  { label: 'Column player', colour: 'ochre' },
];
const FIRST_PAIR: SceneStyle = { label: 'Agents 0 and 1', colour: 'purple' };
const OTHER_PAIR: SceneStyle = { label: 'Other pairs', colour: 'purple', pale: true };
const PREFERRED: SceneStyle = { label: 'Preferred action', colour: 'purple' };
const OTHER_ACTION: SceneStyle = { label: '', colour: 'grey', pale: true };
const EQUILIBRIUM: SceneStyle = { label: 'Nash equilibrium', colour: 'ink', glyph: '+' };

/** A one-shot game has a single state, 0. */
const readPolicy = (host: Host, agent: number): PolicyView | null => host.policy(agent, Int32Array.of(0));

/** With memory or changing partners, a pair has no single pair of strategies. */
const hasSteadyPairs = ({ n }: Host, { pairs, remembers }: Values): boolean =>
  n > 1 && pairs === 'fixed' && !remembers;

/** The strategies of the first pairs. Empty if the learner has no action probabilities. */
export function readPairs(
  host: Host,
  values: Values,
  firstAgents = Array.from({ length: Math.min(MAX_PAIRS, Math.floor(host.n / 2)) }, (_, pair) => 2 * pair),
): PairStrategies[] {
  if (host.n < 2 || !hasSteadyPairs(host, values)) return [];
  const readStrategy = (agent: number): number[] => {
    const view = readPolicy(host, agent);
    // A learner may keep a mixed strategy of its own. Otherwise its current action probabilities stand in.
    return [...(view?.strategy?.shares ?? view?.chances ?? [])];
  };
  const pairs = firstAgents.slice(0, MAX_PAIRS).map((first) => [first, first + 1].map(readStrategy));
  return pairs.filter(([first]) => first.length > 0);
}

/**
 * Adds the first pair's strategies to its trail, in games small enough to plot. Call it only in recorded
 * runs.
 */
export function recordStrategies({ trail, actionCount }: MatrixGameState, host: Host, values: Values): void {
  if (actionCount > 3) return;
  const now = readPairs(host, values, [0]).at(0);
  if (!now) return;
  const last = trail.at(-1)?.flat();
  const isNearLast = last && now.flat().every((share, i) => Math.abs(share - last[i]) < TRAIL_STEP);
  if (isNearLast) return;
  trail.push(now);
  if (trail.length > TRAIL_LENGTH) trail.shift();
}

/**
 * In a 2 × 2 game, the strategies that leave each other indifferent, if both are mixed. `row` and `column` are
 * the players' payoff matrices, and p and q their probabilities of the first action. p solves
 * p·column[0][0] + (1 − p)·column[1][0] = p·column[0][1] + (1 − p)·column[1][1], and q the same for the row player.
 */
function findMixedEquilibrium({ row, column }: MatrixGameState): PlotPosition | null {
  const p = (column[1][1] - column[1][0]) / (column[0][0] - column[0][1] - column[1][0] + column[1][1]);
  const q = (row[1][1] - row[0][1]) / (row[0][0] - row[0][1] - row[1][0] + row[1][1]);
  return [p, q].every((share) => share > 0 && share < 1) ? [100 * p, 100 * q] : null;
}

/** Whether every action pays the same against an opponent who plays uniformly at random. */
function isUniformEquilibrium({ row, column }: MatrixGameState): boolean {
  const rowSums = row.map((payoffs) => payoffs.reduce((sum, payoff) => sum + payoff, 0));
  const columnSums = column[0].map((_, j) => column.reduce((sum, payoffs) => sum + payoffs[j], 0));
  return [rowSums, columnSums].every((sums) => sums.every((sum) => sum === sums[0]));
}

const markEquilibrium = (at: PlotPosition | null): PlotPoint[] =>
  at ? [{ name: EQUILIBRIUM.label, at, style: EQUILIBRIUM, size: 'large' }] : [];

/** The corners of the square from which neither player gains by switching. */
function markPureEquilibria({ row, column }: MatrixGameState): PlotPoint[] {
  // An axis of the square is the probability of action 0, in %.
  const coordinate = (action: number): number => (action === 0 ? 100 : 0);
  const marks: PlotPoint[] = [];
  for (const i of [0, 1])
    for (const j of [0, 1]) {
      const rowStays = row[i][j] >= row[1 - i][j];
      const columnStays = column[i][j] >= column[i][1 - j];
      if (rowStays && columnStays) marks.push(...markEquilibrium([coordinate(i), coordinate(j)]));
    }
  return marks;
}

/** With two actions each, a pair is one point in a square. */
function squareScene(
  state: MatrixGameState,
  strategies: readonly PairStrategies[],
  names: readonly string[],
  { label: shareLabel, followsGradient }: Strategy,
): PlotScene {
  const locate = ([first, second]: PairStrategies): PlotPosition => [100 * first[0], 100 * second[0]];
  const pairs = strategies.map(
    (strategy, pair): PlotPoint => ({
      name: `Agents ${2 * pair} and ${2 * pair + 1}`,
      at: locate(strategy),
      style: pair === 0 ? FIRST_PAIR : OTHER_PAIR,
      agent: 2 * pair,
    }),
  );
  return {
    kind: 'plot',
    label: 'Mixed strategies',
    caption: `${shareLabel.toLowerCase()} of ${names[0]}`,
    main: true,
    isFallback: true,
    aspect: 1,
    x: { label: 'Row player', unit: '%', range: [0, 100] },
    y: { label: 'Column player', unit: '%', range: [0, 100] },
    lines: [
      ...(followsGradient ? gradientLines(state, pairs[0].at, PLAYERS) : []),
      {
        positions: [...state.trail.map(locate), pairs[0].at],
        // The gradient's arrows have the players' colours.
        style: followsGradient ? { label: 'Path so far', colour: 'blue' } : { ...FIRST_PAIR, label: '' },
        look: 'thin',
      },
    ],
    points: [
      ...markPureEquilibria(state),
      ...markEquilibrium(findMixedEquilibrium(state)),
      // The first pair is drawn last, on top.
      ...pairs.reverse(),
    ],
  };
}

/** With three actions, a strategy is a point in a triangle whose corners are the pure strategies. */
function triangleScene(
  state: MatrixGameState,
  strategies: readonly PairStrategies[],
  names: readonly string[],
  shareLabel: string,
): PlotScene {
  // The mean of the three corners, weighted by the actions' probabilities.
  const locate = ([, second, third]: readonly number[]): PlotPosition => [
    second + third / 2,
    TRIANGLE_HEIGHT * third,
  ];
  const [now] = strategies;
  const corners: PlotPosition[] = [
    [0, 0],
    [1, 0],
    [0.5, TRIANGLE_HEIGHT],
  ];
  return {
    kind: 'plot',
    label: 'Mixed strategies',
    caption: `agents 0 and 1, by ${shareLabel.toLowerCase()}`,
    main: true,
    isFallback: true,
    aspect: 1,
    data: PLAYERS.flatMap(({ label }, player) =>
      now[player].map((share, action) => ({
        Player: label,
        Action: names[action],
        'Share (%)': 100 * share,
      })),
    ),
    // The triangle has sides of length 1, and the margins leave room for the names of the actions.
    x: { range: [-0.06, 1.06] },
    y: { range: [-0.13, 0.99] },
    lines: [
      { positions: [...corners, corners[0]], style: { label: '', colour: 'grey' }, look: 'thin' },
      ...PLAYERS.map((style, player) => ({
        positions: [...state.trail, now].map((pair) => locate(pair[player])),
        style: { ...style, label: '' },
        look: 'thin' as const,
      })),
    ],
    points: [
      ...markEquilibrium(isUniformEquilibrium(state) ? locate([1 / 3, 1 / 3, 1 / 3]) : null),
      ...PLAYERS.map((style, agent) => {
        const shares = now[agent].map((share, action) => `${names[action]} ${Math.round(100 * share)}%`);
        return { name: `${style.label}: ${shares.join(', ')}`, at: locate(now[agent]), style, agent };
      }),
    ],
    landmarks: [
      { at: [NAME_INSET, -NAME_GAP], text: names[0] },
      { at: [1 - NAME_INSET, -NAME_GAP], text: names[1] },
      { at: [0.5, TRIANGLE_HEIGHT + NAME_GAP], text: names[2] },
    ],
  };
}

/** The first agents' action values, or their mixed strategies in a game too large to plot. */
function actionsScene(host: Host, names: readonly string[], content: 'values' | 'strategies'): MatrixScene {
  const decimals = content === 'strategies' ? 2 : 1;
  const rows = Array.from({ length: Math.min(MAX_AGENTS_LISTED, host.n) }, (_, agent) => {
    const view = readPolicy(host, agent);
    const numbers = [...(view?.strategy?.shares ?? view?.values ?? [])];
    const best = Math.max(...numbers);
    const hasFavourite = numbers.some((value) => value < best);
    const cells = numbers.map((value) => ({
      value,
      text: formatRounded(value, decimals),
      style: hasFavourite && value === best ? PREFERRED : OTHER_ACTION,
    }));
    return { label: String(agent), agent, cells, startsGroup: agent % 2 === 0 };
  });
  return {
    kind: 'matrix',
    label: content === 'strategies' ? 'Mixed strategies' : 'Learned values',
    ...(rows.length < host.n && { caption: `first ${rows.length} of ${host.n} agents` }),
    main: true,
    isFallback: true,
    rowTitle: 'Agent',
    columns: names,
    minWidth: 60 + 50 * names.length,
    rows,
  };
}

export function strategyScenes(
  state: MatrixGameState,
  host: Host,
  values: Values,
  names: readonly string[],
): Scene[] {
  const view = hasSteadyPairs(host, values) ? readPolicy(host, 0) : null;
  if (!view?.strategy) return view?.values ? [actionsScene(host, names, 'values')] : [];
  const { label } = view.strategy;
  const isSquareMatrix = state.row.length === state.row[0].length;
  if (isSquareMatrix && state.actionCount === 2)
    return [squareScene(state, readPairs(host, values), names, view.strategy)];
  if (isSquareMatrix && state.actionCount === 3)
    return [triangleScene(state, readPairs(host, values), names, label)];
  return [actionsScene(host, names, 'strategies')];
}
