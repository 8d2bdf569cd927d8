/** Which runs a general headline quotes. Each is quoted where its dot is, which may be at another size than the visitor's. */
import { least } from 'd3';
import { named, say, type Wording } from '../../content/examples/finding.ts';
import { scenarioDifferences } from '../document/differences.ts';
import { settingsOf } from '../document/givenLabels.ts';
import { nameOnlyDifference } from '../document/shortNames.ts';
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

/** Ways to begin a run's result, the fullest first. Where more than its size differs, they say so. */
function listSubjects(setup: ScalingSetup, curve: SimulatedCurve): Wording[] {
  const { catalog, document, axis, variants } = setup;
  const run = runOf(curve);
  if (!isKept(setup, curve)) return [say`“${named(run)}” has`];
  const kept = named(run, 'kept');
  const { scenario } = curve.variant;
  const differences = scenarioDifferences(catalog, scenario, variants[0].scenario).filter(
    ({ path }) => path !== axis.path,
  );
  if (differences.length === 0) return [say`The ${kept} run has`];
  const only = nameOnlyDifference(catalog, document.display, scenario, differences);
  return [
    ...(only ? [say`With ${only.replace(/^No /, 'no ')}, the ${kept} run has`] : []),
    say`With other settings, the ${kept} run has`,
    say`The ${kept} settings give`,
  ];
}

/** Ways to say "The kept run has 25 s at 100 agents." None if it is at the visitor's size, or at one that was not run. */
export function listElsewhere(setup: ScalingSetup, curve: SimulatedCurve): Wording[] {
  const at = findOtherSize(setup, curve);
  if (at === undefined || !curve.samples.some((sample) => sample.at === at)) return [];
  const mean = meanAt(curve, at);
  const result = mean === undefined ? 'no result' : formatPlotted(mean, setup.measure.unit);
  const size = subjectOf(setup).formatSize(at);
  return listSubjects(setup, curve).map((subject) => say`${subject} ${result} at ${size}.`);
}
