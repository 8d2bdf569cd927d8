/** SARSA selects its next action before an update, which may then make a greedy choice look worse. */
import { maxValue } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { qRow, type QTable, qTableHooks, type QTableValues } from '../shared/qTable.ts';

export interface OnPolicyTable extends QTable {
  /** A′, which was selected during the last update, or -1. */
  nextAction: Int32Array;
  /** 1 if an agent's latest selection was not greedy at the time. Kept only in recorded runs. */
  explored: Uint8Array;
}

export const createSelections = (n: number): Pick<OnPolicyTable, 'nextAction' | 'explored'> => ({
  nextAction: new Int32Array(n).fill(-1),
  explored: new Uint8Array(n),
});

function recordSelection(table: OnPolicyTable, agent: number, state: number, action: number): void {
  const row = qRow(table, agent, state);
  table.explored[agent] = Number(table.q[row + action] < maxValue(table.q, row, table.actions));
}

export function selectOnPolicy(
  table: OnPolicyTable,
  context: Context<QTableValues>,
  agent: number,
  state: number,
): number {
  const action = qTableHooks.selectAction(table, context, agent, state);
  if (context.host.log) recordSelection(table, agent, state, action);
  return action;
}

export const hasExplored = (table: OnPolicyTable, context: Context<QTableValues>, agent: number): boolean =>
  qTableHooks.hasExplored(table, context, agent) ?? table.explored[agent] === 1;
