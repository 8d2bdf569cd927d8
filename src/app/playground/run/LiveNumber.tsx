import type { ReactNode } from 'react';
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import { mainFigureOf } from '../../../findings/document/presentation.ts';
import { chartMetric } from '../../../findings/runs/chartMetric.ts';
import { formatQuantity } from '../../common/format.ts';
import { useCharts, useOptionalSession, usePlayground, useRunLabels, useSession } from '../context.ts';
import { useHeadlineMetric } from '../result/useHeadlineMetric.ts';
import { useSnapshot } from '../result/useSnapshot.ts';
import { CauseNote } from './CauseNote.tsx';
import { describePaneFigure, type PaneFigure } from './paneFigure.ts';
import './header.css';

interface LiveNumberProps {
  /** 0 is the current run. */
  run: number;
}

/** The headline's measure, the example's main figure, or else the metric of the first chart. */
export function useMainMetric(): MetricInfo | undefined {
  const metrics = useOptionalSession()?.data.recording.metrics ?? [];
  const mainFigure = mainFigureOf(usePlayground('document'));
  const charts = useCharts();
  const candidates = [useHeadlineMetric(), mainFigure, ...charts].filter((chart) => chart !== undefined);
  return candidates.flatMap((chart) => chartMetric(metrics, chart) ?? []).at(0);
}

export function usePaneFigure(run: number): PaneFigure | undefined {
  const snapshot = useSnapshot();
  const metric = useMainMetric();
  return snapshot && metric && describePaneFigure(snapshot, run, metric);
}

/** The large figure in a run's header, and its measure. */
export function LiveNumber({ run }: LiveNumberProps): ReactNode {
  const figure = usePaneFigure(run);
  return (
    <p className="playground-number" title={figure?.method}>
      <strong data-stale={figure?.isStale}>{!figure?.absence && (figure?.value ?? '–')}</strong>{' '}
      <span>{figure?.absence ?? figure?.measure}</span>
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
  const isCatchingUp = snapshot?.runs.at(run)?.isRecomputing;
  const lines = figures
    .flatMap((figure) => metrics.filter(({ id }) => id === figure))
    .map(({ id, label, unit, help }) => {
      const { value = NaN, isStale } = snapshot?.read(run, id) ?? {};
      return (
        <p key={id} title={help}>
          {labels[id] ?? label}{' '}
          <strong data-stale={isStale}>{formatQuantity(isCatchingUp ? NaN : value, unit, 2)}</strong>
        </p>
      );
    });
  return (
    <>
      <CauseNote run={run} />
      {note && <p>{note}</p>}
      {lines}
    </>
  );
}
