import { type ReactNode, use } from 'react';
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import { chartMetric, countedNoun } from '../../../findings/runs/chartMetric.ts';
import { hasAssumedKinds } from '../../../findings/document/customWorkflow.ts';
import { mainFigureOf } from '../../../findings/document/presentation.ts';
import { findAction, nameAction } from '../../../findings/document/settle.ts';
import type { Span } from '../../../findings/runs/trailingWindow.ts';
import { describeSpan } from '../../views/charts/draw/span.ts';
import { formatQuantity, formatReading, formatTime } from '../../common/format.ts';
import { CurveFirstContext, useCharts, usePlayground, useRunLabels, useSession } from '../context.ts';
import type { Snapshot } from '../../../findings/runs/snapshot.ts';
import { useSnapshot } from '../result/useSnapshot.ts';

interface LiveNumberProps {
  /** 0 is the current run. */
  run: number;
}

/** The period that a figure covers, in the unit of the charts' x-axis. That is time, or a counter such as episodes. */
function describePeriod(snapshot: Snapshot, run: number, span: Span | undefined): string | undefined {
  const { time, horizon, document } = snapshot;
  const counter = snapshot.describe(run, document.view.xAxis ?? '');
  const x = counter ? snapshot.read(run, counter.id).value : time;
  // `describeSpan` takes chart lines, so the reading is passed as a line of one point.
  return describeSpan([{ x: [x], times: [time], span }], {
    horizon,
    counts: counter && countedNoun(counter),
  });
}

/** The same in a few words, which follow the figure's name. Undefined where “lately” or “so far” says enough. */
function nameRecentPeriod({ document, horizon }: Snapshot, span: Span | undefined): string | undefined {
  if (!span?.seconds) return span?.restarted ? ' since the change' : undefined;
  const seconds = formatTime(span.seconds, horizon).replace(' ', '\u00a0');
  return document.view.xAxis ? undefined : `, last\u00a0${seconds}`;
}

/** "94% before the crash", once the user has acted on the runs. Empty if the figure had no value then. */
function describeBefore(
  snapshot: Snapshot,
  run: number,
  { id, unit }: { id: string; unit?: string },
): string {
  const action = findAction(snapshot.document, snapshot.time);
  if (!action || action.time === 0) return '';
  const { value } = snapshot.readEarlier(run, id, action.time);
  return Number.isFinite(value) ? `${formatReading(value, unit)} before ${nameAction(action)}` : '';
}

/** The example's main figure, or else the metric of the first chart. */
function useMainMetric(): MetricInfo | undefined {
  const { metrics } = useSession().data.recording;
  const mainFigure = mainFigureOf(usePlayground('document'));
  const charts = useCharts();
  const candidates = mainFigure === undefined ? charts : [mainFigure, ...charts];
  return candidates.flatMap((chart) => chartMetric(metrics, chart) ?? []).at(0);
}

/**
 * The latest value of a run's main metric, and after an action also that before it. It stands in the run's heading. A
 * run without one has it under the picture (`isCaption`), and only after an action.
 */
export function LiveNumber({ run, isCaption }: LiveNumberProps & { isCaption?: boolean }): ReactNode {
  const snapshot = useSnapshot();
  const document = usePlayground('document');
  const runLabel = useRunLabels()[run];
  const { scenario } = document.pinned[run - 1] ?? document;
  const mainFigure = mainFigureOf(document);
  const metric = useMainMetric();
  if (!metric) return null;
  const figure = snapshot?.read(run, metric.id);
  // A mean would still show the work from before the crashes.
  const isDown = snapshot?.read(run, 'world.alive').value === 0;
  const reading = formatReading(figure && !isDown ? figure.value : NaN, metric.unit);
  const recent = snapshot && nameRecentPeriod(snapshot, figure?.span);
  const isSoFar = figure?.span
    ? !figure.span.seconds
    : document.view.window === 0 || mainFigure !== undefined;
  const present = figure?.span ? 'lately' : 'now';
  // "So far" would read oddly after a time such as "Time to full coverage".
  const isOneTime = metric.id === mainFigure && metric.unit === 's' && !metric.cumulative && !figure?.span;
  const method = [
    metric.label,
    snapshot && describePeriod(snapshot, run, figure?.span),
    figure && figure.seeds > 1 && `mean of ${figure.seeds} seeds`,
  ];
  const title = method.filter(Boolean).join(', ');
  const label = document.display?.labels?.[metric.id] ?? metric.short ?? metric.label;
  const value = <strong data-stale={figure?.isStale || snapshot?.isProvisional}>{reading}</strong>;
  // Such a time is a stopwatch, whose earlier reading only says when the user acted.
  const before = snapshot && !isOneTime ? describeBefore(snapshot, run, metric) : '';
  const sinceAction = figure?.span && isSoFar ? 'so far' : 'now';
  const scope = `in ${figure && figure.seeds > 1 ? `${figure.seeds} runs` : 'this run'}`;
  if (isCaption && !before) return null;
  const isNamed = isCaption && document.pinned.length > 0;
  if (isCaption || use(CurveFirstContext))
    return (
      <p
        className={isCaption ? 'playground-caption' : 'playground-own-number'}
        data-run={isNamed ? run : undefined}
        title={title}
      >
        {label}
        {isNamed && ` (${runLabel})`}: {before && `${before}, `}
        {value} {before ? sinceAction : scope}
        {recent}
        {hasAssumedKinds(scenario) && ', assumed'}
      </p>
    );
  return (
    <p className="playground-number" title={title}>
      {value}{' '}
      <span>
        {!isOneTime && <b>{isSoFar ? 'so\u00a0far' : present} </b>}
        {label}
        {recent}
        {figure?.spansChange && ', since start'}
        {before && <span className="playground-before"> ({before})</span>}
        {hasAssumedKinds(scenario) && ', assumed'}
      </span>
    </p>
  );
}

/** What an example states about each compared run: how it works, and further metrics. */
export function LiveFigures({ run }: LiveNumberProps): ReactNode {
  const { metrics } = useSession().data.recording;
  const snapshot = useSnapshot();
  const { figures = [], runNotes = {}, labels = {} } = usePlayground('document').display ?? {};
  const runLabel = useRunLabels()[run];
  const note = Object.hasOwn(runNotes, runLabel) ? runNotes[runLabel] : undefined;
  const lines = figures
    .flatMap((figure) => metrics.filter(({ id }) => id === figure))
    .map(({ id, label, unit, help }) => {
      const { value = NaN, isStale } = snapshot?.read(run, id) ?? {};
      return (
        <p key={id} title={help}>
          {labels[id] ?? label} <strong data-stale={isStale}>{formatQuantity(value, unit, 2)}</strong>
        </p>
      );
    });
  return (
    <>
      {note && <p>{note}</p>}
      {lines}
    </>
  );
}
