import { pairs, range } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sharedExtent } from '../../../src/app/views/charts/draw/axis.ts';
import { chartTable } from '../../../src/app/views/charts/draw/describe.ts';
import { drawChart } from '../../../src/app/views/charts/draw/draw.ts';
import { layOutChart } from '../../../src/app/views/charts/draw/layout.ts';
import { movePoint, nearestPoint } from '../../../src/app/views/charts/draw/pick.ts';
import { settledLimit } from '../../../src/app/views/charts/draw/range.ts';
import { decimate, movingAverage, seriesStyle } from '../../../src/app/views/charts/draw/series.ts';
import type { ChartSeries, ChartSpec } from '../../../src/app/views/charts/draw/types.ts';
import { capture, palette, size } from './helpers.ts';

const axes = { x: { label: 'Time', unit: 's' }, y: { label: 'Latency', unit: 's' } };
const line = (y: number[], label = 'Run'): ChartSeries => ({ label, x: range(y.length), y });
const layOut = (series: ChartSeries[], rest?: Partial<ChartSpec>) =>
  layOutChart({ ...axes, series, ...rest }, size);
const draw = (...args: Parameters<typeof layOut>) =>
  capture((surface) => drawChart(surface, palette, layOut(...args)));

describe('default range', () => {
  const learning = (plateau: number) => line(range(100).map((i) => plateau - 2500 * 0.7 ** i));

  it('cuts off early values that dwarf the settled ones', () => {
    const series = [learning(-26), learning(-42)];
    const { y } = layOut(series, { y: { label: 'Return', limit: settledLimit(series) } });
    expect(y.domain).toEqual([-200, 0]);
  });

  it('keeps a line that is still falling, or that peaks late', () => {
    expect(settledLimit([learning(0)])).toBeUndefined();
    expect(settledLimit([line([...Array<number>(90).fill(1), 500, 1])])).toBeUndefined();
  });
});

