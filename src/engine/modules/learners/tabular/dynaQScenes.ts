/** A picture of Dyna-Q's latest real step, and of the replays that followed it. */
import type { GridAnnotation, SceneStyle } from '../../../contract/scene.ts';
import type { Context } from '../shared/algorithm.ts';
import { defineObserver, markAction, type StateMark } from '../shared/latestUpdate.ts';
import type { QTable } from '../shared/qTable.ts';
import { locateEntry } from '../shared/tableLayout.ts';
import { formatSigned } from '../shared/workings.ts';

const REAL: SceneStyle = { label: 'Real step', colour: 'ochre' };
const REPLAYED: SceneStyle = { label: 'Replayed, with any change in Q', colour: 'cyan' };

interface Planning {
  /** The real step's index in the Q-table. */
  real: number;
  /** What the replays added to each value, by index in the Q-table. */
  changes: Map<number, number>;
  replays: number;
}

export interface ObservedPlanning extends QTable {
  /** By recorded agent. */
  latest: (Planning | undefined)[];
}

export const observePlanning = defineObserver(
  ({ latest }: ObservedPlanning, _context: Context<unknown>, agent) => {
    const planning: Planning = { real: -1, changes: new Map(), replays: 0 };
    return {
      stepped(entry: number): void {
        planning.real = entry;
        latest[agent] = planning;
      },
      replayed(entry: number, change: number): void {
        planning.changes.set(entry, (planning.changes.get(entry) ?? 0) + change);
        planning.replays += 1;
      },
    };
  },
);

/** Marks each replayed action. A state has room for one number, its largest change; `realState` gets none. */
function markReplays(table: QTable, changes: Planning['changes'], realState: number): StateMark[] {
  const largestFirst = [...changes].sort(([, a], [, b]) => Math.abs(b) - Math.abs(a));
  const markedStates = new Set([realState]);
  const marks: StateMark[] = [];
  for (const [index, change] of largestFirst) {
    const [state, action] = locateEntry(table, index);
    const text = formatSigned(change);
    const showsText = !markedStates.has(state) && text !== formatSigned(0);
    marks.push(...markAction(state, action, REPLAYED, showsText ? { text } : {}));
    markedStates.add(state);
  }
  return marks;
}

export const dynaQPictures = {
  annotateGrid(memory: ObservedPlanning, _context: unknown, agent: number): GridAnnotation | null {
    const latest = memory.latest[agent];
    if (!latest) return null;
    const [realState, realAction] = locateEntry(memory, latest.real);
    const replayed = markReplays(memory, latest.changes, realState);
    return {
      marks: [...replayed, ...markAction(realState, realAction, REAL)],
      caption: `1 real step, then ${latest.replays} replayed from the model`,
    };
  },
};
