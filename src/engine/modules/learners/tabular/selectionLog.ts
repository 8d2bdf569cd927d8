/**
 * Records whether an action was greedy when it was selected, so that the rules panel can highlight "Exploring" or
 * "Exploiting". SARSA selects its next action before an update changes the values, so they cannot tell afterwards.
 */
import { maxValue } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { defineObserver } from '../shared/latestUpdate.ts';
import { type QTable, qTableHooks, type QTableValues } from '../shared/qTable.ts';

export interface SelectionLog {
  /** 1 if an agent's latest selection was not greedy. */
  explored: Uint8Array;
}

export const createSelectionLog = (n: number): SelectionLog => ({ explored: new Uint8Array(n) });

/** The learner reports each selection to this observer. `Infinity` records it for every agent. */
export const observeSelection = defineObserver(
  ({ explored, actions }: SelectionLog & { actions: number }, _context: Context<unknown>, agent) => ({
    /** The state's action values start at `row`. */
    selected(action: number, actionValues: Float64Array, row = 0): void {
      explored[agent] = Number(actionValues[row + action] < maxValue(actionValues, row, actions));
    },
  }),
  Infinity,
);

/** The algorithm's `hasExplored` hook. At ε = 1 every action counts as exploratory, and otherwise the log decides. */
export const hasExplored = (
  table: QTable & SelectionLog,
  context: Context<QTableValues>,
  agent: number,
): boolean => qTableHooks.hasExplored(table, context, agent) ?? table.explored[agent] === 1;
