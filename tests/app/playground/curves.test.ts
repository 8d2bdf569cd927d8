import { expect, it } from 'vitest';
import type { MetricSeries } from '../../../src/engine/contract/session.ts';
import { combineSeeds, curveOf } from '../../../src/findings/runs/lines.ts';
import { needsLogCounter, timeAxis } from '../../../src/app/playground/charts/store/timeAxis.ts';
import { fitAxis } from '../../../src/app/views/charts/draw/axis.ts';

/** One sample a second, and one round every two. */
const runOf = (values: number[], finished = false): MetricSeries => ({
  metrics: ['value', 'round'].map((id) => ({ id, label: id, unit: '', help: '' })),
  series: {
    times: Float64Array.from(values.keys()),
    values: Float64Array.from(values.flatMap((value, time) => [value, Math.floor(time / 2)])),
  },
  seconds: values.length - 1,
  finished,
});
const options = { chart: 'value', horizon: 10 };

it('plots one point per round, up to the given time', () => {
  expect(curveOf(runOf([5, 6, 7, 8, 9]), { ...options, xAxis: 'round', until: 3 })).toEqual({
    x: [0, 1],
    y: [5, 7],
    times: [0, 2],
  });
});

it('turns a total that grows in bursts into a steady rate', () => {
  const curve = curveOf(runOf([8, 8, 8, 8, 16, 16, 16, 16, 24]), { ...options, chart: 'rate:value' });
  expect(curve?.y.slice(4)).toEqual([2, 2, 2, 2, 2]);
});

it("gives Student's 95% interval of the mean", () => {
  const curve = combineSeeds([runOf([1]), runOf([2]), runOf([3])], options);
  expect(curve?.y).toEqual([2]);
  expect(curve?.high?.[0]).toBeCloseTo(2 + 4.3027 / Math.sqrt(3), 3);
});

it('holds the final value of a finished seed, but not of one still being computed', () => {
  expect(combineSeeds([runOf([0, 4], true), runOf([0, 2, 6])], options)?.y).toEqual([0, 3, 5]);
  expect(combineSeeds([runOf([0, 4]), runOf([0, 2, 6])], options)?.y).toEqual([0, 3]);
});

it('the time axis grows to the whole timeline and keeps its unit', () => {
  const axes = [0, 0.75, 0.8, 1.6, 3].map((time) => fitAxis(timeAxis(time, 3), [], 'x'));
  expect(axes.map(({ domain }) => domain[1])).toEqual([0.75, 0.75, 1.5, 3, 3]);
  expect(new Set(axes.map(({ title }) => title))).toEqual(new Set(['Time (s)']));
  expect(timeAxis(0, 3, [2, 2.5]).domain).toEqual([2, 2.5]);
});

it('an axis of episodes turns logarithmic where one run would be crushed, and then stays so for a while', () => {
  expect(needsLogCounter([12, 125], false)).toBe(true);
  expect(needsLogCounter([1, 10], false)).toBe(false);
  expect(needsLogCounter([], true)).toBe(false);
  expect([false, true].map((isLog) => needsLogCounter([30, 125], isLog))).toEqual([false, true]);
});
