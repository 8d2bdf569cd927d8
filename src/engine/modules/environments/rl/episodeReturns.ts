/**
 * The bookkeeping of episodes that all episodic environments share, and its metrics. A return is the sum of
 * an episode's rewards.
 */
import type { Host } from '../../../contract/host.ts';
import { sum } from '../../../math/sum.ts';
import type { Metric } from '../../../contract/metric.ts';
import type { ScalingMeasure } from '../../../contract/scaling.ts';
import { ratio } from '../../../math/ratio.ts';

/** Episode returns and lengths, indexed by agent. */
export interface Returns {
  /** Undiscounted return and length of the current episode so far. */
  currentReturn: Float64Array;
  steps: Float64Array;
  /** Number of completed episodes, and the sums of their returns and lengths. */
  episodes: Float64Array;
  totalReturn: Float64Array;
  totalSteps: Float64Array;
  /** Return and length of the last completed episode. */
  lastReturn: Float64Array;
  lastSteps: Float64Array;
  /**
   * The episodes of all agents, as if the crashed ones had kept pace with the others. Unlike a sum over the
   * survivors, it never falls, so it can be a chart's axis.
   */
  scaledEpisodes: number;
}

export const createReturns = (n: number): Returns => ({
  currentReturn: new Float64Array(n),
  steps: new Float64Array(n),
  episodes: new Float64Array(n),
  totalReturn: new Float64Array(n),
  totalSteps: new Float64Array(n),
  lastReturn: new Float64Array(n),
  lastSteps: new Float64Array(n),
  scaledEpisodes: 0,
});

/** Adds one step to the agent's current episode, and completes the episode if `done`. */
export function recordStep(returns: Returns, host: Host, agent: number, reward: number, done: boolean): void {
  returns.currentReturn[agent] += reward;
  returns.steps[agent] += 1;
  if (!done) return;
  returns.episodes[agent] += 1;
  if (host.alive[agent]) returns.scaledEpisodes += host.n / (host.n - host.down);
  returns.totalReturn[agent] += returns.currentReturn[agent];
  returns.totalSteps[agent] += returns.steps[agent];
  returns.lastReturn[agent] = returns.currentReturn[agent];
  returns.lastSteps[agent] = returns.steps[agent];
  returns.currentReturn[agent] = 0;
  returns.steps[agent] = 0;
}

/**
 * The share of agents that must have completed an episode before a mean is reported. The shortest episodes
 * end first, so an earlier mean length would be too low, and would rise even as the agents learn.
 */
const MIN_FINISHED_SHARE = 0.9;

/**
 * The mean of the agents' last episodes, or NaN while too few have completed one. A running agent that is still in
 * its first episode counts with what it has so far.
 */
function meanOfLastEpisodes(
  returns: Returns,
  { alive }: Host,
  last: Float64Array,
  current: Float64Array,
): number {
  const { episodes, steps } = returns;
  let finished = 0;
  let unfinished = 0;
  let total = 0;
  for (let agent = 0; agent < episodes.length; agent++) {
    if (!alive[agent]) continue;
    if (episodes[agent] > 0) {
      finished += 1;
      total += last[agent];
    } else if (steps[agent] > 0) {
      unfinished += 1;
      total += current[agent];
    }
  }
  return finished / (finished + unfinished) >= MIN_FINISHED_SHARE ? total / (finished + unfinished) : NaN;
}

export const meanReturn = ({ episodes, totalReturn }: Returns): number =>
  ratio(sum(totalReturn), sum(episodes));

export const meanReturnMetric: Metric<Returns> = {
  id: 'meanReturn',
  label: 'Mean episode return',
  short: 'Mean return',
  unit: '',
  help: 'Total reward of an episode, averaged over the completed episodes of all agents.',
  better: 'more',
  count: ({ episodes }) => sum(episodes),
  read: meanReturn,
};

export const episodeCount: Metric<Returns> = {
  id: 'episodes',
  label: 'Episodes',
  axis: 'episode',
  unit: '',
  help: 'Completed episodes per agent that was running at the time.',
  read: ({ scaledEpisodes }, { n }) => scaledEpisodes / n,
};

export const returnMetrics: readonly Metric<Returns>[] = [
  {
    id: 'return',
    label: 'Episode return',
    unit: '',
    help: 'Total reward of each agent’s last completed episode, averaged over running agents once nine in ten have completed one.',
    better: 'more',
    primary: true,
    intermittent: true,
    read: (returns, host) => meanOfLastEpisodes(returns, host, returns.lastReturn, returns.currentReturn),
  },
  {
    id: 'steps',
    label: 'Episode length',
    unit: 'steps',
    help: 'Steps in each agent’s last completed episode, averaged over running agents once nine in ten have completed one.',
    primary: true,
    intermittent: true,
    read: (returns, host) => meanOfLastEpisodes(returns, host, returns.lastSteps, returns.steps),
  },
  episodeCount,
];

export const EPISODE_LENGTH: ScalingMeasure = {
  id: 'episode-length',
  label: 'Episode length',
  unit: 'steps',
  help: 'Steps in the last completed episode of a run, averaged over agents.',
  kind: 'cost',
  compares: 'time',
  metric: 'environment.steps',
  seeds: 4,
  laws: [],
};
