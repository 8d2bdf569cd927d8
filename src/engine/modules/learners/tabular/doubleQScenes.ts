/** Pictures of how one of Double Q-learning's tables picks the next action, and the other values it. */
import type { GridAnnotation, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import type { Context, Transition } from '../shared/algorithm.ts';
import {
  defineObserver,
  describeUpdate,
  fitsTable,
  sourceStyle,
  valueCells,
} from '../shared/latestUpdate.ts';
import { qRow, type QTable } from '../shared/qTable.ts';
import { agentDiscount } from '../shared/traits.ts';
import { actionNames, workingsScene } from '../shared/workings.ts';
import { type Backup, blankCells, markBackup, readRow } from './backupScenes.ts';

const PICKED: SceneStyle = { label: 'One table picks', colour: 'cyan', pale: true };
const VALUED = sourceStyle('The other values it');

/** The record of one update (a backup). */
interface DoubleBackup extends Backup {
  /** Whether `q1` was updated, and not `q2`. */
  updatesFirst: boolean;
  /** The updated table's values in the next state. `nextValues` are the other table's. */
  pickedFrom: number[];
}

export interface ObservedTables extends QTable {
  q1: Float64Array;
  q2: Float64Array;
  /** The latest update of each recorded agent. */
  backups: (DoubleBackup | undefined)[];
}

/** The learner reports each update to this observer, which exists only for the agents that can be drawn. */
export const observeUpdate = defineObserver(
  (memory: ObservedTables, context: Context<{ gamma: number }>, agent) => ({
    /** Call it before the new value `after` is stored. */
    updating(step: Transition, updatesFirst: boolean, nextAction: number, after: number): void {
      const updated = updatesFirst ? memory.q1 : memory.q2;
      const other = updatesFirst ? memory.q2 : memory.q1;
      const nextRow = qRow(memory, agent, step.next);
      const pickedFrom = step.terminal ? [] : readRow(memory, updated, nextRow);
      const nextValues = step.terminal ? [] : readRow(memory, other, nextRow);
      const update = {
        ...step,
        discount: agentDiscount(context, agent, context.values.gamma),
        nextValue: step.terminal ? 0 : nextValues[nextAction],
        before: updated[qRow(memory, agent, step.state) + step.action],
        after,
      };
      memory.backups[agent] = { ...update, nextAction, nextValues, pickedFrom, updatesFirst };
    },
  }),
);

export const doubleQPictures = {
  scene({ backups, actions }: ObservedTables, { play }: Context<unknown>, agent: number): MatrixScene | null {
    const backup = backups[agent];
    if (!backup || !fitsTable(actions)) return null;
    const { updatesFirst, pickedFrom, nextValues, nextAction, terminal } = backup;
    const pickingCells = terminal ? blankCells(actions) : valueCells(pickedFrom, nextAction, PICKED);
    const valuingCells = terminal ? blankCells(actions) : valueCells(nextValues, nextAction, VALUED);
    return workingsScene({
      label: `Table ${updatesFirst ? 1 : 2}`,
      caption: describeUpdate(play, backup),
      columns: actionNames(play),
      rows: [
        { label: 'Next Q, table 1', cells: updatesFirst ? pickingCells : valuingCells },
        { label: 'Next Q, table 2', cells: updatesFirst ? valuingCells : pickingCells },
      ],
    });
  },
  annotateGrid({ backups }: ObservedTables, _context: unknown, agent: number): GridAnnotation | null {
    return markBackup(backups[agent], PICKED);
  },
};
