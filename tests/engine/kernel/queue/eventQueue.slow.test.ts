import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { COMMAND, MESSAGE, PAYLOAD, ROUND, TIMER } from '../../../../src/engine/kernel/queue/events.ts';
import { Chance } from '../../../../src/engine/math/chance.ts';
import { Message } from '../../../../src/engine/kernel/transport/message.ts';
import { EventQueue } from '../../../../src/engine/kernel/queue/eventQueue.ts';

/** Empties the queue and returns its events as [time, value] pairs. */
function drain(queue: EventQueue): [number, number][] {
  const out: [number, number][] = [];
  for (let slot = queue.peek(); slot >= 0; slot = queue.peek()) {
    queue.take(slot);
    out.push([queue.time(slot), queue.value(slot)]);
    queue.release(slot);
  }
  return out;
}

test('orders events by time, then by type: messages, timers, rounds, commands', () => {
  const queue = new EventQueue();
  queue.push(COMMAND, 1, 0, 0, 0, 4, false);
  queue.push(ROUND, 1, 0, 0, 0, 3, false);
  queue.push(TIMER, 1, 0, 0, 0, 2, false);
  queue.push(MESSAGE, 1, 0, 0, 0, 1, false);
  queue.push(MESSAGE, 0.5, 0, 0, 0, 0, true);
  expect(drain(queue).map(([, value]) => value)).toEqual([0, 1, 2, 3, 4]);
});

test('matches a sorted list for any sequence of pushes and takes', async () => {
  const step = fc.record({
    take: fc.integer({ min: 0, max: 6 }),
    delays: fc.array(fc.oneof(fc.constant(0), fc.constant(1), fc.double({ min: 0, max: 1e6, noNaN: true })), {
      maxLength: 40,
    }),
    lane: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const queue = new EventQueue();
      const model: { time: number; serial: number }[] = [];
      let now = 0;
      let serial = 0;
      const takeOne = () => {
        const slot = queue.peek();
        model.sort((a, b) => a.time - b.time || a.serial - b.serial);
        const expected = model.shift();
        if (expected === undefined) {
          expect(slot).toBe(-1);
          return false;
        }
        queue.take(slot);
        expect([queue.time(slot), queue.value(slot)]).toEqual([expected.time, expected.serial]);
        now = queue.time(slot);
        queue.release(slot);
        return true;
      };
      for (const { take, delays, lane } of steps) {
        for (const delay of delays) {
          queue.push(MESSAGE, now + delay, 0, 0, 0, serial, lane);
          model.push({ time: now + delay, serial });
          serial += 1;
        }
        for (let i = 0; i < take; i++) takeOne();
      }
      while (takeOne());
      expect(queue.size).toBe(0);
    }),
    { numRuns: 300 },
  );
});

test.each([
  ['uniform', (draw: number) => draw * 10],
  ['exponential', (draw: number) => -Math.log(1 - draw)],
  ['mostly equal, some very long', (draw: number) => (draw < 0.6 ? 1 : draw < 0.9 ? 2 : 1e7 * draw)],
  ['zero or heavy-tailed', (draw: number) => (draw < 0.5 ? 0 : 1 / (1 - draw) ** 4)],
])('keeps 20,000 events in order while the queue grows and shrinks (delays: %s)', (_name, delay) => {
  const chance = new Chance(1, 'delays');
  const queue = new EventQueue();
  let pushed = 0;
  const out: [number, number][] = [];
  const push = (now: number) => queue.push(TIMER, now + delay(chance.uniform()), 0, 0, 0, pushed++, false);
  push(0);
  for (let slot = queue.peek(); slot >= 0; slot = queue.peek()) {
    queue.take(slot);
    const now = queue.time(slot);
    out.push([now, queue.value(slot)]);
    queue.release(slot);
    for (let i = 0; i < 3 && pushed < 20_000; i++) push(now);
  }
  expect(out.length).toBe(20_000);
  expect(out).toEqual(out.toSorted(([a, first], [b, second]) => a - b || first - second));
});

test('keeps the order of a dense cluster that is too large to sort at once', () => {
  const chance = new Chance(1, 'crowd');
  const queue = new EventQueue();
  for (let i = 0; i < 23_000; i++)
    queue.push(TIMER, i < 3000 ? 100 * chance.uniform() : 50 + 1e-3 * chance.uniform(), 0, 0, 0, i, false);
  const out = drain(queue);
  expect(new Set(out.map(([, value]) => value)).size).toBe(23_000);
  expect(out).toEqual(out.toSorted(([a], [b]) => a - b));
});

