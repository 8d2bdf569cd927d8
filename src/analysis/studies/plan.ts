import { excessOf } from '../../engine/scenario/excess.ts';
import type { Value } from '../../engine/contract/params.ts';
import { show } from '../../engine/contract/values.ts';
import { legacyMetric } from '../../engine/scenario/legacyMetrics.ts';
import { isLegacyParameter } from '../../engine/scenario/upgrade.ts';
import { parsing } from '../../engine/scenario/parse.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { normalizeScenario } from '../../input/scenario.ts';
import { resolveMetricId, hasMetric, studyMetricsOf, termsOf } from './metrics.ts';
import { patched, valueAt } from './patched.ts';
import { type ByPath, type Cell, namesFor, type Plan, type Study } from './study.ts';
import { scaledValues } from './scaling/scaledParameter.ts';
import { atOnce, type Resumable } from '../../engine/contract/resumable.ts';

/** A larger study is almost certainly a mistake. */
const MAX_CELLS = 100_000;
const MAX_SEEDS = 1_000_000;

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

/** The resumable form of `plan`. A cell that is too large for `maxAgents` is an error too. */
export function* planResumable(study: Study, maxAgents = Infinity): Resumable<Plan> {
  checkShape(study);
  const cells = new Map<string, Cell>();
  const usedPaths = new Set<string>();
  const notices = new Set<string>();
  const survey: MetricSurvey = { measured: new Set(), missing: new Map(), shares: study.measure };
  for (const point of pointsOf(study))
    for (const [design, patch] of Object.entries(study.designs)) {
      yield;
      const values = yield* valuesForDesign(study, point, design, patch);
      for (const path of Object.keys(values)) usedPaths.add(path);
      const cell = { design, values };
      const key = JSON.stringify(cell);
      if (cells.has(key)) continue;
      const scenario = yield* validatedScenario(
        study,
        design,
        { ...values, ...patch, ...scaledValues(study, values) },
        notices,
      );
      const excess = excessOf(scenario, maxAgents);
      if (excess !== null) throw new RangeError(excess);
      surveyMetrics(study, design, scenario, survey, notices);
      cells.set(key, cell);
    }
  const { measured, missing, shares } = survey;
  // Resolving a metric that no cell has throws the error that lists the choices.
  for (const [name, available] of missing) if (!measured.has(name)) resolveMetricId(name, available);
  for (const path of Object.keys(study.vary))
    if (!usedPaths.has(path))
      throw new RangeError(`vary.${path}: no design has it; ${yield* expectedAt(study, path)}`);
  return { cells: [...cells.values()], shares, ...(notices.size > 0 && { notices: [...notices] }) };
}

/** Adds one cell to the survey. Every cell must have the first measure, and the metrics of the stop conditions. */
function surveyMetrics(
  study: Study,
  design: string,
  scenario: Scenario,
  survey: MetricSurvey,
  notices: Set<string>,
): void {
  const metrics = studyMetricsOf(scenario);
  const available = [...metrics.keys()];
  if (study.reach) resolveMetricId(study.reach.measure, available);
  if (study.settle) resolveMetricId(study.settle.measure, available);
  const terms = namesFor(study, design).flatMap((name, position) =>
    termsOf(name).map((term) => [position, term] as const),
  );
  for (const [position, term] of terms) {
    if (position > 0 && !hasMetric(term, available)) {
      survey.missing.set(term, available);
      continue;
    }
    survey.measured.add(term);
    const legacy = legacyMetric(term, available);
    if (legacy) notices.add(legacy.notice);
    const measure = study.measure[position];
    const isShare = metrics.get(resolveMetricId(term, available))?.unit === '%' && !measure.includes('/');
    if (!isShare) survey.shares = survey.shares.filter((share) => share !== measure);
  }
}

