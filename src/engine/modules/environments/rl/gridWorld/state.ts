import type { Returns } from '../episodeReturns.ts';
import type { GridMap } from './formula.ts';
import type { Convergence } from './convergence.ts';
import type { RecentFalls } from './recentFalls.ts';

export interface GridWorldState extends Returns {
  map: GridMap;
  /** Position of each agent. */
  cell: Int32Array;
  falls: number;
  recentFalls: RecentFalls;
  convergence: Convergence;
  /** In a recorded run: when each agent was first seen to know the way, or -1. */
  knownAt: Float64Array;
  /** For scenes: the first episode of agent 0 in a recorded run. */
  firstTrip: { cells: number[]; steps: number };
}
