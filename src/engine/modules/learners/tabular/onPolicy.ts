/** What SARSA and n-step SARSA share: they select the next action A′ during an update, and take it afterwards. */
import type { Context } from '../shared/algorithm.ts';
import { qRow, type QTable, qTableHooks, type QTableValues } from '../shared/qTable.ts';
import { createSelectionLog, observeSelection, type SelectionLog } from './selectionLog.ts';

interface Selections extends SelectionLog {
  /** A′, which was selected during the last update, or -1. */
  nextAction: Int32Array;
}

export type OnPolicyTable = QTable & Selections;

export const createSelections = (n: number): Selections => ({
  nextAction: new Int32Array(n).fill(-1),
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
