/**
 * Follows the agents' greedy policies through the gridworld, to find out from which cells they reach a goal.
 * Metrics and pictures both use this.
 */
import type { Host } from '../../../../contract/host.ts';
import type { MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { listSurvivors } from '../../../../contract/survivors.ts';
import { DIRECTIONS, transition } from '../gridMap.ts';
import { GOAL, type GridMap } from './formula.ts';
import { isBlocked } from './board.ts';

/**
 * Limits on agents and map size, because every agent's policy is read in every cell: for the scene in each
 * frame, and for the metric at each sample.
 */
export const MAX_AGENTS_SHOWN = 16;
const MAX_CELLS = 200;
const MAX_AGENTS_MEASURED = 4;
/** With more rows than this, a row is labelled with a number instead of a name. */
const MAX_NAMED_AGENTS = 6;

const KNOWN: SceneStyle = { label: 'Knows the route', colour: 'blue' };
const KNOWN_UNVISITED: SceneStyle = {
  label: 'Learned it from others, without reaching the goal',
  colour: 'pink',
};

const NO_REWARDS = { step: 0, goal: 0, fall: 0 };
const ALL_MOVES = [...DIRECTIONS.keys()];

/** Every metric sample needs this many times, and a loop is much faster than spreading an iterator. */
function listCells(map: GridMap): number[] {
  const cells = [];
  for (let cell = 0; cell < map.cells.length; cell++) cells.push(cell);
  return cells;
}

/**
 * The steps from each cell to a goal, using only the given moves. Infinity if they lead to none. It is a
 * breadth-first search backwards from the goals.
 */
function measureDistances(map: GridMap, movesAt: (cell: number) => readonly number[]): number[] {
  const cells = listCells(map);
  const predecessors = cells.map((): number[] => []);
  for (const cell of cells)
    if (!isBlocked(map, cell))
      for (const move of movesAt(cell)) predecessors[transition(map, NO_REWARDS, cell, move).next].push(cell);
  const distances = cells.map((cell) => (map.cells[cell] === GOAL ? 0 : Infinity));
  const queue = cells.filter((cell) => distances[cell] === 0);
  for (const cell of queue)
    for (const previous of predecessors[cell]) {
      if (distances[previous] < Infinity) continue;
      distances[previous] = distances[cell] + 1;
      queue.push(previous);
    }
  return distances;
}

/** Per cell, whether no route leads from it to a goal. */
export const findEnclosedCells = (map: GridMap): boolean[] =>
  measureDistances(map, () => ALL_MOVES).map((distance) => distance === Infinity);

/** The first best of the moves whose scores begin at index `first`, or none if they are all equal. */
function findBestMove(table: Float32Array | null | undefined, first = 0): number[] {
  if (!table) return [];
  let best = 0;
  for (const move of ALL_MOVES) if (table[first + move] > table[first + best]) best = move;
  const hasPreference = ALL_MOVES.some((move) => table[first + move] < table[first + best]);
  return hasPreference ? [best] : [];
}

/** The agent's greedy move in each cell. */
export function readGreedyMoves(map: GridMap, host: Host, agent: number): (cell: number) => number[] {
  const view = host.policy(agent, new Int32Array(listCells(map)));
  // Action values, or action probabilities for a learner without values, indexed by cell × moves + move.
  const table = view?.values ?? view?.chances;
  return (cell) => findBestMove(table, cell * ALL_MOVES.length);
}

/** The cells from the start to a goal under an agent's greedy policy, or null if it reaches none. */
export const followGreedyPolicy = (map: GridMap, host: Host, agent: number): number[] | null =>
  followMoves(map, (cell) => findBestMove(host.actionScores(agent, cell)));

/** The same for any policy that has at most one move in each cell. */
export function followMoves(map: GridMap, movesAt: (cell: number) => readonly number[]): number[] | null {
  // The loop also visits the cells added to the set. It ends if the policy returns to a cell or has no move.
  const route = new Set([map.start]);
  for (const cell of route) {
    if (map.cells[cell] === GOAL) return [...route];
    for (const move of movesAt(cell)) route.add(transition(map, NO_REWARDS, cell, move).next);
  }
  return null;
}

/** Of the cells that have a way to a goal, the percentage from which the first agents' greedy policies find one. */
export function percentWithRoute(map: GridMap, host: Host): number {
  const countRouted = (movesAt: (cell: number) => readonly number[]): number =>
    measureDistances(map, movesAt).filter((distance) => distance > 0 && distance < Infinity).length;
  const agents = listSurvivors(host, map.cells.length > MAX_CELLS ? 1 : MAX_AGENTS_MEASURED);
  let routed = 0;
  for (const agent of agents) routed += countRouted(readGreedyMoves(map, host, agent));
  const reachable = countRouted(() => ALL_MOVES);
  return (100 * routed) / (agents.length * Math.max(1, reachable));
}

/** The route of each of the first agents, or null if it has learned none. */
export const findGreedyRoutes = (map: GridMap, host: Host): (number[] | null)[] =>
  Array.from({ length: Math.min(host.n, MAX_AGENTS_SHOWN) }, (_, agent) =>
    followGreedyPolicy(map, host, agent),
  );

export function percentKnowing(map: GridMap, host: Host): number {
  const agents = listSurvivors(host, MAX_AGENTS_SHOWN);
  return (100 * agents.filter((agent) => followGreedyPolicy(map, host, agent)).length) / agents.length;
}

/** The route whose cells lie on the most routes, on average. */
export function findTypicalRoute(routes: readonly (number[] | null)[]): number[] | undefined {
  const learned = routes.filter((route) => route !== null);
  const visits = new Map<number, number>();
  for (const cell of learned.flat()) visits.set(cell, (visits.get(cell) ?? 0) + 1);
  const overlaps = learned.map(
    (route) => route.reduce((sum, cell) => sum + (visits.get(cell) ?? 0), 0) / route.length,
  );
  return learned.at(overlaps.indexOf(Math.max(...overlaps)));
}

/**
 * One row per agent, filled up to the greatest distance from which its greedy policy leads to the goal. There is
 * no scene for a single agent, whose grid shows the same.
 */
export function knownRouteScenes(map: GridMap, episodes: Float64Array, host: Host): MatrixScene[] {
  if (host.n < 2 || map.cells.length > MAX_CELLS || !host.actionScores(0, map.start)) return [];
  const shortestDistances = measureDistances(map, () => ALL_MOVES);
  const length = shortestDistances[map.start];
  if (length === Infinity) return [];
  // Each column is a distance from the goal, from that of the start down to 1.
  const columns = Array.from({ length }, (_, column) => length - column);
  const hasFullNames = host.n <= MAX_NAMED_AGENTS;
  const rows = Array.from({ length: Math.min(host.n, MAX_AGENTS_SHOWN) }, (_, agent) => {
    const greedyDistances = measureDistances(map, readGreedyMoves(map, host, agent));
    const reach = Math.max(...shortestDistances.filter((_, cell) => greedyDistances[cell] < Infinity));
    const style = episodes[agent] > 0 ? KNOWN : KNOWN_UNVISITED;
    return {
      label: hasFullNames ? undefined : String(agent),
      agent,
      cells: columns.map((distance) => (distance <= reach ? { style } : null)),
    };
  });
  return [
    {
      kind: 'matrix',
      label: 'Route known',
      ...(rows.length < host.n && { caption: `first ${rows.length} of ${host.n}` }),
      isDense: true,
      ...(!hasFullNames && { rowTitle: 'Agent' }),
      columnTitle: 'Start → goal',
      columns: columns.map((distance) => `${distance} from the goal`),
      rows,
    },
  ];
}
