import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import type { MeasuredData } from '../../../content/documents/document.ts';
import { cacheKey } from '../../../content/documents/longTexts.ts';
import { type CurvePoint, isFinished } from '../../../analysis/studies/scaling/curve.ts';
import { measureOfMetric } from '../../../analysis/studies/scaling/experiment.ts';
import type { Subject } from '../../../analysis/studies/scaling/findings.ts';
import { scaledValues } from '../../../analysis/studies/scaling/scaledParameter.ts';
import { decideTrend } from '../../../analysis/studies/scaling/trend.ts';
import { formatTick } from '../../../analysis/studies/sweep/format.ts';
import { presentingStore } from '../../common/store/presentation.ts';
import { SweepStatus } from '../../views/sweep/SweepStatus.tsx';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { useController, usePlayground, useSession } from '../context.ts';
import { findPartLooks } from './draw/partColours.ts';
import { defaultPicture, exampleOf } from '../store/presentation.ts';
import { Answer } from './Answer.tsx';
import { type ReferenceLine, sizeAxis } from './LawChart.tsx';
import { LawDisplay } from './LawDisplay.tsx';
import { agreesWithForecast, measuredCurve } from './measured.ts';
import { TooFewPoints } from './MeasuredScaling.tsx';
import { OwnForecast } from './OwnForecast.tsx';
import { PredictionTest } from './PredictionTest.tsx';
import { runPoint } from './runPoint.ts';
import { useChangeSettings } from './ScalingControls.tsx';
import { presentationFor } from './store/axis.ts';
import {
  describeCompared,
  describeMethod,
  describeMissing,
  explainCurve,
  type SimulatedCurve,
  simulatedCurves,
  subjectOf,
  withLaw,
} from './store/reading.ts';
import { findCost, scalingStudies } from './store/setup.ts';
import type { Scaling } from './useScaling.ts';
import { useSimulatedCurves } from './useSimulatedCurves.ts';

/** Whether the cause and the second chart are hidden until the user clicks "Why?". */
const isBrief = ({ settings }: Scaling): boolean => settings.breakdown === 'none' && !settings.cost;

/** The curve of a run (0 is the current one), or else the first. */
const curveOfRun = <Curve extends SimulatedCurve>(curves: readonly Curve[], run: number): Curve =>
  curves.find(({ variant }) => variant.index === run) ?? curves[0];

interface SimulatedAnswerProps {
  scaling: Scaling;
  /** Absent until the first curves are final. */
  curves?: readonly SimulatedCurve[];
  run: number;
  isOutdated: boolean;
  /** The curve is then named, to tell it from the data's forecast. */
  isBesideForecast: boolean;
}

function SimulatedAnswer(props: SimulatedAnswerProps): ReactNode {
  const { scaling, curves = [], run, isOutdated, isBesideForecast } = props;
  const { settings, measure, range } = scaling;
  const curve =
    curves.length > 0 ? withLaw(scaling, curveOfRun(curves, run), { predicts: false }) : undefined;
  const named = curves.length > 1 || isBesideForecast;
  return (
    <Answer
      curve={curve}
      subject={subjectOf(scaling)}
      cause={curve && !isBrief(scaling) ? explainCurve(scaling, curve, curves).cause : undefined}
      shortfalls={curve && describeMissing(scaling, curve, named)}
      named={named}
      show={presentationFor(settings, measure, range).show}
      kind={measure.kind}
      isOutdated={isOutdated}
    />
  );
}

/** A declared closed form that the runs do not follow, or that only idealizes them. */
function referenceOf({ variant: { along }, formula, isFinal }: SimulatedCurve): ReferenceLine | undefined {
  if (along.formula && isFinal && !formula) return { ...along.formula, note: 'The runs differ from it' };
  return along.textbook && { ...along.textbook, note: 'Textbook' };
}

/** The peak that the answer states. */
function findPeak(curve: SimulatedCurve, { parameter }: Subject): { n: number; value: number } | undefined {
  if (!curve.isFinal || curve.points.length < 2 || curve.shape.trend !== 'peaks') return undefined;
  const trend = decideTrend(curve, !parameter);
  return trend.kind === 'turns' ? trend : undefined;
}

interface PredictionTestState {
  /** Undefined until the test is requested. */
  measuring: ReturnType<typeof useMeasurements> | undefined;
  result: CurvePoint | undefined;
  start: () => void;
}

