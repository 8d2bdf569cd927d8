/** Which runs a general headline quotes. Each is quoted where its dot is, which may be at another size than the visitor's. */
import { least } from 'd3';
import { withCosts } from '../../analysis/studies/scaling/costCurves.ts';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { named, say, type Wording } from '../../content/examples/finding.ts';
import { MAX_STUDY_AGENTS } from '../../engine/contract/session.ts';
import { isKeptRun } from '../document/designs.ts';
import { scenarioDifferences } from '../document/differences.ts';
import { settingsOf } from '../document/givenLabels.ts';
import { capitalize, formatPlotted } from '../format.ts';
import { lookAlike, type NamedRun, wordAgainst, wordMeasure } from '../phrases.ts';
import { costAxisOf, type ScalingSetup } from '../points/setup.ts';
import { findQuotedSize, meanAt, rulesOf, type SimulatedCurve, subjectOf } from './reading.ts';

export const runOf = ({ label, variant }: SimulatedCurve): NamedRun => ({
  label,
  colourIndex: variant.colourIndex,
});

/** Whether a curve is that of a run which the visitor has kept. */
export const isKept = ({ document }: ScalingSetup, { variant }: Pick<SimulatedCurve, 'variant'>): boolean =>
  isKeptRun(document, variant.index);

/** A run's own value on the axis, unless that is the current run's. Groups too large for a study share its last size. */
export function findOtherSize(
  { catalog, axis, variants, parameter }: ScalingSetup,
  { variant }: Pick<SimulatedCurve, 'variant'>,
): number | undefined {
  const max = axis.path === 'agents' ? MAX_STUDY_AGENTS : Infinity;
  const [own, current] = [variant, variants[0]].map((run) =>
    Math.min(max, Number(settingsOf(catalog, run)(axis.path))),
  );
  const hasPlace = !Number.isNaN(own) && !(own === 0 && parameter.param.zeroLabel);
  return hasPlace && own !== current ? own : undefined;
}

/** The experiment at only those sizes at which a headline may quote a run. */
export function atQuotedSizes(setup: ScalingSetup): ScalingSetup {
  const { axis, variants, repeats } = setup;
  const others = [...variants, ...repeats].map((variant) => findOtherSize(setup, { variant }));
  const sizes = [findQuotedSize(setup), ...others];
  return { ...setup, axis: { ...axis, values: axis.values.filter((at) => sizes.includes(at)) } };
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

/** Ways to give the results of the current and a kept run at their different sizes, the fullest first. */
export function listResultsApart(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  sizes: readonly number[],
): Wording[] {
  const subject = subjectOf(setup);
  const { formatSize, parameter } = subject;
  const [now, before] = curves.map((curve, i) =>
    formatPlotted(Number(meanAt(curve, sizes[i])), subject.unit),
  );
  const [own, kept] = [named(runOf(curves[0]), 'now'), named(runOf(curves[1]), 'kept')];
  // In "4 s at 1 s", a parameter's value would pass for another result.
  const [here, there] = sizes.map((size) => (parameter ? `(${formatSize(size)})` : `at ${formatSize(size)}`));
  const places = parameter ? [there, `(${parameter.format(sizes[1])})`] : [there];
  return places.map(
    (place) =>
      say`${capitalize(wordMeasure(subject))} ${now} ${own} ${here}, ${wordAgainst(now, before)} in the ${kept} run ${place}.`,
  );
}

/** What two runs cost at their sizes, if the measure has a cost and theirs are far apart. */
export function wordCosts(curves: readonly SimulatedCurve[], sizes: readonly number[]): Wording | undefined {
  const metric = costAxisOf(curves[0].variant);
  if (!metric) return undefined;
  const [own, other] = curves.map(
    (curve, i) => withCosts(curve, metric.id).find(({ n }) => n === sizes[i])?.cost,
  );
  if (!own || !other || lookAlike(own, other)) return undefined;
  const [first, second] = [own, other].map((cost, i) =>
    named(runOf(curves[i]), formatPlotted(cost, metric.unit)),
  );
  return say`The ${inSentence(metric.label)} is ${first}, against ${second}.`;
}
