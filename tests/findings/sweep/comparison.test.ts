import { lab } from 'd3';
import { expect, it } from 'vitest';
import { winnerCells } from '../../../src/app/views/sweep/draw/cells.ts';
import { compareDesigns } from '../../../src/findings/sweep/comparison.ts';
import { describeColumn, describeMap, describeSeeds } from '../../../src/findings/sweep/summary.ts';
import { palette } from '../../app/views/helpers.ts';
import { compare, noisy, type Table } from './tables.ts';

it.each<[string, Table, string]>([
  ['a lead', { A: [30], B: [50] }, '30% for A, 50% for B. B leads the next best by 20.0 points.'],
  [
    'shared noise',
    { A: [[15, 95]], B: [[10, 90]] },
    '55% for A, 50% for B. A leads the next best by 5.0 points.',
  ],
  ['a gap within its own margin', { A: [52.5], B: [50] }, '52.5% for A, 50% for B. A and B are about equal.'],
  ['two successes', { A: [99], B: [98] }, '99% for A, 98% for B. A and B both succeed.'],
  ['two failures', { A: [1], B: [2] }, '1% for A, 2% for B. B and A both fail.'],
  ['noise', { A: [noisy(45)], B: [50] }, '45% for A, 50% for B. The runs vary too much to tell B from A.'],
  [
    'a noisy third',
    { A: [60], B: [55], C: [noisy(50)] },
    '60% for A, 55% for B, 50% for C. The runs vary too much to tell A from C.',
  ],
  [
    'unfinished runs',
    { A: [[99, null]], B: [50] },
    'no result in 6 of 12 runs for A, 50% for B. Only B has a result in every run.',
  ],
  [
    'no result at all',
    { A: [null], B: [null] },
    'no result in 12 of 12 runs for A, no result in 12 of 12 runs for B.',
  ],
])('describes a column with %s', (_, table, text) => {
  const { question, comparison } = compare(table);
  expect(describeColumn(question, comparison.columns[0])).toBe(`Score with 2 agents: ${text}`);
});

it('names the lower result as the winner where less is better', () => {
  const metric = { id: 'time', label: 'Time', unit: 's', better: 'less' } as const;
  const { question, comparison } = compare({ A: [6], B: [2] }, { metric });
  expect(describeColumn(question, comparison.columns[0])).toContain('B leads the next best by 3×.');
});

it('counts the verdicts of a map, without the columns that are still measured', () => {
  const { question, samples, comparison } = compare({
    A: [30, 30, 50, noisy(45), 70],
    B: [50, 50, 50, 50, 50],
  });
  expect(describeMap([comparison])).toBe(
    'Of 5 settings, B wins in 2, A wins in 1, the best two are alike in 1 and the runs vary too much to tell in 1.',
  );
  expect(describeMap([compareDesigns(question, samples.slice(1))])).toMatch(
    /^Of 4 settings, A wins in 1, B wins in 1,/,
  );
  expect(describeSeeds(comparison)).toContain('means of 12 seeds');
});

it('shades a larger lead more deeply on a map', () => {
  const { question, comparison } = compare({ A: [55, 55, 70, 95], B: [50, 50, 50, 50] });
  const scheme = winnerCells(question, palette, [comparison]);
  const [first, ...others] = comparison.columns.map((one) => lab(scheme.content(one).fill).l);
  expect(others[0]).toBe(first);
  expect(others[1]).toBeLessThan(first);
  expect(others[2]).toBeLessThan(others[1]);
  expect(scheme.legend.at(-1)?.label).toBe('Lead: 5.0 points to 45.0 points');
});
