import { describe, expect, it } from 'vitest';
import { catalog } from '../../../../../src/engine/catalog.ts';
import type { Module } from '../../../../../src/engine/contract/module.ts';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import type { State } from '../../../../../src/engine/modules/protocols/byzantine/pbft/state.ts';
import { mixDigest } from '../../../../../src/engine/modules/protocols/byzantine/shared/requests.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { byzantineFaults, createWorld } from './helpers.ts';

const pbft = { id: 'pbft' };
const constantLatency = { network: { id: 'constant', meanSeconds: 0.1 } };
const oneRequest = { id: 'records', limit: 1, rate: 1000 };

describe('PBFT in the normal case', () => {
  it.each([4, 7, 10, 13])('sends 2n² - n + 1 messages per request with n = %i', (n) => {
    const world = createWorld(pbft, n, constantLatency, oneRequest);
    world.advance(5);
    expect(world.transport.sent).toBe(2 * n * n - n + 1);
    expect(metricValues(world)['protocol.committed']).toBe(1);
  });

  it('replies after five message delays: request, pre-prepare, prepare, commit, reply', () => {
    const world = createWorld(pbft, 4, constantLatency, oneRequest);
    world.advance(5);
    expect(metricValues(world)['protocol.latency']).toBeCloseTo(0.5, 9);
  });

  it('discards the log up to the stable checkpoint', () => {
    const world = createWorld({ ...pbft, batch: 1, checkpointPeriod: 4 }, 4);
    world.advance(20);
    const { replicas } = layerState<State>(world);
    for (const { stableCheckpoint, log, lastExecuted } of replicas) {
      expect(stableCheckpoint.sequence).toBe(lastExecuted - (lastExecuted % 4));
      expect(log.size).toBeLessThanOrEqual(8);
    }
  });

  it('works on a ring, over multi-hop routes', () => {
    const world = createWorld(pbft, 7, { topology: { id: 'ring' } });
    world.advance(60);
    expect(verdictOf(world).state).toBe('agreed');
  });
});

describe('PBFT with a faulty primary', () => {
  it('changes the view and continues when the primary crashes', () => {
    const scenario = createWorld(pbft, 4).scenario;
    const world = openWorld(scenario, [{ time: 0.3, do: 'crash', agent: 0 }]);
    world.advance(60);
    expect(metricValues(world)['protocol.committed']).toBe(30);
    expect(layerState<State>(world).highestView).toBeGreaterThanOrEqual(1);
  });

  it.each(['silent', 'equivocating', 'delaying', 'lying'])(
    'orders requests with f %s replicas, including the primary',
    (behaviour) => {
      for (const n of [4, 7, 10]) {
        const world = createWorld(pbft, n, byzantineFaults(Math.floor((n - 1) / 3), behaviour));
        for (let time = 1; time <= 120 && metricValues(world)['protocol.committed'] < 20; time++)
          world.advance(time);
        expect(world.verdict).toBeNull();
        expect(metricValues(world)['protocol.committed']).toBeGreaterThanOrEqual(20);
      }
    },
  );

  it('recovers from a timeout that is too short by doubling it', () => {
    const world = createWorld({ ...pbft, timeoutDelays: 1 }, 4, constantLatency);
    world.advance(60);
    expect(metricValues(world)['protocol.committed']).toBe(30);
  });

  it('stalls without a quorum and explains why', () => {
    const { scenario } = createWorld(pbft, 4);
    const crashes = [1, 2].map((agent) => ({ time: 0.5, do: 'crash' as const, agent }));
    const world = openWorld({ ...scenario, environment: { id: 'records', rate: 20 } }, crashes);
    world.advance(60);
    expect(verdictOf(world)).toMatchObject({
      state: 'stalled',
      text: expect.stringContaining('2 honest replicas are running, but a quorum needs 3'),
    });
  });
});

describe('PBFT beyond its fault bound', () => {
  it('f + 1 colluding replicas cause a safety violation that is detected', () => {
    const verdicts = Array.from({ length: 20 }, (_, i) => {
      const world = createWorld(pbft, 4, { ...byzantineFaults(2, 'equivocating'), seed: i + 1 });
      world.advance(10, 1e6);
      return world.verdict?.state;
    });
    expect(verdicts).toContain('violated');
  });

  it('warns that three replicas tolerate no Byzantine faults', () => {
    const module = catalog.protocol.get('pbft') as Module;
    const { host, values } = createWorld(pbft, 3).layers[0];
    expect(module.warnings?.(host, values)[0]).toMatch(/3 replicas tolerate no Byzantine faults/);
  });
});

describe('mixDigest', () => {
  it('gives distinct safe integers for distinct inputs', () => {
    const digests = new Set<number>();
    for (let a = 0; a < 100; a++)
      for (let b = 0; b < 100; b++) digests.add(mixDigest(mixDigest(7, a), b - 50));
    expect(digests.size).toBe(10_000);
    for (const digest of digests) expect(Number.isSafeInteger(digest)).toBe(true);
  });
});
