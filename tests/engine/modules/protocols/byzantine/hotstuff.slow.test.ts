import { describe, expect, it } from 'vitest';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import { REPLY, REQUEST } from '../../../../../src/engine/modules/protocols/byzantine/hotstuff/messages.ts';
import { standardRules } from '../../../../../src/engine/modules/protocols/byzantine/hotstuff/rules.ts';
import type { State } from '../../../../../src/engine/modules/protocols/byzantine/hotstuff/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { byzantineFaults, createWorld } from './helpers.ts';

const constantLatency = { network: { id: 'constant', meanSeconds: 0.1 } };

/** The replica messages caused by a second request, sent long after the first has committed. */
function messagesPerRequest(id: string, n: number): number {
  const counts = [1, 2].map((limit) => {
    const world = createWorld({ id }, n, constantLatency, {
      id: 'records',
      limit,
      rate: 0.05,
      timeoutSeconds: 1000,
    });
    world.advance(500);
    return layerState<State>(world).sent.reduce(
      (sum, count, kind) => sum + (kind === REQUEST || kind === REPLY ? 0 : count),
      0,
    );
  });
  return counts[1] - counts[0];
}

describe('HotStuff in the normal case', () => {
  it.each([4, 7, 10])('the basic protocol sends 8(n - 1) messages per view with n = %i', (n) => {
    expect(messagesPerRequest('basic-hotstuff', n)).toBe(8 * (n - 1));
  });

  it.each([4, 7])(
    'the chained protocol takes four views of 2(n - 1) messages for a single request with n = %i',
    (n) => {
      expect(messagesPerRequest('hotstuff', n)).toBe(4 * 2 * (n - 1));
    },
  );

  it('executes all requests in one order and then goes idle', () => {
    for (const id of ['hotstuff', 'basic-hotstuff']) {
      const world = createWorld({ id }, 7);
      world.advance(60);
      expect(verdictOf(world).state).toBe('agreed');
      expect(world.transport.inFlight).toBe(0);
    }
  });
});

describe.each(['hotstuff', 'basic-hotstuff'])('%s with faults', (id) => {
  it.each(['silent', 'equivocating', 'delaying', 'lying'])(
    'makes progress with f %s replicas',
    (behaviour) => {
      for (const n of [4, 7, 10]) {
        const world = createWorld({ id }, n, byzantineFaults(Math.floor((n - 1) / 3), behaviour));
        for (let time = 1; time <= 200 && metricValues(world)['protocol.committed'] < 20; time++)
          world.advance(time);
        expect(world.verdict).toBeNull();
        expect(metricValues(world)['protocol.committed']).toBeGreaterThanOrEqual(20);
      }
    },
  );

  it('a replica catches up after a partition', () => {
    const { scenario } = createWorld({ id }, 4, {}, { id: 'records', limit: 40, rate: 10 });
    const world = openWorld(scenario, [
      { time: 0.5, do: 'partition', groups: [0, 0, 0, 1] },
      { time: 3, do: 'heal' },
    ]);
    world.advance(60);
    const heights = layerState<State>(world).replicas.map(({ lastExecuted }) => lastExecuted.height);
    expect(Math.min(...heights)).toBe(Math.max(...heights));
    expect(metricValues(world)['protocol.committed']).toBe(40);
  });

  it('f + 1 Byzantine replicas cause a safety violation that is detected', () => {
    const verdicts = Array.from({ length: 30 }, (_, i) => {
      const world = createWorld({ id }, 4, { ...byzantineFaults(2, 'equivocating'), seed: i + 1 });
      world.advance(20, 1e6);
      return world.verdict?.state;
    });
    expect(verdicts).toContain('violated');
  });
});

describe('one silent replica of four, with a new leader every view', () => {
  it('blocks the chained protocol but not the basic one', () => {
    const chained = createWorld({ id: 'hotstuff', tenure: 1 }, 4, byzantineFaults(1, 'silent'));
    chained.advance(60, 1e6);
    expect(metricValues(chained)['protocol.committed']).toBe(0);
    const basic = createWorld({ id: 'basic-hotstuff', tenure: 1 }, 4, byzantineFaults(1, 'silent'));
    basic.advance(60, 1e6);
    expect(metricValues(basic)['protocol.committed']).toBeGreaterThan(20);
  });
});

describe('lockedQC', () => {
  it('moves only to higher views', () => {
    const world = createWorld({ id: 'basic-hotstuff' }, 4);
    const [replica] = layerState<State>(world).replicas;
    const { lockedQC } = replica;
    standardRules.updateLock(replica, { ...lockedQC, view: 5 });
    standardRules.updateLock(replica, { ...lockedQC, view: 3 });
    expect(replica.lockedQC.view).toBe(5);
  });
});
