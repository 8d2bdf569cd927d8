/** Predictions against runs of real LangGraph with a mock model, made by recording/record.mjs. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mean, quantile } from 'd3';
import { expect, it } from 'vitest';
import { defaultsOf } from '../../../../src/engine/contract/params.ts';
import { params } from '../../../../src/engine/modules/environments/workloads/workflow/params.ts';
import { readTraces } from '../../../../src/node/package/traces.ts';
import { learnFromPilot } from '../../../../src/extras/traces/workflow/learn.ts';
import { readPilot } from '../../../../src/extras/traces/workflow/pilot.ts';
import { simulateWorkflow } from '../../../../src/extras/traces/workflow/predict.ts';

const folder = join(import.meta.dirname, 'recording');
const { workflow, widths, warnings } = learnFromPilot(
  readPilot((await readTraces(join(folder, 'pilot'))).traces),
);

it('recovers the branch, the fan-out and the join', () => {
  const { triage, outline, reader, merge, lookup, report } = workflow.nodes;
  expect({ widths, warnings }).toEqual({ widths: [2, 4], warnings: [] });
  expect(triage.next).toEqual([
    { to: ['outline'], p: 0.75 },
    { to: ['reply'], p: 0.25 },
  ]);
  expect(outline.next).toEqual([{ to: ['lookup', 'reader'] }]);
  expect(reader).toMatchObject({ copies: 'width', next: [{ to: ['merge'] }], failure: { attempts: 3 } });
  expect(merge.input).toEqual({ base: 120, per: { 'reader.output': 1 } });
  expect(lookup.next).toEqual([{ to: ['report'] }]);
  expect(report.join).toEqual(['merge', 'lookup']);
});

it.each(readdirSync(join(folder, 'truth')))('predicts %s', (name) => {
  const truth: { setting: { width: number }; seconds: number[]; tokens: number[] } = JSON.parse(
    readFileSync(join(folder, 'truth', name), 'utf8'),
  );
  const predicted = simulateWorkflow(workflow, { ...defaultsOf(params), ...truth.setting });
  const error = (value: number, recorded = Number.NaN): number => Math.abs(value / recorded - 1);
  expect(error(predicted.medianSeconds, quantile(truth.seconds, 0.5))).toBeLessThan(0.15);
  expect(error(predicted.p95Seconds, quantile(truth.seconds, 0.95))).toBeLessThan(0.2);
  expect(error(predicted.meanTokens, mean(truth.tokens))).toBeLessThan(0.1);
});
