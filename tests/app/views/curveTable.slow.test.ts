import { deviation, mean } from 'd3';
import { expect, it, vi } from 'vitest';
import { curveChart } from '../../../src/app/playground/scaling/draw/curveChart.ts';
import { scenarioCurves } from '../../../src/app/playground/scaling/draw/scenarioCurves.ts';
import { pageAnswerOf } from '../../../src/extras/yourSystem/page/store/pageAnswer.ts';
import { chartTable } from '../../../src/app/views/charts/draw/describe.ts';
import { yourSystem } from '../../../src/content/yourSystem/yourSystem.ts';
import { simulatedCurves } from '../../../src/findings/curves/reading.ts';
import { scalingStudies } from '../../../src/findings/points/studies.ts';
import { measureLine } from '../../../src/extras/yourSystem/curve.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { withScaling } from '../../findings/states.ts';
import { answer, system } from '../../extras/yourSystem/answer.ts';
import { findExample } from '../playground/tweaks.ts';

vi.mock('../../../src/app/results/workers.ts', () => ({}));

const INTERVAL = ['95% confidence interval: lower', '95% confidence interval: upper'];
/** Student's t for a two-sided 95% interval with 3 degrees of freedom. */
const T_OF_FOUR_RUNS = 3.18245;

it('exports the interval and the number of runs of each point of an example’s curve', async () => {
  const document = withScaling(findExample('gossip').document, { seeds: 4, from: 8, to: 32, steps: 3 });
  const runner = runnerFor(document);
  const setup = await runner.setUp(document);
  const results = await runner.measure(scalingStudies(setup), 'curve');
  const curves = simulatedCurves(setup, results).map((curve) => ({ ...curve, isWhole: true }));
  const [curve] = scenarioCurves({ ...setup, setup, curves, hasStage: false, snapshot: undefined });
  const { headers, rows } = chartTable(curveChart(curve));
  expect(headers.slice(3)).toEqual([...INTERVAL, 'Runs']);

  const times = curves[0].measurements.filter(([n]) => n === 16).map(([, value]) => value);
  const half = (T_OF_FOUR_RUNS * deviation(times)!) / Math.sqrt(4);
  expect(half).toBeGreaterThan(0.001);
  const ends = [0, -half, half].map((offset) => expect.closeTo(mean(times)! + offset, 5));
  expect(rows).toContainEqual(['Gossip', 16, ...ends, 4]);
  expect(rows).toContainEqual(['Broadcast', 16, ...Array(3).fill(expect.any(Number)), 4]);
});

it('gives those of Your system only for the sizes that were simulated', async () => {
  const given = system(4, { tasks: 200, steps: [{ seconds: 30, spread: 0.5 }] });
  const { gauge } = await answer(given);
  const line = { ...given, label: 'Own', colourIndex: 0, ...(await measureLine(gauge, given, 16, Infinity)) };
  const measured = { system: given, curve: { end: 16, lines: [line], hasFix: false }, stale: [] };
  const { headers, rows } = chartTable(curveChart(pageAnswerOf(measured, yourSystem).curve));
  expect(headers.slice(3)).toEqual([...INTERVAL, 'Runs']);
  const [value, low, high, runs] = rows
    .find(([, agents]) => agents === 4)!
    .slice(2)
    .map(Number);
  expect(low).toBeLessThan(value);
  expect(high).toBeGreaterThan(value);
  expect(runs).toBeGreaterThan(1);
  expect(rows.find(([, agents]) => agents === 3)!.slice(3)).toEqual([NaN, NaN, NaN]);
});

it('keeps a forecast’s range out of the columns of the confidence intervals', () => {
  const { headers, rows } = chartTable({
    x: { label: 'Agents' },
    y: { label: 'Tasks' },
    intervalLabel: 'Range',
    series: [
      { label: 'Simulated', x: [2], y: [5], undrawn: { low: [4], high: [6] }, runs: [6] },
      { label: 'Forecast', x: [4], y: [9], low: [7], high: [12] },
    ],
  });
  expect(headers.slice(3)).toEqual([...INTERVAL, 'Range: lower', 'Range: upper', 'Runs']);
  expect(rows).toEqual([
    ['Simulated', 2, 5, 4, 6, '', '', 6],
    ['Forecast', 4, 9, '', '', 7, 12, ''],
  ]);
});
