import { expect, it } from 'vitest';
import { formatBounded } from '../../src/analysis/statistics/scaling/describe.ts';
import {
  describePrediction,
  describeRange,
  type Subject,
} from '../../src/analysis/studies/scaling/findings.ts';
import { formatAmong, formatPlotted, formatRoughly } from '../../src/document/format.ts';

const format: Subject['format'] = (value, among) => formatAmong(value, 's', among);
const subject: Subject = {
  label: 'Time',
  better: 'less',
  format,
  formatSize: (at, among) => `timeout ${format(at, among)}`,
  parameter: { name: 'timeout', format },
};

it.each([
  [
    [0.0001, 300],
    ['0.0001 s', '300 s'],
  ],
  [
    [0.3, 1.234],
    ['0.3 s', '1.2 s'],
  ],
  [
    [0.002, 30],
    ['2 ms', '30,000 ms'],
  ],
  [
    [0, 0.05],
    ['0 ms', '50 ms'],
  ],
])('writes %j in one unit', (values, expected) => {
  for (const write of [formatPlotted, formatRoughly])
    expect(values.map((value) => write(value, 's', values))).toEqual(expected);
});

it('gives a range, a prediction and an interval one unit each', () => {
  const bounded = { value: 1.1, low: 0.9, high: 1.3 };
  expect(describeRange(0.15, 2, subject)).toBe('timeout 0.15 s to 2 s');
  expect(describePrediction({ ...bounded, n: 4 }, subject)).toBe(
    'Predicted for timeout 4 s: 1.1 s (0.9 s to 1.3 s).',
  );
  expect(formatBounded(bounded, format)).toBe('1.1 s (0.9 s to 1.3 s)');
});
