import type { Learner } from '../../engine/contract/learner.ts';
import type { Value } from '../../engine/contract/params.ts';
import { PROGRAM_ID, type ProgramModule } from '../../engine/contract/program.ts';
import type { Breakdown, Scaling, ScalingMeasure } from '../../engine/contract/scaling.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { countsByOutcome, countsByType, type MessageCount, modulesOf } from './messageCounts.ts';
import { metricsOf, studyMetricsOf } from './metrics.ts';
import { patched } from './patched.ts';
import { MESSAGES_BY_OUTCOME, MESSAGES_BY_TYPE } from './scaling/causes.ts';
import { type AxisPlan, measureOfMetric, type ScalingPlan } from './scaling/experiment.ts';
import type { FormulaLine } from './scaling/curve.ts';
import type { ByPath } from './study.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';

/** Where modules disagree, the earlier family wins. The families that are not listed come last. */
const PRECEDENCE = ['protocol', 'environment', 'architecture', 'learner'];
const DEFAULT_SIZES = [2, 64] as const;

function declarationsOf(scenario: Scenario): Scaling[] {
  const rank = ({ path }: { path: string }): number =>
    PRECEDENCE.includes(path) ? PRECEDENCE.indexOf(path) : PRECEDENCE.length;
  const modules = modulesOf(scenario);
  const environment = modules.find(({ path }) => path === 'environment')?.module;
  // A protocol's measures may set up a workload that is absent, as when it only carries a learner's models.
  const fitsEnvironment = ({ set = {} }: ScalingMeasure): boolean =>
    Object.keys(set)
      .map((path) => path.split('.'))
      .every(([family, key]) => family !== 'environment' || !key || environment?.params[key] !== undefined);
  return modules
    .sort((a, b) => rank(a) - rank(b))
    .flatMap(
      ({ module, values, path }) =>
        (module as Learner).scaling?.(
          values as Record<string, Value>,
          scenario,
          path,
          environment?.profile,
        ) ?? [],
    )
    .filter(({ measures = [] }) => measures.length === 0 || measures.some(fitsEnvironment));
}

/** Merges the refinements of each id. The mechanisms of all modules are kept, in their order. */
function mergeRefinements(declared: readonly Scaling[]): ScalingPlan['refinements'] {
  const merged: Record<string, Partial<ScalingMeasure>> = {};
  for (const [id, fields] of declared.flatMap(({ refine = {} }) => Object.entries(refine))) {
    const mechanisms = [...(merged[id]?.mechanisms ?? []), ...(fields.mechanisms ?? [])];
    merged[id] = { ...fields, ...merged[id], mechanisms };
  }
  return merged;
}

function describeWork(scenario: Scenario, work: Scaling['work']): ScalingPlan['work'] {
  const [family, key] = work?.path.split('.') ?? [];
  const owner = modulesOf(scenario).find(({ path }) => path === family);
  const param = owner?.module.params[key];
  if (!work || param?.kind !== 'number') return undefined;
  const { label, min, max, integer } = param;
  return { ...work, label, min, max, integer, value: Number(owner?.values[key]) };
}

const messageBreakdown = (id: string, label: string, counts: readonly MessageCount[]): Breakdown => ({
  id,
  label,
  total: 'messages',
  parts: counts.map(({ metric, label }) => ({ metric, label })),
});

/** A program's own messages can be told apart as useful or redundant only by its calls of `me.deliver`. */
const hasUnknownOutcomes = ({ path, module }: ReturnType<typeof modulesOf>[number]): boolean =>
  module.id === PROGRAM_ID &&
  path !== 'architecture' &&
  Boolean(module.messages?.length) &&
  !(module as ProgramModule).goals.includes('broadcast');

