/**
 * A table from before release 0.15 holds the values so far of a run that stopped early, where today's has none. They
 * must not pass for results.
 */
import { hasMetric, resolveMetricId, studyMetricsOf, termsOf } from '../../analysis/studies/metrics.ts';
import { scenarioOf } from '../../analysis/studies/plan.ts';
import { type Cell, namesFor, type Row, type Study } from '../../analysis/studies/study.ts';
import { migrateScenario } from '../../document/links/migrations/index.ts';
import type { catalog } from '../../engine/catalog.ts';
import type { Module } from '../../engine/contract/module.ts';
import { FINISHED } from '../../engine/kernel/outcome.ts';
import { type Choice, type Scenario, single } from '../../engine/contract/scenario.ts';
import { resolveModule } from '../../engine/programs.ts';
import { completeScenario } from '../../engine/scenario/parse.ts';

/** The full ids of a validated scenario's metrics that are times to finish. */
function listTimesToFinish(scenario: Scenario): string[] {
  const idsOf = (family: keyof typeof catalog, choice: Choice): string[] =>
    ((resolveModule(family, choice) as Module | undefined)?.metrics ?? [])
      .filter((metric) => metric.isTimeToFinish?.(choice))
      .map(({ id }) => `${family}.${id}`);
  return single.flatMap((family) => (scenario[family] ? idsOf(family, scenario[family]) : []));
}

/** Whether one of the study's metrics is a time to finish in a cell, or a ratio with one. */
function isTimeToFinish(study: Study, cell: Cell, metric: string): boolean {
  const scenario = completeScenario(migrateScenario(scenarioOf(study, cell)));
  const times = listTimesToFinish(scenario);
  const all = [...studyMetricsOf(scenario).keys()];
  const name = namesFor(study, cell.design)[study.measure.indexOf(metric)];
  return termsOf(name).some((term) => hasMetric(term, all) && times.includes(resolveMetricId(term, all)));
}

/** Whether every one of a cell's rows has a result for a metric. */
export function haveResults(study: Study, rows: readonly Row[], metric: string): boolean {
  if (rows.some(({ ended, measures }) => ended === 'events' || !Number.isFinite(measures[metric])))
    return false;
  return rows.every(({ ended }) => FINISHED.includes(ended)) || !isTimeToFinish(study, rows[0], metric);
}
