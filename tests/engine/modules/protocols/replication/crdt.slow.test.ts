import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { Chance } from '../../../../../src/engine/math/chance.ts';
import { dataTypes } from '../../../../../src/engine/modules/protocols/replication/crdt/dataTypes.ts';
import { scenes } from '../../../../../src/engine/modules/protocols/replication/crdt/explanation.ts';
import type { Values } from '../../../../../src/engine/modules/protocols/replication/crdt/params.ts';
import type { CrdtState } from '../../../../../src/engine/modules/protocols/replication/crdt/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { createRandomReplicas } from '../../../../../src/extras/evidence/cases/crdt.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { worldWith } from '../helpers.ts';

const kinds = Object.entries(dataTypes);

describe.each(kinds)('a %s', (kind, type) => {
  it('merges commutatively, associatively and idempotently, to an upper bound', async () => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        const [a, b, c] = createRandomReplicas(type, new Chance(seed, kind));
        expect(type.merge(a, b)).toEqual(type.merge(b, a));
        expect(type.merge(type.merge(a, b), c)).toEqual(type.merge(a, type.merge(b, c)));
        expect(type.merge(a, a)).toEqual(a);
        const merged = type.merge(a, b);
        expect(type.merge(merged, a)).toEqual(merged);
        expect(type.merge(type.empty, a)).toEqual(a);
      }),
      { numRuns: 300 },
    );
  });

  it('does not modify its arguments', () => {
    const [a, b] = createRandomReplicas(type, new Chance(4, kind));
    const before = JSON.stringify([a, b]);
    type.merge(a, b);
    type.applyRandom(a, 1, 99, 12345);
    type.applyCommand(b, 2, 99, 'remove e1');
    expect(JSON.stringify([a, b])).toBe(before);
    expect(Object.isFrozen(a)).toBe(true);
  });

  it('converges after the last update despite loss, duplication and reordering', () => {
    const network = { loss: 0.2, duplication: 0.2, reordering: 0.2 };
    const world = worldWith(
      { id: 'crdt', kind },
      { agents: 20, network, environment: { limit: 10, meanSeconds: 0.2 } },
    );
    world.advance(3);
    expect(metricValues(world)['protocol.values']).toBeGreaterThan(1);
    world.advance(100);
    expect(metricValues(world)).toMatchObject({
      'protocol.divergence': 0,
      'protocol.values': 1,
      'protocol.operations': 10,
    });
    const { replicas } = layerState<CrdtState>(world);
    expect(new Set(replicas.map(({ data }) => type.format(data))).size).toBe(1);
  });
});

describe('data type semantics', () => {
  it('a G-Counter ignores decrements, and a PN-Counter applies them', () => {
    const { 'g-counter': gCounter, 'pn-counter': pnCounter } = dataTypes;
    const three = gCounter.applyCommand(gCounter.applyCommand(gCounter.empty, 0, 1, '+2'), 4, 1, '+1');
    expect(gCounter.format(three)).toBe('3');
    expect(gCounter.format(gCounter.applyCommand(three, 0, 2, '-5'))).toBe('3');
    expect(
      pnCounter.format(
        pnCounter.applyCommand(pnCounter.applyCommand(pnCounter.empty, 0, 1, '+2'), 1, 1, '-5'),
      ),
    ).toBe('-3');
  });

  it('an OR-Set lets an add win over a concurrent remove', () => {
    const set = dataTypes['or-set'];
    const added = set.applyCommand(set.empty, 0, 1, 'add x');
    const removed = set.applyCommand(added, 1, 1, 'remove x');
    const addedAgain = set.applyCommand(added, 2, 1, 'add x');
    expect(set.format(removed)).toBe('{}');
    expect(set.format(set.merge(removed, addedAgain))).toBe('{x}');
    expect(set.format(set.merge(removed, added))).toBe('{}');
  });

  it('an LWW-Register keeps the later write, and breaks ties by the higher actor', () => {
    const register = dataTypes['lww-register'];
    const a = register.applyCommand(register.empty, 1, 1, 'write a');
    const b = register.applyCommand(register.empty, 2, 1, 'write b');
    expect(register.format(register.merge(a, b))).toBe('"b", written by 2');
    const later = register.applyCommand(a, 1, 2, 'write c');
    expect(register.format(register.merge(later, b))).toBe('"c", written by 1');
  });

  it('an LWW counter keeps only the longer of two concurrent runs of increments', () => {
    const counter = dataTypes['lww-counter'];
    const once = counter.applyRandom(counter.empty, 2, 1, 0);
    const twice = counter.applyRandom(counter.applyRandom(counter.empty, 1, 1, 0), 1, 2, 0);
    const merged = counter.merge(once, twice);
    expect([counter.format(merged), counter.countRetained?.(merged)]).toEqual(['2', 2]);
  });
});

it('every agent eventually applies every submitted command', () => {
  const world = worldWith(
    { id: 'crdt', kind: 'lww-register' },
    { agents: 12, environment: { id: 'records', limit: 20, rate: 10 } as never },
  );
  world.advance(60);
  const { applied } = layerState<CrdtState>(world);
  expect([...applied]).toEqual(new Array(12).fill(20));
});

it('a counter keeps an increment that a wiped replica makes before its first merge', () => {
  const { scenario } = worldWith(
    { id: 'crdt', kind: 'g-counter' },
    {
      agents: 5,
      faults: [
        { id: 'crash', who: 'named', named: '2', law: 'once', atSeconds: 30, lastsSeconds: 1, wiped: 1 },
      ],
    },
  );
  const world = openWorld(
    scenario,
    [10, 11, 31.001].map((time) => ({ time, do: 'inject', agent: 2 })),
  );
  world.advance(90);
  const { replicas, operations } = layerState<CrdtState>(world);
  // The environment makes one update of its own.
  expect(operations).toBe(4);
  expect(replicas.map(({ data }) => dataTypes['g-counter'].format(data))).toEqual(new Array(5).fill('4'));
});

it('shows the latest merge as the entry-wise maximum of the own and the received state', () => {
  const world = worldWith(
    { id: 'crdt', kind: 'g-counter' },
    { agents: 4, environment: { limit: 20, meanSeconds: 0.2 } },
  );
  const readMerge = () => {
    const { state, host, values } = world.layer('protocol')!;
    const [scene] = scenes(state as CrdtState, host, values as Values);
    const rows = scene.kind === 'matrix' ? scene.rows : [];
    return rows.map(({ cells }) => cells.map((cell) => Number(cell?.text)));
  };
  expect(readMerge().flat()).toEqual(new Array(12).fill(NaN));
  world.advance(3);
  const [own, received, merged] = readMerge();
  expect(merged).toEqual(own.map((count, origin) => Math.max(count, received[origin])));
  expect(merged).not.toEqual(own);
});
