import { describe, expect, it } from 'vitest';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { QuorumState } from '../../../../../src/engine/modules/protocols/replication/partialQuorum/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

type Fields = Record<string, unknown>;
const createWorld = (protocol: Fields, overrides: Fields = {}): World =>
  openWorld({
    version: 1,
    seed: 9,
    agents: 5,
    topology: { id: 'complete' },
    network: { id: 'exponential', meanSeconds: 0.05 },
    environment: { id: 'facts', limit: 1 },
    protocol: { id: 'partial-quorum', periodSeconds: 2, ...protocol },
    ...overrides,
  });

describe('partial quorums', () => {
  it('return stale reads with the probability C(3, 2) / C(5, 2) = 0.3', () => {
    const world = createWorld({ read: 2, write: 2 });
    world.advance(20_000);
    const { reads, staleReads } = layerState<QuorumState>(world);
    expect(reads).toBeGreaterThan(9900);
    expect(Math.abs(staleReads / reads - 0.3)).toBeLessThan(4 * Math.sqrt((0.3 * 0.7) / reads));
  });

  it('never return a stale read if R + W > n, despite crashes, partitions and loss', () => {
    const world = createWorld(
      { read: 3, write: 3 },
      {
        network: { id: 'exponential', meanSeconds: 0.2, loss: 0.1 },
        faults: [
          { id: 'crash', betweenSeconds: 5, lastsSeconds: 3 },
          { id: 'partition', betweenSeconds: 10 },
        ],
      },
    );
    world.advance(4000);
    expect(layerState<QuorumState>(world).reads).toBeGreaterThan(100);
    expect(layerState<QuorumState>(world).staleReads).toBe(0);
    expect(world.verdict).toBeNull();
  });

  it('count each replica once, however often its reply is duplicated', () => {
    const network = { id: 'exponential', meanSeconds: 0.03, duplication: 0.3 };
    const world = createWorld({ read: 3, write: 3, periodSeconds: 0.5 }, { network });
    world.advance(300);
    expect(layerState<QuorumState>(world).reads).toBeGreaterThan(500);
    expect(layerState<QuorumState>(world).staleReads).toBe(0);
  });

  it('report a violation when replicas lose acknowledged writes', () => {
    const world = createWorld({ read: 3, write: 3 });
    const { version } = layerState<QuorumState>(world);
    for (let step = 1; step < 400 && world.verdict === null; step++) {
      world.advance(step * 0.1);
      version.fill(0);
    }
    expect(world.verdict?.text).toMatch(/^Quorum intersection/);
  });
});
