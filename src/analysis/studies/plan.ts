/** Expands a study into its cells, one for each design at each point, and validates their scenarios. */
import { excessOf, graphSizeOf } from '../../engine/scenario/excess.ts';
import { checkStateSize } from '../../engine/stateSize.ts';
import type { Value } from '../../engine/contract/params.ts';
import { parsing } from '../../engine/scenario/parse.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { normalizeScenario } from '#readers';
import { checkStudy } from './checkStudy.ts';
import { resolveMetricId, hasMetric, studyMetricsOf, termsOf } from './metrics.ts';
import { patched, valueAt } from './patched.ts';
import { type ByPath, type Cell, namesFor, type Plan, type Study } from './study.ts';
import { scaledValues } from './scaling/scaledParameter.ts';
import { atOnce, type Resumable } from '../../engine/contract/resumable.ts';

/**
 * Lists every design at every point, with the first varied path changing fastest. Throws a RangeError if a
 * path, value, design or metric is invalid.
 */
export const plan = (study: Study): Plan => atOnce(planResumable(study));

/** What the cells that were planned so far say about the study's metrics. */
interface MetricSurvey {
  /** The metrics that at least one cell has. */
  measured: Set<string>;
  /** The metrics that a cell lacks, each with the metrics that this cell has. */
  missing: Map<string, readonly string[]>;
  /** The measures that are a percentage wherever they exist. */
  shares: Study['measure'];
}

/** The resumable form of `plan`. A cell that is too large for `maxAgents` or `maxBytes` is an error too. */
export function* planResumable(study: Study, maxAgents = Infinity, maxBytes = Infinity): Resumable<Plan> {
  checkStudy(study);
  const cells = new Map<string, Cell>();
  const usedPaths = new Set<string>();
  const survey: MetricSurvey = { measured: new Set(), missing: new Map(), shares: study.measure };
  for (const point of pointsOf(study))
    for (const [design, patch] of Object.entries(study.designs)) {
      yield;
      const values = yield* valuesForDesign(study, point, design, patch);
      for (const path of Object.keys(values)) usedPaths.add(path);
      const cell = { design, values };
      const key = JSON.stringify(cell);
      // Points that differ only in values that this design sets or lacks share one cell.
      if (cells.has(key)) continue;
      // The design overrides the point, and values that follow the number of agents override both.
      const allValues = { ...values, ...patch, ...scaledValues(study, values) };
      const scenario = yield* validatedScenario(study, design, allValues);
      const excess = excessOf(scenario, maxAgents);
      if (excess !== null) throw new RangeError(excess);
      if (maxBytes < Infinity) yield* checkStateSize(scenario, graphSizeOf(scenario), { bytes: maxBytes });
      surveyMetrics(study, design, scenario, survey);
      cells.set(key, cell);
    }
  const { measured, missing, shares } = survey;
  // Resolving a metric that no cell has throws the error that lists the choices.
  for (const [name, available] of missing) if (!measured.has(name)) resolveMetricId(name, available);
  for (const path of Object.keys(study.vary))
    if (!usedPaths.has(path))
      throw new RangeError(`vary.${path}: no design has it; ${yield* expectedAt(study, path)}`);
  return { cells: [...cells.values()], shares };
}

/** Adds one cell to the survey. Every cell must have the first measure, and the metrics of the stop conditions. */
function surveyMetrics(study: Study, design: string, scenario: Scenario, survey: MetricSurvey): void {
  const metrics = studyMetricsOf(scenario);
  const available = [...metrics.keys()];
  if (study.reach) resolveMetricId(study.reach.measure, available);
  if (study.settle) resolveMetricId(study.settle.measure, available);
  // `name` is the measure as this design calls it, which for the first one may differ from the study's name.
  for (const [position, name] of namesFor(study, design).entries()) {
    const measure = study.measure[position];
    // A measure such as "tokens/tasks" is a ratio of two terms.
    for (const term of termsOf(name)) {
      const isOptional = position > 0;
      if (isOptional && !hasMetric(term, available)) {
        survey.missing.set(term, available);
        continue;
      }
      survey.measured.add(term);
      const isShare = metrics.get(resolveMetricId(term, available))?.unit === '%' && !measure.includes('/');
      if (!isShare) survey.shares = survey.shares.filter((share) => share !== measure);
    }
  }
}

/** The JSON of a cell's scenario, with the study's first seed. */
export function scenarioOf(study: Study, { design, values }: Cell): Record<string, unknown> {
  const patch = { ...values, ...study.designs[design], ...scaledValues(study, values) };
  return normalizeScenario(patched(study.scenario, patch)).scenario;
}

/** Every combination of the varied values, followed by the study's additional points. */
function pointsOf({ vary, points: others = [] }: Study): ByPath[] {
  if (others.length > 0 && Object.keys(vary).length === 0) return [...others];
  let points: Record<string, Value>[] = [{}];
  for (const [path, values] of Object.entries(vary))
    points = values.flatMap((value) => points.map((point) => ({ ...point, [path]: value })));
  return [...points, ...others];
}

/** A point's values for one design: overridden by the design, and without paths that it lacks. */
function* valuesForDesign(study: Study, point: ByPath, design: string, patch: ByPath): Resumable<ByPath> {
  // The choice of modules decides which paths exist, so it is applied first.
  const moduleIds = Object.fromEntries(Object.entries(point).filter(([path]) => path.endsWith('.id')));
  const scenario = yield* validatedScenario(study, design, { ...moduleIds, ...patch });
  return Object.fromEntries(
    Object.entries(point)
      .filter(([path]) => valueAt(scenario, path) !== undefined)
      .map(([path, value]) => [path, patch[path] ?? value]),
  );
}

/** Returns the validated scenario, or throws a RangeError that names the responsible study field. */
function* validatedScenario(study: Study, design: string, values: ByPath): Resumable<Scenario> {
  const parsed = yield* parsing(normalizeScenario(patched(study.scenario, values)).scenario);
  if (parsed.ok) return parsed.scenario;
  const messages = parsed.problems.map(({ path, message }) => {
    const isCause = (one: string): boolean => one === path || one.startsWith(`${path}.`);
    if (Object.keys(study.designs[design]).some(isCause)) return `designs.${design}: ${message}`;
    return Object.keys(values).some(isCause) ? `vary: ${message}` : `scenario: ${message}`;
  });
  throw new RangeError(messages.join('\n'));
}

/** The end of an error about an unknown path: the paths beside it in the first design. */
function* expectedAt({ scenario, designs }: Study, path: string): Resumable<string> {
  const [patch] = Object.values(designs);
  const parsed = yield* parsing(normalizeScenario(patched(scenario, patch)).scenario);
  const complete = parsed.ok ? parsed.scenario : {};
  const parentPath = path.slice(0, Math.max(0, path.lastIndexOf('.')));
  const parent = parentPath === '' ? undefined : valueAt(complete, parentPath);
  const names = Object.keys(parent ?? complete).map((key) => (parent ? `${parentPath}.${key}` : key));
  return `expected one of ${names.join(', ')}`;
}

/** One cell for all those that have the same design and modules. */
export function sampleCells(cells: readonly Cell[]): Cell[] {
  const keyOf = ({ design, values }: Cell): string =>
    JSON.stringify([design, Object.entries(values).filter(([path]) => path.endsWith('.id'))]);
  return [...new Map(cells.map((cell) => [keyOf(cell), cell])).values()];
}
