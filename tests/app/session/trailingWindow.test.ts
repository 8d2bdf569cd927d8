import { range } from 'd3';
import { expect, it } from 'vitest';
import { record } from '../../../src/engine/open.ts';
import { sharedLearningExamples } from '../../../src/content/examples/sharedLearning.ts';
import { type SampledRun, windowedSeries } from '../../../src/findings/runs/trailingWindow.ts';

/** A run that observes a batch of values in each second, and reports their mean or a percentile since time 0. */
function observe(batches: number[][], rank?: number): SampledRun {
  const seen = range(batches.length + 1).map((second) =>
    batches
      .slice(0, second)
      .flat()
      .toSorted((a, b) => a - b),
  );
  const counts = Float64Array.from(seen, ({ length }) => length);
  const summarize = (all: number[]): number =>
    rank ? all[Math.ceil(rank * all.length) - 1] : all.reduce((sum, value) => sum + value, 0) / all.length;
  const toPairs = (all: number[]): Float64Array =>
    Float64Array.from(
      [...new Set(all)].flatMap((value) => [value, all.filter((one) => one === value).length]),
    );
  const histograms = seen.map((all) => ({ 0: rank ? { rank, pairs: toPairs(all) } : undefined }));
  return {
    metrics: [{ id: 'value', label: 'Value', unit: '', help: '' }],
    series: {
      times: Float64Array.from(seen.keys()),
      values: Float64Array.from(seen, summarize),
      totals: { counts, weights: counts, histograms },
    },
  };
}

const batch = (count: number, value: number): number[] => Array<number>(count).fill(value);
const plot = (run: SampledRun, seconds: number, runs?: number): number[] => [
  ...(windowedSeries(run, 'value', { seconds, runs })?.values ?? []),
];

it('shows an outage in full, where the mean since the start only sags', () => {
  const run = observe([100, 100, 0, 0, 0].map((value) => batch(10, value)));
  expect(plot(run, 2)).toEqual([NaN, 100, 100, 50, 0, 0]);
  expect(plot(run, 0).at(-1)).toBe(40);
});

it('lets a percentile recover', () => {
  const run = observe(
    [3, 0.1, 0.2].map((value) => batch(100, value)),
    0.99,
  );
  expect(plot(run, 1)).toEqual([NaN, 3, 0.1, 0.2]);
  expect(plot(run, 0)).toEqual([NaN, 3, 3, 3]);
});

it('draws nothing from too few samples, which averaged runs pool', () => {
  const run = observe([batch(4, 1), batch(4, 1), batch(4, 1)]);
  expect(plot(run, 0)).toEqual([NaN, NaN, NaN, 1]);
  expect(plot(run, 0, 3)).toEqual([NaN, 1, 1, 1]);
  expect(plot(observe([batch(99, 1), batch(1, 1)], 0.99), 0)).toEqual([NaN, NaN, 1]);
});

it('widens a window that has too few samples, but leaves a gap rather than show stale ones', () => {
  const run = observe([batch(10, 1), batch(10, 2), [], [], [], []]);
  expect(plot(run, 1)).toEqual([NaN, 1, 2, 2, 2, 2, NaN]);
  expect(windowedSeries(run, 'value', { seconds: 1 })?.span).toEqual({ seconds: 1, widened: true });
});

it('recovers the share of optimal choices in each interval from a real recording', () => {
  const [sharedLearning] = sharedLearningExamples;
  const run = record(sharedLearning.document.scenario, [], 60);
  const recent = windowedSeries(run, 'environment.optimal', { seconds: 5 })?.values.at(-1) ?? NaN;
  const overall = windowedSeries(run, 'environment.optimal', { seconds: 0 })?.values.at(-1) ?? NaN;
  expect(recent).toBeGreaterThan(overall);
  expect(recent).toBeLessThanOrEqual(100);
  // It is a whole number of choices out of those that all agents made in five rounds.
  const choices = 5 * run.n;
  expect((recent * choices) / 100).toBeCloseTo(Math.round((recent * choices) / 100), 4);
  expect(windowedSeries(run, 'environment.regret', { seconds: 5 })).toBeNull();
});

it('ends the line of a time per piece of work one window after the last piece', () => {
  const run = observe([batch(20, 1), [], [], []]);
  const leavesOut = { metric: 'unserved', clause: 'of requests fail' };
  expect(plot(run, 1)).toEqual([NaN, 1, 1, 1, 1]);
  expect(plot({ ...run, metrics: [{ ...run.metrics[0], leavesOut }] }, 1)).toEqual([NaN, 1, NaN, NaN, NaN]);
});

it('keeps a share at 100% while overdue work is served after all', () => {
  // Of 20 requests, 10 are overdue. They are then served, and so are 10 more.
  const { metrics, series } = observe([[...batch(10, 100), ...batch(10, 0)], batch(10, 200)]);
  expect(plot({ metrics: [{ ...metrics[0], countsOverdue: true }], series }, 1)).toEqual([NaN, 50, 100]);
});
