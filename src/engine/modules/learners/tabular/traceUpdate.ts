/** Pictures of how Q(λ) passes one TD error back along its trace. */
import { formatFixed, formatNumber } from '../../../contract/format.ts';
import type { Play } from '../../../contract/play.ts';
import type { GridAnnotation, MatrixCell, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import type { Context } from '../shared/algorithm.ts';
import { defineObserver, formatFactor, markAction } from '../shared/latestUpdate.ts';
import { peekLearningRate, type QTable, type QTableValues } from '../shared/qTable.ts';
import { locateEntry } from '../shared/tableLayout.ts';
import { actionNames, numberCell, textCell, workingsScene } from '../shared/workings.ts';

const MAX_ENTRIES_SHOWN = 6;
/** A smaller trace would be written as 0.00. */
const MIN_TRACE_SHOWN = 0.005;

const TRACE: SceneStyle = { label: 'Trace, with its strength', colour: 'ochre' };
const CUT: SceneStyle = { label: 'Exploring cut the trace', colour: 'cyan' };

/** A state–action pair and its eligibility. */
interface TraceEntry {
  state: number;
  action: number;
  trace: number;
  rate: number;
}

interface TraceUpdate {
  /** The entries that the TD error reached, before their traces decayed. */
  applied: TraceEntry[];
  tdError: number;
  learningRate: number;
  /** The state in which exploring last cut the trace in this episode, or -1. */
  cutAt: number;
  done: boolean;
}

export interface ObservedTraces extends QTable {
  traces: Float64Array;
  activeTraces: number[][];
  /** The latest update of each recorded agent. */
  latest: (TraceUpdate | undefined)[];
}

export const observeTrace = defineObserver(
  (memory: ObservedTraces, { values }: Context<QTableValues>, agent) => ({
    /** Call it before the traces decay. `cutAt` is the state in which this step cut the trace, or -1. */
    applying(tdError: number, learningRate: number, cutAt: number, done: boolean): void {
      const previous = memory.latest[agent];
      const keepsEarlierCut = cutAt < 0 && previous && !previous.done;
      memory.latest[agent] = {
        tdError,
        learningRate,
        done,
        applied: memory.activeTraces[agent].map((index) => {
          const [state, action] = locateEntry(memory, index);
          return {
            state,
            action,
            trace: memory.traces[index],
            rate: peekLearningRate(memory, values, index, agent),
          };
        }),
        cutAt: keepsEarlierCut ? previous.cutAt : cutAt,
      };
    },
  }),
);

const listWeakestFirst = ({ applied }: TraceUpdate): TraceEntry[] =>
  applied.filter(({ trace }) => trace >= MIN_TRACE_SHOWN).sort((a, b) => a.trace - b.trace);

function markTrace(update: TraceUpdate): GridAnnotation {
  // A state shows only the strongest of its actions' traces, which replaces the weaker ones in the map.
  const strongest = new Map<number, TraceEntry>();
  for (const entry of listWeakestFirst(update)) strongest.set(entry.state, entry);
  const marks = [...strongest.values()].flatMap(({ state, action, trace }) =>
    markAction(state, action, TRACE, { weight: trace, text: formatFixed(trace) }),
  );
  if (update.cutAt >= 0) marks.push({ state: update.cutAt, style: CUT });
  return { marks };
}

/** The latest actions of the trace, and what the TD error added to their values. */
function traceScene(play: Play, update: TraceUpdate): MatrixScene {
  const { applied, tdError, learningRate, cutAt } = update;
  const entries = listWeakestFirst(update).slice(-MAX_ENTRIES_SHOWN);
  // The table has a fixed width, and a short trace is aligned to its right.
  const emptyColumns = MAX_ENTRIES_SHOWN - entries.length;
  const names = actionNames(play);
  const listCells = (read: (entry: TraceEntry) => MatrixCell): (MatrixCell | null)[] => [
    ...Array<null>(emptyColumns).fill(null),
    ...entries.map(read),
  ];
  const traces = listCells(({ trace }) => textCell(formatFixed(trace), { ...TRACE, label: '', pale: true }));
  // If the whole trace is shown, the empty column before it marks the cut.
  if (cutAt >= 0 && emptyColumns > 0 && entries.length === applied.length)
    traces[emptyColumns - 1] = textCell('Cut', { ...CUT, label: '', pale: true });
  const alpha = entries.every(({ rate }) => rate === learningRate) ? formatNumber(learningRate, 2) : 'α';
  return workingsScene({
    label: 'Update along the trace',
    caption: `change = α × TD error × trace = ${alpha} × ${formatFactor(tdError)} × trace`,
    columns: [...Array<string>(emptyColumns).fill(''), ...entries.map(({ action }) => names[action])],
    rows: [
      { label: 'Trace', cells: traces },
      { label: 'Change in Q', cells: listCells(({ rate, trace }) => numberCell(rate * tdError * trace)) },
    ],
  });
}

export const qLambdaPictures = {
  scene({ latest, states }: ObservedTraces, { play }: Context<unknown>, agent: number): MatrixScene | null {
    const update = latest[agent];
    return update && states > 1 ? traceScene(play, update) : null;
  },
  annotateGrid({ latest }: ObservedTraces, _context: unknown, agent: number): GridAnnotation | null {
    const update = latest[agent];
    return update ? markTrace(update) : null;
  },
};
