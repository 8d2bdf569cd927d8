/**
 * The library's `compare`. It runs two designs with each combination of the mechanisms that could explain their
 * difference turned off, and optionally repeats the comparison over ranges of parameters.
 */
import type { catalog } from '../../engine/catalog.ts';
import { Chance } from '../../engine/math/chance.ts';
import { completeScenario } from '../../engine/scenario/parse.ts';
import { normalizeScenario } from '../../input/scenario.ts';
import { difference, type Estimate, estimate, meanOf } from '../../analysis/statistics/interval.ts';
import { type Holds, holds } from '../../analysis/studies/findings/holds.ts';
import { type Effect, effectsOf, walksWithin } from '../../analysis/studies/findings/morris.ts';
import { type Part, partsOf, partsStudy } from '../../analysis/studies/findings/parts.ts';
import { type Ranges, rowsAt, settingsWithin } from '../../analysis/studies/findings/settings.ts';
import { declaredDirection } from '../../analysis/studies/metrics.ts';
import { patched, valueAt } from '../../analysis/studies/patched.ts';
import type { ByPath, Row } from '../../analysis/studies/study.ts';
import { rejectUnknownOptions } from './knownOptions.ts';
import { findShareOfTraffic } from './leftOut.ts';
import { loadSource } from './source.ts';
import { rejectMixedShares, typedValues } from './typedValues.ts';
import { type StudyOptions, studyWithLabels } from './study.ts';
import { Warnings } from './warnings.ts';
import { resolveModule } from '../../engine/programs.ts';
import {
  describeLeftOut,
  isBound,
  type Served,
  type Unserved,
  wordBound,
} from '../../analysis/statistics/leftOut.ts';
import { mayLead } from '../../analysis/statistics/outcomes.ts';
import { leftOutOfRows } from '../../analysis/studies/leftOut.ts';

export interface CompareOptions
  extends Pick<
    StudyOptions,
    'scenario' | 'seconds' | 'threads' | 'signal' | 'onProgress' | 'onWarning' | 'set' | 'maxEvents'
  > {
  /** Exactly two designs by name, each with values by parameter path. */
  designs: Readonly<Record<string, ByPath>>;
  /** The metric to compare, such as "world.sent". */
  measure: string;
  /** Runs per design and ablation. Default: 20. */
  seeds?: number;
  /** Which values of the metric are better. Default: those that the metric declares, if it does. */
  better?: 'more' | 'less';
  /** Parameter ranges for the sensitivity analysis, by path. */
  within?: Readonly<Record<string, readonly [from: number, to: number]>>;
  /** The number of settings sampled from those ranges. Default: 100. */
  settings?: number;
}

export interface Comparison {
  /** The mean of each design, with its 95% confidence interval. */
  means: Readonly<Record<string, Estimate>>;
  /** By design, the percentage of the work that its mean leaves out, and what befell it. It has `lowerBound` or `upperBound` if the mean is only one. */
  leftOut?: Readonly<Partial<Record<string, Unserved>>>;
  /** Second design minus first, paired by seed. */
  difference: Estimate;
  /** Each mechanism's contribution, largest first. The contributions sum to the difference. */
  parts: Part[];
  /** Which values of the metric are better. Absent if neither the metric nor the options say. */
  better?: 'more' | 'less';
  /**
   * With `within`: the share of sampled settings in which the second design is better, or without `better`, higher.
   * A setting does not count if the design that is ahead there serves clearly less, or has only a bound. Absent, as `effects` is, if none
   * counts or some of their runs have no value.
   */
  holds?: Holds;
  effects?: Effect[];
  /** Input that was ignored, and runs that broke or were cut short. Absent if there is nothing to report. */
  warnings?: string[];
}

/** One design's mean at one setting. */
interface Mean extends Served {
  mean: number;
}

/** The means of the first and the second design at each setting. */
type MeasureAt = (points: ByPath[]) => Promise<[first: Mean, second: Mean][]>;

const SEEDS_PER_SETTING = 6;
const MIN_WALKS = 4;

