/** Pictures of the latest backup (one-step update) of Q-learning, SARSA and Expected SARSA. */
import type {
  GridAnnotation,
  MatrixCell,
  MatrixRow,
  MatrixScene,
  SceneStyle,
} from '../../../contract/scene.ts';
import type { Context, Transition } from '../shared/algorithm.ts';
import {
  defineObserver,
  describeUpdate,
  fitsTable,
  markAction,
  markProbabilities,
  percentCell,
  sourceStyle,
  type Update,
  UPDATED,
  valueCells,
} from '../shared/latestUpdate.ts';
import { qRow, type QTable } from '../shared/qTable.ts';
import { agentDiscount } from '../shared/traits.ts';
import { actionNames, textCell, workingsScene } from '../shared/workings.ts';
import { NO_ACTION } from './onPolicy.ts';

const BEST = sourceStyle('Best next action (max)');
const CHOSEN = sourceStyle('Action chosen next');
const AVERAGED = sourceStyle('Averaged over next actions');

export interface Backup extends Update {
  /** The action whose value the target took, or -1. */
  nextAction: number;
  /** The next state's action values before the update. Empty after a terminal step. */
  nextValues: number[];
}

interface BackupLog {
  /** Whether updates are recorded. Q-learning and SARSA draw them only if the run has a single agent. */
  keepsBackups: boolean;
  /** The latest update of each recorded agent, and the probabilities by which Expected SARSA weighed it. */
  backups: (Backup | undefined)[];
  nextProbabilities: number[][];
}

export interface ObservedTable extends QTable, BackupLog {
  /** SARSA's A′. */
  nextAction?: Int32Array;
}

export const createBackupLog = (n: number): BackupLog => ({
  keepsBackups: n === 1,
  backups: [],
  nextProbabilities: [],
});

export const readRow = ({ actions }: QTable, values: Float64Array, row: number): number[] => [
  ...values.subarray(row, row + actions),
];

const createObserver = (table: ObservedTable, context: Context<{ gamma: number }>, agent: number) => ({
  /** Expected SARSA has weighted the next state's values by these probabilities. */
  averaged(probabilities: Float64Array): void {
    table.nextProbabilities[agent] = [...probabilities];
  },
  /** Call it once the table holds the new value `after`. */
  updated(step: Transition, nextValue: number, before: number, after: number): void {
    const { state, action, next, terminal } = step;
    const nextValues = terminal ? [] : readRow(table, table.q, qRow(table, agent, next));
    // If the step stayed in its state, the update has already changed this entry, so show its earlier value.
    if (next === state) nextValues[action] = before;
    // SARSA has chosen its next action. For the others, find the action whose value the target took, if any.
    const chosen = table.nextAction?.[agent] ?? NO_ACTION;
    const nextAction = chosen === NO_ACTION ? nextValues.indexOf(nextValue) : chosen;
    const discount = agentDiscount(context, agent, context.values.gamma);
    table.backups[agent] = { ...step, discount, nextValue, before, after, nextAction, nextValues };
  },
});

/** The learner reports each update to this observer, which exists only for the agents that can be drawn. */
export const observeBackup = defineObserver(
  (table: ObservedTable, context: Context<{ gamma: number }>, agent) =>
    table.keepsBackups ? createObserver(table, context, agent) : undefined,
);

/** Marks the updated action, and the next action that gave it its target. */
export function markBackup(backup: Backup | undefined, source: SceneStyle): GridAnnotation | null {
  if (!backup) return null;
  const { state, action, next, nextAction, terminal } = backup;
  return {
    marks: [...(terminal ? [] : markAction(next, nextAction, source)), ...markAction(state, action, UPDATED)],
  };
}

/** Dashes for the row of the next state, which a terminal step does not have. */
export const blankCells = (count: number): MatrixRow['cells'] =>
  Array.from({ length: count }, () => textCell('–'));

/**
 * The drawing hooks of Q-learning and SARSA: the two rows of the Q-table that an update involves, and its marks on a
 * grid. `source` is the style of the next action, from which the target's value comes.
 */
const createPictures = (source: SceneStyle, listNextCells: (backup: Backup) => MatrixCell[]) => ({
  scene(table: ObservedTable, { play }: Context<unknown>, agent: number): MatrixScene | null {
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
  },
  // Backups are kept only if agent 0 is the only agent.
  annotateGrid: ({ backups }: ObservedTable) => markBackup(backups[0], source),
});

export const qLearningPictures = createPictures(BEST, ({ nextValues, nextAction }) =>
  valueCells(nextValues, nextAction, BEST),
);

export const sarsaPictures = createPictures(CHOSEN, ({ nextValues, nextAction }) => {
  const max = Math.max(...nextValues);
  return valueCells(nextValues, nextAction, CHOSEN).map((cell, action) =>
    nextValues[action] === max ? { ...cell, mark: 'Max, which Q-learning uses' } : cell,
  );
});

export const expectedSarsaPictures = {
  scene(
    { backups, nextProbabilities, actions }: ObservedTable,
    { play }: Context<unknown>,
    agent: number,
  ): MatrixScene | null {
    const backup = backups[agent];
    if (!backup || !fitsTable(actions)) return null;
    const { terminal, nextValues, nextValue } = backup;
    const blank = blankCells(actions + 1);
    return workingsScene({
      label: 'A recent update',
      isHeld: true,
      caption: describeUpdate(play, backup),
      columns: [...actionNames(play), 'Expected'],
      rows: [
        {
          label: 'Probability',
          cells: terminal ? blank : [...Array.from(nextProbabilities[agent], (p) => percentCell(p)), null],
        },
        {
          label: 'Q in next state',
          // The expected value follows the actions' values, and is the highlighted cell.
          cells: terminal ? blank : valueCells([...nextValues, nextValue], actions, AVERAGED),
        },
      ],
    });
  },
  annotateGrid(
    { backups, nextProbabilities }: ObservedTable,
    _context: unknown,
    agent: number,
  ): GridAnnotation | null {
    const backup = backups[agent];
    if (!backup) return null;
    const { state, action, next, terminal } = backup;
    const updated = markAction(state, action, UPDATED);
    if (terminal) return { marks: updated };
    const arrows = markProbabilities(next, nextProbabilities[agent], { label: '', colour: AVERAGED.colour });
    return { marks: [{ state: next, style: AVERAGED }, ...arrows, ...updated] };
  },
};
