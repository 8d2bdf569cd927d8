import { describe, expect, it } from 'vitest';
import { adjustLimits, ticksAmong } from '../../../src/app/playground/scaling/draw/axisShape.ts';

/** The result is the lines' first value. */
const adjust = (declared: [number, number], lines: number[], rest = {}) =>
  adjustLimits(declared, { results: lines.slice(0, 1), lines, earlier: [], ...rest });

describe('a curve’s declared y-axis', () => {
  it('stays while the result is on it and the lines fill a quarter', () => {
    expect(adjust([0, 250], [70, 10, 63])).toEqual([0, 250]);
    expect(adjust([0, 100], [25, 10], { unit: '%' })).toEqual([0, 100]);
  });

  it('stays if a line leaves it away from the setting, and without any value but 0', () => {
    expect(adjust([0, 250], [160, 40, 640])).toEqual([0, 250]);
    expect(adjust([0, 250], [0, 0])).toEqual([0, 250]);
    expect(adjust([0, 250], [])).toEqual([0, 250]);
  });

  it('grows to cover a result beyond it, and then the rest of the line if that is near', () => {
    expect(adjust([0, 1], [1.4, 1.1, 1.9])).toEqual([0, 2]);
    expect(adjust([0, 250], [290, 10, 5000])).toEqual([0, 300]);
    expect(adjust([50, 100], [42, 70], { unit: '%' })).toEqual([0, 100]);
  });

  it('grows if most of the curve would lie above it', () => {
    expect(adjust([0, 1], [0.7, 1.2, 1.6, 1.9])).toEqual([0, 2]);
  });

  it('shrinks until the lines fill at least a quarter', () => {
    for (const highest of [0.013, 0.7, 2.2, 14, 38, 59]) {
      const [floor, top] = adjust([0, 240], [highest / 2, highest], { earlier: [2.4 * highest, 200] });
      expect(floor).toBe(0);
      expect(highest / top).toBeGreaterThanOrEqual(0.25);
      expect(top).toBeGreaterThanOrEqual(2.4 * highest);
    }
  });

  it('does not make a few points of a percentage look like much', () => {
    expect(adjust([0, 100], [0.3, 0.4], { unit: '%' })).toEqual([0, 10]);
    expect(adjust([0, 100], [97, 98], { unit: '%' })).toEqual([50, 100]);
  });

  it('keeps its zero for a time, and for a share whose earlier curve needs it', () => {
    expect(adjust([0, 100], [85, 90], { unit: 's' })).toEqual([0, 100]);
    expect(adjust([0, 100], [85, 90], { unit: '%', earlier: [30] })).toEqual([0, 100]);
  });

  it('does not shrink while the lines are being revealed', () => {
    expect(adjust([0, 100], [14], { unit: '%', isPartial: true })).toEqual([0, 100]);
  });
});

it('an axis takes all stops as ticks if the evenly spaced ones would leave a gap', () => {
  expect(ticksAmong([3, 5, 9, 15, 25, 35, 49], false)).toEqual([3, 5, 9, 15, 25, 35, 49]);
  expect(ticksAmong([1, 2, 3, 4, 6, 8, 16], true)).toEqual([1, 2, 4, 8, 16]);
});
