import { expect, it, vi } from 'vitest';
import { Table } from '../../../src/engine/contract/columns.ts';
import type { Protocol } from '../../../src/engine/contract/protocol.ts';
import { flooding } from '../../../src/engine/modules/protocols/dissemination/flooding.ts';
import { atOnce, filled, followedBy, type Resumable } from '../../../src/engine/contract/resumable.ts';
import { quickselect } from '../../../src/engine/modules/environments/datasets/dataset/quickselect.ts';
import { Links } from '../../../src/engine/kernel/transport/links.ts';
import { verdictOf } from '../../../src/engine/kernel/outcome.ts';
import { advanceResumable } from '../../../src/engine/kernel/advanceResumable.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { everyEntry } from '../../helpers/catalogEntries.ts';

const ringScenario = (id: string, overrides = {}) => ({
  ...{ version: 1, seed: 1, agents: 100, topology: { id: 'ring' }, network: { id: 'constant' } },
  ...{ protocol: { id }, environment: { id: 'facts' }, ...overrides },
});

it('checks invariants and the stop condition once, at the end of a paused round', () => {
  const [unpaused, paused] = [0, 1].map(() =>
    openWorld(ringScenario('linear-consensus'), [], { digest: true }),
  );
  const checks = vi.spyOn(paused.layers[0], 'check');
  unpaused.advance(10, Infinity, () => unpaused.transport.sent > 0);
  atOnce(advanceResumable(paused, 10, Infinity, () => paused.transport.sent > 0));
  expect(paused.digest.toString()).toBe(unpaused.digest.toString());
  expect(checks).toHaveBeenCalledTimes(1);
});

it('copies a long table in blocks, with its rows in order', () => {
  const table = new Table('row');
  for (let row = 0; row < 2_000_000; row++) table.add(row);
  expect([...table.takeResumable()].length).toBeGreaterThan(30);
  const { row } = table.take();
  expect([row.length, row.every((value, i) => value === i)]).toEqual([2_000_000, true]);
});

it('quickselect finds every rank, including duplicates', () => {
  const numbers = Float64Array.from({ length: 200 }, (_, i) => (i * i * 31) % 47);
  expect(numbers.map((_, k) => atOnce(quickselect(numbers.slice(), k)))).toEqual(numbers.toSorted());
});

it('Raft explains a stall without a path search from every server', () => {
  const world = openWorld(ringScenario('raft'));
  // A one-way partition: the second half can reach the first, but not the reverse.
  world.links.partition(
    Int32Array.from({ length: 100 }, (_, agent) => Number(agent >= 50)),
    new Set([1]),
  );
  world.now = 1000;
  const linkChecks = vi.spyOn(Links.prototype, 'blocked');
  expect(verdictOf(world).text).toContain('no server reaches more than 50 of 100');
  expect(linkChecks.mock.calls.length).toBeLessThan(1000);
});

it('only hooks that may pause are generators (the types allow others, but their bodies would never run)', () => {
  const generatorHooks = everyEntry.flatMap(({ entry }) =>
    Object.entries(entry).filter(([, hook]) => hook instanceof advanceResumable.constructor),
  );
  expect(new Set(generatorHooks.map(([name]) => name))).toEqual(
    new Set(['build', 'init', 'begin', 'onTimer', 'round']),
  );
});

const carriers = everyEntry.filter(({ entry }) => 'carry' in entry).map(({ entry }) => [{ id: entry.id }]);

it.each([[], ...carriers].map((remedies) => [remedies]))(
  'runs a paused receive hook to completion, with mitigations %j',
  (remedies) => {
    let [started, ended] = [0, 0];
    const protocol: Protocol = {
      ...(flooding as unknown as Protocol),
      receive(state, ...message) {
        started += 1;
        return followedBy(filled(new Uint8Array(1), 0) as Resumable<never>, () => {
          ended += 1;
          (flooding as unknown as Protocol).receive?.(state, ...message);
        });
      },
    };
    const faulty = {
      network: { id: 'exponential' },
      environment: { id: 'facts', meanSeconds: 0.2 },
      faults: [{ id: 'garbled' }],
      remedies,
    };
    const world = openWorld(ringScenario('flooding', faulty), [], { protocol });
    const pauses = [...advanceResumable(world, 10, Infinity, () => false)].length;
    expect(started).toBeGreaterThan(10);
    expect(ended).toBe(started);
    expect(pauses).toBeGreaterThanOrEqual(started);
  },
);

it('growing and sorting a queue of 250,000 messages pauses and gives the same digest', () => {
  const dense = ringScenario('flooding', {
    agents: 500,
    topology: { id: 'complete' },
    network: { id: 'exponential' },
  });
  const [unpaused, paused] = [0, 1].map(() => openWorld(dense, [], { digest: true }));
  unpaused.advance(3);
  const copies = vi.spyOn(Float64Array.prototype, 'set');
  let [pauses, maxCopiesPerSlice] = [0, 0];
  for (const _pause of advanceResumable(paused, 3, Infinity, () => false)) {
    pauses += 1;
    // Short arrays are copied at once. Count only block copies of long arrays, which have an offset.
    const { calls } = copies.mock;
    if (calls.some(([, at = 0]) => at > 0)) maxCopiesPerSlice = Math.max(maxCopiesPerSlice, calls.length);
    copies.mockClear();
  }
  copies.mockRestore();
  expect(maxCopiesPerSlice).toBe(1);
  expect(pauses).toBeGreaterThan(20);
  expect(paused.digest.toString()).toBe(unpaused.digest.toString());
});