/** Combines what the modules of a validated scenario declare about scaling. */
export function planScaling(scenario: Scenario): ScalingPlan {
  const modules = modulesOf(scenario);
  const declared = declarationsOf(scenario);
  const available = metricsOf(scenario) as Map<string, MetricInfo>;
  const metrics = [...available].map(([id, { label, unit, better = 'more' }]) => ({
    id,
    label,
    unit,
    better,
  }));
  const readable = studyMetricsOf(scenario);
  const merged = mergeRefinements(declared);
  const mechanismsOf = (id: string, own: ScalingMeasure['mechanisms'] = []): ScalingMeasure['mechanisms'] =>
    [...(merged[id]?.mechanisms ?? []), ...own].filter(
      ({ metric, per = metric }) => readable.has(metric) && readable.has(per),
    );
  const refined = (measure: ScalingMeasure): ScalingMeasure => ({
    ...measure,
    ...merged[measure.id],
    mechanisms: mechanismsOf(measure.id, measure.mechanisms),
  });
  const exclusive = declared.find((one) => one.isExclusive);
  const measures = (exclusive ? [exclusive] : declared)
    .flatMap((one) => one.measures ?? [])
    .filter(({ id }, i, all) => all.findIndex((other) => other.id === id) === i)
    .map(refined)
    .filter(
      ({ metric, until }) =>
        readable.has(metric) && (typeof until !== 'object' || available.has(until.metric)),
    );
  const fallback = metrics.filter(({ id }) => id.startsWith('environment.') && available.get(id)?.primary);
  const first = <Key extends keyof Scaling>(key: Key): Scaling[Key] =>
    declared.find((one) => one[key])?.[key];
  return {
    measures:
      measures.length > 0
        ? measures
        : (fallback.length > 0 ? fallback : metrics).slice(0, 3).map(measureOfMetric).map(refined),
    refinements: Object.fromEntries(
      Object.entries(merged).map(([id, fields]) => [id, { ...fields, mechanisms: mechanismsOf(id) }]),
    ),
    breakdowns: [
      ...declared.flatMap((one) => one.breakdowns ?? []),
      messageBreakdown(MESSAGES_BY_TYPE, 'By type', countsByType(scenario)),
      ...(modules.some(hasUnknownOutcomes)
        ? []
        : [messageBreakdown(MESSAGES_BY_OUTCOME, 'By outcome', countsByOutcome)]),
    ],
    metrics,
    sizes: first('sizes') ?? DEFAULT_SIZES,
    sizeForm: first('sizeForm'),
    sizeless: first('sizeless'),
    work: describeWork(scenario, first('work')),
    thresholds: Object.fromEntries(
      declared.toReversed().flatMap(({ thresholds = {} }) => Object.entries(thresholds)),
    ),
  };
}

/** The axis values that are simulated, and those at which closed forms are drawn, which include them. */
export interface AxisRequest {
  /** Null if the scenario does not have the swept parameter. */
  path: string | null;
  values: readonly number[];
  grid: readonly number[];
}

/** Evaluates the declarations of a validated scenario for one measure along an axis. */
export function planAxis(
  scenario: Scenario,
  { id, set, search }: ScalingMeasure,
  { path, values, grid }: AxisRequest,
): AxisPlan {
  const fixed = declarationsOf(scenario)
    .flatMap((one) => one.fixed ?? [])
    .filter(({ measures }) => path === 'agents' && (measures?.includes(id) ?? true));
  const fixedAt = (n: number): ByPath =>
    Object.fromEntries(fixed.flatMap((one) => Object.entries(one.at(n))));
  const scenarioAt = (at: number): Scenario =>
    patched(scenario, {
      ...set,
      ...(search && { [search.path]: search.from }),
      ...fixedAt(at),
      ...(path !== null && { [path]: at }),
    }) as unknown as Scenario;
  const along = grid.map(scenarioAt).map((one) => ({ agents: one.agents, declared: declarationsOf(one) }));
  function lineOf(key: 'formulas' | 'textbook' | 'recorded'): FormulaLine | undefined {
    const formulas = along.map(({ declared }) => declared.find((one) => one[key]?.[id])?.[key]?.[id]);
    const y = formulas.map((formula, i) => formula?.at(along[i].agents) ?? Number.NaN);
    const label = formulas[y.findLastIndex(Number.isFinite)]?.label;
    return label === undefined ? undefined : { label, x: [...grid], y };
  }
  return {
    scenario: { ...scenarioAt(values[0]), title: undefined },
    ...(fixed.length > 0 && {
      fixed: {
        label: [...new Set(fixed.map(({ label }) => label))].join(' and '),
        bySize: Object.fromEntries(values.map((n) => [n, fixedAt(n)])),
      },
    }),
    formula: lineOf('formulas'),
    plateau:
      path === 'agents'
        ? along
            .at(-1)
            ?.declared.find((one) => one.formulas?.[id])
            ?.formulas?.[id].plateau?.()
        : undefined,
    textbook: lineOf('textbook'),
    // Against another parameter, a measurement would be repeated at values that were never recorded.
    recorded: path === 'agents' ? lineOf('recorded') : undefined,
  };
}
