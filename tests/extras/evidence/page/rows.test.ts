import { expect, it } from 'vitest';
import {
  describeSetup,
  describeVerdict,
  type EvidenceRow,
  formatFigure,
  formatResult,
  mismatchesFirst,
} from '../../../../src/extras/evidence/page/store/rows.ts';

const row: EvidenceRow = {
  id: 'A',
  family: 'queue',
  from: 'printed',
  source: '',
  metric: '',
  parameters: {},
  expected: 1,
  verdict: 'pass',
  note: '',
};

it('formats figures of any shape, with a 95% interval', () => {
  expect(formatFigure({ rho: 0.123456, per_site: [123456, true, false, null, undefined, 'text'] })).toBe(
    'ρ: 0.1235; per site: 123456, yes, no, –, –, text',
  );
  expect([0, 0.25].map((se) => formatResult({ ...row, ours: { value: 3, se } }))).toEqual(['3', '3 ± 0.49']);
});

it('keeps the shortest plain settings that fit in 90 characters', () => {
  const setupWith = (length: number) =>
    describeSetup({ ...row, parameters: { a: 'x'.repeat(length), n: 5, list: [1] } });
  expect([83, 84].map(setupWith)).toEqual([`a: ${'x'.repeat(83)}; n: 5`, 'n: 5']);
});

it('lists mismatches first, and then the studies of teams', () => {
  const rows = mismatchesFirst([
    row,
    { ...row, id: 'B', family: 'paper' },
    { ...row, id: 'C', verdict: 'fail' },
  ]);
  expect(rows.map((one) => `${one.id} ${describeVerdict(one)}`)).toEqual([
    'C Mismatch',
    'B Match',
    'A Match',
  ]);
});
