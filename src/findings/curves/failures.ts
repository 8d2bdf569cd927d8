/** The failures that enter a headline: runs without a result at the visitor's size, and unsafe runs at any size. */
import { sort, sum } from 'd3';
import { meanOfQuantity } from '../../analysis/studies/scaling/quantity.ts';
import { explainMissing, findShortfalls } from '../../analysis/studies/scaling/shortfalls.ts';
import { named, say, type Wording } from '../../content/examples/finding.ts';
import { appendIfShort, MAX_HEADLINE_LENGTH, wordGroup } from '../brief.ts';
import { capitalize, formatPlotted, formatReading } from '../format.ts';
import { dropGlosses, isNamedAsKept, wordMeasure, wordRun } from '../phrases.ts';
import type { ScalingSetup } from '../points/setup.ts';
import { findTwin, nameSharedFaults } from './faults.ts';
import { findOtherSize, isKept, runOf } from './quoted.ts';
import { meanAt, type SimulatedCurve, subjectOf } from './reading.ts';

/** A team that solves a smaller percentage of its tasks is not to be judged by its time or tokens alone. */
const FEW_SOLVED = 25;
/** Nor are two teams whose percentages differ by more points than this. */
const UNEQUAL_SUCCESS = 15;
/** From this percentage on, a measure's setback matters more than its trend. */
const HIGH_SETBACK = 50;

/** " for Hub and for Ring". Naming only some would clear the others, and what befalls all needs no name. */
function wordAffected(
  setup: ScalingSetup,
  affected: readonly SimulatedCurve[],
  all: readonly SimulatedCurve[],
): Wording {
  if (affected.length === all.length) return [];
  const arePresent = all.every((curve) => affected.includes(curve) !== isKept(setup, curve));
  if (affected.length > 1 && arePresent) return say` with the present settings`;
  // Each curve stands for many runs, of which only some may be affected.
  if (affected.length === 1 && isNamedAsKept(affected[0].label))
    return say` with the ${named(runOf(affected[0]), 'kept')} settings`;
  return dropGlosses(affected.map(runOf)).flatMap((run, i) => say`${i > 0 && ' and'} ${wordRun(run, 'for')}`);
}

/** "With crashes", if the affected curves share added faults. These are not blamed for what happens without them too. */
function wordCondition(
  setup: ScalingSetup,
  affected: readonly SimulatedCurve[],
  faultless: readonly SimulatedCurve[],
  isAffected: (curve: SimulatedCurve) => boolean,
): string | undefined {
  const faults = nameSharedFaults(setup, affected);
  const anyway = affected
    .map((curve) => findTwin(curve, faultless))
    .every((twin) => twin && isAffected(twin));
  return faults && !anyway ? `With ${faults}` : undefined;
}

/** Where a model diverges or safety is violated, preferably at the size `at`. Undefined if that happens nowhere. */
export function wordViolation(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  at: number,
  faultless: readonly SimulatedCurve[] = [],
): { phrase: Wording; isHere: boolean; isUnsafe: boolean } | undefined {
  const sizesOf = ({ samples }: SimulatedCurve): number[] =>
    samples.filter(({ violated }) => violated).map((sample) => Number(sample.at));
  const sizes = curves.flatMap(sizesOf);
  if (sizes.length === 0) return undefined;
  const isHere = curves.some(
    (curve) => findOtherSize(setup, curve) === undefined && sizesOf(curve).includes(at),
  );
  const size = isHere ? at : Math.min(...sizes);
  const violates = (curve: SimulatedCurve): boolean => sizesOf(curve).includes(size);
  const affected = curves.filter(violates);
  const isUnsafe = !affected[0].variant.scenario.learner;
  const event = isUnsafe ? 'safety is violated' : 'learning diverges';
  const { formatSize, parameter } = subjectOf(setup);
  const who = wordAffected(setup, affected, curves);
  if (!isHere) return { phrase: say`At ${formatSize(size)}, ${event}${who}.`, isHere, isUnsafe };

  const samples = affected.flatMap((curve) => curve.samples.filter((sample) => sample.at === at));
  const isPartial = samples.some(({ violated, outcomes }) => violated !== outcomes.length);
  const condition = wordCondition(setup, affected, faultless, violates);
  const first = say`${condition ? `${condition}, ${event}` : capitalize(event)}${who}${isPartial && ' in some runs'} at ${formatSize(at)}.`;
  const isEverywhere = affected.every(
    (curve) => curve.samples.length > 1 && sizesOf(curve).length === curve.samples.length,
  );
  const noun = parameter ? 'value' : 'size';
  const phrase = appendIfShort(first, [
    isEverywhere ? say`That happens at every ${noun}.` : undefined,
    affected.every((curve) => sizesOf(curve).length > 1)
      ? say`That happens at other ${noun}s too.`
      : undefined,
  ]);
  return { phrase, isHere, isUnsafe };
}

/** Why a curve has no point at a size that was run, as a clause. */
function explainLack({ axis }: ScalingSetup, { variant, samples }: SimulatedCurve, at: number): string {
  const { measure, scenario } = variant;
  const here = samples.filter((sample) => sample.at === at);
  const { missing, failing } = findShortfalls(measure, here);
  if (failing.length > 0)
    return `${Math.round(failing[0].percent)}% of ${measure.failures?.label ?? 'runs'} fail`;
  const reason = explainMissing(measure, here, axis.path, Boolean(scenario.learner));
  return missing.some(({ count, seeds }) => count < seeds) ? `${reason} in some runs` : reason;
}

