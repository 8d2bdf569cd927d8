/** The studies behind the Scaling view of a document. */
import type { PlaygroundDocument, ScalingSettings } from '../../../../content/documents/document.ts';
import { cacheKey } from '../../../../content/documents/longTexts.ts';
import type { NumberParam } from '../../../../engine/contract/params.ts';
import type { ScalingMeasure } from '../../../../engine/contract/scaling.ts';
import { causeMetrics } from '../../../../analysis/studies/scaling/causes.ts';
import {
  type AxisPlan,
  findMeasure,
  type ScalingPlan,
  scaleWork,
  scalingStudy,
} from '../../../../analysis/studies/scaling/experiment.ts';
import type { ByPath, Study } from '../../../../analysis/studies/study.ts';
import type { SweepMetric } from '../../../../analysis/studies/sweep/sweep.ts';
import type { ScenarioService } from '../../../../worker/studies/scenarioService.ts';
import { runLabels } from '../../store/differences.ts';
import { hasSettledMeans } from '../../store/frame.ts';
import { chartsOf, exampleOf, hasStage } from '../../store/presentation.ts';
import type { Catalog } from '../../store/parameters.ts';
import type { ScenarioParameter } from '../../../views/sweep/store/parameters.ts';
import { furtherValues, type SweptAxis, sweptAxis } from './axis.ts';
import { applicableValues, finalValues, sweepableParameters, type Variant } from './variants.ts';

/** Comparing designs on a Map sets a third of the seeds aside, so it needs more. */
const SEEDS = { agents: 6, other: 12 };

/** The operations that need the engine, in this thread or in a worker. */
export type ScalingService = {
  [Name in 'scalingPlan' | 'axisPlan' | 'findTarget']: (
    ...args: Parameters<ScenarioService[Name]>
  ) => ReturnType<ScenarioService[Name]> | Promise<ReturnType<ScenarioService[Name]>>;
};

/** A run of the document, with what its modules declare about scaling. */
export interface PlannedVariant extends Variant {
  /** 0 for the current run, then the pinned runs in order. */
  index: number;
  plan: ScalingPlan;
  /** The chosen measure as this run's modules declare it. */
  measure: ScalingMeasure;
  /** What its modules declare along the swept axis, such as a formula and what stays fixed. */
  along: AxisPlan;
  /** False if the run does not have the swept parameter. */
  isSwept: boolean;
}

/** Everything that determines the studies. */
export interface ScalingSetup extends SweptAxis {
  catalog: Catalog;
  parameters: readonly ScenarioParameter<NumberParam>[];
  variants: readonly PlannedVariant[];
  measure: ScalingMeasure;
  settings: ScalingSettings;
  seeds: number;
  seconds: number;
  target?: number;
  /** Why nothing can be measured with these settings. */
  problem?: string;
  /** The number of pinned runs that do not have the measure. */
  omitted: number;
  /** Why the number of agents means nothing here, if that is so. */
  sizeless?: string;
  /** Axis values that only the Run tab's curves have, so that they reach as far as the slider. */
  further: readonly number[];
  /** What the Run tab plots in a second curve, where a live chart would be flat. */
  plottedCost?: SweepMetric;
}

/** False where the Scaling tab only says why it has no curve. */
export const hasCurve = ({ problem, sizeless, axis, settings }: ScalingSetup): boolean =>
  !problem && !(sizeless && axis.path === 'agents' && settings.against === undefined);

/** The chart whose metric is a candidate for `plottedCost`. */
export const costChartOf = (catalog: Catalog, document: PlaygroundDocument): string | undefined =>
  hasStage(catalog, document.scenario) || hasSettledMeans(document)
    ? chartsOf(catalog, document).at(1)
    : undefined;

/** Runs that differ only in what the experiment sets would give the same curve. */
function distinct(variants: readonly PlannedVariant[]): PlannedVariant[] {
  const keys = variants.map(({ along }) => cacheKey([{ ...along.scenario, seed: 0 }, along.fixed]));
  const kept = variants.filter((_, i) => keys.indexOf(keys[i]) === i);
  return kept.length === 1 ? [{ ...kept[0], label: 'Simulated' }] : kept;
}

/** The level at which a run is done, if the measure has one: chosen, declared, or found by a trial run. */
async function targetOf(
  service: ScalingService,
  run: Variant & { plan: ScalingPlan },
  { until }: ScalingMeasure,
  settings: ScalingSettings,
  seconds: number,
): Promise<Pick<ScalingSetup, 'target' | 'problem'>> {
  if (typeof until !== 'object') return {};
  const smallest = { ...run.scenario, agents: run.plan.sizes[0] };
  const target =
    settings.target ?? until.value ?? (await service.findTarget(smallest, finalValues(run), until, seconds));
  return target === null
    ? {
        problem: `${until.label} did not improve in a trial run of ${seconds} s, so there is no target to reach. Choose another measure, or set a target under View.`,
      }
    : { target };
}

