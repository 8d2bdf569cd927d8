/** Checks what a Scaling tab has decided against its runs, by rules of its own. Each check returns its objections. */
import { difference, estimate, meanOf } from '../../../src/analysis/statistics/interval.ts';
import { fitIfPossible, type LawFit } from '../../../src/analysis/statistics/scaling/fit.ts';
import type { LawId } from '../../../src/analysis/statistics/scaling/laws.ts';
import type { CurvePoint } from '../../../src/analysis/studies/scaling/curve.ts';
import { findFittedLimit, findGrowthLaw } from '../../../src/analysis/studies/scaling/lawEvidence.ts';
import { findingOf } from '../../../src/findings/general/readFacts.ts';
import { fitOptionsOf } from '../../../src/findings/curves/fits.ts';
import { describeMissing, explainCurve, type SimulatedCurve } from '../../../src/findings/curves/reading.ts';
import { FAILED_RUNS, readSentences, type ScalingTab, simulateFresh } from './scalingTab.ts';

const RIVALS: readonly LawId[] = ['log', 'linear', 'nlogn', 'quadratic', 'cubic', 'power'];
/** A law is beaten if it misses by this fraction and beyond the noise, and a rival by less than half as much. */
const MIN_MISS = 0.15;
/** A miss that the noise might explain is measured again with this many times the seeds. */
const MORE_SEEDS = 6;
const BAD_WORDING = /NaN|undefined|Infinity|∞|\de-\d|\.\d{7}|(?<![\d.,])1 (?:agents|copies|seeds)/;

const valuesAt = ({ measurements }: SimulatedCurve, at: number): number[] =>
  measurements.filter(([n]) => n === at).map(([, value]) => value);

/** Whether two sets of runs differ by the more sensitive of a paired and an unpaired test. */
function isBeyondNoise(a: readonly number[], b: readonly number[]): boolean {
  const { mean, half } = difference(a, b);
  return Math.abs(mean) > Math.min(half, Math.hypot(estimate(a).half, estimate(b).half));
}

export function checkFailedRuns({ setup }: ScalingTab, curve: SimulatedCurve): string[] {
  const fewest = Math.min(...curve.samples.flatMap(({ means }) => means[FAILED_RUNS] ?? []));
  const unsound = curve.samples.filter(
    ({ outcomes, means }) =>
      outcomes.includes(null) || (setup.measure.metric !== FAILED_RUNS && means[FAILED_RUNS] > fewest + 10),
  );
  const used = unsound.filter(({ at }) => curve.points.some(({ n }) => n === at));
  const isUnsaid = unsound.length > 0 && describeMissing(setup, curve, false) === '';
  return [
    ...used.map(({ at }) => `it concludes from failed runs at ${at}`),
    ...(isUnsaid ? ['it does not say that runs failed'] : []),
  ];
}

/** The mean of fresh seeds at four times the largest size, or at twice that size if those runs have no result. */
async function measureBeyond(
  tab: ScalingTab,
  curve: SimulatedCurve,
  seeds: number,
): Promise<CurvePoint | undefined> {
  const largest = curve.points[curve.points.length - 1].n;
  const far = await simulateFresh(tab, curve, 4 * largest, seeds);
  return far.points.at(0) ?? (await simulateFresh(tab, curve, 2 * largest, seeds)).points.at(0);
}

/** A law needs five sizes, must be possible in theory, and must not be beaten by a rival beyond the curve. */
export async function checkLaw(tab: ScalingTab, curve: SimulatedCurve, law: LawId): Promise<string[]> {
  const { points, measurements, variant } = curve;
  const { axis } = tab.setup;
  const { seeds } = tab.setup.sampling;
  if (points.length < 5) return [`it names the law ${law} from ${points.length} sizes`];
  if (fitOptionsOf(variant.measure, axis.path).laws?.includes(law) === false)
    return [`theory excludes the law ${law}`];
  const fits = fitIfPossible(measurements, { kind: 'cost', laws: [...RIVALS, law] })?.fits ?? [];
  const own = fits.find((fit) => fit.law === law);
  if (!own) return [`the law ${law} cannot be fitted`];
  const missOf = ({ predict }: LawFit, { n, mean }: CurvePoint): number =>
    Math.abs(Math.log(predict(n) / mean));
  const isInside = ({ n, low, high }: CurvePoint): boolean => low <= own.predict(n) && own.predict(n) <= high;
  const findBetter = (point?: CurvePoint): LawFit[] =>
    point && missOf(own, point) > MIN_MISS
      ? fits.filter((fit) => missOf(fit, point) < missOf(own, point) / 2)
      : [];

  const first = await measureBeyond(tab, curve, seeds);
  const isUnsure = first && findBetter(first).length > 0 && isInside(first);
  const fresh = isUnsure ? await measureBeyond(tab, curve, MORE_SEEDS * seeds) : first;
  if (!fresh || isInside(fresh)) return [];
  const show = (value: number): string => value.toPrecision(3);
  return findBetter(fresh).map(
    (rival) =>
      `${rival.law} beats the law ${law} at ${fresh.n}: they predict ${show(rival.predict(fresh.n))} and ${show(own.predict(fresh.n))}, and the runs give ${show(fresh.mean)}`,
  );
}

