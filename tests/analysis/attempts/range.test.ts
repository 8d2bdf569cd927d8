/** A fifth of the tasks are impossible, which five attempts cannot tell from hard ones. */
import { expect, it } from 'vitest';
import { describeAskedSize, formatRange, tabulateGains } from '../../../src/analysis/attempts/describe.ts';
import { analyzeAttempts } from '../../../src/analysis/attempts/report.ts';
import { lawSeries } from '../../../src/app/playground/scaling/draw/series.ts';
import { measuredCurve } from '../../../src/app/playground/scaling/measured.ts';
import { chartTable, describeChart, describeValue } from '../../../src/app/views/charts/draw/describe.ts';
import { layOutChart } from '../../../src/app/views/charts/draw/layout.ts';
import { measuredDataRule } from '../../../src/document/links/measuredData.ts';
import { fittedDocument } from '../../../src/extras/traces/fittedAttempts.ts';
import { evaluate, generators } from './generators.ts';

const truth = evaluate(generators['a fifth of the tasks impossible'], {
  tasks: 200,
  pilot: 5,
  n: 64,
  seed: 1,
});
const attempts = truth.tallies.flatMap(({ task, attempts: length, correct }) =>
  Array.from({ length }, (_, i) => ({ task, correct: i < correct })),
);
const [report] = analyzeAttempts({ attempts, columns: {}, warnings: [] }, { at: 64 }).models;
const { pass } = report.forecast[report.forecast.length - 1];

it('words pass@n as a range that holds the truth', () => {
  expect(pass.low).toBeLessThan(truth.pass);
  expect(pass.high).toBeGreaterThan(truth.pass);
  expect(describeAskedSize(report)).toBe(
    `With 64 attempts, a perfect checker is forecast to solve ${formatRange(pass)}.`,
  );
  expect(tabulateGains(report).at(-1)).toEqual(['64', '–', formatRange(pass), formatRange(pass.newTasks)]);
});

it('hands the Playground only that range', () => {
  const { measured } = fittedDocument(report).view;
  expect(measuredDataRule.accepts(measured)).toBe(true);
  expect(measured?.forecast?.at(-1)).toEqual({
    n: 64,
    low: expect.closeTo(pass.low, 1),
    high: expect.closeTo(pass.high, 1),
  });
  const style = { show: 'value', kind: 'score' } as Parameters<typeof lawSeries>[1];
  expect(measured && lawSeries(measuredCurve(measured), style)).toMatchObject([{ isRange: true }]);
});

it('gives no single figure for a range in a chart’s tooltip, description or table', () => {
  const series = [{ label: 'Pass', x: [1, 2], y: [45, 88], low: [40, 70], high: [50, 97], isRange: true }];
  const spec = { x: { label: 'Attempts' }, y: { label: 'Solved', unit: '%' }, series };
  const layout = layOutChart(spec, { width: 400, height: 300 });
  expect(describeValue(layout, { series: 0, index: 1 })).toBe('70%–97%');
  expect(describeChart(layout)).toContain('Pass: from 40%–50% at 1 to 70%–97% at 2.');
  expect(chartTable(spec).rows.at(-1)).toEqual(['Pass', 2, '', 70, 97]);
});
