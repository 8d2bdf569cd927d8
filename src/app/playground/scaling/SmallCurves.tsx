import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { inSentence } from '../../../analysis/studies/sweep/format.ts';
import { Chart } from '../../views/charts/Chart.tsx';
import { useController } from '../context.ts';
import { useSnapshot } from '../result/useSnapshot.ts';
import { isStaged } from '../charts/store/frame.ts';
import { isSwitchedOn, switchesOf } from '../store/document/switches.ts';
import { currentSettings } from '../store/state.ts';
import { isAgainstSteps, isBeyondCurve, smallCurveCharts } from './draw/smallCurveCharts.ts';
import { runPoint } from './runPoint.ts';
import { describeMissing } from './store/reading.ts';
import { hasCurve } from './store/setup.ts';
import { type Scaling, useScaling } from './useScaling.ts';
import { useSmallCurves } from './useSmallCurves.ts';
import { ForQuestion } from '../question/ForQuestion.tsx';

/** One chart of the measure and, if `limit` allows, one of a cost. Each has a line and a dot per run. */
function CurveCharts({
  measured,
  limit,
}: {
  measured: ReturnType<typeof useSmallCurves>;
  limit: number;
}): ReactNode {
  const controller = useController();
  const state = useStore(controller.store);
  const { catalog, document } = state;
  const hasStage = isStaged(catalog, document);
  const { setup, curves: all, isStale, isMeasuring } = measured;
  const isBeyond = isBeyondCurve(setup, document.scenario.agents);
  const snapshot = useSnapshot(isBeyond || isAgainstSteps(setup));
  // A run that is not on the stage has no line beside it.
  const curves = document.view.main === 'stage' ? all.filter(({ variant }) => variant.index === 0) : all;
  if (!isStale && curves.length > 0 && curves.every(({ isFinal, points }) => isFinal && points.length < 2)) {
    const reason = describeMissing(setup, curves[0], curves.length > 1);
    if (reason) return <p className="playground-tile muted">There is no scaling curve. {reason}</p>;
  }
  const charts = smallCurveCharts({ state, setup, curves, hasStage, snapshot }).slice(0, limit);
  const settingMeaning = isBeyond
    ? 'this run alone'
    : `the present ${isAgainstSteps(setup) ? 'step' : 'setting'}`;
  // These curves leave the switches off, and the Scaling tab would explain others.
  const isSwitched = switchesOf(document.display).some((one) =>
    isSwitchedOn(catalog, currentSettings(state), one),
  );

  return charts.map((chart, position) => (
    <div key={chart.y.label} className="playground-tile" aria-busy={isMeasuring} data-outdated={isStale}>
      <Chart
        {...chart}
        lead={`${setup.axis.path === 'agents' && chart.x.label.endsWith('s') ? 'More' : 'By'} ${inSentence(chart.x.label.split(' (')[0])}`}
        name={`${chart.y.label} against ${chart.x.label}`}
        subtitle={isMeasuring ? 'measuring…' : chart.subtitle}
        caption={`Lines: means of ${setup.seeds} complete simulated runs. Points: ${settingMeaning}.`}
        actions={
          !isSwitched &&
          position === 0 && (
            <button type="button" className="link" onClick={() => controller.setView({ main: 'scaling' })}>
              Why?
            </button>
          )
        }
        onSelect={({ series, index }) => {
          // A textbook's line follows the curves, and has no runs.
          const curve = curves.at(series);
          if (curve) runPoint(controller, curve.variant, { [setup.axis.path]: curve.points[index].n });
        }}
      />
    </div>
  ));
}

/** Apart from the charts, so that the curves are not worked out again whenever a dot moves. */
function Curves({ scaling, limit }: { scaling: Scaling; limit: number }): ReactNode {
  return <CurveCharts measured={useSmallCurves(scaling)} limit={limit} />;
}

interface SmallCurvesProps {
  limit: number;
  /** Shown until it is known whether there is a curve. */
  placeholder: ReactNode;
  /** Shown if there is none. */
  fallback: ReactNode;
}

/** The Scaling tab's measure, and a cost, along its axis. The runs on screen are points on the lines. */
function GeneralCurves({ limit, placeholder, fallback }: SmallCurvesProps): ReactNode {
  const { scaling, error } = useScaling();
  if (!scaling) return error ? fallback : placeholder;
  return hasCurve(scaling) && !scaling.settings.mapBy ? <Curves scaling={scaling} limit={limit} /> : fallback;
}

export const SmallCurves = (props: SmallCurvesProps): ReactNode => (
  <ForQuestion part="curve">
    <GeneralCurves {...props} />
  </ForQuestion>
);
