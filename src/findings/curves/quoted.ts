/** Which runs a general headline quotes. Each is quoted where its dot is, which may be at another size than the visitor's. */
import { least } from 'd3';
import { named, say, type Wording } from '../../content/examples/finding.ts';
import { settingsOf } from '../document/givenLabels.ts';
import { formatPlotted } from '../format.ts';
import type { NamedRun } from '../phrases.ts';
import type { ScalingSetup } from '../points/setup.ts';
import { meanAt, rulesOf, type SimulatedCurve, subjectOf } from './reading.ts';

export const runOf = ({ label, variant }: SimulatedCurve): NamedRun => ({
  label,
  colourIndex: variant.colourIndex,
});

/** Whether a curve is that of a run which the visitor has kept. */
export const isKept = ({ document }: ScalingSetup, { variant }: SimulatedCurve): boolean =>
  variant.index > 0 && !variant.choice && !document.pinned.at(variant.index - 1)?.linked;

/** A run's own value on the axis, unless that is the current run's. */
export function findOtherSize(
  { catalog, axis, variants, parameter }: ScalingSetup,
  { variant }: SimulatedCurve,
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

/** "The kept run has 25 s at 100 agents." Undefined if the run is at the visitor's size, or at one that was not run. */
export function wordElsewhere(setup: ScalingSetup, curve: SimulatedCurve): Wording | undefined {
  const at = findOtherSize(setup, curve);
  if (at === undefined || !curve.samples.some((sample) => sample.at === at)) return undefined;
  const mean = meanAt(curve, at);
  const run = isKept(setup, curve)
    ? say`The ${named(runOf(curve), 'kept')} run`
    : say`“${named(runOf(curve))}”`;
  const result = mean === undefined ? 'no result' : formatPlotted(mean, setup.measure.unit);
  return say`${run} has ${result} at ${subjectOf(setup).formatSize(at)}.`;
}
