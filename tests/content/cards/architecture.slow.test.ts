import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { expectClaims, explainCard, listHeadlines, type Said } from './shipped.ts';

it('how-far states the peak that its points show, and a cap only at the rate of the lock', async () => {
  expectClaims(await listHeadlines('how-far'), [
    [/every server adds/, ({ mean }) => mean(1, 64) > 60 * mean(1, 1)],
    [/caps it/, ({ mean, values }) => mean(2, 64) > 9.5 / Number(values['architecture.lockShare'])],
    [
      /fall beyond (\d+)/,
      ({ mean, curves }, size) => size < 64 && curves[0].points.every((point) => point.mean <= mean(0, size)),
    ],
  ]);
});

it('hot-service names the design that misses fewer requests, and blames memory only where workers do not fit', async () => {
  // Four workers of the monolith need 26 GB.
  const fits = ({ values }: Said) => Number(values['architecture.machineMemory']) >= 26;
  expectClaims(await listHeadlines('hot-service'), [
    [/^Microservices win|microservices miss fewer/, ({ mean }) => mean(0) < mean(1)],
    [/^The monolith wins|monolith misses fewer/, ({ mean }) => mean(1) < mean(0)],
    [/equally well/, ({ mean }) => Math.abs(mean(0) - mean(1)) < 2],
    [/runs out of memory/, (said) => !fits(said)],
    [/fit in memory/, fits],
    [/With (\d+) machines, microservices/, ({ mean }, size) => mean(0, size) < mean(1, size)],
    [/With (\d+) machines, the monolith/, ({ mean }, size) => mean(1, size) < mean(0, size)],
  ]);
});

it.each<[ByPath, RegExp]>([
  [{}, /needs memory for every service.* monolith ends up with 16 workers/],
  [{ 'architecture.machineMemory': 32 }, /^On 8 machines.* keep some for the quiet ones/],
])('“Why?” on hot-service with %o gives the cause that applies', async (values, cause) => {
  expect(await explainCard('hot-service', values)).toMatch(cause);
});
