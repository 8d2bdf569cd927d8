import { type ReactNode, useRef, useState } from 'react';
import { showAlone } from '../store/views.ts';
import { chartsOf } from '../../../document/presentation.ts';
import { measureColumn } from './draw/measures.ts';
import { type RunRows, describeRows, drawRows, rowsTable } from './draw/rows.ts';
import { CanvasSurface } from '../../views/drawing/draw/canvasSurface.ts';
import { contains, type Point, type Rect } from '../../views/drawing/draw/surface.ts';
import { hasEnvironment } from '../../views/environment/draw/availability.ts';
import { Memo } from '../../views/drawing/draw/memo.ts';
import { type ExportableFigure, exportSize } from '../../views/export/draw/figure.ts';
import { formatQuantity } from '../../common/format.ts';
import { recentTraffic } from '../../views/network/draw/traffic.ts';
import { FigureFrame } from '../../views/figure/FigureFrame.tsx';
import { PlotCanvas } from '../../views/drawing/PlotCanvas.tsx';
import { usePalette } from '../../views/drawing/usePalette.ts';
import { usePlotSize } from '../../views/drawing/usePlotSize.ts';
import { useRunCanvas } from '../../views/drawing/useRunCanvas.ts';
import {
  useCaption,
  useController,
  useRunNotes,
  usePlayground,
  useRunLabels,
  useSession,
} from '../context.ts';
import { useLiveRuns } from '../useLiveRuns.ts';
import { useAllows } from '../host.ts';

const MAX_COLUMNS = 4;
/** Seconds of playback for which a link stays in a diagram after carrying a message. */
const TRAFFIC_WINDOW = 12;
const UPDATES_PER_SECOND = 4;

/** Returns a function that measures every run at the clock's time. */
function useComparison(): () => RunRows {
  const { clock } = useController();
  const document = usePlayground('document');
  const horizon = usePlayground('horizon');
  const charts = chartsOf(usePlayground('catalog'), document).slice(0, MAX_COLUMNS);
  const labels = useRunLabels();
  const live = useLiveRuns([...labels.keys()]);
  const runNotes = useRunNotes();
  return () => {
    const { time } = clock;
    // `pace` converts seconds of playback to simulated ones.
    const trafficSeconds = TRAFFIC_WINDOW * clock.status.getState().pace;
    const sources = labels.map((_, run) => ({ data: live[run]?.session?.data, remark: live[run]?.error }));
    const runs = sources.map((source, index) => ({
      label: labels[index],
      remark: source.remark,
      note: runNotes[index],
      data: source.data,
      edges: source.data ? recentTraffic(source.data, time, trafficSeconds) : [],
    }));
    const recordings = sources.map((source) => source.data?.recording);
    const options = { horizon, until: time, window: document.view.window };
    return { runs, columns: charts.flatMap((chart) => measureColumn(recordings, chart, options) ?? []) };
  };
}

/** One row per run, with a diagram of its traffic and a bar for each chart. */
export function CompareRows({ toolbarTarget }: { toolbarTarget: HTMLElement | null }): ReactNode {
  const controller = useController();
  const { clock } = controller;
  const document = usePlayground('document');
  const { data } = useSession();
  const runs = usePlayground('runs');
  const labels = useRunLabels();
  const palette = usePalette();
  const [plotRef, size] = usePlotSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const measure = useComparison();
  const [memo] = useState(() => new Memo<RunRows>());
  const rows = useRef<Rect[]>([]);
  // The row under the pointer or keyboard cursor, or -1. Row 0 is the current run.
  const [highlighted, highlight] = useState(-1);
  const canOpen = useAllows('document');

  const findRow = (at: Point | null): number => rows.current.findIndex((row) => at && contains(row, at));

  function open(row: number): void {
    if (row >= 0) showAlone(controller, row, hasEnvironment(data, clock.time) ? 'environment' : 'network');
  }

  const onKey = (key: string): boolean => {
    if (key === 'ArrowDown') highlight((highlighted + 1) % labels.length);
    else if (key === 'ArrowUp') highlight((highlighted > 0 ? highlighted : labels.length) - 1);
    else if (key === 'Enter') open(highlighted);
    else return false;
    return true;
  };

  const summary = useRunCanvas({
    canvas,
    clock,
    size,
    paint(element, ratio) {
      // During playback the bars are measured a few times a second. While paused, a new object as the key has them
      // measured at every paint.
      const tick = clock.status.getState().playing
        ? Math.floor((performance.now() * UPDATES_PER_SECOND) / 1000)
        : {};
      const comparison = memo.get([tick, document, runs], measure);
      rows.current = drawRows(
        new CanvasSurface(element, size, ratio),
        palette,
        comparison,
        size,
        highlighted,
      );
      return () => ({ legend: [], description: describeRows(comparison) });
    },
  });

  const getFigure = (room = exportSize(size)): ExportableFigure => {
    const comparison = measure();
    return {
      title: 'Comparison',
      hasHeaders: true,
      caption: `State at ${formatQuantity(clock.time, 's')}.`,
      palette,
      legend: [],
      size: room,
      draw: (surface) => drawRows(surface, palette, comparison, room),
      tables: { Comparison: () => rowsTable(comparison) },
    };
  };

  return (
    <FigureFrame
      className="playground-rows"
      name="Comparison"
      caption={useCaption()}
      legend={summary.legend}
      announcement={labels[highlighted]}
      {...{ toolbarTarget, plotRef, getFigure }}
    >
      {canOpen ? (
        <PlotCanvas
          ref={canvas}
          size={size}
          description={summary.description}
          keyboardHelp="Up and down: runs. Enter: show that run alone."
          clickable={highlighted >= 0}
          onHover={(at) => highlight(findRow(at))}
          onPick={(at) => open(findRow(at))}
          onKey={onKey}
        />
      ) : (
        <canvas ref={canvas} className="viz-layer" role="img" aria-label={summary.description} />
      )}
    </FigureFrame>
  );
}
