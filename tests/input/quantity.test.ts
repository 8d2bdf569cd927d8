import { expect, it } from 'vitest';
import { conversionFactor, unitInName } from '../../src/input/tables/quantity.ts';

it.each([
  ['ms', 's', 0.001],
  ['KiB', 'B', 1024],
  ['ms/op', 's/op', 0.001],
  ['ops/ms', 'ops/s', 1000],
  ['MB/min', 'kB/s', 1000 / 60],
])('one %s in %s is %d', (from, to, factor) => {
  expect(conversionFactor(from, to)).toBeCloseTo(factor, 9);
});

it.each([
  ['ms', 'MB'],
  ['ops/s', 's/op'],
  ['MB/s', 'MB'],
])('%s does not convert to %s', (from, to) => {
  expect(conversionFactor(from, to)).toBeNaN();
});

it.each([
  ['duration_min', 'min'],
  ['Time in min', 'min'],
  ['Time (in minutes)', 'minutes'],
  ['elapsedMs', 'Ms'],
  ['wall-h', 'h'],
  ['Hours to finish', 'Hours'],
  ['latency_ms_min', 'ms'],
  ['throughput_min', ''],
  ['Tasks per min', ''],
  ['Tasks an hour', ''],
  ['min', ''],
])('finds the unit of %j', (name, unit) => expect(unitInName(name)).toBe(unit));

it('takes "min" for a minimum beside other statistics', () => {
  expect(unitInName('time_min', ['threads', 'time_min', 'time_max'])).toBe('');
});
