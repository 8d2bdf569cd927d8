import type { Host } from '../../../../contract/host.ts';
import type { GridScene, Scene } from '../../../../contract/scene.ts';
import { DIRECTIONS } from '../gridMap.ts';
import { CLIFF, type GridMap, rewardsOf } from './formula.ts';
import { isBlocked, toBoard } from './board.ts';
import { findGreedyRoutes, knownRouteScenes, MAX_AGENTS_SHOWN } from './knownRoutes.ts';
import { type Values } from './params.ts';
import { countFalls, percentWithFall } from './recentFalls.ts';
import { routeScene } from './routeScene.ts';
import type { GridWorldState } from './state.ts';

export const UNREACHABLE_GOAL = 'No route leads from the start to a goal. Erase a wall or cliff to open one.';

function describeRewards({ cells }: GridMap, values: Values): string {
  const { step, goal, fall } = rewardsOf(values);
  const parts: string[] = [];
  // A step reward of 0 is mentioned only if the goal gives nothing either.
  if (step !== 0 || goal === 0) parts.push(`${step} per step`);
  if (goal !== step) parts.push(`${goal} at the goal`);
  if (cells.includes(CLIFF)) parts.push(`${fall} for a fall`);
  return `reward ${parts.join(', ').replaceAll('-', '−')}`;
}

/**
 * The grid's caption. For a group in a maze, it counts the agents that have a route. Otherwise it gives the
 * mean length of the routes, with the rewards or, beside a cliff, the rate of falls.
 */
function describeRoutes(
  { map, recentFalls }: GridWorldState,
  host: Host,
  values: Values,
  routes: readonly number[][],
): string {
  const hasCliff = map.cells.includes(CLIFF);
  const shown = Math.min(host.n, MAX_AGENTS_SHOWN);
  const isGroupInMaze = !hasCliff && host.n > 2;
  // A learner without action scores has no greedy routes to count.
  if (isGroupInMaze && host.actionScores(0, map.start))
    return `${routes.length} of ${shown < host.n ? 'the first ' : ''}${shown} know the way`;
  if (routes.length === 0) return describeRewards(map, values);
  const steps = Math.round(routes.reduce((sum, route) => sum + route.length - 1, 0) / routes.length);
  const route = `learned a route of ${steps} ${steps === 1 ? 'step' : 'steps'}`;
  return hasCliff
    ? `${route}; falls in ${Math.round(percentWithFall(recentFalls))}% of episodes`
    : `${describeRewards(map, values)}; ${route}`;
}

/**
 * Three pictures: the map with values and learned routes, how much of the route each agent knows, and one
 * route.
 */
export function gridWorldScenes(
  state: GridWorldState,
  host: Host,
  values: Values,
  agent: number,
  isSelected = false,
): Scene[] {
  const { map, cell, episodes, recentFalls, convergence } = state;
  const hasCliff = map.cells.includes(CLIFF);
  const routesByAgent = findGreedyRoutes(map, host);
  const routes = routesByAgent.filter((route) => route !== null);
  const grid: GridScene = {
    kind: 'grid',
    label: 'Gridworld',
    caption: describeRoutes(state, host, values, routes),
    main: true,
    ...toBoard(map, cell),
    // The learner's state for each cell, whose value is drawn there. -1 draws none.
    states: Int32Array.from(map.cells, (_, index) => (isBlocked(map, index) ? -1 : index)),
    moves: DIRECTIONS,
    routes,
  };
  if (host.n > 1) grid.valueLabel = `Agent ${agent}’s values`;
  if (hasCliff)
    grid.counts = { label: 'Cliff, with recent falls', values: countFalls(recentFalls, map.cells.length) };
  if (convergence.shortestPath === Infinity) {
    grid.caption = 'no route leads to a goal';
    grid.warning = UNREACHABLE_GOAL;
  }
  const route = {
    ...routeScene(state, host, routesByAgent, isSelected ? agent : undefined),
    warning: grid.warning,
  };
  return [grid, ...knownRouteScenes(map, episodes, host), route];
}
