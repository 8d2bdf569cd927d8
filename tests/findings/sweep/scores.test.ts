import { expect, it } from 'vitest';
import { scoreSweep } from '../../../src/findings/sweep/scores.ts';
import { compare, noisy, type Table } from './tables.ts';

it.each<[Table, string]>([
  [{ A: [40], B: [60] }, '40%, 60% Better'],
  [{ A: [60], B: [40], C: [20] }, '60% Best, 40%'],
  [{ A: [60], B: [40], C: [80] }, '60%, 40%'],
  [{ A: [noisy(55)], B: [50] }, '55%, 50%'],
  [{ A: [60], B: [[50, null]] }, '60%, 6 of 12 runs finished'],
])('the panes of A and B in %j show %s', (table, expected) => {
  const { runs } = scoreSweep(compare(table).comparison, 2, ['A', 'B'], [])!;
  const shown = runs.map(({ figure, lack, mark }) => [figure, lack, mark].filter(Boolean).join(' '));
  expect(shown.join(', ')).toBe(expected);
});

it('lets a kept run of the same size compete, and has no scores beside one that was not measured', () => {
  const { comparison } = compare({ A: [40] });
  const kept = { at: 2, colourIndex: 1, outcomes: Array.from({ length: 12 }, () => 70) };
  expect(scoreSweep(comparison, 2, ['A', undefined], [kept])?.runs[1]).toEqual({
    figure: '70%',
    mark: 'Better',
  });
  expect(scoreSweep(comparison, 2, ['A', undefined], [])).toBeUndefined();
});
