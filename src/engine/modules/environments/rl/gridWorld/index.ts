/**
 * An episodic gridworld. Each agent moves independently from the start to a goal, and agents do not collide.
 * With the slip probability, a move goes in a random direction. The map can be edited during a run.
 */
import { perAgent } from '../../../../contract/channel.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import type { Host } from '../../../../contract/host.ts';
import { listSurvivors } from '../../../../contract/survivors.ts';
import { DIRECTION_NAMES, DIRECTIONS, transition } from '../gridMap.ts';
import { CLIFF, type GridMap, parseMap, WALL, editCell, mapTextOf, rewardsOf } from './formula.ts';
import { isBlocked, toBoard } from './board.ts';
import { insideHooks, noteWhenKnown } from './inside.ts';
import { findEnclosedCells, followGreedyPolicy, percentKnowing, percentWithRoute } from './knownRoutes.ts';
import { params, type Values } from './params.ts';
import { createRecentFalls, percentWithFall, RECENT_EPISODES, recordEpisode } from './recentFalls.ts';
import { MAX_AGENTS_WITH_TRAIL, recordFirstTrip } from './routeScene.ts';
import { gridWorldScaling } from './scaling.ts';
import { gridWorldScenes, UNREACHABLE_GOAL } from './scenes.ts';
import type { GridWorldState } from './state.ts';
import { createReturns, meanReturnMetric, recordStep, returnMetrics } from '../episodeReturns.ts';
import { countTiles, writeActiveTiles } from '../tiles.ts';
import { convergenceMetrics, createConvergence, haveAllConverged, updateConvergence } from './convergence.ts';

/** Two tilings of 2 × 2 tiles, for learners that use function approximation. */
const TILINGS = 2;

/** The categories of the position channel. */
const [EN_ROUTE, AT_START, BESIDE_CLIFF] = [0, 1, 2];

const loadMap = (values: Values): GridMap => parseMap(mapTextOf(values));