/** Compares two designs, attributes the difference to mechanisms by ablation, and optionally tests its sensitivity. */
export async function compare(options: CompareOptions): Promise<Comparison> {
  rejectUnknownOptions(options, {
    scenario: true,
    set: true,
    designs: true,
    measure: true,
    better: true,
    seeds: true,
    within: true,
    settings: true,
    seconds: true,
    maxEvents: true,
    threads: true,
    signal: true,
    onProgress: true,
    onWarning: true,
  });
  const {
    scenario: source,
    designs,
    measure,
    seeds = 20,
    within,
    better: givenDirection,
    settings = 100,
    ...rest
  } = options;
  const names = Object.keys(designs);
  if (names.length !== 2) throw new RangeError(`designs: ${names.length}; expected exactly 2`);
  const written = loadSource(source).document.scenario;
  const { scenario } = normalizeScenario(patched(written, typedValues(written, options.set ?? {})));
  const warnings = new Warnings(options.onWarning);
  const withWarnings = (result: Comparison): Comparison =>
    warnings.list.length > 0 ? { ...result, warnings: warnings.list } : result;
  const pair = [
    normalizeDesign(scenario, designs[names[0]], warnings),
    normalizeDesign(scenario, designs[names[1]], warnings),
  ] as const;
  const scenarios = pair.map((design) => completeScenario(patched(scenario, design)));
  // A range that starts at 0 has shares too, such as the value halfway to 1.
  for (const [path, [from, to]] of Object.entries(within ?? {}))
    rejectMixedShares(scenarios, path, [(from + Math.min(to, 1)) / 2, to]);

  const shares = scenarios.flatMap((one) => findShareOfTraffic(measure, one)?.metric ?? []);
  const recorded = [...new Set([measure, ...shares])];
  const runStudy = async (more: Partial<StudyOptions>, nameOf?: (design: string) => string) =>
    (
      await studyWithLabels(
        { ...rest, scenario: source, measure: recorded, onWarning: warnings.add, ...more },
        nameOf,
      )
    ).table;

  const ablations = partsStudy(scenario, pair);
  const { header, rows } = await runStudy(
    { designs: ablations.designs, vary: {}, seeds },
    (design) => names[ablations.origins[design]],
  );
  const unablated = selectUnablated(rows, ablations.mechanisms.length);
  const [first, second] = unablated.map((own) => own.map(({ measures }) => measures[measure]));
  const served = unablated.map((own, i) => ({
    name: names[i],
    leftOut: leftOutOfRows(header.study, measure, own),
  }));
  const leftOut = served.flatMap(({ name, leftOut: own }) => (own ? [[name, own] as const] : []));
  const better = givenDirection ?? declaredDirection(measure, scenarios);
  const comparison = {
    means: { [names[0]]: estimate(first), [names[1]]: estimate(second) },
    ...(leftOut.length > 0 && { leftOut: Object.fromEntries(leftOut) }),
    difference: difference(second, first),
    parts: partsOf(ablations, rows, measure),
    ...(better && { better }),
  };
  const failures = describeFailures(comparison, measure);
  if (failures) warnings.add(failures);
  if (Number.isNaN(comparison.difference.mean))
    warnings.add(`Some runs have no value for ${measure}, so neither design is ahead.`);
  if (!within) return withWarnings(comparison);

  const measureAt: MeasureAt = async (points) => {
    const table = await runStudy({ designs, points, seeds: SEEDS_PER_SETTING });
    const { study } = table.header;
    const [firsts, seconds] = names.map((name) =>
      rowsAt(study, table.rows, name).map((own) => ({
        mean: meanOf(own.map(({ measures }) => measures[measure])),
        leftOut: leftOutOfRows(study, measure, own),
      })),
    );
    return firsts.map((one, i) => [one, seconds[i]]);
  };
  const ranges = toRanges(scenario, within);
  const sensitivity = await testSensitivity(ranges, settings, better ?? 'more', measureAt);
  const unfair = settings - (sensitivity?.holds?.settings ?? 0);
  if (!sensitivity)
    warnings.add(`Some runs within the ranges have no value for ${measure}, so the ranges were not judged.`);
  else if (unfair > 0)
    warnings.add(
      `In ${unfair} of ${settings} sampled settings, the design that is ahead serves clearly less of the work${served.some(isBound) ? ' or has only a bound' : ''}, so they have no winner.`,
    );
  return withWarnings({ ...comparison, ...sensitivity });
}

