import { type ReactNode, useState } from 'react';
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import { runsOf } from '../../../document/designs.ts';
import { chartMetric } from '../../../findings/runs/chartMetric.ts';
import { LargeFigure } from '../../views/drawing/LargeFigure.tsx';
import { useRunNotes, useOptionalSession, usePlayground } from '../context.ts';
import { useFigureCharts } from '../headline/useHeadlineMetric.ts';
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

/** Those of `charts` that the run has. */
function useMetricsOf(charts: readonly string[]): MetricInfo[] {
  const metrics = useOptionalSession()?.data.recording.metrics ?? [];
  return charts.flatMap((chart) => chartMetric(metrics, chart) ?? []);
}

/** The first is the main one. */
export const useMetrics = (): MetricInfo[] => useMetricsOf(useFigureCharts());

/** Reads the header of any run. */
export function useHeaders(): (run: number) => PaneFigure | undefined {
  const snapshot = useSnapshot();
  const metrics = useMetrics();
  const scores = useScores();
  const document = usePlayground('document');
  const further = useMetricsOf([
    ...new Set([...(document.display?.figures ?? []), ...(scores?.scores?.beside ?? [])]),
  ]);
  const lacks = usePlayground('rowLacks');
  return (run) => {
    const spec = document.comparison && runsOf(document).at(run);
    const lack = spec && lacks[keyOf(spec)];
    if (lack) return describeLack(lack);
    return snapshot && metrics.length > 0
      ? describeHeader(snapshot, run, metrics, scores, further)
      : undefined;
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
  const [last, setLast] = useState<string>();
  const value = header?.isResult ? undefined : header?.value;
  if (!isCatchingUp && last !== value) setLast(value);
  return header && value && isCatchingUp ? { ...header, value: last ?? value, isStale: true } : header;
}

export const BesideFigures = ({ header }: { header?: PaneFigure }): ReactNode =>
  header?.beside?.map(({ label, value, help }) => (
    <p key={label} title={help}>
      {label} <strong data-stale={header.isStale}>{value}</strong>
    </p>
  ));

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
        <BesideFigures header={header} />
      </div>
    </>
  );
}
