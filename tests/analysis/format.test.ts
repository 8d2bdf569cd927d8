import { expect, it } from 'vitest';
import { formatMoney } from '../../src/analysis/format.ts';
import { formatMetricValue } from '../../src/analysis/studies/sweep/format.ts';
import { formatQuantity } from '../../src/app/common/format.ts';
import { formatCost } from '../../src/traces/display.ts';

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
])('writes %s dollars as %s in charts, questions and traces', (dollars, text) => {
  expect([
    formatMoney(dollars),
    formatQuantity(dollars, '$'),
    formatMetricValue({ id: 'cost', label: 'Cost', unit: '$' }, dollars),
    formatCost(dollars),
  ]).toEqual([text, text, text, text]);
});

it('keeps the cents of a large amount if more digits are asked for', () => {
  expect(formatMoney(1200.3, '€', 6)).toBe('€1,200.30');
});
