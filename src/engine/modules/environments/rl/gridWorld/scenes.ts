import type { Host } from '../../../../contract/host.ts';
import type { BarsScene, GridScene, Scene } from '../../../../contract/scene.ts';
import { boards, CLIFF, DIRECTIONS, type GridMap } from '../gridMap.ts';
import { isBlocked, toBoard } from './board.ts';
import { findGreedyRoutes, knownRouteScenes } from './knownRoutes.ts';
import type { Values } from './params.ts';
import { countFalls, percentWithFall } from './recentFalls.ts';
import type { GridWorldState } from './state.ts';

export const UNREACHABLE_GOAL = 'No route leads from the start to a goal. Erase a wall or cliff to open one.';

function describeRewards({ cells }: GridMap, values: Values): string {
  const { step, goal, fall } = values.board === 'own' ? values : boards[values.board];
  const parts = [
    (step !== 0 || goal === 0) && `${step} per step`,
    goal !== step && `${goal} at the goal`,
    cells.includes(CLIFF) && `${fall} for a fall`,
  ];
  return `reward ${parts.filter(Boolean).join(', ').replaceAll('-', '−')}`;
}

function riskScene({ recentFalls }: GridWorldState, routes: readonly number[][]): BarsScene {
  const steps = routes.reduce((sum, route) => sum + route.length - 1, 0) / routes.length;
  return {
    kind: 'bars',
    label: 'Length and risk',
    caption: 'exploring beside the cliff causes falls',
    main: true,
    bars: [
      { label: 'Learned route', value: Math.round(steps), unit: 'steps', colour: 'ink' },
      {
        label: 'Episodes with a fall',
        value: Math.round(percentWithFall(recentFalls)),
        unit: '%',
        colour: 'wrong',
      },
    ],
  };
}

/** The map with the learned routes, followed by their risk if there is a cliff, and by who knows them. */
export function gridWorldScenes(state: GridWorldState, host: Host, values: Values, agent: number): Scene[] {
  const { map, cell, episodes, recentFalls, convergence } = state;
  const hasCliff = map.cells.includes(CLIFF);
  const routes = findGreedyRoutes(map, host);
  const grid: GridScene = {
    kind: 'grid',
    label: 'Gridworld',
    caption: describeRewards(map, values),
    main: true,
    ...toBoard(map, cell),
    states: Int32Array.from(map.cells, (_, index) => (isBlocked(map, index) ? -1 : index)),
    moves: DIRECTIONS,
    routes,
    ...(host.n > 1 && { valueLabel: `Agent ${agent}’s values` }),
    ...(hasCliff && {
      counts: {
        label: 'Recent falls',
        values: countFalls(recentFalls, map.cells.length),
      },
    }),
    ...(convergence.shortestPath === Infinity && {
      caption: 'no route leads to a goal',
      warning: UNREACHABLE_GOAL,
    }),
  };
  // Two rows would say too little to deserve half of the view.
  const known = knownRouteScenes(map, episodes, host).map((scene) => ({
    ...scene,
    main: !hasCliff && host.n > 2,
  }));
  const risk = hasCliff ? [{ ...riskScene(state, routes), yields: host.n === 1 }] : [];
  return [grid, ...risk, ...known];
}