/** Runs one design at the predicted size, once the user asks for it. */
function usePredictionTest(scaling: Scaling, { variant }: SimulatedCurve): PredictionTestState {
  const studies =
    scaling.beyond === undefined
      ? []
      : scalingStudies(scaling, [scaling.beyond]).filter(({ designs }) => variant.index in designs);
  const [requestedKey, setRequestedKey] = useState('');
  const isRequested = requestedKey === cacheKey(studies);
  const measuring = useMeasurements(studies, isRequested);
  const isDone = isRequested && measuring.progress === 1;
  return {
    measuring: isRequested ? measuring : undefined,
    result: isDone
      ? simulatedCurves({ ...scaling, variants: [variant] }, measuring.results)[0].points.at(0)
      : undefined,
    start: () => setRequestedKey(cacheKey(studies)),
  };
}

/** The horizontal axis, wide enough for the predictions and the user's own measurements. */
function chartAxis(
  { axis }: Scaling,
  axes: Parameters<typeof sizeAxis>[2],
  curves: readonly SimulatedCurve[],
  ownPoints: readonly CurvePoint[],
): ReturnType<typeof sizeAxis> {
  const sizes = [...axis.values, ...curves.flatMap(({ prediction }) => prediction?.n ?? [])];
  return {
    ...sizeAxis(axis.label, sizes, axes),
    include: [...sizes, ...ownPoints.map(({ n }) => n)],
    ...(axis.path !== 'agents' && { format: (at: number) => formatTick(axis, at) }),
  };
}

/** The declared thresholds, the peak and the sizes without a result that lie within the measured range. */
function listMarkers(
  scaling: Scaling,
  chosen: SimulatedCurve,
  all: readonly SimulatedCurve[],
  peakAt: number | undefined,
): { x: number; label: string }[] {
  const { path, values } = scaling.axis;
  // Where the designs have the same threshold at different values, the chosen one's comes last and is marked.
  const thresholds = [...all, chosen].flatMap(({ variant }) => variant.plan.thresholds[path] ?? []);
  const markers = [...new Map(thresholds.map(({ at, label }) => [label, { x: at, label }])).values()];
  if (peakAt !== undefined) {
    const size = subjectOf(scaling).formatSize(path === 'agents' ? Math.round(peakAt) : peakAt);
    markers.push({ x: peakAt, label: `Peak near ${size}` });
  }
  for (const sample of chosen.samples)
    if (!isFinished(sample)) markers.push({ x: sample.at ?? 0, label: 'No result' });
  return markers.filter(({ x }) => x >= values[0] && x <= values[values.length - 1]);
}

/** Leaves the Scaling tab for the picture of a run (0 is the current one), whose swept parameter is at `value`. */
function WatchRunButton({
  scaling,
  run,
  value,
}: {
  scaling: Scaling;
  run: number;
  value: number;
}): ReactNode {
  const controller = useController();
  const { scenario } = usePlayground('document');
  // A 0 with a label of its own, such as "unlimited", would read wrongly as a number.
  const isSpecialZero = value === 0 && scaling.parameter.param.zeroLabel;
  const watch = (): void =>
    controller.setView({ main: run > 0 ? 'compare' : defaultPicture(controller.state.catalog, scenario) });
  return (
    <button type="button" className="link" title="Click a point to run it" onClick={watch}>
      {isSpecialZero ? 'Watch the run' : `Watch the run with ${subjectOf(scaling).formatSize(value)}`}
    </button>
  );
}

/**
 * The body of the Scaling tab: the curves of the current and pinned runs, with their laws. The curve that the user has
 * chosen also gets the answer in words, its cause and a prediction. `measured` is the user's own data, drawn over them.
 */
