import { expect, it } from 'vitest';
import { formatFixed, formatMoney, formatNumber, formatRounded } from '../../src/engine/contract/format.ts';
import { formatRoughly } from '../../src/document/format.ts';
import { formatQuantity } from '../../src/app/common/format.ts';
import { formatCost } from '../../src/extras/traces/display.ts';

it.each([
  [0, '$0'],
  [0.000_004_5, '$0.0000045'],
  [0.012_34, '$0.0123'],
  [0.1 + 0.2, '$0.30'],
  [0.9999, '$1.00'],
  [12.344, '$12.34'],
  [1234.5, '$1,235'],
  [-2.5, '−$2.50'],
  [Number.NaN, '–'],
])('writes %s dollars as %s in charts and traces', (dollars, text) => {
  expect([formatMoney(dollars), formatQuantity(dollars, '$'), formatCost(dollars)]).toEqual([
    text,
    text,
    text,
  ]);
});

it('rounds a quoted figure in the unit that it is shown in', () => {
  expect([0.0123, 2000].map((value) => formatRoughly(value, 's'))).toEqual(['12 ms', '33 min']);
});

it('keeps the cents of a large amount if more digits are asked for', () => {
  expect(formatMoney(1200.3, '€', 6)).toBe('€1,200.30');
});

it.each([
  [-1234.5, '−1,234.50', '−1,234.5', '−1,235'],
  [1000, '1,000.00', '1,000', '1,000'],
  [-0.001_234, '0.00', '0', '−0.00123'],
  [-2.5e-7, '0.00', '0', '−2.5e-7'],
  [-Infinity, '−∞', '−∞', '−∞'],
  [Number.NaN, '–', '–', '–'],
])('writes %s with two decimals, with at most two, and with three digits', (value, ...texts) => {
  expect([formatFixed(value), formatRounded(value), formatNumber(value)]).toEqual(texts);
});
