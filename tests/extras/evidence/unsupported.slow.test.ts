import { expect, it } from 'vitest';
import { runCase } from '../../../src/extras/evidence/run.ts';
import { readCases, selectCases } from '../../../src/extras/evidence/select.ts';
import { findUnsupported } from '../../../src/extras/evidence/cases/support/check.ts';
import { variations } from '../../../src/extras/evidence/cases/support/variations.ts';
import type { Case } from '../../../src/extras/evidence/types.ts';

const cases = readCases();
const vary = (testCase: Case, keys: object): Case => ({
  ...testCase,
  scenario: { ...testCase.scenario, ...keys },
});

it('accepts every bundled case, and has no variation without a case', () => {
  expect(cases.map(findUnsupported).filter(Boolean)).toEqual([]);
  expect(variations.filter((variation) => !cases.some(({ id }) => variation.cases.test(id)))).toEqual([]);
});

it('rejects a case with an extra key, a different metric or extra text', () => {
  const altered = cases.flatMap((testCase) => [
    vary(testCase, { vacations: 2 }),
    { ...testCase, metric: `variance of ${testCase.metric}` },
    ...Object.entries(testCase.scenario).flatMap(([key, value]) =>
      typeof value === 'string' ? [vary(testCase, { [key]: `${value}, with churn` })] : [],
    ),
  ]);
  expect(altered.filter((testCase) => findUnsupported(testCase) === null)).toEqual([]);
});

it.each([
  ['PS-mass', 'loss', 0.2],
  ['SWIM-load-n10', 'loss', 0.2],
  ['RAFT-S-150-300-mean', 'delay_model', 'B'],
  ['FEDAVG-K1', 'weights', 'by samples'],
  ['VICKREY-5', 'auction', 'second price (or ascending), private values U(0,2)'],
  ['RUM-T1-k1-residue', 'graph', 'ring'],
])('%s is unsupported if its translator would ignore the value of %s', (id, key, value) => {
  const row = runCase(vary(selectCases(cases, undefined, id)[0], { [key]: value }));
  expect(row).toMatchObject({ verdict: 'unsupported', ours: null });
  expect(row.note).toContain(`scenario.${key}`);
});

it('rejects a selection that matches nothing', () => {
  expect(() => selectCases(cases, 'nope')).toThrow(
    '--family: nope; expected one of attempts, average, bandit',
  );
  expect(() => selectCases(cases, 'queue', 'RAFT')).toThrow('--id: RAFT matches no case');
});
