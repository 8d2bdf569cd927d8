/** Which runs a general headline quotes. Each is quoted where its dot is, which may be at another size than the visitor's. */
import { least } from 'd3';
import { named, say, type Wording } from '../../content/examples/finding.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import { scenarioDifferences } from '../document/differences.ts';
import { settingsOf } from '../document/givenLabels.ts';
import { capitalize, formatPlotted } from '../format.ts';
import { listMeasures, type NamedRun } from '../phrases.ts';
import type { ScalingSetup } from '../points/setup.ts';
import { meanAt, rulesOf, type SimulatedCurve, subjectOf } from './reading.ts';

export const runOf = ({ label, variant }: SimulatedCurve): NamedRun => ({
  label,
  colourIndex: variant.colourIndex,
});

/** Whether a curve is that of a run which the visitor has kept. */
export const isKept = ({ document }: ScalingSetup, { variant }: Pick<SimulatedCurve, 'variant'>): boolean =>
  variant.index > 0 && !variant.choice && !document.pinned.at(variant.index - 1)?.linked;

/** A run's own value on the axis, unless that is the current run's. */
export function findOtherSize(
  { catalog, axis, variants, parameter }: ScalingSetup,
  { variant }: Pick<SimulatedCurve, 'variant'>,
): number | undefined {
  const [own, current] = [variant, variants[0]].map((run) => settingsOf(catalog, run)(axis.path));
  const hasPlace = typeof own === 'number' && !(own === 0 && parameter.param.zeroLabel);
  return hasPlace && own !== current ? own : undefined;
}

/** The run that was kept last, or else the best other run on screen. One that is only a dot has the curve that it lies on. */
export function chooseRival(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  at: number,
): SimulatedCurve | undefined {
  const dots = setup.repeats
    .flatMap((variant) =>
      curves.filter((curve) => curve.variant.design === variant.line).map((curve) => ({ ...curve, variant })),
    )
    .filter((dot) => findOtherSize(setup, dot) !== undefined);
  const others = [...curves.slice(1), ...dots].toSorted((a, b) => a.variant.index - b.variant.index);
  const sign = rulesOf(setup).better === 'more' ? -1 : 1;
  return (
    others.findLast((curve) => isKept(setup, curve)) ??
    least(others, (curve) => sign * (meanAt(curve, findOtherSize(setup, curve) ?? at) ?? sign * Infinity))
  );
}

/** Begins a run's result. Where more than its size differs, it says so. */
function wordSubject(setup: ScalingSetup, curve: SimulatedCurve): Wording {
  const { catalog, axis, variants } = setup;
  const run = runOf(curve);
  if (!isKept(setup, curve)) return say`“${named(run)}” has`;
  const differences = scenarioDifferences(catalog, curve.variant.scenario, variants[0].scenario);
  const hasOthers = differences.some(({ path }) => path !== axis.path);
  return say`The ${named(run, 'kept')} ${hasOthers ? 'settings give' : 'run has'}`;
}

/** "The kept run has 25 s at 100 agents." Undefined if it is at the visitor's size, or at one that was not run. */
export function wordElsewhere(setup: ScalingSetup, curve: SimulatedCurve): Wording | undefined {
  const at = findOtherSize(setup, curve);
  if (at === undefined || !curve.samples.some((sample) => sample.at === at)) return undefined;
  const mean = meanAt(curve, at);
  const result = mean === undefined ? 'no result' : formatPlotted(mean, setup.measure.unit);
  return say`${wordSubject(setup, curve)} ${result} at ${subjectOf(setup).formatSize(at)}.`;
}

/** Ways to give the results of the current and a kept run at their different sizes in one sentence, the fullest first. */
export function listResultsApart(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  sizes: readonly number[],
): Wording[] {
  const subject = subjectOf(setup);
  const [now, before] = curves.map((curve, i) =>
    formatPlotted(Number(meanAt(curve, sizes[i])), subject.unit),
  );
  const own = say`${named(runOf(curves[0]), now)} at ${subject.formatSize(sizes[0])}`;
  const keptSize = (subject.parameter?.format ?? formatNumber)(sizes[1]);
  const kept = say`${before} in the ${named(runOf(curves[1]), 'kept')} run at ${keptSize}`;
  return listMeasures(subject).map((measure) => say`${capitalize(measure)} ${own}, and ${kept}.`);
}
