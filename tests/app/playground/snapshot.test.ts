import { describe, expect, it } from 'vitest';
import type { Figure } from '../../../src/findings/runs/figure.ts';
import { type RunInput, takeSnapshot } from '../../../src/findings/runs/snapshot.ts';
import { combineSeeds } from '../../../src/findings/runs/lines.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';

const metrics = [{ id: 'world.share', label: 'Share', unit: '%', help: '' }];

/** A percentage of `perSecond` samples each second, whose value in each second is given. */
function createSeed(values: readonly number[], perSecond = 10): RunInput['seeds'][number] {
  const times = Float64Array.from({ length: values.length + 1 }, (_, row) => row);
  const counts = times.map((time) => time * perSecond);
  const means = times.map((time) => values.slice(0, time).reduce((sum, value) => sum + value, 0) / time);
  const totals = { counts, weights: counts, histograms: Array.from(times, () => ({})) };
  const series = { times, values: means, totals };
  return { metrics, series, seconds: values.length, finished: false };
}

const sinceStart: PlaygroundDocument = { ...blankDocument, view: { window: 0 } };
const changed: PlaygroundDocument = {
  ...sinceStart,
  commands: [{ time: 4, do: 'set', path: 'network.loss', value: 0.5 }],
};

function read(
  document: PlaygroundDocument,
  seeds: RunInput['seeds'],
  time: number,
  shown?: Map<string, Figure>,
): Figure {
  return takeSnapshot({ document, runs: [{ seeds }], time, horizon: 20 }, shown).read(0, 'world.share');
}

