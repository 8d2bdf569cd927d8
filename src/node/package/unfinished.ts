/**
 * Keeps a run that stopped early from passing for a result. A time to finish, such as a makespan, holds only the time
 * so far while work remains. Rows keep that value, and whatever summarizes them leaves it out.
 */
import { hasMetric, resolveMetricId, studyMetricsOf, termsOf } from '../../analysis/studies/metrics.ts';
import { scenarioOf } from '../../analysis/studies/plan.ts';
import { type Cell, namesFor, type Row, type Study } from '../../analysis/studies/study.ts';
import type { catalog } from '../../engine/catalog.ts';
import type { Module } from '../../engine/contract/module.ts';
import { type Choice, type Scenario, single } from '../../engine/contract/scenario.ts';
import { resolveModule } from '../../engine/programs.ts';
import { completeScenario } from '../../engine/scenario/parse.ts';
import { listSome } from '../../input/report.ts';

/** The values of `Row.ended` for a run that did its work, or reached the threshold that the study asked for. */
const FINISHED = ['done', 'converged', 'agreed', 'reached'];
const MORE_TIME_HINT = 'If the work needs longer, raise --seconds (seconds in the library).';

/** The full ids of a validated scenario's metrics that are times to finish. */
function listTimesToFinish(scenario: Scenario): string[] {
  const idsOf = (family: keyof typeof catalog, choice: Choice): string[] =>
    ((resolveModule(family, choice) as Module | undefined)?.metrics ?? [])
      .filter((metric) => metric.isTimeToFinish?.(choice))
      .map(({ id }) => `${family}.${id}`);
  return single.flatMap((family) => (scenario[family] ? idsOf(family, scenario[family]) : []));
}

/** For a single run that met its time limit: a warning if that left work unfinished. */
export function warnOfUnfinishedRun(scenario: Scenario, seconds: number): string[] {
  const ids = listTimesToFinish(scenario);
  if (ids.length === 0) return [];
  const subject = `${listSome(ids, ids.length)} ${ids.length === 1 ? 'is' : 'are'}`;
  return [
    `The run stopped after ${seconds} simulated seconds with its work unfinished, so ${subject} not final. ${MORE_TIME_HINT}`,
  ];
}

/** Those of the study's metrics that are times to finish in one cell, or ratios with one. */
function findAffectedMeasures(study: Study, cell: Cell): string[] {
  const scenario = completeScenario(scenarioOf(study, cell));
  const times = listTimesToFinish(scenario);
  const all = [...studyMetricsOf(scenario).keys()];
  const isTime = (term: string): boolean =>
    hasMetric(term, all) && times.includes(resolveMetricId(term, all));
  const names = namesFor(study, cell.design);
  return study.measure.filter((_, i) => termsOf(names[i]).some(isTime));
}

/** The rows with NaN for each time to finish of a run that did not finish, and a warning if there is any. */
export function withoutUnfinished(study: Study, rows: readonly Row[]): { rows: Row[]; warnings: string[] } {
  const affectedByCell = new Map<string, string[]>();
  const sound = rows.map((row) => {
    if (FINISHED.includes(row.ended)) return row;
    const key = JSON.stringify([row.design, row.values]);
    const affected = affectedByCell.get(key) ?? findAffectedMeasures(study, row);
    affectedByCell.set(key, affected);
    if (affected.length === 0) return row;
    const missing = Object.fromEntries(affected.map((name) => [name, Number.NaN]));
    return { ...row, measures: { ...row.measures, ...missing } };
  });
  const count = sound.filter((row, i) => row !== rows[i]).length;
  const names = [...new Set([...affectedByCell.values()].flat())].join(', ');
  const warning = `${count} of ${rows.length} runs stopped with their work unfinished, so summaries of ${names} leave them out. The rows keep the values so far. ${MORE_TIME_HINT}`;
  return { rows: sound, warnings: count > 0 ? [warning] : [] };
}
