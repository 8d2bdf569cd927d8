/**
 * The library's `compare`. It runs two designs with each combination of the mechanisms that could explain their
 * difference turned off, and optionally repeats the comparison over ranges of parameters.
 */
import type { catalog } from '../../engine/catalog.ts';
import { Chance } from '../../engine/math/chance.ts';
import { completeScenario } from '../../engine/scenario/parse.ts';
import { normalizeScenario } from '../../input/scenario.ts';
import { difference, type Estimate, estimate } from '../../analysis/statistics/interval.ts';
import { type Holds, holds } from '../../analysis/studies/findings/holds.ts';
import { type Effect, effectsOf, walksWithin } from '../../analysis/studies/findings/morris.ts';
import { isFirstDesign, type Part, partsOf, partsStudy } from '../../analysis/studies/findings/parts.ts';
import { meansAt, type Ranges, settingsWithin } from '../../analysis/studies/findings/settings.ts';
import { declaredDirection } from '../../analysis/studies/metrics.ts';
import { patched, valueAt } from '../../analysis/studies/patched.ts';
import type { ByPath, Row } from '../../analysis/studies/study.ts';
import { rejectUnknownOptions } from './knownOptions.ts';
import { loadSource } from './source.ts';
import { rejectMixedShares, typedValues } from './typedValues.ts';
import { type StudyOptions, studyWithLabels } from './study.ts';
import { Warnings } from './warnings.ts';
import { resolveModule } from '../../engine/programs.ts';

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
  /** Second design minus first, paired by seed. */
  difference: Estimate;
  /** Each mechanism's contribution, largest first. The contributions sum to the difference. */
  parts: Part[];
  /** Which values of the metric are better. Absent if neither the metric nor the options say. */
  better?: 'more' | 'less';
  /**
   * With `within`: the share of sampled settings in which the second design is better, or without `better`, higher.
   * Absent, as `effects` is, if some of their runs have no value.
   */
  holds?: Holds;
  effects?: Effect[];
  /** Input that was ignored, and runs that broke or were cut short. Absent if there is nothing to report. */
  warnings?: string[];
}

/** The metric's values for the two designs. Equal indices have the same seed, or the same setting. */
interface PairedValues {
  first: number[];
  second: number[];
}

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
  const runStudy = async (more: Partial<StudyOptions>, nameOf?: (design: string) => string) =>
    (
      await studyWithLabels(
        { ...rest, scenario: source, measure: [measure], onWarning: warnings.add, ...more },
        nameOf,
      )
    ).table;
  const pair = [
    normalizeDesign(scenario, designs[names[0]], warnings),
    normalizeDesign(scenario, designs[names[1]], warnings),
  ] as const;
  const scenarios = pair.map((design) => completeScenario(patched(scenario, design)));
  // A range that starts at 0 has shares too, such as the value halfway to 1.
  for (const [path, [from, to]] of Object.entries(within ?? {}))
    rejectMixedShares(scenarios, path, [(from + Math.min(to, 1)) / 2, to]);

  const ablations = partsStudy(scenario, pair);
  const { rows } = await runStudy(
    { designs: ablations.designs, vary: {}, seeds },
    (design) => names[isFirstDesign(design) ? 0 : 1],
  );
  const { first, second } = selectUnablated(rows, ablations.mechanisms.length, measure);
  const better = givenDirection ?? declaredDirection(measure, scenarios);
  const comparison = {
    means: { [names[0]]: estimate(first), [names[1]]: estimate(second) },
    difference: difference(second, first),
    parts: partsOf(ablations, rows, measure),
    ...(better && { better }),
  };
  if (Number.isNaN(comparison.difference.mean))
    warnings.add(`Some runs have no value for ${measure}, so neither design is ahead.`);
  if (!within) return withWarnings(comparison);

  async function measureAt(points: ByPath[]): Promise<PairedValues> {
    const table = await runStudy({ designs, points, seeds: SEEDS_PER_SETTING });
    const means = meansAt(table.header.study, table.rows, measure);
    return { first: means[names[0]], second: means[names[1]] };
  }
  const sensitivity = await testSensitivity(
    toRanges(scenario, within),
    settings,
    better ?? 'more',
    measureAt,
  );
  if (!sensitivity)
    warnings.add(`Some runs within the ranges have no value for ${measure}, so the ranges were not judged.`);
  return withWarnings({ ...comparison, ...sensitivity });
}

/** The results with every mechanism on. `partsStudy` names its designs "first MASK" and "second MASK", with a bit for each. */
function selectUnablated(rows: readonly Row[], mechanismCount: number, metric: string): PairedValues {
  const allOn = (1 << mechanismCount) - 1;
  const valuesOf = (name: string): number[] =>
    rows.filter(({ design }) => design === name).map(({ measures }) => measures[metric]);
  return { first: valuesOf(`first ${allOn}`), second: valuesOf(`second ${allOn}`) };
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
  measureAt: (points: ByPath[]) => Promise<PairedValues>,
): Promise<Pick<Comparison, 'holds' | 'effects'> | null> {
  const chance = new Chance(1, 'settings');
  const sampled = await measureAt(settingsWithin(ranges, settingCount, chance));
  // A walk has a starting point, and one more point for each parameter.
  const walkCount = Math.max(MIN_WALKS, Math.round(settingCount / (Object.keys(ranges).length + 1)));
  const walks = walksWithin(ranges, walkCount, chance);
  const walked = await measureAt(walks);
  const differences = walked.second.map((value, i) => value - walked.first[i]);
  if ([...sampled.first, ...sampled.second, ...differences].some(Number.isNaN)) return null;
  return {
    holds: holds(sampled.second, sampled.first, better),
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
