import { type ReactNode, useState } from 'react';
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import { runsOf } from '../../../document/designs.ts';
import { mainFigureOf } from '../../../document/presentation.ts';
import { chartMetric } from '../../../findings/runs/chartMetric.ts';
import { formatQuantity } from '../../common/format.ts';
import { LargeFigure } from '../../views/drawing/LargeFigure.tsx';
import { useCharts, useRunNotes, useOptionalSession, usePlayground } from '../context.ts';
import { useHeadlineMetric } from '../headline/useHeadlineMetric.ts';
import { useScores } from '../headline/useScores.ts';
import { useSnapshot } from '../headline/useSnapshot.ts';
import { keyOf } from '../store/offScreen.ts';
import { CauseNote } from './CauseNote.tsx';
import type { PaneFigure } from './paneFigure.ts';
import { describeHeader, describeLack } from './scoreFigure.ts';
import './header.css';

interface PaneFiguresProps {
  /** 0 is the current run. */
  run: number;
  /** The measure that a heading above all panes has said. */
  saidMeasure?: string;
}

/** The headline's measure, the example's main figure, and those of the charts. The first is the main one. */
export function useMetrics(): MetricInfo[] {
  const metrics = useOptionalSession()?.data.recording.metrics ?? [];
  const mainFigure = mainFigureOf(usePlayground('document'));
  const charts = useCharts();
  const candidates = [useHeadlineMetric(), mainFigure, ...charts].filter((chart) => chart !== undefined);
  return candidates.flatMap((chart) => chartMetric(metrics, chart) ?? []);
}

/** Reads the header of any run. */
export function useHeaders(): (run: number) => PaneFigure | undefined {
  const snapshot = useSnapshot();
  const metrics = useMetrics();
  const scores = useScores();
  const document = usePlayground('document');
  const lacks = usePlayground('rowLacks');
  return (run) => {
    const spec = document.comparison && runsOf(document).at(run);
    const lack = spec && lacks[keyOf(spec)];
    if (lack) return describeLack(lack);
    return snapshot && metrics.length > 0 ? describeHeader(snapshot, run, metrics, scores) : undefined;
  };
}

/** By run. Notes that contrast the designs state the rule that decides. One on a single design stays in its tooltip. */
export function useRules(): readonly (string | undefined)[] {
  const { runNotes = {} } = usePlayground('document').display ?? {};
  const notes = useRunNotes();
  return Object.keys(runNotes).length > 1 ? notes : [];
}

/** A run that is catching up has no live value for a moment, so its header keeps the last one. */
function useSteadyHeader(header: PaneFigure | undefined, isCatchingUp = false): PaneFigure | undefined {
  const [last, setLast] = useState<Pick<PaneFigure, 'value' | 'live'>>();
  if (!header) return undefined;
  const { value, live } = header;
  if (!isCatchingUp) {
    if (last?.value !== value || last.live !== live) setLast({ value, live });
    return header;
  }
  // With a live line, the large figure is the design's result, which does not depend on the run.
  if (live !== undefined) return { ...header, live: last?.live ?? '' };
  return { ...header, value: last && last.live === undefined ? last.value : value, isStale: true };
}

/** The figures that the document wants beside a run's large one. */
export function FurtherFigures({ run, header }: { run: number; header?: PaneFigure }): ReactNode {
  const metrics = useOptionalSession()?.data.recording.metrics ?? [];
  const snapshot = useSnapshot();
  const isCatchingUp = snapshot?.runs.at(run)?.isRecomputing;
  const { figures = [], labels = {} } = usePlayground('document').display ?? {};
  return (header?.isLack ? [] : figures)
    .flatMap((figure) => metrics.filter(({ id }) => id === figure && id !== header?.liveMetric))
    .map(({ id, label, unit, help }) => {
      const { value = NaN, isStale } = snapshot?.read(run, id) ?? {};
      return (
        <p key={id} title={help}>
          {labels[id] ?? label}{' '}
          <strong data-stale={isStale}>{formatQuantity(isCatchingUp ? NaN : value, unit, 2)}</strong>
        </p>
      );
    });
}

/** The figures that were measured with a compared run's result, and so agree with its curves. */
function BesideFigures({ run }: { run: number }): ReactNode {
  const shown = useScores();
  return shown?.scores?.runs.at(run)?.beside?.map(({ label, figure }) => (
    <p key={label}>
      {label} <strong data-stale={shown.isStale}>{figure}</strong>
    </p>
  ));
}

/** A compared run's header after its name: the large figure, its notes, and the figures that decide the comparison too. */
export function PaneFigures({ run, saidMeasure }: PaneFiguresProps): ReactNode {
  const snapshot = useSnapshot();
  const isCatchingUp = snapshot?.runs.at(run)?.isRecomputing;
  const header = useSteadyHeader(useHeaders()(run), isCatchingUp);
  const rule = useRules().at(run);
  return (
    <>
      <LargeFigure
        figure={header}
        isMeasureSaid={header?.title !== undefined && header.measure === saidMeasure}
      />
      <div className="playground-figures">
        <CauseNote run={run} />
        {rule && <p>{rule}</p>}
        <BesideFigures run={run} />
        <FurtherFigures run={run} header={header} />
      </div>
    </>
  );
}
