import { expect, it } from 'vitest';
import { formatClock, formatTime } from '../../../src/app/common/format.ts';
import { describeSpan } from '../../../src/app/views/charts/draw/span.ts';

const lineTo = (count: number) => ({
  x: [0, count],
  times: [0, 600],
  span: { seconds: 120, widened: false },
});

it.each([
  [1500, '1200.0 s', '1,200 s', '120 s'],
  [3600, '20.00 min', '20 min', '2 min'],
  [36_000, '0.33 h', '0.333 h', '0.0333 h'],
])(
  'gives the clock, a moment and a window one unit on a timeline of %d s',
  (horizon, clock, moment, length) => {
    expect(formatClock(1200, horizon)).toBe(clock);
    expect(formatTime(1200, horizon)).toBe(moment);
    expect(describeSpan([lineTo(600)], { horizon })).toBe(`last ${length}`);
  },
);

it('states a window in what the x-axis counts', () => {
  const axis = { horizon: 600, counts: 'round' } as const;
  expect(describeSpan([lineTo(5990)], axis)).toBe('about the last 1,200 rounds');
  expect(describeSpan([lineTo(100), lineTo(400)], axis)).toBe('last 20 to 80 rounds');
  expect(describeSpan([lineTo(0)], axis)).toBe('trailing window');
});
