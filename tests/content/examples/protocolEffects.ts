import { expect } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { ReadMetric } from './experiment.ts';

/** What the examples of classic protocols claim, and what their suggestions lead to. */
export const protocolEffects: Record<string, (read: ReadMetric) => void> = {
  'sir-epidemic'(read) {
    const pinned = 'Half the contacts (R₀ = 1.5)';
    expect(read('protocol.peak')).toBeGreaterThan(1.8 * read('protocol.peak', { pinned }));
    // The final size z solves z = 1 − exp(−R₀z), which is 94% for R₀ = 3.
    expect(Math.abs(read('protocol.removed') - 94)).toBeLessThan(5);
    expect(read('protocol.removed', { pinned })).toBeLessThan(80);
    expect(read('protocol.reproduction', { at: 1 })).toBeGreaterThan(2.5);
    expect(read('protocol.reproduction', { at: 15 })).toBeLessThan(1);
    expect(read('protocol.peak', { set: { 'protocol.recoverySeconds': 1.2 } })).toBeLessThan(10);
  },
  plumtree(read) {
    const pinned = 'Flooding every link';
    expect(read('world.redundant')).toBeLessThan(read('world.redundant', { pinned }) / 4);
    expect(read('world.bytes')).toBeLessThan(read('world.bytes', { pinned }) / 2);
    expect(read('environment.complete')).toBeGreaterThanOrEqual(read('environment.facts', { at: 7 }));
    const commands: Command[] = [
      { time: 4, do: 'crash', agent: 10 },
      { time: 4, do: 'crash', agent: 17 },
      { time: 5, do: 'inject', agent: 0 },
    ];
    const oneMoreUpdate = { set: { 'environment.limit': 1 }, commands };
    expect(read('protocol.eagerLinks', { ...oneMoreUpdate, at: 3 })).toBe(27);
    expect(read('environment.informed', { ...oneMoreUpdate, at: 25 })).toBe(26);
  },
  quorums(read) {
    const pinned = 'Write to 3, read from 3';
    // C(3, 2) / C(5, 2) = 30%, with a standard error of 4 points over 120 reads.
    expect(Math.abs(read('protocol.stale') - 30)).toBeLessThan(10);
    expect(read('protocol.reads', { pinned })).toBeGreaterThan(100);
    expect(read('protocol.stale', { pinned })).toBe(0);
    expect(read('protocol.stale', { pinned, set: { agents: 9 } })).toBeGreaterThan(10);
  },
  crdts(read) {
    const pinned = 'One total: last writer wins';
    expect(read('protocol.divergence', { at: 9.9 })).toBe(100);
    expect([read('protocol.values'), read('protocol.values', { pinned })]).toEqual([1, 1]);
    expect([read('protocol.operations'), read('protocol.lost')]).toEqual([25, 0]);
    expect(read('protocol.lost', { pinned })).toBeGreaterThanOrEqual(6);
    expect(read('protocol.lost', { pinned, set: { 'faults.0.lastsSeconds': 1 } })).toBeLessThan(
      read('protocol.lost', { pinned }),
    );
  },
  'raft-figure-8'(read) {
    const pinned = 'Newer entry replicated';
    for (const run of [{}, { pinned }]) expect(read('protocol.committed', { ...run, at: 0.9 })).toBe(1);
    expect([read('protocol.overwritten'), read('protocol.committed')]).toEqual([1, 1]);
    expect([read('protocol.overwritten', { pinned }), read('protocol.committed', { pinned })]).toEqual([
      0, 3,
    ]);
    const set = { 'protocol.noOp': true };
    expect([read('protocol.overwritten', { set }), read('protocol.committed', { set })]).toEqual([0, 2]);
    // The no-op of term 4 commits the old entry while agent 0 still leads.
    expect(read('protocol.committed', { set, at: 0.85 })).toBe(2);
    expect(read('world.broken')).toBe(0);
  },
  'paxos-duel'(read) {
    const pinned = 'Longer, random timeout';
    expect(read('protocol.committed')).toBe(0);
    expect(read('protocol.committed', { pinned, at: 3.5 })).toBeGreaterThan(3);
    expect(read('protocol.ballots')).toBeGreaterThan(5 * read('protocol.ballots', { pinned }));
  },
  'two-phase-commit'(read) {
    const pinned = 'A participant crashes';
    for (const at of [2, 9.5]) expect(read('protocol.blocked', { at })).toBe(4);
    expect(read('protocol.blocked', { at: 12 })).toBe(0);
    expect(read('protocol.aborted', { pinned, at: 4 })).toBe(1);
    expect(read('protocol.blocked', { pinned, at: 4 })).toBe(0);
    expect(read('protocol.blocked', { at: 4, set: { 'faults.0.lastsSeconds': 1 } })).toBe(0);
  },
};