/** Fresh seeds beyond the curve must not pass a stated limit. */
async function checkLimit(tab: ScalingTab, curve: SimulatedCurve, limit: number): Promise<string[]> {
  const fresh = await measureBeyond(tab, curve, tab.setup.sampling.seeds);
  if (!fresh) return [];
  const change = limit - curve.points[0].mean;
  const excess = Math.sign(change) * (fresh.mean - limit);
  return excess > Math.max(MIN_MISS * Math.abs(change), fresh.high - fresh.mean)
    ? [`the runs give ${fresh.mean} at ${fresh.n}, beyond the limit ${limit}`]
    : [];
}

/** A clear trend must be described, and a curve that is called level must not move in its last steps. */
export function checkTrend(curve: SimulatedCurve): string[] {
  const { points, shape } = curve;
  const last = points[points.length - 1];
  const lastValues = valuesAt(curve, last.n);
  const isLevel = shape.levelFrom !== undefined && shape.levelFrom < points[points.length - 2].n;
  const [before] = points.slice(-2);
  const step = Math.abs(last.mean - before.mean);
  if (isLevel && step > 0.02 * Math.abs(last.mean) && isBeyondNoise(valuesAt(curve, before.n), lastValues))
    return [`it levels off, but its last step goes from ${before.mean} to ${last.mean}`];
  const [first] = points;
  const areEndsApart = first.high < last.low || last.high < first.low;
  const isLarge = Math.abs(last.mean - first.mean) > 0.2 * Math.abs(meanOf([first.mean, last.mean]));
  return (shape.trend === 'flat' || shape.trend === 'unclear') && areEndsApart && isLarge
    ? [`it describes no trend from ${first.mean} to ${last.mean}`]
    : [];
}

/** A mechanism is no cause if a design that does not declare it has the very same results. */
export function checkCause({ setup, curves }: ScalingTab, curve: SimulatedCurve): string[] {
  const { found } = explainCurve(setup, curve, curves);
  if (found?.kind !== 'mechanism') return [];
  const { text } = found.mechanism;
  return curves
    .filter(({ variant }) => !variant.measure.mechanisms?.some((other) => other.text === text))
    .filter(({ measurements }) => String(measurements) === String(curve.measurements))
    .map(({ label }) => `“${label}” does as well without the cause “${text}”`);
}

export function checkWinner({ setup, curves }: ScalingTab): string[] {
  const drawn = curves.filter(({ points }) => points.length > 0);
  const { designs, standings } = findingOf(setup, drawn);
  return standings.flatMap(({ at, winner }) => {
    if (!winner) return [];
    const own = drawn[designs.indexOf(winner)];
    const isClear = (other: SimulatedCurve): boolean => {
      const pair = [own, other].map((curve) => valuesAt(curve, at));
      const [first, second] = pair.map((values) => values.map(Math.log));
      return isBeyondNoise(pair[0], pair[1]) || isBeyondNoise(first, second);
    };
    return drawn.every((other) => other === own || isClear(other))
      ? []
      : [`“${winner.label}” wins at ${at} within the noise`];
  });
}

async function checkCurve(tab: ScalingTab, curve: SimulatedCurve): Promise<string[]> {
  const isAgainstSize = tab.setup.axis.path === 'agents';
  const law = findGrowthLaw(curve, isAgainstSize);
  const limit = isAgainstSize ? findFittedLimit(curve) : undefined;
  const [wording] = BAD_WORDING.exec(readSentences(tab, curve)) ?? [];
  return [
    ...checkFailedRuns(tab, curve),
    ...(curve.points.length > 1 ? checkTrend(curve) : []),
    ...(law ? await checkLaw(tab, curve, law.law) : []),
    ...(limit === undefined ? [] : await checkLimit(tab, curve, limit)),
    ...checkCause(tab, curve),
    ...(wording ? [`it says “${wording}”`] : []),
  ].map((objection) => `${curve.label}: ${objection}`);
}

export async function findObjections(tab: ScalingTab): Promise<string[]> {
  const objections = checkWinner(tab);
  for (const curve of tab.curves) objections.push(...(await checkCurve(tab, curve)));
  return objections;
}
