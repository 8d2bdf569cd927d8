import { range as d3Range, extent, max, scaleLinear } from 'd3';
import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import { withCosts } from '../../../analysis/studies/scaling/costCurves.ts';
import { formatTick } from '../../../analysis/studies/sweep/format.ts';
import type { SweepMetric } from '../../../analysis/studies/sweep/sweep.ts';
import { formatQuantity, formatReading } from '../../common/format.ts';
import { Chart } from '../../views/charts/Chart.tsx';
import type { ChartAxis, ChartSeries } from '../../views/charts/draw/types.ts';
import { useController } from '../context.ts';
import { useSnapshot } from '../result/useSnapshot.ts';
import { isStaged } from '../store/frame.ts';
import { findParameter } from '../store/parameters.ts';
import { currentSettings } from '../store/state.ts';
import { runPoint } from './runPoint.ts';
import { isLogX, isLogY, presentationFor } from './store/axis.ts';
import { type SimulatedCurve, subjectOf } from './store/reading.ts';
import { costAxisOf, hasCurve } from './store/setup.ts';
import { type Scaling, useScaling } from './useScaling.ts';
import { useSmallCurves } from './useSmallCurves.ts';

/** The axis of a percentage starts at 0 unless it can start at this or more. */
const MIN_RAISED_FLOOR = 30;
const PERCENTAGE_MARGIN = 1;
/** Percentages that span fewer points get limits in fives instead of tens. */
const FINE_SPAN = 15;
/** Another mark within this many points leaves no room for a value beside a run's point. */
const CROWDED_POINTS = 5;
/** Against cost, every line reaches at least this multiple of its lowest cost. */
const MIN_COST_SPAN = 4;
/** Values that span less than this ratio are easier to read on a linear axis. */
const LOG_RATIO = 30;
/** On a logarithmic axis, larger sizes serve as ticks only if they are powers of two. */
const MAX_ODD_TICK = 16;

/** Something that an axis can show: the swept parameter, the measure or a cost. */
interface Quantity {
  axis: ChartAxis;
  /** Its value at each point of a curve. */
  ofCurve(curve: SimulatedCurve): number[];
  /** Its present value in a run on screen (0 is the current run), or NaN. */
  ofRun(run: number): number;
}

/** A line's value between its points, as it is drawn. NaN beyond its ends. */
function interpolate(
  x: readonly number[],
  y: readonly number[],
  at: number,
  log: [boolean, boolean],
): number {
  if (!(at >= x[0] && at <= x[x.length - 1])) return NaN;
  const [toX, toY] = log.map((isLog) => (isLog ? Math.log : Number));
  const value = x.length > 1 ? scaleLinear(x.map(toX), y.map(toY))(toX(at)) : toY(y[0]);
  return log[1] ? Math.exp(value) : value;
}

/** Round limits around some percentages, so that a difference of a few points can be seen. */
function fitPercentages(values: readonly number[]): { domain: [number, number]; ticks: number[] } {
  const [lowest = 0, highest = 100] = extent(values);
  const step = highest - lowest < FINE_SPAN ? 5 : 10;
  const raised = step * Math.floor((lowest - PERCENTAGE_MARGIN) / step);
  const floor = raised < MIN_RAISED_FLOOR ? 0 : raised;
  const ceiling = Math.min(100, step * Math.ceil((highest + PERCENTAGE_MARGIN) / step));
  const middle = (floor + ceiling) / 2;
  const ticks = ceiling - floor <= 4 * step ? d3Range(floor, ceiling + 1, step) : [floor, middle, ceiling];
  return { domain: [floor, ceiling], ticks: ticks.filter(Number.isInteger) };
}

