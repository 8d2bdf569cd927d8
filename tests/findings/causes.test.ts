import { expect, it } from 'vitest';
import { createCurve } from '../../src/analysis/studies/scaling/curve.ts';
import { isSteadyGap } from '../../src/findings/course.ts';
import { plainText } from '../../src/content/examples/finding.ts';
import { findMainChange, listCauses } from '../../src/findings/causes.ts';

const trialsOf = (means: Record<string, number | undefined>) =>
  Object.entries(means).map(([name, mean]) => ({ name, mean }));

it.each([
  [{ A: 85, B: 45 }, 'A'],
  [{ A: 45, B: 120 }, 'B'],
  [{ A: 55, B: 42 }, undefined],
  [{ A: 88, B: 85 }, undefined],
  [{ A: 0, B: undefined }, undefined],
])('finds the main change from 90 to 40, if undoing each gives %j', (means, main) => {
  expect(findMainChange(40, 90, trialsOf(means))).toBe(main);
});

it.each([
  ['behind', 40, { crashes: undefined }, 'Crashes cause the gap.'],
  ['behind', 40, { '“Liars”': undefined }, '“Liars” causes the gap.'],
  ['behind', 40, { A: 85, B: 45 }, 'The main cause is A.'],
  ['behind', 40, { A: 65, B: 60 }, 'Both A and B matter.'],
  ['behind', 40, { A: 45, B: undefined }, 'The changes are A and B.'],
  ['behind', 40, { A: 55, B: 55, C: 55 }, 'The changes are A, B and C.'],
  ['behind', 88, { A: 90, B: 88 }, 'The changes are A and B.'],
  ['unknown', 40, { A: 85, B: 45 }, 'The gap may be due to A and B, or to chance.'],
  ['unknown', 90.1, { crashes: undefined }, 'Crashes hardly affect this figure.'],
  ['tied', 89, { A: 90, B: 89 }, 'Together, A and B hardly affect this figure.'],
] as const)(
  'words a result that is %s at %d against 90, with the trials %j',
  (relation, now, means, text) => {
    expect(plainText(listCauses({ now, kept: 90, unit: '%', relation }, trialsOf(means))[0])).toBe(text);
  },
);

it('names no main change that would do little by itself', () => {
  const mainIf = (alone: number) =>
    findMainChange(40, 90, [
      { name: 'A', mean: 88, alone },
      { name: 'B', mean: 55 },
    ]);
  expect([mainIf(45), mainIf(75)]).toEqual(['A', undefined]);
});

it('does not put a gap down to chance if the curves are apart at five sizes', () => {
  const lineOf = (...means: number[]) =>
    createCurve(
      '',
      means.map((mean, i) => [2 ** i, mean] as const),
    );
  const kept = lineOf(90, 90, 90, 90, 90);
  expect(isSteadyGap(lineOf(60, 70, 80, 70, 60), kept)).toBe(true);
  expect(isSteadyGap(lineOf(9, 60, 70, 80, 70, 60), lineOf(9, 90, 90, 90, 90, 90))).toBe(true);
  for (const line of [lineOf(60, 70, 89, 70, 60), lineOf(60, 70, 120, 70, 60), lineOf(60, 70)])
    expect(isSteadyGap(line, kept)).toBe(false);
  const gap = { now: 70, kept: 90, relation: 'unknown', isSteady: true } as const;
  expect(plainText(listCauses(gap, [{ name: 'crashes' }])[0])).toBe('Crashes cause the gap.');
});