/** The JSON of a cell's scenario, with the study's first seed. */
export function scenarioOf(study: Study, { design, values }: Cell): Record<string, unknown> {
  const patch = { ...values, ...study.designs[design], ...scaledValues(study, values) };
  return normalizeScenario(patched(study.scenario, patch)).scenario;
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

function fail(text: string): never {
  throw new RangeError(text);
}

/** Studies can come from files, so no field's type can be trusted. */
function checkShape(study: Study): void {
  checkCollections(study);
  checkComparison(study);
  checkStopConditions(study);
  checkVariedPaths(study);
  checkCellCount(study);
}

function checkCollections({ vary, points = [], designs, measure }: Study): void {
  if (!isObject(vary)) fail(`vary: ${show(vary)}; expected lists of values by their paths`);
  if (!Array.isArray(points) || !points.every(isObject))
    fail(`points: ${show(points)}; expected a list of objects with values by their paths`);
  if (!isObject(designs)) fail(`designs: ${show(designs)}; expected an object of named designs`);
  for (const [name, patch] of Object.entries(designs))
    if (!isObject(patch)) fail(`designs.${name}: ${show(patch)}; expected values by their paths`);
  if (!Array.isArray(measure) || !measure.every((name) => typeof name === 'string'))
    fail(`measure: ${show(measure)}; expected a list of names`);
}

function checkComparison({ designs, measure, seeds, against }: Study): void {
  if (Object.keys(designs).length === 0) fail('designs: none; expected at least one');
  if (measure.length === 0)
    fail('measure: nothing; expected at least one metric, such as world.sent (--metric on the command line)');
  if (!Number.isInteger(seeds) || seeds < 1 || seeds > MAX_SEEDS)
    fail(`seeds: ${show(seeds)}; expected a whole number from 1 to ${MAX_SEEDS}`);
  if (against !== undefined && !Object.hasOwn(designs, against))
    fail(`against: ${show(against)}; expected one of ${Object.keys(designs).join(', ')}`);
}

function checkStopConditions({ seconds, maxEvents, until, reach, settle }: Study): void {
  if (seconds !== undefined && !(seconds > 0 && seconds < Infinity))
    fail(`seconds: ${show(seconds)}; expected simulated seconds above 0`);
  if (maxEvents !== undefined && !(Number.isSafeInteger(maxEvents) && maxEvents > 0))
    fail(`maxEvents: ${show(maxEvents)}; expected a positive whole number`);
  if (until !== undefined && !(until > 0 && until < Infinity))
    fail(`until: ${show(until)}; expected an interval width above 0`);
  if (reach && ((reach.atLeast === undefined) === (reach.atMost === undefined) || !((reach.every ?? 1) > 0)))
    fail(`reach: ${reach.measure}; expected either atLeast or atMost, and a check interval above 0`);
  if (settle && !(settle.seconds > 0))
    fail(`settle.seconds: ${show(settle.seconds)}; expected simulated seconds above 0`);
}

function checkVariedPaths({ vary, measure }: Study): void {
  for (const [path, values] of Object.entries(vary)) {
    if (path === 'seed')
      fail('vary.seed: the seed cannot be varied; expected the number of seeds in "seeds"');
    if (measure.includes(path))
      fail(
        `measure: ${path}; this is also a varied parameter; expected its short name, ${path.split('.').at(-1)}`,
      );
    if (!Array.isArray(values)) fail(`vary.${path}: ${show(values)}; expected a list of values`);
    if (values.length === 0) fail(`vary.${path}: no values; expected at least one`);
  }
}

function checkCellCount({ vary, points = [], designs }: Study): void {
  const designCount = Object.keys(designs).length;
  const gridCells = Object.values(vary).reduce((count, values) => count * values.length, designCount);
  const cells = gridCells + points.length * designCount;
  if (cells > MAX_CELLS) fail(`vary: ${cells} points and designs; expected at most ${MAX_CELLS}`);
}

function pointsOf({ vary, points: others = [] }: Study): ByPath[] {
  if (others.length > 0 && Object.keys(vary).length === 0) return [...others];
  let points: Record<string, Value>[] = [{}];
  for (const [path, values] of Object.entries(vary))
    points = values.flatMap((value) => points.map((point) => ({ ...point, [path]: value })));
  return [...points, ...others];
}

/** A point's values for one design: overridden by the design, and without paths that it lacks. */
function* valuesForDesign(study: Study, point: ByPath, design: string, patch: ByPath): Resumable<ByPath> {
  const moduleIds = Object.fromEntries(Object.entries(point).filter(([path]) => path.endsWith('.id')));
  const scenario = yield* validatedScenario(study, design, { ...moduleIds, ...patch });
  return Object.fromEntries(
    Object.entries(point)
      .filter(([path]) => valueAt(scenario, path) !== undefined || isLegacyParameter(scenario, path))
      .map(([path, value]) => [path, patch[path] ?? value]),
  );
}

/** Returns the validated scenario, or throws a RangeError that names the responsible study field. */
function* validatedScenario(
  study: Study,
  design: string,
  values: ByPath,
  notices?: Set<string>,
): Resumable<Scenario> {
  const parsed = yield* parsing(normalizeScenario(patched(study.scenario, values)).scenario);
  if (parsed.ok) {
    for (const notice of parsed.notices ?? []) notices?.add(notice);
    return parsed.scenario;
  }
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