/** Works out what to measure for a document whose runs last `duration` seconds unless it says otherwise. */
export async function setUpScaling(
  service: ScalingService,
  catalog: Catalog,
  document: PlaygroundDocument,
  duration: number,
): Promise<ScalingSetup> {
  const { scaling: settings = {} } = document.view;
  const labels = runLabels(catalog, document);
  const runs = await Promise.all(
    [document, ...document.pinned]
      .map(({ scenario, commands }, index) => ({ label: labels[index], scenario, commands, index }))
      .filter(({ scenario }) => scenario.environment.id === document.scenario.environment.id)
      .map(async (run) => ({ ...run, plan: await service.scalingPlan(run.scenario, finalValues(run)) })),
  );
  const [current] = runs;
  const measure = findMeasure(current.plan, settings.measure ?? '') ?? current.plan.measures[0];
  const parameters = sweepableParameters(catalog, document);
  const swept = sweptAxis(settings, current.plan, measure, parameters);
  const { path, values } = swept.axis;
  const further = furtherValues(swept, current.plan, exampleOf(document)?.sliderRanges?.[path]);
  const planned = await Promise.all(
    runs.map(async (run) => {
      const own = findMeasure(run.plan, measure.id);
      if (!own) return [];
      const isSwept = path in applicableValues(catalog, run, { [path]: 0 });
      const request = {
        path: isSwept ? path : null,
        values: values.concat(swept.beyond ?? [], further),
        grid: swept.grid,
      };
      const along = await service.axisPlan(run.scenario, finalValues(run), own, request);
      return [{ ...run, measure: own, along, isSwept }];
    }),
  );
  const seconds = settings.seconds ?? document.view.duration ?? duration;
  // A measure with a price has it beside each row of the stage, and its one curve gets the full width.
  const costChart = measure.cost ? undefined : costChartOf(catalog, document);
  return {
    ...swept,
    further,
    plottedCost: current.plan.metrics.find(({ id }) => id === costChart && id !== measure.metric),
    catalog,
    parameters,
    variants: distinct(planned.flat()),
    measure,
    settings,
    seeds:
      settings.seeds ?? measure.seeds ?? (path === 'agents' && !settings.mapBy ? SEEDS.agents : SEEDS.other),
    seconds,
    ...(await targetOf(service, current, measure, settings, seconds)),
    omitted: runs.length - planned.flat().length,
    sizeless: settings.sizeless ?? current.plan.sizeless,
  };
}

/** The metric that is plotted beside the curve, if the scenario has it. */
export const findCost = ({ metrics }: ScalingPlan, { cost }: ScalingSettings): SweepMetric | undefined =>
  metrics.find(({ id }) => id === cost);

/** The cost that the measure can be plotted against, if it declares one. */
export const costAxisOf = ({ plan, measure }: PlannedVariant): SweepMetric | undefined =>
  plan.metrics.find(({ id }) => id === measure.cost);

/** One study per variant, all on the same seeds. `row` holds the value of a Map row. */
export function scalingStudies(
  setup: ScalingSetup,
  values: readonly number[] = setup.axis.values,
  row: ByPath = {},
): Study[] {
  const { catalog, variants, settings, seeds, seconds, target, axis, plottedCost } = setup;
  const [{ scenario: current }] = variants;
  const isPerAgent =
    settings.work === undefined || axis.path !== 'agents' ? undefined : settings.work === 'per-agent';
  return variants.map((variant) => {
    const { plan, measure, along, isSwept, index } = variant;
    const { scenario, fixed } = along;
    return scalingStudy(String(index), {
      scenario: { ...scenario, seed: current.seed },
      values: applicableValues(catalog, variant, row),
      vary: isSwept ? { [axis.path]: values } : {},
      measure,
      details: causeMetrics(plan.breakdowns, measure).concat(
        findCost(plan, settings)?.id ?? [],
        measure.cost ?? [],
        findCost(plan, { cost: plottedCost?.id })?.id ?? [],
      ),
      scaled: scaleWork(plan, current.agents, isPerAgent),
      bySize: fixed && Object.fromEntries(values.map((n) => [n, fixed.bySize[n]])),
      // A run that waits in vain for its end takes long. A Map counts such runs, but a curve leaves their point out.
      skipsUnfinished: !settings.mapBy && !['undefined', 'number'].includes(typeof measure.until),
      seeds,
      seconds,
      target,
    });
  });
}

/** One study for each further value and swept variant, so that moving the slider reuses the others. */
export const furtherStudies = (setup: ScalingSetup): Study[] =>
  setup.further.flatMap((at) => scalingStudies(setup, [at]).filter((_, i) => setup.variants[i].isSwept));
