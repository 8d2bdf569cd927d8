import { expect, it } from 'vitest';
import { formatCompact, formatQuantity } from '../../../src/app/common/format.ts';

it.each([
  [0.2, 's', '200 ms'],
  [0, 's', '0 s'],
  [3600, 's', '60 min'],
  [20, '%', '20%'],
  [1_500_000, 'B', '1.5 MB'],
  [40, '1/s', '40/s'],
  [-2.5, '€', '−€2.50'],
  [12_345.6, '', '12,346'],
  [0.1 + 0.2, '', '0.3'],
  [2e-9, '', '2e-9'],
  [Number.NaN, 's', '–'],
])('formats %s with unit "%s" as %s', (value, unit, text) => {
  expect(formatQuantity(value, unit)).toBe(text);
});

it('shortens large ticks without making neighbours equal', () => {
  expect([1500, 20_000, 20_500, 3e6].map(formatCompact)).toEqual(['1,500', '20k', '20.5k', '3M']);
});
