import type { Context, Transition } from './algorithm.ts';
import { clearAgentRows, rowIndex } from './tableLayout.ts';

/** Sample-average reward estimates by agent, state and action, for bandit algorithms. */
export interface SampleAverages {
  states: number;
  actions: number;
  count: Float64Array;
  mean: Float64Array;
  /** Pulls by agent and state, including those that peers shared. */
  stateVisits: Float64Array;
}

/** What the interval of an upper confidence bound is called. It runs from the estimate up to the bound. */
export const BONUS_LABEL = 'Bonus';

export function createSampleAverages({ play, host }: Context<unknown>): SampleAverages {
  const states = play.stateCount();
  const actions = play.actionCount();
  const size = host.n * states * actions;
  return {
    states,
    actions,
    count: new Float64Array(size),
    mean: new Float64Array(size),
    stateVisits: new Float64Array(host.n * states),
  };
}

/** Updates the mean incrementally (Sutton & Barto 2018, section 2.4) and returns it. */
export function recordReward(
  averages: SampleAverages,
  agent: number,
  { state, action, reward }: Transition,
): number {
  const index = rowIndex(averages, agent, state) + action;
  averages.count[index] += 1;
  averages.stateVisits[agent * averages.states + state] += 1;
  averages.mean[index] += (reward - averages.mean[index]) / averages.count[index];
  return averages.mean[index];
}

export function readMeanRewards(
  averages: SampleAverages,
  _context: unknown,
  agent: number,
  state: number,
  into: Float64Array,
): void {
  const row = rowIndex(averages, agent, state);
  into.set(averages.mean.subarray(row, row + averages.actions));
}

export function resetSampleAverages(averages: SampleAverages, agent: number): void {
  clearAgentRows(agent, averages.states * averages.actions, averages.count, averages.mean);
  clearAgentRows(agent, averages.states, averages.stateVisits);
}
