/** Chart series for scaling curves, their laws and their breakdowns. */
import { range } from 'd3';
import { describeParameters, describeVerdict } from '../../../../analysis/statistics/scaling/describe.ts';
import type { Prediction } from '../../../../analysis/statistics/scaling/fit.ts';
import type { LawId } from '../../../../analysis/statistics/scaling/laws.ts';
import type { Parts } from '../../../../analysis/studies/scaling/causes.ts';
import type { CurvePoint, FormulaLine, ScalingCurve } from '../../../../analysis/studies/scaling/curve.ts';
import { present, type Presentation } from '../../../../analysis/studies/scaling/presentation.ts';
import { describeFit, type Subject } from '../../../../analysis/studies/scaling/findings.ts';
import { describeAgreement } from '../../../../analysis/studies/scaling/formula.ts';
import { clearLaw } from '../../../../analysis/studies/scaling/lawEvidence.ts';
import type { ChartSeries } from '../../../views/charts/draw/types.ts';
import {
  BLUE,
  type Colour,
  CYAN,
  GREEN,
  OCHRE,
  ORANGE,
  PURPLE,
} from '../../../views/drawing/draw/palette.ts';
import type { PartLooks } from './partColours.ts';

const LINE_POINTS = 48;
/** For a breakdown's parts. The colours that runs are least likely to use come first. */
const PART_COLOURS: readonly Colour[] = [BLUE, OCHRE, CYAN, PURPLE, GREEN, ORANGE, 'live'];
/** Parts in which nothing happens are grey. */
const INACTIVE_PART = /^(?:idle|lost or in flight)/i;
/** Names of laws for an axis other than the number of agents. Their usual names mention n. */
const PARAMETER_LAWS: Partial<Record<LawId, string>> = {
  log: 'Logarithmic',
  quadratic: 'Quadratic',
  cubic: 'Cubic',
  inverse: 'Inverse, with a floor',
  turning: 'Inverse, then linear',
};

export interface CurveStyle {
  show: Presentation;
  kind: string;
  unit: string;
  subject: Subject;
  /** Labels a curve with its law's name only, for an audience. */
  hidesParameters?: boolean;
}

export interface ColouredCurve extends ScalingCurve {
  colour: Colour;
  /** A simulation at a larger size, which the law was not fitted to. */
  tested?: CurvePoint;
  /** Says beside the curve why it has no law, for data that was given in order to find one. */
  explainsNoLaw?: boolean;
  /** The data's own forecast beyond its points. A curve that has one is not fitted. */
  forecast?: readonly Prediction[];
}

const geometricSteps = (from: number, to: number): number[] =>
  range(LINE_POINTS).map((i) => from * (to / from) ** (i / (LINE_POINTS - 1)));

/** The name of a curve's formula or law, followed by its details. Empty if it has neither. */
export function describeLaw(curve: ColouredCurve, { format, parameter }: Subject): string[] {
  const { fit, formula, explainsNoLaw } = curve;
  if (formula)
    return [
      formula.label.replace(/^the (.)/, (_, letter: string) => letter.toUpperCase()),
      describeAgreement(formula),
    ];
  const law = clearLaw(curve);
  if (!fit || !law) return fit && explainsNoLaw ? [describeFit(curve, fit)] : [];
  if (parameter) return [PARAMETER_LAWS[law.law] ?? law.label];
  return [describeVerdict(fit), ...describeParameters(fit, format)];
}

/** A curve's points with their intervals. They are joined directly if there is no law to draw. */
export function pointSeries(
  curve: ColouredCurve,
  { show, kind, unit, subject, hidesParameters }: CurveStyle,
): ChartSeries {
  const { label, colour, formula, tested } = curve;
  const points = tested ? [...curve.points, tested] : curve.points;
  const convert = present(show, kind, points[0]);
  const max = unit === '%' && points.every(({ mean }) => mean <= 100) ? 100 : Infinity;
  const limits = points.map(({ n, low, high }) => [convert(n, low), convert(n, Math.min(max, high))]);
  return {
    label,
    colour,
    mark: formula || clearLaw(curve) ? 'points' : 'line+points',
    x: points.map(({ n }) => n),
    y: points.map(({ n, mean }) => convert(n, mean)),
    ...(points.some(({ low }) => !Number.isNaN(low)) && {
      low: limits.map((pair) => Math.min(...pair)),
      high: limits.map((pair) => Math.max(...pair)),
    }),
    notes: describeLaw(curve, subject).slice(0, hidesParameters ? 1 : undefined),
  };
}

/** Means that include much failed work, which continue the curve with this label. */
export interface FailingPoints {
  label: string;
  points: readonly CurvePoint[];
}

