/** The work that a time or a cost leaves out: how a study comes to record it, and what the results then say. */
import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { greatest, group, groups } from 'd3';
import {
  needsLeftOut,
  noteLeftOut,
  percentLeftOut,
  readLeftOut,
  wordLeftOut,
} from '../../analysis/statistics/leftOut.ts';
import { leftOutOfRows } from '../../analysis/studies/leftOut.ts';
import { findLeftOut, metricsOf } from '../../analysis/studies/metrics.ts';
import { plan, sampleCells, scenarioOf } from '../../analysis/studies/plan.ts';
import { namesFor, type Row, type Study } from '../../analysis/studies/study.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { completeScenario } from '../../engine/scenario/parse.ts';
import { listSome } from '../../input/report.ts';
import { checkOutputPath } from './table/format.ts';
import { loadTable } from './table/read.ts';

/** What each of a study's metrics leaves out. A share that the study records already keeps the name that it has there. */
function listDeclarations(study: Study): NonNullable<Study['leavesOut']> {
  const found = sampleCells(plan(study).cells).flatMap((cell) => {
    const metrics = metricsOf(completeScenario(scenarioOf(study, cell)));
    return namesFor(study, cell.design).flatMap((name, i) => {
      const declared = findLeftOut(name, metrics);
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
