/** Where a chart puts the labels of its lines. The geometry is checked on the lines' own segments. */
import { cross, min, pairs, range } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { drawChart } from '../../../src/app/views/charts/draw/draw.ts';
import { drawValueGuides } from '../../../src/app/views/charts/draw/guides.ts';
import { type ChartLayout, layOutChart } from '../../../src/app/views/charts/draw/layout.ts';
import { layOutLineLabels } from '../../../src/app/views/charts/draw/lineLabels.ts';
import { seriesStyle } from '../../../src/app/views/charts/draw/series.ts';
import type { ChartSpec } from '../../../src/app/views/charts/draw/types.ts';
import { overlaps, type Rect } from '../../../src/app/views/drawing/draw/surface.ts';
import { capture, palette } from './helpers.ts';

const PHONE = { width: 358, height: 140 };
const LAPTOP = { width: 320, height: 240 };
const NAMES = ['Neighbours', 'Talk to everyone', 'Nobody'];
const SIZES = [2, 4, 6, 8, 10];

/** Lines with a dot each at the size with the index `at`. */
function layOut(means: number[][], at: number, size = PHONE, rest: Partial<ChartSpec> = {}) {
  const lines = means.map((y, i) => ({ label: NAMES[i], colour: i, x: SIZES, y }));
  const dots = lines.map((line) => ({
    ...line,
    x: [SIZES[at]],
    y: [line.y[at]],
    readout: `${line.y[at]}%`,
    live: true,
    decoration: true,
  }));
  const axes = { x: { label: 'Agents', ticks: SIZES }, y: { label: 'Match', domain: [0, 100] as const } };
  return layOutChart(
    { ...axes, series: [...lines, ...dots], setting: SIZES[at], labels: 'ends', ...rest },
    size,
  );
}

function readLabels(layout: ChartLayout) {
  const styles = layout.series.map((one, i) => seriesStyle(one, i, palette));
  return layOutLineLabels(layout, styles).flatMap(({ label, place }) => {
    if (!place) return [];
    const words = label.shapes[place.shape].rows.flat().map(({ text }) => text);
    return { ...place, text: words.join(' ') };
  });
}

function distanceToLine({ series, x, y }: ChartLayout, line: number, box: Rect): number {
  const corners = Array.from(series[line].x, (at, i) => [x.scale(at), y.scale(series[line].y[i])]);
  const points = pairs(corners).flatMap(([from, to]) =>
    range(81).map((step) => from.map((start, i) => start + ((to[i] - start) * step) / 80)),
  );
  return min(points, ([px, py]) =>
    Math.hypot(
      Math.max(0, box.x - px, px - box.x - box.width),
      Math.max(0, box.y - py, py - box.y - box.height),
    ),
  )!;
}

it.each([
  [1, ['Hub and Gossip']],
  [20, ['Hub', 'Gossip']],
])('two grey lines that end %d apart are named %j', (gap, texts) => {
  const series = ['Hub', 'Gossip'].map((label, i) => ({
    label,
    colour: 'muted' as const,
    dashed: false,
    x: SIZES,
    y: SIZES.map((size) => (size * (80 - i * gap)) / 10),
  }));
  expect(readLabels(layOut([], 0, LAPTOP, { series })).map(({ text }) => text)).toEqual(texts);
});

it('a line that joins another from below has its name below', () => {
  const means = [
    [1, 11, 20, 25, 30],
    [1, 8, 15, 23, 30],
  ];
  const [upper, lower, dot] = layOut(means, 2, LAPTOP).spec.series;
  const layout = layOut([], 2, LAPTOP, { series: [upper, { ...lower, label: 'Nobody' }, dot] });
  const { box, anchor } = readLabels(layout).find(({ text }) => text === 'Nobody')!;
  expect(box.y).toBeGreaterThan(anchor.y);
});

/** A line that rises or falls, and may then turn. */
const percent = fc.integer({ min: 0, max: 100 });
const bentLine = fc
  .tuple(percent, percent, percent)
  .map(([a, b, c]) => [a, (a + b) / 2, b, (b + c) / 2, c].map(Math.round));