/** Where curves have points, if they have none at the size `at`. */
function wordNearestResult(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  at: number,
): Wording | undefined {
  if (curves.every(({ samples }) => samples.length < 2)) return undefined;
  const { parameter, formatSize } = subjectOf(setup);
  const sizes = curves.flatMap(({ points }) => points.map(({ n }) => n));
  const noun = parameter ? 'value' : 'size';
  if (sizes.length === 0) return say`No other ${noun} gives a result either.`;
  // A lone point makes no curve, and may be luck.
  if (curves.every(({ points }) => points.length < 2)) return undefined;
  if (Math.max(...sizes) < at) return say`It still works at ${formatSize(Math.max(...sizes))}.`;
  if (Math.min(...sizes) > at) return say`The curve begins at ${formatSize(Math.min(...sizes))}.`;
  return say`Some other ${noun}s give a result.`;
}

/** The result of each run that has one at its own size. Kept runs come first, since they have the pictures. */
function listOtherResults(setup: ScalingSetup, curves: readonly SimulatedCurve[], at: number): Wording[] {
  const subject = subjectOf(setup);
  return sort(curves, (curve) => !isKept(setup, curve)).flatMap((curve): Wording[] => {
    const size = findOtherSize(setup, curve);
    const mean = meanAt(curve, size ?? at);
    if (mean === undefined) return [];
    const result = say`${formatPlotted(mean, subject.unit)} ${wordRun(runOf(curve), 'for')}`;
    const where = size !== undefined && ` at ${subject.formatSize(size)}`;
    return [say`${capitalize(wordMeasure(subject))} ${result}${where}.`];
  });
}

/** Why the runs at the size `at` have no result, and the result of one that has. Undefined if all have one. */
export function wordLack(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  at: number,
  faultless: readonly SimulatedCurve[] = [],
): Wording | undefined {
  const lacks = (curve: SimulatedCurve): boolean => meanAt(curve, at) === undefined;
  const here = curves.filter((curve) => findOtherSize(setup, curve) === undefined);
  const lacking = here.filter(lacks);
  if (lacking.length === 0) return undefined;
  if (!lacking.every(({ samples }) => samples.some((sample) => sample.at === at)))
    return say`Too few points for a curve.`;
  const subject = subjectOf(setup);
  const reasons = [...new Set(lacking.map((curve) => explainLack(setup, curve, at)))];
  const condition = wordCondition(setup, lacking, faultless, lacks);
  const opening = condition ? `${condition} ${wordGroup(subject, at)}` : `At ${subject.formatSize(at)}`;
  const reason = reasons.length > 1 ? 'runs fail or do not finish' : reasons[0];
  const first = say`${opening}, ${reason}${wordAffected(setup, lacking, curves)}.`;
  const results = listOtherResults(setup, curves, at);
  return results.length > 0
    ? appendIfShort(first, results, MAX_HEADLINE_LENGTH)
    : appendIfShort(first, [wordNearestResult(setup, here, at)]);
}

/** The percentage of a team's tasks that no cause has made fail. It is NaN for what is no team. */
function findSolved({ variant, samples }: SimulatedCurve, at: number): number {
  const causes = variant.plan.breakdowns.find(({ id }) => id === 'failures')?.parts;
  if (!causes) return NaN;
  const means = samples.find((sample) => sample.at === at)?.means;
  return Math.max(0, Number((100 - sum(causes, ({ metric }) => means?.[metric])).toFixed(1)));
}

/** Gives the success of one or two teams at the size `at`, if their time or cost would mislead without it. */
export function wordFailedTasks(curves: readonly SimulatedCurve[], at: number): Wording | undefined {
  if (curves[0].variant.measure.unit === '%') return undefined;
  const solved = curves.map((curve) => findSolved(curve, at));
  const [least, most] = [Math.min(...solved), Math.max(...solved)];
  if (!(least < FEW_SOLVED || most - least > UNEQUAL_SUCCESS)) return undefined;
  if (most === 0) return say`But no task is solved.`;
  const [first, second] = curves.map((curve, i) => named(runOf(curve), formatReading(solved[i], '%')));
  return curves.length > 1
    ? say`They solve ${first} and ${second} of tasks.`
    : say`But only ${first} of tasks are solved.`;
}

/** "But 89% of operations time out", if much of the work behind one or two curves is lost at the size `at`. */
export function wordSetback(curves: readonly SimulatedCurve[], at: number): Wording | undefined {
  const { setback } = curves[0].variant.measure;
  if (!setback) return undefined;
  const shares = curves.map(({ samples }) => {
    const sample = samples.find((one) => one.at === at);
    return sample ? meanOfQuantity(setback, sample) : NaN;
  });
  if (!shares.some((share) => share >= HIGH_SETBACK)) return undefined;
  const figures = curves.flatMap((curve, i) =>
    Number.isNaN(shares[i]) ? [] : [named(runOf(curve), formatReading(shares[i], '%'))],
  );
  return say`But ${figures[0]}${figures.length > 1 && say` and ${figures[1]}`} ${setback.label}.`;
}