/** The work that the two means leave out, and whether that decides the comparison. Undefined if it is little. */
export function describeFailures(
  { means, leftOut = {}, better }: Comparison,
  measure: string,
): string | undefined {
  const [first, second] = Object.entries(means).map(([name, { mean }]) => ({
    name: `"${name}"`,
    mean,
    leftOut: leftOut[name],
  }));
  const failures = describeLeftOut([first, second]);
  const verdict = leadsByFailing([first, second], better ?? 'more') ? ', so neither design wins' : '';
  const bounded = [first, second].filter(isBound).map(({ name }) => name);
  const bound = wordBound(first, second);
  const sentences = [
    failures && `${failures}. Only the rest counts in ${measure}`,
    bound && `For ${bounded.join(' and ')}, ${measure} is ${bound}`,
  ].filter(Boolean);
  return sentences.length > 0 ? `${sentences.join('. ')}${verdict}.` : undefined;
}

/** Whether the design with the better mean has it only because of what it leaves out. */
function leadsByFailing([first, second]: readonly Mean[], better: 'more' | 'less'): boolean {
  const isFirstAhead = better === 'more' ? first.mean > second.mean : first.mean < second.mean;
  return isFirstAhead ? !mayLead(first, second, better) : !mayLead(second, first, better);
}

/** Each design's rows with every mechanism on. `partsStudy` names them "first MASK" and "second MASK", with a bit for each. */
function selectUnablated(rows: readonly Row[], mechanismCount: number): Row[][] {
  const allOn = (1 << mechanismCount) - 1;
  return ['first', 'second'].map((side) => rows.filter(({ design }) => design === `${side} ${allOn}`));
}

function toRanges(scenario: unknown, within: NonNullable<CompareOptions['within']>): Ranges {
  return Object.fromEntries(
    Object.entries(within).map(([path, [from, to]]) => [
      path,
      { from, to, whole: isIntegerParameter(scenario, path) },
    ]),
  );
}

/**
 * Compares the designs at random settings, and screens the parameters by Morris's method of elementary effects. Null if
 * a setting has no result, because leaving it out would favour the design that did not finish.
 */
async function testSensitivity(
  ranges: Ranges,
  settingCount: number,
  better: 'more' | 'less',
  measureAt: MeasureAt,
): Promise<Pick<Comparison, 'holds' | 'effects'> | null> {
  const chance = new Chance(1, 'settings');
  const sampled = await measureAt(settingsWithin(ranges, settingCount, chance));
  // A walk has a starting point, and one more point for each parameter.
  const walkCount = Math.max(MIN_WALKS, Math.round(settingCount / (Object.keys(ranges).length + 1)));
  const walks = walksWithin(ranges, walkCount, chance);
  const walked = await measureAt(walks);
  if ([...sampled, ...walked].flat().some(({ mean }) => Number.isNaN(mean))) return null;
  const fair = sampled.filter((pair) => !leadsByFailing(pair, better));
  if (fair.length === 0) return {};
  const [firsts, seconds] = [0, 1].map((side) => fair.map((pair) => pair[side].mean));
  const differences = walked.map(([first, second]) => second.mean - first.mean);
  return {
    holds: holds(seconds, firsts, better),
    effects: effectsOf(ranges, walks, differences),
  };
}

/** Normalizes the data that a design sets, such as a graph. */
function normalizeDesign(scenario: unknown, written: ByPath, warnings: Warnings): ByPath {
  const design = typedValues(scenario, written);
  const normalized = normalizeScenario(patched(scenario, design));
  warnings.addAll(normalized.warnings);
  const paths = normalized.reports.map(({ path }) => path).filter((path) => path in design);
  return {
    ...design,
    ...Object.fromEntries(paths.map((path) => [path, String(valueAt(normalized.scenario, path))])),
  };
}

function isIntegerParameter(scenario: unknown, path: string): boolean {
  const [family, key] = path.split('.') as [keyof typeof catalog, string];
  // A top-level number, such as `agents` or `seed`, is whole.
  if (key === undefined) return true;
  const choice = completeScenario(scenario)[family];
  const param = choice && !Array.isArray(choice) ? resolveModule(family, choice)?.params[key] : undefined;
  return param?.kind === 'number' && param.integer === true;
}
