/** Detects when each agent has learned a near-optimal route, and measures how long that took. */
import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { meanOverSurvivors } from '../../../../contract/survivors.ts';
import { transition, DIRECTIONS } from '../gridMap.ts';
import { GOAL, type GridMap } from './formula.ts';
import type { Returns } from '../episodeReturns.ts';

/** An episode is near-optimal up to this multiple of the shortest path, which leaves room for exploration. */
const NEAR_OPTIMAL_RATIO = 1.5;
/** An agent has converged after this many consecutive near-optimal episodes. */
const REQUIRED_STREAK = 3;

export interface Convergence {
  shortestPath: number;
  /** Per agent: the current number of consecutive near-optimal episodes. */
  streak: Int32Array;
  /** Per agent: total steps when it first converged, or -1 if it has not. */
  stepsToConverge: Float64Array;
  /** Per agent: completed episodes when it first converged. */
  episodesToConverge: Float64Array;
}

export const createConvergence = (map: GridMap, n: number): Convergence => ({
  shortestPath: shortestPathLength(map),
  streak: new Int32Array(n),
  stepsToConverge: new Float64Array(n).fill(-1),
  episodesToConverge: new Float64Array(n),
});

/**
 * Breadth-first search from the start to the nearest goal, without slipping. Infinity if there is no path.
 */
export function shortestPathLength(map: GridMap): number {
  const zeroRewards = { step: 0, goal: 0, fall: 0 };
  // A Map iterates in insertion order and visits entries added on the way, so it also serves as the queue.
  const distances = new Map([[map.start, 0]]);
  for (const [cell, distance] of distances) {
    if (map.cells[cell] === GOAL) return distance;
    for (let direction = 0; direction < DIRECTIONS.length; direction++) {
      const { next } = transition(map, zeroRewards, cell, direction);
      if (!distances.has(next)) distances.set(next, distance + 1);
    }
  }
  return Infinity;
}

/** Call after the agent has completed an episode. */
export function updateConvergence(convergence: Convergence, agent: number, returns: Returns): void {
  const { shortestPath, streak, stepsToConverge, episodesToConverge } = convergence;
  streak[agent] = returns.lastSteps[agent] <= NEAR_OPTIMAL_RATIO * shortestPath ? streak[agent] + 1 : 0;
  if (streak[agent] < REQUIRED_STREAK || stepsToConverge[agent] >= 0) return;
  stepsToConverge[agent] = returns.totalSteps[agent];
  episodesToConverge[agent] = returns.episodes[agent];
}

/** Whether every running agent has converged. */
export const haveAllConverged = ({ stepsToConverge }: Convergence, host: Host): boolean =>
  stepsToConverge.every((steps, agent) => steps >= 0 || !host.alive[agent]);

/** The mean over agents of a count at the time they converged, or of the count so far if they have not. */
function meanUntilConverged(
  host: Host,
  { stepsToConverge }: Convergence,
  atConvergence: Float64Array,
  soFar: (agent: number) => number,
): number {
  return meanOverSurvivors(host, (agent) =>
    stepsToConverge[agent] >= 0 ? atConvergence[agent] : soFar(agent),
  );
}

export const convergenceMetrics: readonly Metric<Returns & { convergence: Convergence }, { ends: string }>[] =
  [
    {
      id: 'stepsToKnow',
      label: 'Steps spent learning',
      unit: 'steps',
      help: 'Mean steps per agent until three consecutive episodes are within 1.5 times the shortest path. A run has no result until every agent has got there.',
      better: 'less',
      intermittent: true,
      isTimeToFinish: ({ ends }) => ends === 'known',
      isStillCounting: ({ convergence }, host) => !haveAllConverged(convergence, host),
      read: ({ convergence, totalSteps, steps }, host) =>
        meanUntilConverged(
          host,
          convergence,
          convergence.stepsToConverge,
          (agent) => totalSteps[agent] + steps[agent],
        ),
    },
    {
      id: 'walksToKnow',
      label: 'Episodes spent learning',
      short: 'Episodes',
      unit: '',
      help: 'Mean episodes per agent until three consecutive episodes are within 1.5 times the shortest path. A run has no result until every agent has got there.',
      better: 'less',
      intermittent: true,
      isTimeToFinish: ({ ends }) => ends === 'known',
      isStillCounting: ({ convergence }, host) => !haveAllConverged(convergence, host),
      read: ({ convergence, episodes }, host) =>
        meanUntilConverged(host, convergence, convergence.episodesToConverge, (agent) => episodes[agent]),
    },
  ];
