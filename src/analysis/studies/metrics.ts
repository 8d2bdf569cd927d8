/** Lists the metrics that a study can measure, resolves their names, and reads them from a run. */
import type { catalog } from '../../engine/catalog.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { Environment } from '../../engine/contract/environment.ts';
import { describeMetricAt } from '../../engine/contract/metric.ts';
import type { Module } from '../../engine/contract/module.ts';
import { metricReaders } from '../../engine/kernel/outcome.ts';
import type { World } from '../../engine/kernel/world.ts';
import { metrics } from '../../engine/modules/metrics/index.ts';
import { type Choice, type Scenario, several, single } from '../../engine/contract/scenario.ts';
import { type Resumable, resultOf } from '../../engine/contract/resumable.ts';
import type { LeftOutOfRatio } from '../statistics/leftOut.ts';
import { messageCounts } from './messageCounts.ts';
import { resolveModule } from '../../engine/programs.ts';

/** What is needed to display a metric. */
export type Measure = Pick<
  MetricInfo,
  'label' | 'unit' | 'help' | 'primary' | 'better' | 'cumulative' | 'kind' | 'leavesOut' | 'fallsWith'
>;

/** The metrics of a validated scenario by full id: "environment.tokens", "faults.0.crashes", "world.sent". */
export function metricsOf(scenario: Scenario): Map<string, Measure> {
  const found = new Map<string, Measure>();
  const environment = resolveModule('environment', scenario.environment) as Environment | undefined;
  const isRegression = environment?.isRegression?.(scenario.environment);
  const add = (path: string, family: keyof typeof catalog, choice: Choice | undefined) => {
    const entry = choice && (resolveModule(family, choice) as Module | undefined);
    for (const metric of entry?.metrics ?? [])
      found.set(`${path}.${metric.id}`, describeMetricAt(path, metric, isRegression));
  };
  for (const family of single) add(family, family, scenario[family]);
  for (const family of several)
    (scenario[family] ?? []).forEach((choice, i) => add(`${family}.${i}`, family, choice));
  for (const metric of metrics) found.set(`world.${metric.id}`, metric);
  return found;
}

/** The same, with the message counts that only studies read. */
export function studyMetricsOf(scenario: Scenario): Map<string, Measure> {
  const counts = messageCounts(scenario).map(({ metric, label }): [string, Measure] => [
    metric,
    { label: `${label} messages`, unit: '', help: 'Messages sent since the start.', cumulative: true },
  ]);
  return new Map([...metricsOf(scenario), ...counts]);
}

/** Only the ids of `messageCounts` contain a colon. */
const isMessageCount = (id: string): boolean => id.includes(':');

/** The metrics in a name: one, or the numerator and denominator of a ratio such as "world.sent/protocol.committed". */
export const termsOf = (name: string): string[] => name.split('/', 2);

/** Resolves a full or short metric id. Throws a RangeError if it is unknown or ambiguous. */
export function resolveMetricId(name: string, all: readonly string[]): string {
  if (all.includes(name)) return name;
  const found = all.filter((one) => one.slice(one.lastIndexOf('.') + 1) === name);
  if (found.length === 1) return found[0];
  if (found.length > 1)
    throw new RangeError(`measure: ${name}; ambiguous metric; expected one of ${found.join(', ')}`);
  const choices = all.filter((id) => !isMessageCount(id));
  throw new RangeError(`measure: ${name}; unknown metric; expected one of ${choices.join(', ')}`);
}

/** Whether a full or short metric id exists. */
export const hasMetric = (name: string, all: readonly string[]): boolean =>
  all.some((one) => one === name || one.endsWith(`.${name}`));

/** Reads metrics by the names given. A metric that is missing, has no value yet or is `withheld` is NaN. */
export function* readMetrics(
  world: World,
  wanted: readonly string[],
  withheld: readonly string[] = [],
): Resumable<Record<string, number>> {
  const all = new Map(metricReaders(world).map(({ info, read }) => [info.id, read]));
  if (wanted.some(isMessageCount))
    for (const { metric, read } of messageCounts(world.scenario)) all.set(metric, () => read(world));
  for (const id of withheld) all.set(id, () => Number.NaN);
  const ids = [...all.keys()];
  function* readTerm(term: string): Resumable<number> {
    const read = hasMetric(term, ids) ? all.get(resolveMetricId(term, ids)) : undefined;
    return read ? yield* resultOf(read()) : Number.NaN;
  }
  const found: Record<string, number> = {};
  for (const name of wanted) {
    const [numerator, denominator] = termsOf(name);
    found[name] = yield* readTerm(numerator);
    // A denominator of 0 gives NaN, not Infinity.
    if (denominator !== undefined) found[name] /= (yield* readTerm(denominator)) || Number.NaN;
  }
  return found;
}

/** What a metric, or else the denominator of a ratio, leaves out. Undefined unless `all` has the metric with that share. */
export function findLeftOut(name: string, all: ReadonlyMap<string, Measure>): LeftOutOfRatio | undefined {
  const ids = [...all.keys()];
  const [own, below] = termsOf(name).map((term) => {
    const declared = hasMetric(term, ids) ? all.get(resolveMetricId(term, ids))?.leavesOut : undefined;
    return declared && all.has(declared.metric) ? declared : undefined;
  });
  return below?.lowerBound
    ? { ...(own ?? below), lowerBound: { ...below.lowerBound, isDivisor: true } }
    : (own ?? below);
}

/** The direction that a metric declares to be better in all of these scenarios. A ratio of two metrics has none. */
export function declaredDirection(name: string, scenarios: readonly Scenario[]): Measure['better'] {
  const directions = scenarios.map((scenario) => {
    const found = studyMetricsOf(scenario);
    const ids = [...found.keys()];
    return hasMetric(name, ids) ? found.get(resolveMetricId(name, ids))?.better : undefined;
  });
  return new Set(directions).size === 1 ? directions[0] : undefined;
}
