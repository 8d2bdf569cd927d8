import { type Rewards, transition, DIRECTIONS } from '../../../engine/modules/environments/rl/gridMap.ts';
import type { GridMap } from '../../../engine/modules/environments/rl/gridWorld/formula.ts';

/** A finite, deterministic Markov decision process. */
interface DecisionProcess {
  states: number;
  actions: number;
  /** `next` is -1 if the episode ends. */
  outcome(state: number, action: number): { next: number; reward: number };
}

/** An undiscounted process that cannot terminate never converges, so the number of sweeps is capped. */
const MAX_SWEEPS = 100_000;
const TOLERANCE = 1e-12;

/** Q(s, a), by one-step lookahead on the given state values. */
export function actionValue(
  process: DecisionProcess,
  values: Float64Array,
  state: number,
  action: number,
  gamma: number,
): number {
  const { next, reward } = process.outcome(state, action);
  return reward + (next < 0 ? 0 : gamma * values[next]);
}

/**
 * The optimal state values, by value iteration until no value changes by more than `TOLERANCE` (Bellman 1957;
 * Sutton & Barto 2018, section 4.4).
 */
export function optimalValues(process: DecisionProcess, gamma: number): Float64Array {
  const values = new Float64Array(process.states);
  for (let sweeps = 0; sweeps < MAX_SWEEPS; sweeps++) {
    let maxChange = 0;
    for (let state = 0; state < process.states; state++) {
      let best = -Infinity;
      for (let action = 0; action < process.actions; action++)
        best = Math.max(best, actionValue(process, values, state, action, gamma));
      maxChange = Math.max(maxChange, Math.abs(best - values[state]));
      values[state] = best;
    }
    if (maxChange <= TOLERANCE) return values;
  }
  throw new RangeError(
    `The values have not converged after ${MAX_SWEEPS} sweeps; expected a discount below 1, or a terminal state that is reachable from every state`,
  );
}

/** The MDP of a gridworld. */
export function gridProcess(map: GridMap, rewards: Rewards): DecisionProcess {
  return {
    states: map.cells.length,
    actions: DIRECTIONS.length,
    outcome(state, action) {
      const { next, reward, done } = transition(map, rewards, state, action);
      return { next: done ? -1 : next, reward };
    },
  };
}

/** The length of the greedy policy's episode, or Infinity if it loops. Ties go to the first action. */
export function greedySteps(
  process: DecisionProcess,
  start: number,
  qValue: (state: number, action: number) => number,
): number {
  let state = start;
  for (let steps = 1; steps <= process.states; steps++) {
    let best = 0;
    for (let action = 1; action < process.actions; action++)
      if (qValue(state, action) > qValue(state, best)) best = action;
    const { next } = process.outcome(state, best);
    if (next < 0) return steps;
    state = next;
  }
  return Infinity;
}
