import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { describeChart } from '../../../src/app/views/charts/draw/describe.ts';
import { layOutChart } from '../../../src/app/views/charts/draw/layout.ts';
import type { ChartSeries } from '../../../src/app/views/charts/draw/types.ts';

function describeLine(line: Pick<ChartSeries, 'y'> & Partial<ChartSeries>): string {
  const series = [{ label: 'Team', x: [1, 2, 4, 8, 16], ...line }];
  const spec = { x: { label: 'Agents' }, y: { label: 'Match', unit: '%' }, series };
  return describeChart(layOutChart(spec, { width: 400, height: 300 }));
}

describe('a curve’s description', () => {
  it.each([
    { y: [10, 40, 70, 50, 30], text: 'from 10% at 1, through a peak of 70% at 4, to 30% at 16.' },
    { y: [70, 40, 10, 30, 50], text: 'from 70% at 1, through a low of 10% at 4, to 50% at 16.' },
    { y: [10, 40, 69, 70, 70], text: 'from 10% at 1, through a plateau from 69% at 4, to 70% at 16.' },
    { y: [10, 25, 40, 55, 70], text: 'from 10% at 1 to 70% at 16.' },
    { y: [10, NaN, 70, 50, 30], text: 'from 10% at 1, through a peak of 70% at 4, to 30% at 16.' },
  ])('reads “$text”', ({ y, text }) => {
    expect(describeLine({ y })).toBe(`Match against Agents. Team: ${text}`);
  });

  it('names no peak that lies within the intervals', () => {
    const y = [40, 45, 55, 45, 40];
    expect(describeLine({ y })).toContain('peak');
    const intervals = { low: y.map((mean) => mean - 20), high: y.map((mean) => mean + 20) };
    expect(describeLine({ y, ...intervals })).not.toContain('through');
    expect(describeLine({ y, undrawn: intervals })).not.toContain('through');
  });

  it('finds the exact peak of a long line', () => {
    const x = range(1000);
    expect(describeLine({ x, y: x.map((at) => 90 - Math.abs(at - 333) / 10) })).toContain(
      'peak of 90% at 333,',
    );
  });
});
