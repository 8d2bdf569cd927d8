import { describe, expect, it } from 'vitest';
import { openWorld } from '../../../src/engine/open.ts';
import { checkRegisters } from '../../../src/programs/checks/linearizability/registers.ts';
import type { RegisterOperation } from '../../../src/programs/checks/linearizability/operation.ts';
import { registerHistory } from '../../../src/programs/checks/linearizability/recordsHistory.ts';
import * as fc from 'fast-check';

const write = (value: number, invokedAt: number, respondedAt = Infinity, key = 0): RegisterOperation => ({
  key,
  write: true,
  value,
  invokedAt,
  respondedAt,
});
const read = (value: number, invokedAt: number, respondedAt = Infinity, key = 0): RegisterOperation => ({
  key,
  write: false,
  value,
  invokedAt,
  respondedAt,
});
const check = (...history: RegisterOperation[]) => checkRegisters(history).verdict;

describe('linearizability of registers', () => {
  it('accepts a sequential history', () => {
    expect(check(read(0, 0, 1), write(7, 2, 3), read(7, 4, 5))).toBe('linearizable');
  });

  it('accepts reads of the old and then the new value during a write (Herlihy & Wing 1990, Figure 1)', () => {
    expect(check(write(1, 0, 10), read(0, 1, 2), read(1, 3, 4))).toBe('linearizable');
  });

  it('rejects a read of the old value after a read of the new one', () => {
    expect(check(write(1, 0, 10), read(1, 1, 2), read(0, 3, 4))).toBe('not linearizable');
  });

  it('rejects a stale read after the write has completed', () => {
    expect(check(write(1, 0, 1), read(0, 2, 3))).toBe('not linearizable');
  });

  it('rejects a value that was never written', () => {
    expect(check(write(1, 0, 1), read(2, 0, 3))).toBe('not linearizable');
  });

  it('lets a write without a response take effect late or never', () => {
    expect(check(write(1, 0), read(0, 5, 6), read(1, 7, 8))).toBe('linearizable');
    expect(check(write(1, 0), read(0, 5, 6))).toBe('linearizable');
    expect(check(write(1, 0), read(1, 5, 6), read(0, 7, 8))).toBe('not linearizable');
  });

  it('checks each register separately and names the one that fails', () => {
    const history = [write(1, 0, 1, 3), read(1, 2, 3, 3), write(2, 0, 1, 5), read(0, 2, 3, 5)];
    expect(checkRegisters(history)).toMatchObject({ verdict: 'not linearizable', key: 5 });
  });

  it('rejects reads that see two concurrent writes in opposite orders', () => {
    const both = [write(1, 0, 10), write(2, 0, 10)];
    expect(check(...both, read(1, 11, 12), read(2, 13, 14))).toBe('not linearizable');
    expect(check(...both, read(2, 11, 12), read(2, 13, 14))).toBe('linearizable');
  });

  it('returns unknown when the step limit is reached', () => {
    const concurrentWrites = Array.from({ length: 12 }, (_, i) => write(1 + (i % 6), 0, 100));
    expect(checkRegisters([...concurrentWrites, read(7, 101, 102)], 50).verdict).toBe('unknown');
    expect(checkRegisters([...concurrentWrites, read(6, 101, 102)]).verdict).toBe('linearizable');
  });

  it.each([
    ['whose writes may repeat', 2],
    ['whose writes differ', 1000],
  ])('matches a brute-force search on small histories %s', async (_, values) => {
    const operation = fc.record({
      key: fc.constant(0),
      write: fc.boolean(),
      value: fc.integer({ min: 0, max: 2 }),
      readValue: fc.integer({ min: 0, max: 5 }),
      invokedAt: fc.integer({ min: 0, max: 8 }),
      duration: fc.oneof(fc.integer({ min: 1, max: 6 }), fc.constant(Infinity)),
    });
    await fc.assert(
      fc.property(fc.array(operation, { maxLength: 6 }), (samples) => {
        const history = samples.map(({ duration, readValue, value, ...rest }, i) => ({
          ...rest,
          value: values === 2 ? value : rest.write ? i + 1 : readValue,
          respondedAt: rest.invokedAt + duration,
        }));
        expect(checkRegisters(history).verdict === 'linearizable').toBe(isLinearizableByBruteForce(history));
      }),
      { numRuns: 3000, seed: 5 },
    );
  });

  it('accepts a long Raft history under faults, and rejects it with one read corrupted', () => {
    const world = openWorld(
      {
        version: 1,
        seed: 3,
        agents: 5,
        topology: { id: 'complete' },
        network: { id: 'exponential', meanSeconds: 0.01, loss: 0.05, duplication: 0.1 },
        protocol: { id: 'raft' },
        environment: { id: 'records', rate: 100, keys: 2, timeoutSeconds: 0.4 },
      },
      [
        { time: 5, do: 'crash', agent: 1 },
        { time: 9, do: 'restart', agent: 1 },
        { time: 12, do: 'partition', groups: [0, 0, 1, 1, 1] },
        { time: 16, do: 'heal' },
      ],
    );
    world.advance(30);
    const history = registerHistory(world);
    const completed = history.filter(({ respondedAt }) => respondedAt < Infinity);
    expect(completed.length).toBeGreaterThan(2000);
    expect(checkRegisters(history)).toMatchObject({ verdict: 'linearizable', key: null });
    const corrupted = history.map((operation) =>
      operation === completed.findLast(({ write: isWrite }) => !isWrite)
        ? { ...operation, value: 1 }
        : operation,
    );
    expect(checkRegisters(corrupted).verdict).toBe('not linearizable');
  });
});

/** Applies the definition directly: some order respects real time and explains every read. */
function isLinearizableByBruteForce(history: readonly RegisterOperation[]): boolean {
  const completed = history.filter((operation) => operation.respondedAt < Infinity);
  const pendingWrites = history.filter((operation) => operation.respondedAt === Infinity && operation.write);
  const canLinearize = (remaining: readonly RegisterOperation[], value: number): boolean => {
    if (!remaining.some((operation) => operation.respondedAt < Infinity)) return true;
    const earliest = Math.min(...remaining.map((operation) => operation.respondedAt));
    return remaining.some((operation, i) => {
      if (operation.invokedAt > earliest || (!operation.write && operation.value !== value)) return false;
      return canLinearize(
        remaining.filter((_, j) => j !== i),
        operation.write ? operation.value : value,
      );
    });
  };
  return canLinearize([...completed, ...pendingWrites], 0);
}