describe.each([
  ['a phone', PHONE, 2],
  ['a laptop', LAPTOP, 2],
  ['a laptop', LAPTOP, 3],
])('on %s (%j), with %d lines', (_, size, count) => {
  it('each has one label with its name and value, which covers no line and no other label', async () => {
    const lines = fc.array(bentLine, { minLength: count, maxLength: count });
    const property = fc.property(lines, fc.nat(SIZES.length - 1), (means, at) => {
      const layout = layOut(means, at, size);
      const labels = readLabels(layout);
      const texts = means.map((y, i) => `${NAMES[i]} ${y[at]}%`);
      expect(labels.map(({ text }) => text).toSorted()).toEqual(texts.toSorted());
      expect(cross(labels, labels).filter(([a, b]) => a !== b && overlaps(a.box, b.box))).toEqual([]);
      for (const { box, text, leader } of labels) {
        const distances = means.map((_y, line) => distanceToLine(layout, line, box));
        expect(Math.min(...distances)).toBeGreaterThan(1.6);
        // The placer sees the lines in columns of four pixels.
        if (!leader) expect(distances[texts.indexOf(text)]).toBeLessThan(Math.min(...distances) + 5);
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 60 });
  });
});

it('lines that run close together are named on their own sides', () => {
  const layout = layOut([SIZES.map(() => 48), SIZES.map(() => 52)], 2, LAPTOP);
  const [upper, lower] = readLabels(layout);
  expect([upper.text, lower.text]).toEqual(['Talk to everyone 52%', 'Neighbours 48%']);
  expect(upper.box.y + upper.box.height).toBeLessThan(layout.y.scale(52));
  expect(lower.box.y).toBeGreaterThan(layout.y.scale(48));
});

it('a line whose value stands beside the chart has only its name, at its dot', () => {
  const layout = layOut([SIZES.map(() => 80), SIZES.map(() => 20)], 1, LAPTOP);
  const series = layout.series.map((one) => ({ ...one, hidesReadout: one.label === NAMES[0] }));
  const [upper, lower] = readLabels({ ...layout, series });
  expect([upper.text, lower.text]).toEqual(['Neighbours', 'Talk to everyone 20%']);
  expect(upper.anchor.x).toBe(layout.x.scale(SIZES[1]));
});

it('a curve keeps the size of its plot whatever its values, and with a ghost', () => {
  const means = [[10, 20, 30, 40, 50], SIZES.map(() => 90)];
  const ghost = { label: 'Before', lines: [{ label: NAMES[0], x: SIZES, y: SIZES, successor: 0 }] };
  for (const size of [PHONE, LAPTOP, { width: 358, height: 105 }]) {
    const { plot } = layOut(means, 0, size);
    expect(layOut(means.toReversed(), 4, size, { ghost }).plot).toEqual(plot);
  }
  expect(layOut(means, 0).plot.width).toBeGreaterThan(0.85 * PHONE.width);
});

it('a low plot with three lines drops its ghosts', () => {
  const means = [90, 50, 10].map((value) => SIZES.map(() => value));
  const ghost = { label: 'Before', lines: [{ label: NAMES[0], x: SIZES, y: SIZES, successor: 0 }] };
  expect(layOut(means, 2, LAPTOP, { ghost }).ghosts).toHaveLength(1);
  expect(layOut(means, 2, { width: 358, height: 100 }, { ghost }).ghosts).toEqual([]);
});

it('the size that the headline names has a tick, even right beside the setting', () => {
  const ticksFor = (named: number) => {
    const layout = layOut([SIZES], 2, PHONE, { named });
    return capture((surface) => drawChart(surface, palette, layout)).texts.filter(
      ({ y }) => y > layout.plot.y + layout.plot.height && y < layout.plot.y + layout.plot.height + 20,
    );
  };
  expect(ticksFor(9).map(({ text }) => text)).toEqual(['6', '9']);
  expect(ticksFor(6).map(({ text }) => text)).toEqual(['6']);
  const [setting, named] = ticksFor(6.1);
  expect(named.x - setting.x).toBeGreaterThan(15);
});

it('where lower is better, a line that runs along zero is named under itself', () => {
  const means = [
    [70, 20, 6, 6, 6],
    [70, 50, 29, 8, 8],
  ];
  const layout = layOut(means, 2, PHONE, { better: 'less' });
  const lowest = readLabels(layout).find(({ text }) => text === 'Neighbours 6%')!;
  expect(lowest.leader).toBeUndefined();
  expect(lowest.box.y).toBeGreaterThan(layout.y.scale(6));
});

it('a value has its name also where the margin holds the notes', () => {
  const wide = { width: 900, height: 400 };
  const layout = layOut([SIZES.map(() => 80), SIZES.map(() => 20)], 2, wide, { labels: 'direct' });
  expect(readLabels(layout).map(({ text }) => text)).toEqual(['Neighbours 80%', 'Talk to everyone 20%']);
});

it('a label keeps off a level line and the guide of the setting', () => {
  const means = [[20, 40, 60, 62, 62], SIZES.map(() => 30)];
  const layout = layOut(means, 2, LAPTOP, { references: [{ y: 67, label: 'Limit' }] });
  const level = { ...layout.plot, y: layout.y.scale(67) - 2, height: 4 };
  const guide = { x: layout.x.scale(6) - 2, y: layout.y.scale(30), width: 4, height: LAPTOP.height };
  const labels = readLabels(layout);
  expect(labels).toHaveLength(2);
  expect(labels.filter(({ box }) => overlaps(box, level) || overlaps(box, guide))).toEqual([]);
});

it('a guide stops under a label that has no other place', () => {
  const layout = layOut([SIZES.map(() => 90)], 2, LAPTOP);
  const label = { x: layout.x.scale(6) - 20, y: 100, width: 40, height: 14 };
  const topOf = (labels: Rect[]) =>
    Number(
      capture((surface) => drawValueGuides(surface, palette, layout, labels))
        .paths[0].d.split(',')
        .at(-1),
    );
  expect(topOf([])).toBeCloseTo(layout.y.scale(90), 0);
  expect(topOf([label])).toBeGreaterThan(label.y + label.height);
});

it('a label keeps a space from its line where there is room', () => {
  const layout = layOut([SIZES.map(() => 80), SIZES.map(() => 30)], 2, LAPTOP);
  const distances = readLabels(layout).map(({ box }, line) => distanceToLine(layout, line, box));
  expect(distances.map((distance) => distance > 5)).toEqual([true, true]);
});
