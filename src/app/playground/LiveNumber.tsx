import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { examples } from '../../content/examples/index.ts';
import { chartMetric, countedNoun } from './store/curves.ts';
import { chartOfRun, chartsOf, RATE_PREFIX } from './store/presentation.ts';
import type { RunData } from '../session/runData.ts';
import { describeSpan } from '../views/charts/draw/span.ts';
import { formatQuantity, formatReading } from '../common/format.ts';
import { useController, usePlayground, useRunLabels, useSession } from './context.ts';
import { hasReached, useRunCurves } from './useRunCurves.ts';

interface LiveNumberProps {
  /** 0 is the current run. */
  run: number;
  colour: string;
  /** The run that the pane draws, once it has started. */
  data?: RunData;
}

/** Reads a run's metric at the playhead, or NaN until the run has got there. */
function useCurrentMetric(): (data: RunData, id: string) => number {
  const { time } = useStore(useController().clock.status);
  const horizon = usePlayground('horizon');
  return (data, id) =>
    hasReached({ seconds: data.end, finished: data.finished }, time, horizon) ? data.metricAt(id, time) : NaN;
}

/** The first chart's latest value for one run. */
export function LiveNumber({ run, colour, data }: LiveNumberProps): ReactNode {
  const { metrics } = useSession().data.recording;
  const readCurrent = useCurrentMetric();
  const document = usePlayground('document');
  const horizon = usePlayground('horizon');
  const charts = chartsOf(usePlayground('catalog'), document);
  const chart = charts.find((id) => chartMetric(metrics, id)) ?? charts[0];
  const metric = chartMetric(metrics, chart);
  const [{ shown, live, isUpToDate }] = useRunCurves([chart]);
  const curve = shown.at(run);
  if (!metric) return null;
  // A line ends at its latest sample, which can lag behind the picture.
  const isCurrentValue =
    !live.span && !chart.startsWith(RATE_PREFIX) && (document.view.seeds ?? 1) <= 1 && !document.view.xAxis;
  // A run that is still catching up would be compared at an earlier moment than the others.
  const latest = isUpToDate[run] ? (curve?.y.at(-1) ?? NaN) : NaN;
  const value = data && isCurrentValue ? readCurrent(data, chartOfRun(document, run, chart)) : latest;

  const counter = metrics.find(({ id }) => id === document.view.xAxis);
  const method = [
    metric.label,
    curve && describeSpan([curve], { horizon, counts: counter && countedNoun(counter) }),
    curve?.low && 'mean over seeds',
  ];
  return (
    <p className="playground-number" title={method.filter(Boolean).join(', ')}>
      <strong style={{ color: colour }}>{formatReading(value, metric.unit)}</strong>{' '}
      <span className="muted">{metric.short ?? metric.label}</span>
    </p>
  );
}

/** What an example states about each compared run: how it works, and further metrics. */
export function LiveFigures({ run, colour, data }: LiveNumberProps): ReactNode {
  const { metrics } = useSession().data.recording;
  const readCurrent = useCurrentMetric();
  const { example } = usePlayground('document');
  const { figures = [], runNotes = {} } = examples.find(({ id }) => id === example) ?? {};
  const runLabel = useRunLabels()[run];
  const lines = figures
    .flatMap((figure) => metrics.filter(({ id }) => id === figure))
    .map(({ id, label, unit, help }) => {
      const value = data ? readCurrent(data, id) : NaN;
      return (
        <p key={id} className="playground-figure" title={help}>
          {label}{' '}
          <strong style={{ color: colour }}>
            {Number.isNaN(value) ? '–' : formatQuantity(value, unit, 2)}
          </strong>
        </p>
      );
    });
  return (
    <>
      {Object.hasOwn(runNotes, runLabel) && <p className="playground-figure">{runNotes[runLabel]}</p>}
      {lines}
    </>
  );
}