test('keeps its order after save and load', () => {
  const queue = new EventQueue();
  for (let i = 0; i < 5000; i++) queue.push(MESSAGE, (i * 7919) % 1000, 0, i, 0, i, i % 3 === 0);
  for (let i = 0; i < 1000; i++) {
    const slot = queue.peek();
    queue.take(slot);
    queue.release(slot);
  }
  const copy = new EventQueue();
  copy.load(queue.save());
  expect(drain(copy)).toEqual(drain(queue));
});

test('rejects an event whose time is NaN', () => {
  const queue = new EventQueue();
  expect(() => queue.push(MESSAGE, Number.NaN, 0, 0, 0, 0, false)).toThrow(/expected a finite time/);
});

test('returns event contents exactly, although equal contents are stored once', () => {
  const queue = new EventQueue();
  const chance = new Chance(2, 'contents');
  const pick = <A>(options: readonly A[]): A => options[chance.below(options.length)];
  const payloads = [undefined, { body: 1 }, { body: 1 }];
  const contentsById = new Map<number, unknown[]>();
  for (let i = 0; i < 20_000; i++) {
    const payload = pick(payloads);
    const meta = (chance.below(3) << 3) | (chance.below(3) << 7) | (payload === undefined ? 0 : PAYLOAD);
    const contents = [pick([0, -0, 1, 0.5, Number.NaN, -Infinity]), pick([0, 16]), payload, meta];
    const [value, bytes] = contents as [number, number];
    const slot = queue.push(
      MESSAGE,
      i / 1000 + chance.uniform(),
      meta,
      i,
      0,
      value,
      false,
      i / 7,
      bytes,
      payload,
    );
    expect(queue.sentAt(slot)).toBe(i / 7);
    contentsById.set(i, contents);
    if (i % 3 === 0) continue;
    const first = queue.peek();
    queue.take(first);
    const id = queue.to(first);
    const out = [queue.value(first), queue.bytes(first), queue.payload(first), queue.meta(first)];
    expect(out.every((field, k) => Object.is(field, contentsById.get(id)?.[k]))).toBe(true);
    queue.release(first);
  }
});

test('distinguishes 0 from -0 when a slot is reused', () => {
  const queue = new EventQueue();
  queue.push(MESSAGE, 1, 0, 0, 0, 0, false);
  drain(queue);
  queue.push(MESSAGE, 2, 0, 0, 0, -0, false);
  queue.push(MESSAGE, 3, 0, 0, 0, 0, false);
  expect(drain(queue).map(([, value]) => value)).toEqual([-0, 0]);
});

test('keeps simultaneous events in order when sequence numbers exceed 32 bits', () => {
  const queue = new EventQueue();
  queue.sequence = 2 ** 32 - 3;
  for (let i = 0; i < 6; i++) queue.push(TIMER, 1, 0, 0, 0, i, false);
  expect(drain(queue).map(([, value]) => value)).toEqual([0, 1, 2, 3, 4, 5]);
});

test('keeps identical messages in order when sequence numbers exceed 32 bits', () => {
  const queue = new EventQueue();
  queue.sequence = 2 ** 32 - 3;
  queue.push(MESSAGE, 1, 0, 0, 0, 1, false);
  for (let i = 0; i < 4; i++) queue.push(MESSAGE, 1, 0, 0, 0, 2, false);
  queue.push(MESSAGE, 1, 0, 0, 0, 3, false);
  expect(drain(queue).map(([, value]) => value)).toEqual([1, 2, 2, 2, 2, 3]);
});

test('an earlier event pushed after a peek comes out first', () => {
  const queue = new EventQueue();
  for (let i = 1; i <= 200; i++) queue.push(TIMER, i, 0, 0, 0, 0, false);
  expect(queue.time(queue.peek())).toBe(1);
  queue.push(COMMAND, 0, 0, 0, 0, 0, false);
  const times = [0, 1, 2].map(() => {
    const slot = queue.peek();
    queue.take(slot);
    return queue.time(slot);
  });
  expect(times).toEqual([0, 1, 2]);
});

test('takeDue leaves a later event in the queue, and keeps the order when events join a sorted bucket', () => {
  const queue = new EventQueue();
  const chance = new Chance(1, 'late events');
  const event = new Message();
  const add = (time: number) => queue.push(TIMER, time, 0, 0, 0, 0, false);
  for (let i = 0; i < 5000; i++) add(1 + chance.uniform());
  expect([queue.hasDue(1), queue.takeDue(1, event), queue.size]).toEqual([false, false, 5000]);
  const times: number[] = [];
  while (queue.takeDue(2, event)) {
    times.push(event.time);
    if (times.length % 7 === 0) add(Math.min(2, event.time + chance.exponential(0.002)));
  }
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect([times.length, queue.size]).toEqual([queue.sequence, 0]);
});
