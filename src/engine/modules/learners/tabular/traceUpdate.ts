/** Pictures of how Q(λ) passes one TD error back along its trace. */
import type { Play } from '../../../contract/play.ts';
import type { GridAnnotation, MatrixCell, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import { formatFactor, markAction } from '../shared/latestUpdate.ts';
import { actionNames, formatValue, numberCell, textCell, workingsScene } from '../shared/workings.ts';

const MAX_ENTRIES_SHOWN = 6;
/** A smaller one would be written as 0.00. */
const MIN_TRACE_SHOWN = 0.005;

const TRACE: SceneStyle = { label: 'Trace, with its strength', colour: 'ochre' };
const CUT: SceneStyle = { label: 'Exploring cut the trace', colour: 'cyan' };

export interface TraceUpdate {
  /** The entries that the TD error reached, each with its eligibility at the time. */
  applied: { state: number; action: number; trace: number }[];
  tdError: number;
  learningRate: number;
  /** The state in which exploring last cut the trace in this episode, or -1. */
  cutAt: number;
  done: boolean;
}

const listWeakestFirst = ({ applied }: TraceUpdate): TraceUpdate['applied'] =>
  applied.filter(({ trace }) => trace >= MIN_TRACE_SHOWN).sort((a, b) => a.trace - b.trace);

export function markTrace(update: TraceUpdate): GridAnnotation {
  // A state shows only the strongest of its actions' traces.
  const strongest = new Map(
    listWeakestFirst(update).map(({ state, action, trace }) => [
      state,
      markAction(state, action, TRACE, { weight: trace, text: formatValue(trace) }),
    ]),
  );
  const cut = update.cutAt < 0 ? [] : [{ state: update.cutAt, style: CUT }];
  return { marks: [...[...strongest.values()].flat(), ...cut] };
}

/** The latest actions of the trace, and what the TD error added to their values. */
export function traceScene(play: Play, update: TraceUpdate): MatrixScene {
  const { applied, tdError, learningRate, cutAt } = update;
  const entries = listWeakestFirst(update).slice(-MAX_ENTRIES_SHOWN);
  const gap = MAX_ENTRIES_SHOWN - entries.length;
  const names = actionNames(play);
  const listCells = (read: (entry: TraceUpdate['applied'][number]) => MatrixCell): (MatrixCell | null)[] => [
    ...Array<null>(gap).fill(null),
    ...entries.map(read),
  ];
  const traces = listCells(({ trace }) => textCell(formatValue(trace), { ...TRACE, label: '', pale: true }));
  if (cutAt >= 0 && gap > 0 && entries.length === applied.length)
    traces[gap - 1] = textCell('Cut', { ...CUT, label: '', pale: true });
  return workingsScene({
    label: 'Update along the trace',
    caption: `change = α × TD error × trace = ${Number(learningRate.toPrecision(2))} × ${formatFactor(tdError)} × trace`,
    columns: [...Array<string>(gap).fill(''), ...entries.map(({ action }) => names[action])],
    rows: [
      { label: 'Trace', cells: traces },
      { label: 'Change in Q', cells: listCells(({ trace }) => numberCell(learningRate * tdError * trace)) },
    ],
  });
}
