/** Remembers where agents have recently fallen off the cliff, for a metric and for the picture of the grid. */
/** Falls are counted in this many of the latest episodes, over all agents. */
export const RECENT_EPISODES = 100;

export interface RecentFalls {
  /** Per agent: the cliff cell of its latest fall in the current episode, or -1. */
  current: Int32Array;
  /** The same for the latest completed episodes, as a ring buffer. */
  completed: Int32Array;
  episodes: number;
}

export const createRecentFalls = (n: number): RecentFalls => ({
  current: new Int32Array(n).fill(-1),
  completed: new Int32Array(RECENT_EPISODES).fill(-1),
  episodes: 0,
});

export function recordEpisode(falls: RecentFalls, agent: number): void {
  falls.completed[falls.episodes % RECENT_EPISODES] = falls.current[agent];
  falls.current[agent] = -1;
  falls.episodes += 1;
}

/** Per cell, the recent episodes whose last fall was there. */
export function countFalls({ completed }: RecentFalls, cellCount: number): Int32Array {
  const counts = new Int32Array(cellCount);
  for (const cell of completed) if (cell >= 0) counts[cell] += 1;
  return counts;
}

/** NaN until an episode has been completed. */
export const percentWithFall = ({ completed, episodes }: RecentFalls): number =>
  (100 * completed.filter((cell) => cell >= 0).length) / Math.min(episodes, RECENT_EPISODES);
