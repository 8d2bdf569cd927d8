import { expect, it } from 'vitest';
import { searchHighest } from '../../../src/analysis/studies/search.ts';
import { atOnce, resultOf } from '../../../src/engine/contract/resumable.ts';
import { partial } from '../../helpers/partial.ts';

// All values are powers of two, given by their exponents.
it.each([
  { limit: 1.3, tried: [0, 1, 2, 1.5, 1.25, 1.375, 1.3125], best: 1.25 },
  { limit: -1.3, tried: [0, -1, -2, -1.5, -1.25, -1.375, -1.3125], best: -1.3125 },
  { limit: 9, tried: [0, 1, 2, 3, 4, 5, 6], best: 6 },
  { limit: -9, tried: [0, -1, -2, -3, -4, -5, -6], best: null },
])('brackets a limit of 2^$limit in at most six steps, and bisects four times', ({ limit, tried, best }) => {
  const exponents: number[] = [];
  const search = searchHighest(partial({ from: 1 }), (value) => {
    const exponent = Number(Math.log2(value).toFixed(6));
    exponents.push(exponent);
    return resultOf(exponent <= limit ? exponent : null);
  });
  expect(atOnce(search)).toBe(best);
  expect(exponents).toEqual(tried);
});