describe('a snapshot', () => {
  it('reads all runs at the latest sample that each has', () => {
    const runs = [{ seeds: [createSeed([10, 10, 100])] }, { seeds: [createSeed([20, 20])] }];
    const snapshot = takeSnapshot({ document: sinceStart, runs, time: 3, horizon: 20 });
    expect(snapshot.time).toBe(2);
    expect([0, 1].map((run) => snapshot.read(run, 'world.share').value)).toEqual([10, 20]);
  });

  it('waits for a live run that is still catching up', () => {
    const live = (values: number[]) => ({ seeds: [{ ...createSeed(values), current: [NaN] }] });
    const timeOf = (...runs: RunInput[]) =>
      takeSnapshot({ document: sinceStart, runs, time: 3, horizon: 20 }).time;
    expect(timeOf(live([10, 10, 10]), live([20, 20, 20]))).toBe(3);
    expect(timeOf(live([10, 10, 10]), live([20, 20]))).toBe(2);
  });

  it('gives the value at which the chart ends, with the margin over its seeds', () => {
    const seeds = [20, 50, 80].map((value) => createSeed([value, value]));
    const figure = read(sinceStart, seeds, 2);
    const curve = combineSeeds(seeds, { chart: 'world.share', horizon: 20, window: 0 });
    expect(figure).toMatchObject({ value: curve?.y.at(-1), count: 60, seeds: 3 });
    expect(figure.margin).toBeCloseTo((4.303 * 30) / Math.sqrt(3), 1);
  });

  it('lists the small counts that it has read from a live run, since a picture can show them too', () => {
    const live = {
      metrics: [
        { id: 'protocol.committed', label: 'Committed', unit: '', help: '' },
        { id: 'world.messages', label: 'Messages', unit: '', help: '' },
        { id: 'world.coverage', label: 'Coverage', unit: '%', help: '' },
      ],
      series: { times: Float64Array.of(0), values: Float64Array.of(0, 0, 0) },
      current: [7, 5000, 50],
      seconds: 1,
      finished: false,
    };
    const snapshot = takeSnapshot({ document: sinceStart, runs: [{ seeds: [live] }], time: 1, horizon: 20 });
    expect(live.metrics.map(({ id }) => snapshot.read(0, id).value)).toEqual([7, 5000, 50]);
    expect(snapshot.counts).toEqual([
      { run: 0, metric: 'protocol.committed', value: 7 },
      { run: 0, metric: 'world.coverage', value: 50, slack: 3 },
    ]);
  });

  it('has a provisional mean from the first of several seeds, where a lone run has too few samples', () => {
    const input = { runs: [{ seeds: [createSeed([100], 3)] }], time: 1, horizon: 20 };
    const document = { ...sinceStart, view: { ...sinceStart.view, seeds: 12 } };
    const valueIf = (isProvisional: boolean): number =>
      takeSnapshot({ ...input, document, isProvisional }).read(0, 'world.share').value;
    expect([valueIf(false), valueIf(true)]).toEqual([NaN, 100]);
  });

  it('does not take a few equal outcomes for certainty', () => {
    expect(read(sinceStart, [createSeed([100])], 1).margin).toBeCloseTo(13.9, 1);
  });

  it('leaves out what came before a live change', () => {
    const seeds = [createSeed([90, 90, 90, 90, 10, 10])];
    expect(read(changed, seeds, 6)).toMatchObject({ value: 10, count: 20, isStale: false });
    expect(read({ ...changed, view: { window: 5 } }, seeds, 6).value).toBe(10);
    expect(read(changed, seeds, 3)).toMatchObject({ value: 90, isStale: false });
  });

  it('keeps the last figure as stale until the window has refilled, but not for ever', () => {
    const seeds = [createSeed([90, 90, 90, 90, 10, 10, 10, 10], 3)];
    const shown = new Map<string, Figure>();
    expect(read(sinceStart, seeds, 4, shown)).toMatchObject({ value: 90, isStale: false });
    expect(read(changed, seeds, 4, shown)).toMatchObject({ value: 90, isStale: true });
    expect(read(changed, seeds, 5, shown)).toMatchObject({ value: 90, isStale: true });
    expect(read(changed, seeds, 7, shown)).toMatchObject({ value: NaN, isStale: false });
    expect(read(changed, seeds, 8, shown)).toMatchObject({ value: 10, isStale: false });
  });

  it('keeps the trailing window of a kept run that the change did not reach', () => {
    const run = { seeds: [createSeed([90, 90, 90, 90, 10, 10])] };
    function readBoth(window: number): number[] {
      const document = {
        ...changed,
        pinned: [{ scenario: changed.scenario, commands: [] }],
        view: { window },
      };
      const snapshot = takeSnapshot({ document, runs: [run, run], time: 6, horizon: 20 });
      return [0, 1].map((index) => snapshot.read(index, 'world.share').value);
    }
    expect(readBoth(4)).toEqual([10, 50]);
    expect(readBoth(0)).toEqual([10, 10]);
  });

  it('marks a live figure as stale until the first sample after a change', () => {
    const seeds = [{ ...createSeed([90, 90, 90, 90, 10]), current: [90] }];
    expect(read(changed, seeds, 4.5)).toMatchObject({ value: 90, isStale: true });
  });

  it('does not fall back to fewer seeds while they are recomputed', () => {
    const shown = new Map<string, Figure>();
    read(sinceStart, [createSeed([20]), createSeed([80])], 1, shown);
    const input = { document: sinceStart, runs: [{ seeds: [createSeed([20])] }], time: 1, horizon: 20 };
    const figure = (isProvisional: boolean) =>
      takeSnapshot({ ...input, isProvisional }, shown).read(0, 'world.share');
    expect(figure(true)).toMatchObject({ value: 50, isStale: true });
    expect(figure(false)).toMatchObject({ value: 20, isStale: false });
  });

  it('marks a run without seeds as stale, unless it has failed', () => {
    const runs = [{ seeds: [] }, { seeds: [], error: 'Too many messages.' }];
    const snapshot = takeSnapshot({ document: sinceStart, runs, time: 3, horizon: 20 });
    expect([0, 1].map((run) => snapshot.read(run, 'world.share').isStale)).toEqual([true, false]);
  });
});