export function SimulatedScaling(props: { scaling: Scaling; measured?: MeasuredData }): ReactNode {
  const { measured } = props;
  const controller = useController();
  const { recording } = useSession().data;
  const change = useChangeSettings();
  const isPresenting = useStore(presentingStore);
  const document = usePlayground('document');
  const { scenario } = document;
  const { shown, isDrawn, lastFinal, measuring } = useSimulatedCurves(props.scaling);
  const { scaling } = shown;
  const { measure, settings, axis, range, parameter } = scaling;
  const { show, axes } = presentationFor(settings, measure, range);
  const subject = subjectOf(scaling);
  const [run, chooseRun] = useState(0);

  const overlay = measured && measuredCurve(measured);
  const hasForecast = overlay?.forecast !== undefined;
  const test = usePredictionTest(scaling, curveOfRun(shown.curves, run));
  const chosen = {
    ...withLaw(scaling, curveOfRun(shown.curves, run), { predicts: !hasForecast }),
    tested: test.result,
  };
  const all = shown.curves.map((curve) =>
    curve.variant === chosen.variant ? chosen : withLaw(scaling, curve, { predicts: false }),
  );
  const drawn = all.filter(({ points }) => points.length > 0);
  const failing = all
    .filter((curve) => curve.failing.length > 0)
    .map((curve) => ({ label: curve.label, points: curve.failing }));

  // The data's forecast is the only answer, unless the simulation disagrees with it.
  const isAnsweredByForecast =
    measured &&
    hasForecast &&
    (!lastFinal || agreesWithForecast(measured, curveOfRun(lastFinal.curves, run)));

  // The details: a second chart, of a cost or of the evidence for the cause, and the measure split into its parts.
  const showsDetails = !isBrief(scaling);
  const cost = findCost(chosen.variant.plan, settings);
  const { quantity: evidence, breakdown, breakdowns } = explainCurve(scaling, chosen, all);
  const quantity = cost ? measureOfMetric(cost) : evidence;
  const beside = quantity && { quantity, designs: drawn };
  const parts = breakdown && {
    breakdown,
    value: measure,
    looks: findPartLooks(recording),
    design: all.length > 1 ? chosen.label : undefined,
    options: breakdowns,
    onChoose: (id: string) => change({ breakdown: id }),
  };

  const x = chartAxis(scaling, axes, drawn, overlay?.points ?? []);
  const peak = showsDetails ? undefined : findPeak(chosen, subject);
  const markers = listMarkers(scaling, chosen, all, show === 'value' ? peak?.n : undefined);
  const method = describeMethod(scaling, shown.curves);
  const current = axis.path === 'agents' ? scenario.agents : Number(parameter.value);

  /** A click on a curve chooses it. A click on one of its points also runs that point. */
  function select(curve: number, at?: number): void {
    // The user's own data comes after the simulated curves.
    if (curve >= drawn.length) return;
    const { variant } = drawn[curve];
    chooseRun(variant.index);
    if (at === undefined) return;
    // The range stays as it is, although around a parameter it normally follows the current value.
    if (axis.path !== 'agents')
      change({ against: axis.path, from: range.from, to: range.to, spacing: range.log ? 'log' : 'linear' });
    const study = scalingStudies(scaling, [at])[scaling.variants.indexOf(variant)];
    runPoint(controller, variant.index, { [axis.path]: at, ...scaledValues(study, { [axis.path]: at }) });
  }

  return (
    <>
      {measured && overlay?.forecast && <OwnForecast curve={overlay} data={measured} />}
      {!isAnsweredByForecast && (
        <SimulatedAnswer
          {...(lastFinal ?? { scaling })}
          run={run}
          isOutdated={measuring.progress < 1}
          isBesideForecast={hasForecast}
        />
      )}
      {measured && overlay && !measured.measures && <TooFewPoints curve={overlay} data={measured} />}
      <LawDisplay
        {...{ failing, x, axes, show, subject, method }}
        curves={overlay?.points.length ? [...drawn, overlay] : drawn}
        isBusy={!isDrawn}
        kind={measure.kind}
        unit={measure.unit}
        caption={`${method} Dashes in a curve’s colour are predicted.`}
        hidesParameters={isPresenting || !showsDetails}
        notes={showsDetails ? undefined : exampleOf(document)?.runNotes}
        peak={peak?.value}
        reference={referenceOf(chosen)}
        recorded={drawn.map(({ variant }) => variant.along.recorded)}
        markers={markers}
        selected={{ curve: drawn.indexOf(chosen), n: current }}
        onSelect={select}
        {...(showsDetails && { beside, parts })}
      />
      <div className="scaling-footer">
        {!showsDetails && (
          <button type="button" className="link" onClick={() => change({ breakdown: undefined })}>
            Why?
          </button>
        )}
        {showsDetails && all.every(({ isFinal }) => isFinal) && (
          <span>{describeCompared(scaling, chosen, all, current)}</span>
        )}
        {chosen.prediction && (
          <PredictionTest
            prediction={chosen.prediction}
            subject={subject}
            measuring={test.measuring}
            tested={chosen.tested}
            onTest={test.start}
          />
        )}
        <WatchRunButton scaling={scaling} run={chosen.variant.index} value={current} />
      </div>
      <SweepStatus measuring={measuring}>
        {method} {all.length > 1 && !isPresenting && 'Click a design’s name to explain it.'}
      </SweepStatus>
    </>
  );
}
