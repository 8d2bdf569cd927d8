import { expect, it } from 'vitest';
import { Script } from '../script.ts';

const open = (waits = true) =>
  new Script({ id: 'primary-backup', waits, beatSeconds: 1, timeoutSeconds: 5 }, 3);

it('answers when every backup has stored a write or timed out', () => {
  const store = open();
  expect(store.submit(1)).toBe('request to 0 (100 B)');
  expect(store.deliver('request', 1, 0)).toBe('update to 1,2 (124 B)');
  expect(store.deliver('request', 1, 0)).toBe('');
  expect(store.deliver('update', 0, 1)).toBe('ack to 0 (24 B); watch in 5');
  expect(store.deliver('update', 0, 2)).toBe('ack to 0 (24 B); watch in 10');
  expect(store.at(5).deliver('ack', 1, 0)).toBe('');
  store.submit(0, 1);
  expect(store.at(6).fire('beat', 0)).toBe('answer to 1 (24 B); beat to 1,2 (24 B); beat in 1; commits 0');
  expect(store.deliver('answer', 0, 1)).toBe('watch in 5; commits 0');
  expect([store.submit(1), store.deliver('request', 1, 0)]).toEqual(['', '']);
  expect(store.metrics()).toEqual({ vacant: 0, answered: 1, lost: 0 });
});

it('without waiting, loses what a deposed primary answered before and after the takeover', () => {
  const store = open(false);
  expect(store.submit(0)).toBe('update to 1,2 (124 B); commits 0');
  expect(store.fire('watch', 2)).toBe('beat in 0; notes takeover');
  store.submit(0, 1);
  expect(store.deliver('update', 0, 2)).toBe('');
  store.submit(2, 1);
  expect(store.deliver('update', 2, 0)).toBe('ack to 2 (24 B); watch in 5; commits 0');
  expect(store.fire('beat', 0)).toBe('');
  expect(store.metrics()).toEqual({ vacant: 0, answered: 3, lost: 2 });
});

it('puts a restarted replica last in the succession until it has caught up', () => {
  const store = open();
  expect(store.at(2).restart(0)).toBe('watch in 30');
  expect(store.at(3).restart(2)).toBe('watch in 25');
  expect(store.metrics().vacant).toBe(1);
  store.at(5).fire('watch', 1);
  store.at(6).fire('beat', 1);
  expect(store.deliver('beat', 1, 0)).toContain('watch in 10');
  expect(store.metrics().vacant).toBe(3);
});
