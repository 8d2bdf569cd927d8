/** The work that a time or a cost leaves out: how a study comes to record it, and what the results then say. */
import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { greatest, group, groups } from 'd3';
import {
  leftOutOfTraffic,
  needsLeftOut,
  noteLeftOut,
  percentLeftOut,
  readLeftOut,
  wordLeftOut,
} from '../../analysis/statistics/leftOut.ts';
import { leftOutOfRows } from '../../analysis/studies/leftOut.ts';
import { findLeftOut, hasMetric, metricsOf, resolveMetricId } from '../../analysis/studies/metrics.ts';
import { plan, sampleCells, scenarioOf } from '../../analysis/studies/plan.ts';
import { namesFor, type Row, type Study } from '../../analysis/studies/study.ts';
import type { LeftOut } from '../../engine/contract/frame.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { completeScenario } from '../../engine/scenario/parse.ts';
import { listSome } from '../../input/report.ts';
import { checkOutputPath } from './table/format.ts';
import { loadTable } from './table/read.ts';

/** The share that goes with a metric of traffic, by its full or short name, if the scenario has both. */
export function findShareOfTraffic(name: string, scenario: Scenario): LeftOut | undefined {
  const ids = [...metricsOf(scenario).keys()];
  const share = hasMetric(name, ids) ? leftOutOfTraffic(resolveMetricId(name, ids)) : undefined;
  return share && ids.includes(share.metric) ? share : undefined;
}

/** What each of a study's metrics leaves out. A share that the study records already keeps the name that it has there. */
function listDeclarations(study: Study): NonNullable<Study['leavesOut']> {
  const found = sampleCells(plan(study).cells).flatMap((cell) => {
    const scenario = completeScenario(scenarioOf(study, cell));
    const metrics = metricsOf(scenario);
    return namesFor(study, cell.design).flatMap((name, i) => {
      // A total is true as it stands, so a study records its share only on request.
      const ofTraffic = findShareOfTraffic(name, scenario);
      const declared =
        ofTraffic && study.measure.includes(ofTraffic.metric) ? ofTraffic : findLeftOut(name, metrics);
      if (!declared) return [];
      const recorded = study.measure.find((one) => declared.metric.endsWith(`.${one}`));
      return { of: study.measure[i], ...declared, metric: recorded ?? declared.metric };
    });
  });
  return [...new Map(found.map((one) => [JSON.stringify(one), one])).values()];
}

function readStoredMetrics(out?: string): Study['measure'] | undefined {
  if (out === undefined) return undefined;
  checkOutputPath(out);
  return existsSync(out) ? loadTable(out)?.header.study.measure : undefined;
}

/** The study with those shares as its last metrics, unless it continues a table `out` that was begun without them. */
export function recordLeftOut(study: Study, out?: string): Study {
  const leavesOut = listDeclarations(study);
  if (leavesOut.length === 0) return study;
  const measure = [...new Set([...study.measure, ...leavesOut.map(({ metric }) => metric)])];
  const lacksShares =
    measure.length > study.measure.length && isDeepStrictEqual(readStoredMetrics(out), study.measure);
  return lacksShares ? study : { ...study, measure, leavesOut };
}

/** One sentence for the metrics that leave out the same work: "26% of requests fail. Only the rest counts in …". */
const describe = (notes: readonly { name: string; text: string }[]): string[] =>
  groups(notes, ({ text }) => text).map(
    ([text, alike]) => `${text}. Only the rest counts in ${listSome(alike.map(({ name }) => name))}.`,
  );

/** A sentence for each share that makes some of a study's means mislead, at the point where it is largest. */
export function describeLeftOutOfStudy(study: Study, rows: readonly Row[]): string[] {
  const cells = [...group(rows, ({ design, values }) => JSON.stringify([design, values])).values()];
  const worst = study.measure.flatMap((name) => {
    const results = cells.map((own) => ({ leftOut: leftOutOfRows(study, name, own) }));
    const text = needsLeftOut(results) && wordLeftOut(greatest(results, percentLeftOut) ?? {});
    return text ? { name, text: cells.length > 1 ? `Up to ${text}` : text } : [];
  });
  return describe(worst);
}

/** The same for the metrics of one run. */
export function describeLeftOutOfRun(
  scenario: Scenario,
  measures: Readonly<Record<string, number>>,
): string[] {
  const notes = [...metricsOf(scenario)].flatMap(([id, { leavesOut }]) => {
    const text = noteLeftOut({ leftOut: readLeftOut(leavesOut, (share) => measures[share]) });
    return text ? { name: id, text } : [];
  });
  return describe(notes);
}