export const gridWorld = defineEnvironment<typeof params, GridWorldState>({
  id: 'grid-world',
  label: 'Gridworld',
  summary:
    'In each episode, every agent navigates from the start to a goal, avoiding walls and cliffs. Agents do not collide.',
  words: 'grid world, maze, cliff walking, MDP, Markov decision process, navigation, robot',
  source: 'Sutton & Barto, Reinforcement Learning, 2018, examples 6.6, 8.1 and 8.2.',
  profile: {
    separates: 'agents',
    hasOwnPicture: true,
    drawnOn: ['board', 'side', 'map'],
    stepsPerSecond: 300,
    charts: ['environment.steps', 'learner.meanReward'],
  },
  demo: {
    topic: 'control',
    tagline: 'Find the way through a maze that you can repaint',
    values: { board: 'maze' },
    scenario: { agents: 1, learner: { id: 'dyna-q', alpha: 0.5, planning: 2 } },
    view: {
      main: 'environment',
      charts: ['environment.steps', 'environment.routed'],
      controls: ['environment.slip', 'agents', 'environment.board'],
      scaling: {
        measure: 'steps-to-route',
        against: 'learner.planning',
        from: 0,
        to: 4,
        steps: 5,
        spacing: 'linear',
      },
      xAxis: 'learner.rounds',
      pace: 35,
      start: 650,
      duration: 2400,
    },
  },
  params,
  channels: [
    {
      id: 'place',
      label: 'Position',
      categories: ['en route', 'at the start', 'beside the cliff'],
      colours: ['grey', 'blue', 'ochre'],
      read: ({ map, cell }, host) => perAgent(host, (agent) => classifyPosition(map, cell[agent])),
    },
    { id: 'x', label: 'Column', read: ({ map, cell }) => cell.map((index) => index % map.width) },
    { id: 'y', label: 'Row', read: ({ map, cell }) => cell.map((index) => Math.floor(index / map.width)) },
    { id: 'walk', label: 'Last episode length', read: ({ lastSteps }) => lastSteps },
  ],
  metrics: [
    // Only a goal ends an episode here.
    ...returnMetrics.map((metric) =>
      metric.id === 'episodes'
        ? { ...metric, label: 'Goals reached per agent', short: 'Goals per agent', better: 'more' as const }
        : metric,
    ),
    {
      id: 'falls',
      label: 'Cliff falls',
      unit: '',
      help: 'Total falls by all agents.',
      better: 'less',
      read: ({ falls }) => falls,
    },
    ...convergenceMetrics,
    meanReturnMetric,
    {
      id: 'routed',
      label: 'Cells with a learned route',
      short: 'Learned routes',
      unit: '%',
      help: 'Share of the cells from which an agent’s greedy actions lead to a goal, averaged over the first four agents (one on a map of over 200 cells).',
      better: 'more',
      intermittent: true,
      read: ({ map }, host) => percentWithRoute(map, host),
    },
    {
      id: 'knowing',
      label: 'Agents that know the way',
      short: 'Know the way',
      unit: '%',
      help: 'Share of the first 16 running agents whose greedy actions lead from the start to a goal.',
      better: 'more',
      intermittent: true,
      read: ({ map }, host) => percentKnowing(map, host),
    },
    {
      id: 'routeSteps',
      label: 'Length of the learned route',
      short: 'Learned route',
      unit: 'steps',
      help: 'Steps from the start to a goal under the first agent’s greedy actions, while they lead to one.',
      better: 'less',
      intermittent: true,
      read({ map }, host) {
        const cells = listSurvivors(host, 1)
          .map((agent) => followGreedyPolicy(map, host, agent))
          .at(0);
        return cells ? cells.length - 1 : NaN;
      },
    },
    {
      id: 'fallRate',
      label: 'Episodes with a fall',
      unit: '%',
      help: `Share of the last ${RECENT_EPISODES} episodes, over all agents, with a fall off the cliff.`,
      better: 'less',
      period: `last ${RECENT_EPISODES} episodes`,
      read: ({ recentFalls }) => percentWithFall(recentFalls),
    },
  ],

  scenes: gridWorldScenes,
  ...insideHooks,

  scaling: () => gridWorldScaling,

  init(host, values) {
    const map = loadMap(values);
    const cell = new Int32Array(host.n).fill(map.start);
    return {
      ...createReturns(host.n),
      map,
      cell,
      falls: 0,
      recentFalls: createRecentFalls(host.n),
      convergence: createConvergence(map, host.n),
      knownAt: new Float64Array(host.n).fill(-1),
      firstTrip: { cells: [], steps: 0 },
    };
  },

  actionCount: () => DIRECTIONS.length,
  actionNames: () => DIRECTION_NAMES,
  stateCount: ({ map }) => map.cells.length,
  stateName: ({ map: { width } }, _host, _values, cell) =>
    `Row ${Math.floor(cell / width) + 1}, column ${(cell % width) + 1}`,
  observe: ({ cell }, _host, _values, agent) => cell[agent],
  featureCount: ({ map }) => countTiles({ ...map, tilings: TILINGS }),
  maxActiveFeatures: () => TILINGS,
  features: ({ map }, _host, _values, index, out) =>
    writeActiveTiles({ ...map, tilings: TILINGS }, index, out),

  step(state, host, values, actions, rewards, done) {
    const { map } = state;
    const rewardTable = rewardsOf(values);
    const { n, log, chance } = host;
    const { slip } = values;
    for (let agent = 0; agent < n; agent++) {
      // A negative action means that the agent does nothing.
      if (actions[agent] < 0) continue;
      const slips = slip > 0 && chance.at(agent).flip(slip);
      const direction = slips ? chance.below(DIRECTIONS.length) : actions[agent];
      const result = transition(map, rewardTable, state.cell[agent], direction);
      // `cliff` is the cell into which the agent fell, or -1. A fall returns it to the start within the same episode.
      if (result.cliff >= 0) {
        state.falls += 1;
        state.recentFalls.current[agent] = result.cliff;
      }
      // In a recorded run, `log.recordMove` notes each cell that the agent visits.
      if (log && state.steps[agent] === 0) log.recordMove(agent, map.start);
      log?.recordMove(agent, result.next);
      if (log && agent === 0 && n <= MAX_AGENTS_WITH_TRAIL) recordFirstTrip(state, result.next);
      state.cell[agent] = result.done ? map.start : result.next;
      rewards[agent] = result.reward;
      done[agent] = result.done ? 1 : 0;
      recordStep(state, host, agent, result.reward, result.done);
      if (log) noteWhenKnown(state, host, agent);
      if (!result.done) continue;
      updateConvergence(state.convergence, agent, state);
      recordEpisode(state.recentFalls, agent);
    }
  },

  changed(state, host, values, key) {
    if (key !== 'map' || values.board !== 'own') return;
    const map = loadMap(values);
    if (map.width !== state.map.width || map.height !== state.map.height) {
      host.note('map', 'The new map has a different size, so it applies after a restart.', undefined, 'bad');
      return;
    }
    state.map = map;
    state.convergence = createConvergence(map, host.n);
    for (let agent = 0; agent < host.n; agent++)
      if (map.cells[state.cell[agent]] === WALL) state.cell[agent] = map.start;
    host.note('map', 'Map changed.', undefined, 'command');
  },

  board: ({ map, cell }) => toBoard(map, cell),
  place: (state, host, _values, index, kind) => paintCell(state, host, index, kind),

  verdict: ({ convergence }, host, { ends }) =>
    ends === 'known' && host.down < host.n && haveAllConverged(convergence, host)
      ? { state: 'done', text: 'Every agent has learned a near-optimal path.' }
      : null,
});

/** Applies the user's edit of one cell, and returns the agents that it traps to the start. */
function paintCell(state: GridWorldState, host: Host, index: number, kind: string): void {
  const mapOrRefusal = editCell(state.map, index, kind);
  if (typeof mapOrRefusal === 'string') {
    host.note('place', mapOrRefusal, undefined, 'bad');
    return;
  }
  const map = mapOrRefusal;
  const wasReachable = state.convergence.shortestPath < Infinity;
  state.map = map;
  state.convergence = createConvergence(map, host.n);
  const isReachable = state.convergence.shortestPath < Infinity;
  // An agent that is walled in would never finish its episode.
  const enclosed = isReachable ? findEnclosedCells(map) : null;
  for (let agent = 0; agent < host.n; agent++)
    if (isBlocked(map, state.cell[agent]) || enclosed?.[state.cell[agent]]) state.cell[agent] = map.start;
  const where = `column ${(index % map.width) + 1}, row ${Math.floor(index / map.width) + 1}`;
  host.note('place', `Cell at ${where} set to ${kind}.`, undefined, 'command');
  if (wasReachable && !isReachable) host.note('place', UNREACHABLE_GOAL, undefined, 'bad');
}

function classifyPosition(map: GridMap, cell: number): number {
  if (cell === map.start) return AT_START;
  return isBesideCliff(map, cell) ? BESIDE_CLIFF : EN_ROUTE;
}

function isBesideCliff(map: GridMap, cell: number): boolean {
  const x = cell % map.width;
  return (
    map.cells[cell + map.width] === CLIFF ||
    map.cells[cell - map.width] === CLIFF ||
    (x > 0 && map.cells[cell - 1] === CLIFF) ||
    (x + 1 < map.width && map.cells[cell + 1] === CLIFF)
  );
}
