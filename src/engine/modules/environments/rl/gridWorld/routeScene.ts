/**
 * The gridworld's simple picture: one learned route. With a cliff it also shows the recent falls, for a single
 * agent its first trip and what it has learned in each cell, and for a group how many know the way.
 */
import type { Host } from '../../../../contract/host.ts';
import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { DIRECTIONS } from '../gridMap.ts';
import { CLIFF, type GridMap } from './formula.ts';
import { toBoard } from './board.ts';
import { findTypicalRoute, followGreedyPolicy, MAX_AGENTS_SHOWN, readGreedyMoves } from './knownRoutes.ts';
import { countFalls, RECENT_EPISODES } from './recentFalls.ts';
import type { GridWorldState } from './state.ts';

/** The first trip is drawn up to this step. */
const MAX_TRIP_STEPS = 2000;
/** In a larger group, one agent's trail would only be clutter. */
export const MAX_AGENTS_WITH_TRAIL = 4;
/** In a grid's `policy`: a cell without an arrow. */
const NO_MOVE = -1;

const AGENT: SceneStyle = { label: 'Agent', colour: 'blue' };
const KNOWING: SceneStyle = { label: 'Knows the way', colour: 'blue' };
const SEARCHING: SceneStyle = { label: 'Still searching', colour: 'grey' };

type Titles = NonNullable<GridScene['titles']>;

const formatSteps = (steps: number): string => `${steps} ${steps === 1 ? 'step' : 'steps'}`;

/** Call it after each move of agent 0, before the step is counted. */
export function recordFirstTrip({ firstTrip, episodes, map }: GridWorldState, cell: number): void {
  if (episodes[0] > 0) return;
  if (firstTrip.steps === 0) firstTrip.cells.push(map.start);
  firstTrip.steps += 1;
  if (firstTrip.steps <= MAX_TRIP_STEPS) firstTrip.cells.push(cell);
}

const nameRoute = (route?: readonly number[]): Titles[number] =>
  route
    ? { text: `Learned route: ${formatSteps(route.length - 1)}`, colour: 'blue' }
    : { text: 'No route yet', colour: 'grey' };

function describeCliff({ map, recentFalls }: GridWorldState, route?: readonly number[]): Partial<GridScene> {
  const falls = countFalls(recentFalls, map.cells.length);
  const byColumn = Array.from({ length: map.width }, () => 0);
  for (const [cell, count] of falls.entries()) byColumn[cell % map.width] += count;
  return {
    titles: [nameRoute(route)],
    showsFigure: true,
    styles: { cliff: { label: 'Cliff', colour: 'paleWrong' } },
    falls: { label: `Fell in one of the last ${RECENT_EPISODES} episodes`, byColumn },
  };
}

/** The caption of the values. It says that they rise along the route only if they do, which estimates need not. */
function explainValues(values: Float32Array, route?: readonly number[]): string {
  if (!route) return 'Learning what each cell is worth';
  const passed = route.slice(0, -1).map((cell) => values[cell]);
  const isRising = passed.every((value, step) => step === 0 || value > passed[step - 1]);
  return isRising ? 'Value spreads back from the goal' : 'The route takes the best-valued move in each cell';
}

/** The value of an agent's best move in each cell, and the moves along its route, or all until it has one. */
function describePolicy(
  map: GridMap,
  host: Host,
  agent: number,
  route?: readonly number[],
): Partial<GridScene> {
  const cells = Int32Array.from(map.cells.keys());
  const movesAt = readGreedyMoves(map, host, agent);
  const actionValues = host.policy(agent, cells)?.values;
  const greedyMove = (cell: number): number => movesAt(cell).at(0) ?? NO_MOVE;
  const valueAt = (cell: number): number => {
    // Without a greedy move, all have the same value, and the first stands for them.
    const move = Math.max(0, greedyMove(cell));
    return actionValues?.[cell * DIRECTIONS.length + move] ?? NaN;
  };
  const values = Float32Array.from(cells, valueAt);
  const hasArrow = (cell: number): boolean => !route || route.includes(cell);
  return {
    moves: DIRECTIONS,
    policy: cells.map((cell) => (hasArrow(cell) ? greedyMove(cell) : NO_MOVE)),
    values,
    valueLabel: 'Learned value',
    valueCaption: host.alive[agent] ? explainValues(values, route) : 'The agent has crashed',
  };
}

function describeLoneAgent(
  { firstTrip, map, episodes }: GridWorldState,
  host: Host,
  route?: readonly number[],
): Partial<GridScene> {
  const text = episodes[0] > 0 ? `First trip: ${formatSteps(firstTrip.steps)}` : 'Searching';
  return {
    titles: [{ text, colour: 'grey' }, nameRoute(route)],
    ...describePolicy(map, host, 0, route),
  };
}

function describeGroup(
  map: GridMap,
  host: Host,
  routes: readonly (number[] | null)[],
  selected?: number,
): Partial<GridScene> {
  const knowing = routes.filter(Boolean).length;
  const text = `${knowing} of ${host.n > MAX_AGENTS_SHOWN ? 'the first ' : ''}${routes.length} know the way`;
  return {
    titles: [{ text, colour: knowing > 0 ? 'blue' : 'grey' }],
    values: describePolicy(map, host, selected ?? 0).values,
    valueLabel: 'Value to one agent',
    showsMessages: true,
    agentStyles: routes.map((route) => (route ? KNOWING : SEARCHING)),
  };
}

/**
 * `routes` has the route of each of the first agents, which are the only ones drawn. The route and the values are those
 * of the `selected` agent, if there is one.
 */
export function routeScene(
  state: GridWorldState,
  host: Host,
  routes: readonly (number[] | null)[],
  selected?: number,
): GridScene {
  const route =
    selected === undefined
      ? findTypicalRoute(routes)
      : (followGreedyPolicy(state.map, host, selected) ?? undefined);
  const describe = (): Partial<GridScene> => {
    if (state.map.cells.includes(CLIFF)) return describeCliff(state, route);
    return host.n === 1
      ? describeLoneAgent(state, host, route)
      : describeGroup(state.map, host, routes, selected);
  };
  return {
    kind: 'grid',
    label: 'Learned route',
    ...toBoard(state.map, state.cell.subarray(0, routes.length)),
    placeable: [],
    trail: state.map.cells.includes(CLIFF) ? undefined : state.firstTrip.cells,
    routes: route && [route],
    agentStyles: routes.map(() => AGENT),
    ...describe(),
  };
}
