/** The failures that enter a headline: runs without a result at the visitor's size, and unsafe runs at any size. */
import { sum } from 'd3';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { named, say, type Wording } from '../../content/examples/finding.ts';
import { appendIfShort, wordMeasure, wordRun } from '../brief.ts';
import { capitalize, formatReading } from '../format.ts';
import type { ScalingSetup } from '../points/setup.ts';
import { findTwin, readFaults } from './faults.ts';
import { describeMissing, type SimulatedCurve, subjectOf } from './reading.ts';

/** A team that solves a smaller percentage of its tasks is not to be judged by its time or tokens alone. */
const FEW_SOLVED = 25;
/** Nor are two teams whose percentages differ by more points than this. */
const UNEQUAL_SUCCESS = 15;

const runOf = ({ label, variant }: SimulatedCurve) => ({ label, colourIndex: variant.colourIndex });

/** Where a model diverges or safety is violated, preferably at the size `at`. Undefined if that happens nowhere. */
export function wordViolation(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  at: number,
  faultless: readonly SimulatedCurve[] = [],
): { phrase: Wording; isHere: boolean; isUnsafe: boolean } | undefined {
  const all = curves.flatMap((curve) =>
    curve.samples.filter(({ violated }) => violated).map((sample) => ({ curve, sample })),
  );
  const here = all.filter(({ sample }) => sample.at === at);
  const found = here.at(0) ?? all.at(0);
  if (!found) return undefined;
  const { curve, sample } = found;
  const { formatSize, parameter } = subjectOf(setup);
  const isHere = here.length > 0;
  const isTotal = ({ samples }: SimulatedCurve): boolean =>
    samples.every(({ violated, outcomes }) => violated === outcomes.length);
  const faults = isHere && readFaults(setup, [curve]);
  const isUnsafe = !curve.variant.scenario.learner;
  const event = isUnsafe ? 'safety is violated' : 'learning diverges';
  const violates = ({ samples }: SimulatedCurve): boolean =>
    samples.some((one) => one.at === sample.at && one.violated);
  const isNamed = curves.length > 1 && !curves.every(isTotal);
  const run = isNamed && say` ${wordRun(runOf(curve))}`;
  // Naming one design would clear the others.
  const other = isNamed && curves.find((one) => one !== curve && violates(one));
  const also = other && say`, and also ${wordRun(runOf(other))}`;
  const everywhere = parameter ? 'throughout' : 'at every size';
  const size = formatSize(Number(sample.at));
  // A model is stopped long after it begins to diverge, so it may diverge at other sizes too.
  if (!isHere && !isUnsafe)
    return { phrase: say`At ${size}${run}, ${event} so far that runs stop.`, isHere, isUnsafe };
  const isOneOfSeveral = !isHere && all.filter((one) => one.curve === curve).length > 1;
  const runs =
    sample.outcomes.length > 1 ? `${sample.violated} of ${sample.outcomes.length} runs` : 'a trial run';
  const share = isOneOfSeveral
    ? `at several ${parameter ? 'values' : 'sizes'}, beginning at ${size}`
    : `in ${runs} at ${size}`;
  const twin = findTwin(curve, faultless);
  const condition = twin && violates(twin) ? 'With or without' : 'With';
  const opening = faults ? `${condition} ${faults.name}, ${event}` : capitalize(event);
  return { phrase: say`${opening}${run} ${isTotal(curve) ? everywhere : share}${also}.`, isHere, isUnsafe };
}

/** Why a curve has no result at the size `at`, and the result of one that has. Undefined if all have one. */
export function wordLack(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  at: number,
  faultless: readonly SimulatedCurve[] = [],
): Wording | undefined {
  const meanOf = ({ points }: SimulatedCurve): number | undefined => points.find(({ n }) => n === at)?.mean;
  const lacking = curves.find((curve) => meanOf(curve) === undefined);
  if (!lacking) return undefined;
  const samples = lacking.samples.filter((sample) => sample.at === at);
  const faults = readFaults(setup, [lacking]);
  const plain = describeMissing(setup, { ...lacking, samples }, false);
  if (!plain) return say`Too few points for a curve.`;
  const twin = findTwin(lacking, faultless);
  const lacksAnyway = twin && meanOf(twin) === undefined;
  const opening = faults && `With ${lacksAnyway ? 'or without ' : ''}${faults.name}, at`;
  const reason = plain.replace('With', (word) => opening ?? word);
  const subject = subjectOf(setup);
  const other = curves.find((curve) => meanOf(curve) !== undefined);
  if (other) {
    const value = formatReading(Number(meanOf(other)), subject.unit);
    return appendIfShort(say`${named(runOf(lacking))}: ${inSentence(reason)}`, [
      say`${capitalize(wordMeasure(subject))} ${value} ${wordRun(runOf(other))}.`,
      say`That does not happen ${wordRun(runOf(other))}.`,
    ]);
  }
  const isEmpty = curves.every(({ points }) => points.length === 0);
  return appendIfShort(say`${reason}`, [
    isEmpty ? say`No other ${subject.parameter ? 'value' : 'size'} gives a result either.` : undefined,
  ]);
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
