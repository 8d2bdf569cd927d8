/** What SARSA and n-step SARSA share: they select the next action A′ during an update, and take it afterwards. */
import type { Context } from '../shared/algorithm.ts';
import { qRow, type QTable, qTableHooks, type QTableValues } from '../shared/qTable.ts';
import { createSelectionLog, observeSelection, type SelectionLog } from './selectionLog.ts';

/** In place of a next action A′ that has not been selected. */
export const NO_ACTION = -1;

interface Selections extends SelectionLog {
  /** Each agent's A′, which was selected during the last update, or NO_ACTION. */
  nextAction: Int32Array;
}

export type OnPolicyTable = QTable & Selections;

export const createSelections = (n: number): Selections => ({
  nextAction: new Int32Array(n).fill(NO_ACTION),
  ...createSelectionLog(n),
});

export function selectOnPolicy(
  table: OnPolicyTable,
  context: Context<QTableValues>,
  agent: number,
  state: number,
): number {
  const action = qTableHooks.selectAction(table, context, agent, state);
  observeSelection(table, context, agent)?.selected(action, table.q, qRow(table, agent, state));
  return action;
}