/** One chart of the measure and, if `limit` allows, one of a cost. Each has a line and a dot per run. */
function Curves({ scaling, limit }: { scaling: Scaling; limit: number }): ReactNode {
  const controller = useController();
  const state = useStore(controller.store);
  const { catalog, document } = state;
  const hasStage = isStaged(catalog, document);
  const snapshot = useSnapshot(hasStage);
  const { setup, curves: all, isStale, isMeasuring } = useSmallCurves(scaling);
  // A run that is not on the stage has no line beside it.
  const curves = document.view.main === 'stage' ? all.filter(({ variant }) => variant.index === 0) : all;
  const { measure, axis, range, settings, seeds, plottedCost, parameter } = setup;
  const subject = subjectOf(setup);
  const { axes } = presentationFor(settings, measure, range);
  const read = (run: number, id: string): number => {
    const figure = snapshot?.read(run, id);
    return figure && !figure.isStale ? figure.value : NaN;
  };

  const ofMetric = ({ id, label, unit }: SweepMetric): Quantity => ({
    axis: { label, unit },
    ofCurve: (curve) => {
      const costs = withCosts(curve, id);
      return curve.points.map(({ n }) => costs.find((point) => point.n === n)?.cost ?? NaN);
    },
    ofRun: (run) => read(run, id),
  });
  const logX = isLogX(axes) && axis.values[0] > 0;
  // Sizes that are evenly spaced on a logarithmic axis, such as 131 and 214, make poor ticks.
  const sizesAreTicks =
    !logX || axis.values.every((n) => n <= MAX_ODD_TICK || Number.isInteger(Math.log2(n)));
  const swept: Quantity = {
    axis:
      axis.path === 'agents'
        ? { label: axis.label, ...(sizesAreTicks ? { ticks: axis.values } : { include: axis.values }) }
        : { label: axis.label, include: axis.values, format: (at) => formatTick(axis, at) },
    ofCurve: ({ points }) => points.map(({ n }) => n),
    ofRun(run) {
      const scenario = run > 0 ? document.pinned.at(run - 1)?.scenario : currentSettings(state);
      if (!scenario) return NaN;
      if (axis.path === 'agents') return scenario.agents;
      const value = Number(findParameter(catalog, scenario, axis.path)?.value);
      return value === 0 && parameter.param.zeroLabel && axis.values[0] > 0 ? NaN : value;
    },
  };
  const readScore = (run: number): number => {
    const value = measure.metric ? read(run, measure.metric) : NaN;
    return measure.subtractFrom === undefined ? value : measure.subtractFrom - value;
  };
  const [lowest = 0, highest = 0] = extent(curves.flatMap(({ points }) => points.map(({ mean }) => mean)));
  const isShare = measure.unit === '%' && measure.kind === 'score' && subject.better === 'more';
  const stageScores = hasStage ? curves.map(({ variant }) => readScore(variant.index)) : [];
  const plateau = hasStage && curves.length > 0 ? [setup.variants[0].along.plateau ?? []].flat() : [];
  const shares = curves.length > 0 ? [lowest, highest, ...stageScores, ...plateau.map(({ y }) => y)] : [];
  const score: Quantity = {
    axis: {
      label: measure.label,
      unit: measure.unit,
      log: !isShare && isLogY(axes) && lowest > 0 && highest > LOG_RATIO * lowest,
      ...(isShare && fitPercentages(shares)),
    },
    ofCurve: ({ points }) => points.map(({ mean }) => mean),
    ofRun: readScore,
  };
  const price = costAxisOf(setup.variants[0]);
  const x = price && settings.against === price.id ? ofMetric(price) : swept;
  // Drops the "2 " of "2 agents", to get the plural noun.
  const direction = axis.path === 'agents' ? `with more ${subject.formatSize(2).slice(2)}` : undefined;

  const isScoreCrowded =
    isShare &&
    [...stageScores.slice(1), ...plateau.map(({ y }) => y)].some(
      (other) => Math.abs(other - stageScores[0]) < CROWDED_POINTS,
    );
  // Against cost, lines are cut off here, since an expensive run's would squeeze the first run's into a corner.
  const maxCost =
    x === swept || !hasStage
      ? Infinity
      : (max([
          ...curves.slice(0, 1).flatMap((curve) => x.ofCurve(curve)),
          ...curves.map((curve) => MIN_COST_SPAN * x.ofCurve(curve)[0]),
          ...curves.map(({ variant }) => x.ofRun(variant.index)),
        ]) ?? Infinity);

  /** The dot of a run: at its live figures if it is on the stage, and otherwise on its line at the present setting. */
  function markRun(curve: SimulatedCurve, y: Quantity): Pick<ChartSeries, 'x' | 'y' | 'valueLabel'> {
    const run = curve.variant.index;
    if (hasStage) {
      const { unit } = y.axis;
      const value = y.ofRun(run);
      const text =
        unit === '%' ? formatReading(value, unit) : formatQuantity(Number(value.toPrecision(3)), unit);
      return {
        x: [x.ofRun(run)],
        y: [value],
        valueLabel: run === 0 && !(y === score && isScoreCrowded) ? text : undefined,
      };
    }
    const at = swept.ofRun(run);
    const sizes = swept.ofCurve(curve);
    const along = ({ ofCurve, axis: { log = false } }: Quantity): number =>
      interpolate(sizes, ofCurve(curve), at, [logX, log]);
    return { x: [x === swept ? at : along(x)], y: [along(y)] };
  }

  return [score, ...(plottedCost ? [ofMetric(plottedCost)] : [])].slice(0, limit).map((y) => {
    const lines = curves.map(
      (curve): ChartSeries => ({
        label: curve.label,
        colour: curve.colour,
        x: x.ofCurve(curve).filter((at) => !(at > maxCost)),
        y: y.ofCurve(curve).filter((_, i) => !(x.ofCurve(curve)[i] > maxCost)),
      }),
    );
    const dots = curves
      .map((curve): ChartSeries => {
        const { label, colour } = curve;
        return { label, colour, decoration: true, live: true, ...markRun(curve, y) };
      })
      .filter((dot) => Number.isFinite(dot.y[0]));
    const here = swept.ofRun(0);
    const isMarked = !hasStage && x === swept && dots.length > 0 && Number.isFinite(here);
    const isLowerBetter = y === score && subject.better === 'less' && measure.kind !== 'time';
    // The remark on means explains why a point can differ from the live figure, which is that of one moment.
    const remarks = [!hasStage && seeds > 1 && `mean of ${seeds} runs`, isLowerBetter && 'lower is better'];
    const subtitle = hasStage && !isLowerBetter ? direction : remarks.filter(Boolean).join('; ');
    return (
      <div key={y.axis.label} className="playground-tile" aria-busy={isMeasuring} data-outdated={isStale}>
        <Chart
          name={`${y.axis.label} against ${x.axis.label}`}
          x={{ ...x.axis, log: logX }}
          y={y.axis}
          subtitle={isMeasuring ? 'measuring…' : subtitle}
          series={[...lines, ...dots]}
          markers={isMarked ? [{ x: here, label: subject.formatSize(here) }] : []}
          references={y === score ? plateau : []}
          labels={lines.length > 1 ? 'ends' : 'none'}
          caption={`Lines: means of ${seeds} complete simulated runs. Points: ${hasStage ? 'the runs on the stage so far' : 'the present setting'}.`}
          actions={
            !hasStage &&
            y === score && (
              <button type="button" className="link" onClick={() => controller.setView({ main: 'scaling' })}>
                Why?
              </button>
            )
          }
          onSelect={({ series, index }) =>
            runPoint(controller, curves[series].variant.index, {
              [axis.path]: curves[series].points[index].n,
            })
          }
        />
      </div>
    );
  });
}

interface SmallCurvesProps {
  limit: number;
  /** Shown until it is known whether there is a curve. */
  placeholder: ReactNode;
  /** Shown if there is none. */
  fallback: ReactNode;
}

/** The Scaling tab's measure, and a cost, along its axis. The runs on screen are points on the lines. */
export function SmallCurves({ limit, placeholder, fallback }: SmallCurvesProps): ReactNode {
  const { scaling, error } = useScaling();
  const isSetUp = scaling !== undefined;
  // The curve leads to the Scaling tab, which reports a failure to load when it opens.
  useEffect(() => {
    if (isSetUp) import('./ScalingView.tsx').catch(() => null);
  }, [isSetUp]);
  if (!scaling) return error ? fallback : placeholder;
  return hasCurve(scaling) && !scaling.settings.mapBy ? <Curves scaling={scaling} limit={limit} /> : fallback;
}
