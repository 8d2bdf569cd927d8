import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { expectClaims, explainCard, listHeadlines, type Said } from './shipped.ts';

const MEMORY = 'architecture.machineMemory';
const CHAIN = 'environment.chainSteps';
const CAPACITY = 'architecture.capacity';

/** The first design's mean less the second's, with another stop of a slider. */
const leadWith = ({ meanWith }: Said, values: ByPath): number => meanWith(0, values) - meanWith(1, values);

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
  const fits = ({ values }: Said) => Number(values[MEMORY]) >= 26;
  expectClaims(await listHeadlines('hot-service'), [
    [/^Microservices win|microservices miss fewer/, ({ mean }) => mean(0) < mean(1)],
    [/^The monolith wins|monolith misses fewer/, ({ mean }) => mean(1) < mean(0)],
    [/equally well/, ({ mean }) => Math.abs(mean(0) - mean(1)) < 2],
    [/runs out of memory/, (said) => !fits(said)],
    [/fit in memory/, fits],
    [/With (\d+) machines, microservices/, ({ mean }, size) => mean(0, size) < mean(1, size)],
    [/With (\d+) machines, the monolith/, ({ mean }, size) => mean(1, size) < mean(0, size)],
    [/With (\d+)\sGB, microservices/, (said, memory) => leadWith(said, { [MEMORY]: memory }) < 0],
    [/With (\d+)\sGB, the monolith/, (said, memory) => leadWith(said, { [MEMORY]: memory }) > 0],
    [
      /copy only the busy/,
      ({ metric }) => metric(0, 'architecture.workers') > metric(1, 'architecture.workers'),
    ],
  ]);
});

it.each<[ByPath, RegExp]>([
  [{}, /needs memory for every service.* monolith ends up with 16 workers/],
  [{ [MEMORY]: 32 }, /^On 8 machines.* keep some for the quiet ones/],
])('“Why?” on hot-service with %o gives the cause that applies', async (values, cause) => {
  expect(await explainCard('hot-service', values)).toMatch(cause);
});

it('larger-tasks names the chain that allows larger tasks, and blames waiting only where there is more', async () => {
  const all = await listHeadlines('larger-tasks');
  const extraWait = ({ metric }: Said) =>
    metric(0, 'architecture.timeWaiting') - metric(1, 'architecture.timeWaiting');
  expectClaims(all, [
    [/^The fixed chain allows/, ({ mean }) => mean(0) > mean(1)],
    [/^The growing chain allows/, ({ mean }) => mean(1) > mean(0)],
    [/equally well/, ({ mean }) => Math.abs(mean(0) - mean(1)) <= 0.1 * mean(1)],
    [/because the growing chain/, (said) => extraWait(said) < 0],
    [/because the fixed chain/, (said) => extraWait(said) > 0],
    [/With (\d+) agents, the fixed/, ({ mean }, size) => mean(0, size) > mean(1, size)],
    [/With (\d+) agents, the growing/, ({ mean }, size) => mean(1, size) > mean(0, size)],
    [/With (\d+) fixed steps, the fixed/, (said, steps) => leadWith(said, { [CHAIN]: steps }) > 0],
    [/With (\d+) fixed steps, the growing/, (said, steps) => leadWith(said, { [CHAIN]: steps }) < 0],
  ]);
  expect(all.filter(({ at, text }) => at === 1 && text.includes('allows'))).toEqual([]);
});

// 11 rounds fit before the deadline. The chain's first step shares a round with the parallel steps.
it('larger-tasks follows Gustafson’s law with a fixed chain, and stays within Amdahl’s limit with a growing one', async () => {
  const teams = (await listHeadlines('larger-tasks')).filter(({ at }) => at > 1);
  expect(teams.length).toBeGreaterThan(0);
  for (const { at, values, mean } of teams) {
    const chain = Number(values[CHAIN]);
    expect(mean(0)).toBe(at * (12 - chain) + chain - 1);
    expect(mean(1)).toBeLessThanOrEqual(11 / (1 - Number(values['environment.parallelShare'])));
  }
});

it('retry-storm says how often each system recovers, and blames retries only where there are far more', async () => {
  expectClaims(await listHeadlines('retry-storm'), [
    [/^Only the system with a budget/, ({ mean }) => mean(0) === 0 && mean(1) === 100],
    [/^Both systems recover/, ({ mean }) => mean(0) === 100 && mean(1) === 100],
    [/few calls wait/, ({ mean, metric }) => mean(0) === 100 && metric(0, 'architecture.timeouts') < 50],
    [/^Neither system recovers/, ({ mean }) => mean(0) === 0 && mean(1) === 0],
    [/every run with a budget/, ({ mean }) => mean(1) === 100],
    [/(\d+)% of runs with a budget/, ({ mean }, share) => mean(1) === share],
    [/(\d+)% of runs without/, ({ mean }, share) => mean(0) === share],
    [/no run without/, ({ mean }) => mean(0) === 0],
    [
      /unchecked retries/,
      ({ mean, metric }) =>
        mean(0) < mean(1) && metric(0, 'architecture.retried') > 2 * metric(1, 'architecture.retried'),
    ],
    [/With (\d+) servers, the budget/, ({ mean }, size) => mean(1, size) > mean(0, size)],
    [/queues of (\d+) calls, the budget/, (said, calls) => leadWith(said, { [CAPACITY]: calls }) < 0],
    [
      /queues of (\d+) calls, neither/,
      (said, calls) => Math.abs(leadWith(said, { [CAPACITY]: calls })) < 100,
    ],
  ]);
});

it('retry-storm needs no budget with short queues, or with enough servers', async () => {
  const opening = (await listHeadlines('retry-storm')).find(
    ({ at, values }) => at === 12 && values[CAPACITY] === 20 && values['environment.spikeFactor'] === 6,
  );
  expect([opening?.mean(0), opening?.meanWith(0, { [CAPACITY]: 3 }), opening?.mean(0, 36)]).toEqual([
    0, 100, 100,
  ]);
});
