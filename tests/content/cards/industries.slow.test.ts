import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { expectClaims, explainCard, listHeadlines } from './shipped.ts';

it('doctors names the design that helps more patients, and its cause', async () => {
  expectClaims(await listHeadlines('doctors'), [
    [/^One opinion wins/, ({ mean }) => mean(1) > mean(0)],
    [/^\w+ opinions win/, ({ mean }) => mean(0) > mean(1)],
    [/waiting/, ({ metric }) => metric(0, 'environment.in-time') < metric(1, 'environment.in-time')],
    [/fewer mistakes/, ({ metric }) => metric(0, 'environment.correct') > metric(1, 'environment.correct')],
    [/(\d+) clinicians, one opinion/, ({ mean }, size) => mean(1, size) > mean(0, size)],
    [/(\d+) clinicians, \w+ opinions/, ({ mean }, size) => mean(0, size) > mean(1, size)],
  ]);
});

it.each<[ByPath, RegExp]>([
  [{}, /five opinions, 5\d% are seen in time and 9\d% .* one opinion, it is 9\d% and 7\d%/],
])('“Why?” on doctors with %o gives the cause that applies', async (values, cause) => {
  expect(await explainCard('doctors', values)).toMatch(cause);
});