export const failingSeries = ({ label, points }: FailingPoints, isPerAgent: boolean): ChartSeries => ({
  label: `${label}, with failures`,
  colour: 'muted',
  mark: 'line+points',
  x: points.map(({ n }) => n),
  y: points.map(({ n, mean }) => (isPerAgent ? mean / n : mean)),
});

/** A formula between two axis values, as pairs. */
export const formulaPoints = ({ x, y }: FormulaLine, from: number, to: number): [number, number][] =>
  x.map((at, i): [number, number] => [at, y[i]]).filter(([at]) => at >= from && at <= to);

/** The formula or law: solid over the simulated values, and dashed up to a prediction, with its interval. */
export function lawSeries(curve: ColouredCurve, { show, kind }: CurveStyle): ChartSeries[] {
  const { label, colour, points, formula, prediction, forecast } = curve;
  const law = clearLaw(curve);
  const convert = present(show, kind, points[0]);
  const modelled = (from: number, to: number): [number, number][] | undefined =>
    formula
      ? formulaPoints(formula, from, to)
      : law && geometricSteps(from, to).map((n) => [n, law.predict(n)]);
  const line = (name: string, pairs: readonly [number, number][]): ChartSeries => ({
    label: `${label}, ${name}`,
    colour,
    x: pairs.map(([n]) => n),
    y: pairs.map(([n, value]) => convert(n, value)),
    dashed: false,
    decoration: true,
  });
  const last = points[points.length - 1];
  if (forecast?.length) {
    const all = [{ n: last.n, value: last.mean, low: last.mean, high: last.mean }, ...forecast];
    const [low, high] = (['low', 'high'] as const).map((end) => all.map((one) => convert(one.n, one[end])));
    return [
      {
        ...line(
          'forecast',
          all.map(({ n, value }) => [n, value]),
        ),
        dashed: true,
        low,
        high,
      },
    ];
  }
  const fitted = modelled(points[0].n, last.n);
  const lines = fitted ? [line(formula ? 'formula' : 'fitted', fitted)] : [];
  if (!prediction) return lines;
  const ahead = modelled(last.n, prediction.n) ?? [
    [last.n, last.mean],
    [prediction.n, prediction.value],
  ];
  const start = convert(...ahead[0]);
  const ends = [prediction.low, prediction.high].map((end) => convert(prediction.n, end));
  const interval = {
    intervalX: [last.n, prediction.n],
    low: [start, Math.min(...ends)],
    high: [start, Math.max(...ends)],
  };
  return [...lines, { ...line('predicted', ahead), dashed: true, ...interval }];
}

/** A dashed line, for comparison. */
export const referenceSeries = (label: string, pairs: readonly [number, number][]): ChartSeries => ({
  label,
  dashed: true,
  x: pairs.map(([n]) => n),
  y: pairs.map(([, value]) => value),
});

/** The measurements of a real system that lie between two axis values. */
export function recordedSeries(line: FormulaLine, from: number, to: number): ChartSeries {
  const pairs = formulaPoints(line, from, to).filter(([, value]) => Number.isFinite(value));
  return { ...referenceSeries(line.label, pairs), mark: 'points', colour: BLUE, notes: ['Recorded'] };
}

export const idealSpeedUp = (from: number, to: number, max: number): ChartSeries =>
  referenceSeries(
    'Linear',
    geometricSteps(from, Math.min(to, from * max)).map((n) => [n, n / from]),
  );

/** Stacked bars, with the first part at the bottom, in their known `looks` or else in colours that are not `taken`. */
export function partSeries(
  { sizes, parts }: Pick<Parts, 'sizes' | 'parts'>,
  taken: readonly Colour[],
  looks?: PartLooks,
): ChartSeries[] {
  // A part keeps its look from the run, unless a curve has that colour.
  const kept = parts
    .map(({ label }) => looks?.get(label))
    .map((look) => (taken.some((colour) => colour === look?.colour) ? undefined : look));
  const known = kept.map((look) => look?.colour);
  const untaken = PART_COLOURS.filter((colour) => !taken.includes(colour));
  const unused = untaken.filter((colour) => !known.includes(colour));
  const free = [unused, untaken].find(({ length }) => length > 0) ?? PART_COLOURS;
  let base = sizes.map(() => 0);
  // A part keeps its colour from design to design, unless there are more parts than colours.
  const hasFixedColours = parts.every(({ index }) => index < free.length);
  return parts.map(({ label, index, amounts }, position) => {
    const i = hasFixedColours ? index : position;
    const bottom = base;
    base = bottom.map((start, size) => start + amounts[size]);
    const colour = INACTIVE_PART.test(label) ? 'muted' : free[i % free.length];
    return { label, colour, ...kept[position], mark: 'bar', x: sizes, y: base, base: bottom };
  });
}
