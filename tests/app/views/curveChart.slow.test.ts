import { cross } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chartTable, describeChart } from '../../../src/app/views/charts/draw/describe.ts';
import { drawChart } from '../../../src/app/views/charts/draw/draw.ts';
import { layOutChart } from '../../../src/app/views/charts/draw/layout.ts';
import type { ChartSpec } from '../../../src/app/views/charts/draw/types.ts';
import { textBox } from '../../../src/app/views/drawing/draw/labels.ts';
import { blankSurface, overlaps, type Rect } from '../../../src/app/views/drawing/draw/surface.ts';
import { capture, palette } from './helpers.ts';

const SIZES = [4, 8, 12];
const BEFORE = 'Before: memory 16 GB';
const toLine = (y: number[], i: number) => ({
  label: `Design ${i}`,
  colour: i,
  x: SIZES.slice(0, y.length),
  y,
});

/** Lines with a dot each at the size with the index `at`. */
function layOut(means: number[][], rest: Partial<ChartSpec> = {}, at = 1) {
  const lines = means.map(toLine);
  const dots = lines
    .filter(({ y }) => y.length > 0)
    .map((line) => ({
      ...line,
      x: [SIZES[at]],
      y: [line.y[at]],
      readout: `${line.y[at]}%`,
      live: true,
      decoration: true,
    }));
  const axes = { x: { label: 'Servers' }, y: { label: 'Missed', domain: [0, 100] as const } };
  return layOutChart(
    { ...axes, series: [...lines, ...dots], setting: SIZES[at], labels: 'ends', ...rest },
    { width: 400, height: 320 },
  );
}
const draw = (...args: Parameters<typeof layOut>) =>
  capture((surface) => drawChart(surface, palette, layOut(...args)));
const ghostOf = (...means: number[][]) => ({
  label: BEFORE,
  lines: means.map((y, i) => ({ ...toLine(y, i), successor: i })),
});
const rising = [10, 30, 50];
const high = [70, 80, 90];

describe('means on the dots', () => {
  it('are both written, and no labels overlap', async () => {
    const line = fc.array(fc.integer({ min: 0, max: 100 }), { minLength: 3, maxLength: 3 });
    const property = fc.property(line, line, fc.nat(2), (first, second, at) => {
      const written: { text: string; box: Rect }[] = [];
      drawChart(
        {
          ...blankSurface,
          text: (text, ...place) => void written.push({ text, box: textBox(text, ...place) }),
        },
        palette,
        layOut([first, second], {}, at),
      );
      expect(written.map(({ text }) => text)).toEqual(
        expect.arrayContaining([`${first[at]}%`, `${second[at]}%`]),
      );
      expect(cross(written, written).filter(([a, b]) => a !== b && overlaps(a.box, b.box))).toEqual([]);
    });
    await fc.assert(property, { seed: 1, numRuns: 40 });
  });

  it('point beyond a fixed axis', () => {
    expect(draw([[50, 480, 900], rising]).words).toEqual(expect.arrayContaining(['↑ 480%', '30%']));
  });

  it('are read to screen readers', () => {
    expect(describeChart(layOut([rising]))).toContain('Design 0 is 30% at 8.');
  });
});

it('a compared run’s dashes show over an equal line', () => {
  const series = [0, 1].map((run) => ({ ...toLine(rising, run), colour: { run } }));
  const lines = draw([], { series }).paths.filter(({ width = 0 }) => width > 3);
  expect(lines.map(({ dash = [] }) => dash.length > 0)).toEqual([false, true]);
});

describe('a ghost', () => {
  it('is drawn and named only for a line that has moved', () => {
    const ghost = ghostOf([10, 30.5, 50], [70, 60, 65]);
    expect(layOut([rising, high], { ghost }).ghosts).toEqual([ghost.lines[1]]);
    expect(draw([rising, high], { ghost }).words.filter((word) => /before/i.test(word))).toEqual([BEFORE]);
    expect(draw([rising], { ghost: ghostOf(rising) }).words).toEqual(draw([rising]).words);
  });

  it('is alone among three lines: the first that has moved notably', () => {
    const lines = [rising, high, [5, 5, 5]];
    const all = ghostOf([10, 50, 70], [70, 50, 40], [20, 20, 20]);
    expect(layOut(lines, { ghost: all }).ghosts).toEqual([all.lines[0]]);
    const second = ghostOf([10, 33, 53], [70, 50, 40], [5, 5, 5]);
    expect(layOut(lines, { ghost: second }).ghosts).toEqual([second.lines[1]]);
  });

  it('is left out among four lines', () => {
    const lines = [rising, high, [5, 5, 5], [60, 60, 60]];
    expect(layOut(lines, { ghost: ghostOf([10, 50, 70]) }).ghosts).toEqual([]);
  });

  it('gives only its value if it lies mostly beyond the axis', () => {
    const ghost = ghostOf([10, 300, 500]);
    expect(layOut([rising], { ghost }).ghosts).toEqual([]);
    expect(draw([rising], { ghost }).words.filter((word) => /before/i.test(word))).toEqual(['↑ before: 300']);
  });

  it('stands in for a line that is being computed', () => {
    const { ghosts, x } = layOut([[]], { ghost: ghostOf(rising) });
    expect(ghosts).toHaveLength(1);
    expect(x.domain).toEqual([4, 12]);
  });

  it('keeps a fitted axis from shrinking', () => {
    const y = { label: 'Missed' };
    expect(layOut([rising], { y, ghost: ghostOf(high) }).y.domain).toEqual(layOut([high], { y }).y.domain);
  });

  it('has its own rows in the table', () => {
    const { rows } = chartTable(layOut([rising], { ghost: ghostOf(high) }).spec);
    expect(rows).toContainEqual([`Design 0 (${BEFORE})`, 12, 90]);
  });
});

it.each([
  ['more', palette.series[1]],
  ['less', palette.series[0]],
] as const)('where %s is better, the gap has the leader’s colour', (better, colour) => {
  const shades = draw([rising, high], { shadesGap: true, better }).paths.filter(
    ({ fill, opacity = 1 }) => fill && opacity < 0.2,
  );
  // The loser's shade runs out and back along its own corners.
  const withArea = shades.filter(({ d }) => new Set(d.slice(1).split('L')).size > SIZES.length);
  expect(withArea.map(({ fill }) => fill)).toEqual([colour]);
});

it.each([200, 260, 320, 500])('a line that leaves the top on its way to %d is named beside it', (end) => {
  const means = [
    [0, end / 2, end],
    [1, 2, 3],
  ];
  const { x } = layOut(means);
  const name = draw(means, { series: means.map(toLine) }, 0).texts.find(({ text }) => text === 'Design 0');
  const exit = x.scale(4 + (8 * 100) / end);
  // The name's x is its left end.
  expect(Math.abs(name!.x - exit)).toBeLessThan(100);
});
