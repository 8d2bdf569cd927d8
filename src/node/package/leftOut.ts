/** The work that a time or a cost leaves out: how a study comes to record it, and what the results then say. */
import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { greatest, group, groups } from 'd3';
import {
  listBoundMetrics,
  needsLeftOut,
  noteLeftOut,
  percentLeftOut,
  readLeftOut,
  type Served,
  wordBound,
  wordLeftOut,
} from '../../analysis/statistics/leftOut.ts';
import { leftOutOfRows } from '../../analysis/studies/leftOut.ts';
import { findLeftOut, hasMetric, metricsOf, resolveMetricId } from '../../analysis/studies/metrics.ts';
import { plan, sampleCells, scenarioOf } from '../../analysis/studies/plan.ts';
import { namesFor, type Row, type Study } from '../../analysis/studies/study.ts';
import type { LeftOut } from '../../engine/contract/frame.ts';
import { renameShares } from '../../engine/contract/metric.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { completeScenario } from '../../engine/scenario/parse.ts';
import { listSome } from '../../input/report.ts';
import { checkOutputPath } from './table/format.ts';
import { loadTable } from './table/read.ts';

/** The share that goes with a metric of traffic, by its full or short name, if the scenario has both. */
export function findShareOfTraffic(name: string, scenario: Scenario): LeftOut | undefined {
  const metrics = metricsOf(scenario);
  const ids = [...metrics.keys()];
  const share = hasMetric(name, ids) ? metrics.get(resolveMetricId(name, ids))?.fallsWith : undefined;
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
      const asRecorded = (id: string): string => study.measure.find((one) => id.endsWith(`.${one}`)) ?? id;
      return declared ? { of: study.measure[i], ...renameShares(declared, asRecorded) } : [];
    });
  });
  return [...new Map(found.map((one) => [JSON.stringify(one), one])).values()];
}

function readStoredMetrics(out?: string): Study['measure'] | undefined {
  if (out === undefined) return undefined;
  checkOutputPath(out);
  return existsSync(out) ? loadTable(out)?.header.study.measure : undefined;
}

function withShares(study: Study, leavesOut: NonNullable<Study['leavesOut']>): Study {
  const shares = leavesOut.map(({ metric }) => metric);
  const bounds = listBoundMetrics(leavesOut.map((one) => ({ leavesOut: one })));
  return { ...study, measure: [...new Set([...study.measure, ...shares, ...bounds])], leavesOut };
}

/** The study with those shares as its last metrics, unless it continues a table `out` that was begun with fewer. */
export function recordLeftOut(study: Study, out?: string): Study {
  const leavesOut = listDeclarations(study);
  if (leavesOut.length === 0) return study;
  const whole = withShares(study, leavesOut);
  const stored = whole.measure.length > study.measure.length && readStoredMetrics(out);
  const unbounded = withShares(
    study,
    leavesOut.map(({ lowerBound: _bound, ...share }) => share),
  );
  return [whole, unbounded, study].find(({ measure }) => isDeepStrictEqual(measure, stored)) ?? whole;
}

function describeBound(name: string, results: readonly Served[], where = ''): string[] {
  const bound = wordBound(...results);
  return bound ? [`${name}${where} is ${bound}.`] : [];
}

/** One sentence for the metrics that leave out the same work: "26% of requests fail. Only the rest counts in …". */
const describe = (notes: readonly { name: string; text: string }[]): string[] =>
  groups(notes, ({ text }) => text).map(
    ([text, alike]) => `${text}. Only the rest counts in ${listSome(alike.map(({ name }) => name))}.`,
  );

/** A sentence for each share that makes some of a study's means mislead, where it is largest, and for each lower bound. */
export function describeLeftOutOfStudy(study: Study, rows: readonly Row[]): string[] {
  const cells = [...group(rows, ({ design, values }) => JSON.stringify([design, values])).values()];
  const resultsOf = (name: string): Served[] =>
    cells.map((own) => ({ leftOut: leftOutOfRows(study, name, own) }));
  const worst = study.measure.flatMap((name) => {
    const results = resultsOf(name);
    const text = needsLeftOut(results) && wordLeftOut(greatest(results, percentLeftOut) ?? {});
    return text ? { name, text: cells.length > 1 ? `Up to ${text}` : text } : [];
  });
  const where = cells.length > 1 ? ' of some runs' : '';
  return [
    ...describe(worst),
    ...study.measure.flatMap((name) => describeBound(name, resultsOf(name), where)),
  ];
}

/** The same for the metrics of one run. */
export function describeLeftOutOfRun(
  scenario: Scenario,
  measures: Readonly<Record<string, number>>,
): string[] {
  const results = [...metricsOf(scenario)].map(([name, { leavesOut }]) => ({
    name,
    leftOut: readLeftOut(leavesOut, (share) => measures[share]),
  }));
  const notes = results.flatMap((result) => {
    const text = noteLeftOut(result);
    return text ? { name: result.name, text } : [];
  });
  return [...describe(notes), ...results.flatMap((result) => describeBound(result.name, [result]))];
}
