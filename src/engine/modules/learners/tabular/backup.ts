/** The one-step update of Q-learning, SARSA and Expected SARSA, which differ in the value of the next state. */
import type { Resumable } from '../../../contract/resumable.ts';
import type { GridAnnotation, MatrixRow, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import type { Context, Transition } from '../shared/algorithm.ts';
import {
  describeUpdate,
  fitsTable,
  isRecorded,
  markAction,
  type Update,
  UPDATED,
  valueCells,
} from '../shared/latestUpdate.ts';
import { createQTable, qRow, type QTable, type QTableValues, updateQ } from '../shared/qTable.ts';
import { addSample, createMean, type RunningMean } from '../shared/runningMean.ts';
import { agentDiscount } from '../shared/traits.ts';
import { actionNames, textCell, workingsScene } from '../shared/workings.ts';

export interface Backup extends Update {
  /** The action whose value the target took, or -1. */
  nextAction: number;
  /** The next state's action values before the update. Empty after a terminal step. */
  nextValues: number[];
}

export interface BackupTable extends QTable {
  tdError: RunningMean;
  /** False by default for several agents, whose picture is about the group. */
  keepsBackups: boolean;
  /** The latest update of each recorded agent. */
  backups: (Backup | undefined)[];
}

export function* createBackupTable(context: Context<QTableValues>): Resumable<BackupTable> {
  return {
    ...(yield* createQTable(context)),
    tdError: createMean(),
    keepsBackups: context.host.n === 1,
    backups: [],
  };
}

export const readRow = ({ actions }: QTable, values: Float64Array, row: number): number[] => [
  ...values.subarray(row, row + actions),
];

/** Q(S, A) ← Q(S, A) + α [R + γ nextValue − Q(S, A)]. Returns the new value. */
export function backUp(
  table: BackupTable,
  context: Context<QTableValues>,
  agent: number,
  step: Transition,
  nextValue: number,
  nextAction = -1,
): number {
  const discount = agentDiscount(context, agent, context.values.gamma);
  const index = qRow(table, agent, step.state) + step.action;
  const before = table.q[index];
  const target = step.reward + discount * nextValue;
  addSample(table.tdError, Math.abs(target - before));
  const after = updateQ(table, context.values, index, target, agent);
  if (table.keepsBackups) recordBackup(table, context, agent, step, before, nextValue, nextAction);
  return after;
}

function recordBackup(
  table: BackupTable,
  context: Context<QTableValues>,
  agent: number,
  step: Transition,
  before: number,
  nextValue: number,
  nextAction: number,
): void {
  if (!isRecorded(context, agent)) return;
  const { state, action, next, terminal } = step;
  const nextValues = terminal ? [] : readRow(table, table.q, qRow(table, agent, next));
  // A step that stays in its state has just changed one of them.
  if (next === state) nextValues[action] = before;
  const discount = agentDiscount(context, agent, context.values.gamma);
  const after = table.q[qRow(table, agent, state) + action];
  table.backups[agent] = { ...step, discount, nextValue, before, after, nextAction, nextValues };
}

/** Marks the updated action, and the next action that gave it its target. */
export const markBackup = (
  { state, action, next, nextAction, terminal }: Update & { nextAction: number },
  source: SceneStyle,
): GridAnnotation => ({
  marks: [...(terminal ? [] : markAction(next, nextAction, source)), ...markAction(state, action, UPDATED)],
});

/** After a terminal step there is no next state. */
export const blankCells = (count: number): MatrixRow['cells'] =>
  Array.from({ length: count }, () => textCell('–'));

/** The two rows of the Q-table that an update involves. */
export function backupScene(
  table: BackupTable,
  { play }: Context<unknown>,
  agent: number,
  listNextCells: (backup: Backup) => MatrixRow['cells'],
): MatrixScene | null {
  const backup = table.backups[agent];
  if (!backup || !fitsTable(table.actions) || table.states < 2) return null;
  const lastValues = readRow(table, table.q, qRow(table, agent, backup.state));
  return workingsScene({
    label: 'A recent update',
    isHeld: true,
    caption: describeUpdate(play, backup),
    columns: actionNames(play),
    rows: [
      { label: 'Q in state just left', cells: valueCells(lastValues, backup.action, UPDATED) },
      {
        label: 'Q in next state',
        cells: backup.terminal ? blankCells(table.actions) : listNextCells(backup),
      },
    ],
  });
}
