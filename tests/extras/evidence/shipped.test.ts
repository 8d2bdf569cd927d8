import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import bundled from '../../../src/extras/evidence/cases.json';
import { originOf } from '../../../src/extras/evidence/origin.ts';
import { experiments } from '../../../src/extras/evidence/experiments/index.ts';
import {
  type EvidenceRow,
  familyLabels,
  mismatchesFirst,
} from '../../../src/extras/evidence/page/store/rows.ts';
import type { Case } from '../../../src/extras/evidence/types.ts';

const rows = JSON.parse(readFileSync(new URL('../../../public/evidence.json', import.meta.url), 'utf8')) as {
  id: string;
  verdict: string;
  from: string;
  expected: unknown;
  note: string;
  ours: { reading?: string } | null;
}[];
const cases = [...(bundled as unknown as Case[]), ...experiments];

describe('public/evidence.json', () => {
  it('has a row for every case, in order, with the published figure', () => {
    expect(rows.map(({ id }) => id)).toEqual(cases.map(({ id }) => id));
    expect(rows.map(({ expected }) => expected)).toEqual(
      cases.map(({ expected }) => JSON.parse(JSON.stringify(expected)) as unknown),
    );
  });

  it('gives the origin of every figure, and labels our own simulations as such', () => {
    expect(rows.map(({ from }) => from)).toEqual(cases.map(originOf));
    const ours = new Set(cases.filter(({ kind }) => kind === 'sim').map(({ id }) => id));
    expect(rows.filter(({ id, from }) => ours.has(id) && from !== 'own simulation')).toEqual([]);
  });

  it('explains every mismatch', () => {
    const unexplained = rows.filter(
      ({ verdict, note, ours }) => verdict === 'fail' && !note && !ours?.reading,
    );
    expect(unexplained.map(({ id }) => id)).toEqual([]);
  });

  it('has the current text of every case and a label for every family', () => {
    const text = ({ metric, source }: Case | EvidenceRow): string => metric + source;
    expect((rows as EvidenceRow[]).map(text)).toEqual(cases.map(text));
    expect(cases.filter(({ family }) => !(family in familyLabels))).toEqual([]);
  });

  it('labels every row of the scaling paper as fitted', () => {
    const origins = rows.filter(({ id }) => id.startsWith('PAPER-')).map(({ from }) => from);
    expect(origins).toEqual(new Array(20).fill('fitted'));
  });

  it('lists mismatches first', () => {
    const verdicts = mismatchesFirst(rows as EvidenceRow[]).map(({ verdict }) => verdict);
    expect(verdicts.lastIndexOf('fail') + 1).toBe(verdicts.indexOf('pass'));
  });
});
