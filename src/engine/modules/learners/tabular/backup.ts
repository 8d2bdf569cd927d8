/** The one-step update of Q-learning, SARSA and Expected SARSA, which differ in the value of the next state. */
import type { Resumable } from '../../../contract/resumable.ts';
import type { Context, Transition } from '../shared/algorithm.ts';
import { rlParams, shareEvery, sharingParam } from '../shared/params.ts';
import { createQTable, qRow, qTableParams, type QTableValues, tables, updateQ } from '../shared/qTable.ts';
import { addSample, createMean, type RunningMean } from '../shared/runningMean.ts';
import { agentDiscount } from '../shared/traits.ts';
import { createBackupLog, observeBackup, type ObservedTable } from './backupScenes.ts';

export const backupParams = {
  ...qTableParams,
  tables,
  ...rlParams,
  shares: sharingParam('experience', 'episode', 'policy'),
  shareEvery,
};

export interface BackupTable extends ObservedTable {
  tdError: RunningMean;
}

export function* createBackupTable(context: Context<QTableValues>): Resumable<BackupTable> {
  return { ...(yield* createQTable(context)), tdError: createMean(), ...createBackupLog(context.host.n) };
}

/** Q(S, A) ← Q(S, A) + α [R + γ nextValue − Q(S, A)]. Returns the new value. */
export function backUp(
  table: BackupTable,
  context: Context<QTableValues>,
  agent: number,
  step: Transition,
  nextValue: number,
): number {
  const index = qRow(table, agent, step.state) + step.action;
  const before = table.q[index];
  const target = step.reward + agentDiscount(context, agent, context.values.gamma) * nextValue;
  addSample(table.tdError, Math.abs(target - before));
  const after = updateQ(table, context.values, index, target, agent);
  observeBackup(table, context, agent)?.updated(step, nextValue, before, after);
  return after;
}
