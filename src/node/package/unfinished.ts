/** A stored table may hold the values so far of a run that stopped early. They must not pass for results. */
import { rollup } from 'd3';
import { hasMetric, resolveMetricId, studyMetricsOf, termsOf } from '../../analysis/studies/metrics.ts';
import { scenarioOf } from '../../analysis/studies/plan.ts';
import { listStoppedMetrics } from '../../analysis/studies/stoppedRuns.ts';
import { namesFor, type Row, type Study } from '../../analysis/studies/study.ts';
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

/** The study's metrics that have no value in a run of this row's cell that ended as it did. */
function listLacking(study: Study, row: Row): string[] {
  if (FINISHED.includes(row.ended)) return [];
  const scenario = completeScenario(migrateScenario(scenarioOf(study, row)));
  const lacking = [...listTimesToFinish(scenario), ...listStoppedMetrics(study, row.ended, scenario)];
  const all = [...studyMetricsOf(scenario).keys()];
  const isLacking = (term: string): boolean =>
    hasMetric(term, all) && lacking.includes(resolveMetricId(term, all));
  const names = namesFor(study, row.design);
  return study.measure.filter((_, i) => termsOf(names[i]).some(isLacking));
}

/** The rows with NaN for each value that a run does not have. */
export function withoutUnfinished(study: Study, rows: readonly Row[]): Row[] {
  const keyOf = ({ design, values, ended }: Row): string => JSON.stringify([design, values, ended]);
  const lacking = rollup(
    rows,
    ([first]) => Object.fromEntries(listLacking(study, first).map((name) => [name, Number.NaN])),
    keyOf,
  );
  return rows.map((row) => ({ ...row, measures: { ...row.measures, ...lacking.get(keyOf(row)) } }));
}