describe('chart', () => {
  it('names growing lines at their ends, one under the other', () => {
    const series = [line([1, 2], 'First'), line([1, 2], 'Second')];
    const options = { labels: 'ends', x: { label: 'Time', domain: [0, 10] } } as const;
    const [first, second] = draw(series, options).texts.filter(({ text }) => /First|Second/.test(text));
    expect(first.x - layOut(series, options).x.scale(1)).toBeCloseTo(9);
    expect(second.y - first.y).toBeGreaterThanOrEqual(15);
  });

  it('gives a y-axis from zero between two and four ticks', () => {
    const ticksUpTo = (top: number) => layOut([line([0, top])], { y: { label: 'Count' } }).y.values;
    expect(ticksUpTo(80)).toEqual([0, 40, 80]);
    expect(ticksUpTo(100)).toEqual([0, 50, 100]);
    expect(ticksUpTo(300)).toEqual([0, 100, 200, 300]);
    for (const top of range(1, 120)) expect([2, 3, 4]).toContain(ticksUpTo(top).length);
  });

  it('writes the setting on the axis, unless it lies outside', () => {
    expect(draw([line([1, 2, 3])], { setting: 1.25 }).words).toContain('1.25');
    expect(draw([line([1, 2, 3])], { setting: 7 }).words).not.toContain('7');
  });

  it('never writes a dot’s value beyond another dot', () => {
    const dot = (y: number): ChartSeries => ({
      label: '',
      x: [1],
      y: [y],
      live: true,
      valueLabel: `at ${y}`,
    });
    const { texts, words } = draw([line([100, 100, 100]), dot(49), dot(50), dot(51)]);
    const [lower, upper] = texts.filter(({ text }) => text.startsWith('at '));
    expect(words).not.toContain('at 50');
    expect(lower.y).toBeGreaterThan(upper.y);
  });

  it('shades the gap between two lines, unless one has a break', () => {
    const findGaps = (second: number[]) =>
      draw([line([1, 2, 3]), line(second)], { shadesGap: true }).paths.filter(
        ({ fill }) => fill === palette.grid,
      );
    const { x, y } = layOut([line([1, 2, 3]), line([1, 1, 1])]);
    const [gap] = findGaps([1, 1, 1]);
    const corner = (at: number, value: number) => [x.scale(at), y.scale(value)].map((v) => +v.toFixed(1));
    expect(gap.d).toContain(`L${corner(2, 3).join()}L${corner(2, 1).join()}`);
    expect(findGaps([1, NaN, 1])).toEqual([]);
  });

  it('gives simultaneous markers one label, and writes a repeated label once', () => {
    const markers = [
      ...[0, 1, 2].map((agent) => ({ x: 1, label: `Agent ${agent} times out` })),
      ...[2, 2, 3].map((x) => ({ x, label: 'Grid edited' })),
    ];
    const { words } = draw([line([1, 2, 3, 4, 5])], { markers });
    expect(words.filter((word) => /Agent|Grid/.test(word))).toEqual([
      'Grid edited',
      'Agent 0 times out +2 more',
    ]);
  });

  it('labels only the latest marker of a small chart', () => {
    const markers = [1, 2, 3].map((x) => ({ x, label: `Edit ${x}` }));
    const layout = layOutChart(
      { ...axes, series: [line([1, 2, 3, 4, 5])], markers },
      { ...size, height: 120 },
    );
    const { words } = capture((surface) => drawChart(surface, palette, layout));
    expect(words.filter((word) => word.startsWith('Edit'))).toEqual(['Edit 3']);
  });

  it('names markers in a lane above the plot, and draws no line for one that has no name there', () => {
    const markers = [
      { x: 1, label: 'Picture changes' },
      { x: 2.9, label: 'Crash' },
      { x: 3, label: 'Picture changes' },
    ];
    const args = [[line([1, 2, 3, 4, 5])], { markers, hasMarkerLane: true }] satisfies Parameters<
      typeof draw
    >;
    const { texts, paths } = draw(...args);
    const names = texts.filter(({ text }) => /Picture|Crash/.test(text));
    expect(names.map(({ text }) => text)).toEqual(['Picture changes']);
    expect(names[0].y).toBeLessThan(layOut(...args).plot.y - 6);
    expect(paths.find(({ dash }) => dash?.[0] === 2)?.d.match(/M/g)).toHaveLength(1);
  });

  it('leaves a ring of a dot that another would hide', () => {
    const dots = [0, 1].map((colour) => ({ label: '', x: [1], y: [1], colour, live: true }));
    const outlined = (series: ChartSeries[]) =>
      draw(series).paths.filter(({ stroke }) => stroke === palette.paper);
    expect(outlined(dots).map(({ fill }) => fill)).toEqual([palette.series[1]]);
    expect(outlined([dots[0], { ...dots[1], y: [2] }])).toEqual([]);
  });

  it('writes ticks in the unit of the axis title', () => {
    const { y } = layOut([line([0.01, 0.38])]);
    expect(y.title).toBe('Latency (ms)');
    expect(y.labels).toEqual(['0', '200', '400']);
  });

  it('breaks a line at a missing value, and at zero on a log axis', () => {
    const segments = (y: number[], log: boolean) =>
      draw([line(y)], { y: { label: 'y', log } })
        .paths.find(({ stroke }) => stroke === 'blue')
        ?.d.match(/M/g);
    expect(segments([1, 2, 0, 3, 4], false)).toHaveLength(1);
    expect(segments([1, 2, 0, 3, 4], true)).toHaveLength(2);
    expect(segments([1, 2, Number.NaN, 3, 4], false)).toHaveLength(2);
  });

  it('draws every band translucent and under every line', () => {
    const banded = { ...line([1, 2]), low: [0, 1], high: [2, 3] };
    const marks = draw([banded, banded]).paths.filter(({ fill, stroke }) =>
      palette.series.includes(fill ?? stroke ?? ''),
    );
    expect(marks.map(({ opacity = 1 }) => opacity < 0.3)).toEqual([true, true, false, false]);
  });

  it('keeps the direct labels of coinciding lines apart', () => {
    const { texts } = draw(
      range(7).map((i) => line([1, 0], `Run ${i}`)),
      { labels: 'direct' },
    );
    const rows = texts.filter(({ text }) => text.startsWith('Run')).map(({ y }) => y);
    expect(pairs(rows, (a, b) => b - a >= 14)).toEqual(Array(6).fill(true));
  });

  it('tells seven series apart without colour', () => {
    const styles = (mark: ChartSeries['mark']) =>
      range(7).map((i) => seriesStyle({ ...line([]), mark }, i, palette));
    expect(new Set(styles('line').map(({ dash }) => String(dash))).size).toBe(7);
    expect(new Set(styles('points').map(({ symbol }) => symbol)).size).toBe(7);
  });

  it('gives charts with a shared extent the same scale', () => {
    const all = [line([0, 9.2]), line([0, 87.8])];
    const domains = all.map(
      (one) => layOut([one], { y: { label: 'y', include: sharedExtent(all) } }).y.domain,
    );
    expect(domains[0]).toEqual(domains[1]);
  });

  it('keeps spikes and both ends when it thins a long line', () => {
    const values = range(10_000).map((i) => (i === 4321 ? 99 : Math.sin(i)));
    const kept = decimate(
      values,
      (i) => Math.floor(i / 100),
      () => true,
    );
    expect(kept.length).toBeLessThan(210);
    expect(kept).toEqual(expect.arrayContaining([0, 4321, 9999]));
  });

  it('does not smooth across a gap', () => {
    expect([...movingAverage([2, 4, 6, Number.NaN, 10, 20], 2)]).toEqual([2, 3, 5, Number.NaN, 10, 15]);
  });

  it('finds points by pointer and keyboard, skipping gaps', () => {
    const layout = layOut([line([1, Number.NaN, 1]), line([5, 5, 5])]);
    expect(nearestPoint(layout, { x: layout.x.scale(1.9), y: layout.y.scale(4) })).toEqual({
      series: 1,
      index: 2,
    });
    expect(movePoint(layout, { series: 0, index: 0 }, 'ArrowRight')).toEqual({ series: 0, index: 2 });
  });

  it('exports unsmoothed values under readable headers', () => {
    expect(chartTable({ ...axes, series: [line([1, 3])], smoothing: 2 })).toEqual({
      headers: ['Series', 'Time (s)', 'Latency (s)'],
      rows: [
        ['Run', 0, 1],
        ['Run', 1, 3],
      ],
    });
  });

  it('names in its table a run that it leaves out', () => {
    const { rows } = chartTable({ ...axes, series: [line([1])], leftOut: ['Kept'] });
    expect(rows.at(-1)).toEqual(['Kept (left out)', '', '']);
  });

  it('draws any numbers at finite coordinates', async () => {
    const property = fc.property(fc.array(fc.double(), { maxLength: 5 }), fc.boolean(), (y, log) => {
      expect(draw([{ ...line(y), low: y, high: y }], { y: { ...axes.y, log } }).paths.length).toBeGreaterThan(
        0,
      );
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });
});
