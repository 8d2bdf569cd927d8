/** A picture of Dyna-Q's latest real step, and of the replays that followed it. */
import type { GridAnnotation, SceneStyle } from '../../../contract/scene.ts';
import type { Context } from '../shared/algorithm.ts';
import { defineObserver, markAction } from '../shared/latestUpdate.ts';
import type { QTable } from '../shared/qTable.ts';
import { locateEntry } from '../shared/tableLayout.ts';
import { formatSigned } from '../shared/workings.ts';

const REAL: SceneStyle = { label: 'Real step', colour: 'ochre' };
const REPLAYED: SceneStyle = { label: 'Replayed, with any change in Q', colour: 'cyan' };

interface Planning {
  /** The entry of the real step, and what the replays added to each entry. */
  real: number;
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

export const dynaQPictures = {
  annotateGrid(memory: ObservedPlanning, _context: unknown, agent: number): GridAnnotation | null {
    const latest = memory.latest[agent];
    if (!latest) return null;
    const [realState, realAction] = locateEntry(memory, latest.real);
    const labelled = new Set([realState]);
    // A state has room for one number, that of its largest change.
    const replayed = [...latest.changes]
      .sort((a, b) => Math.abs(b[1]) - Math.abs(a[1]))
      .flatMap(([index, change]) => {
        const [state, action] = locateEntry(memory, index);
        const text = formatSigned(change);
        const extra = labelled.has(state) || text === formatSigned(0) ? {} : { text };
        labelled.add(state);
        return markAction(state, action, REPLAYED, extra);
      });
    return {
      marks: [...replayed, ...markAction(realState, realAction, REAL)],
      caption: `1 real step, then ${latest.replays} replayed from the model`,
    };
  },
};
