import { expect, it } from 'vitest';
import { HeldSentence } from '../../../src/app/playground/result/store/heldSentence.ts';

it('updates the numbers of a sentence at once, and its words after two seconds', () => {
  const held = new HeldSentence();
  expect(held.offer('Sharing is 1.9 times as good.', 0)).toBe('Sharing is 1.9 times as good.');
  expect([held.isDue(100), held.isDue(500)]).toEqual([false, true]);
  expect(held.offer('Sharing is 12 times as good.', 500)).toBe('Sharing is 12 times as good.');
  expect(held.offer('Neither is ahead.', 1000)).toBe('Sharing is 12 times as good.');
  expect(held.offer('Neither is ahead.', 2000)).toBe('Neither is ahead.');
});

it('lets a new sentence through after a pause or a jump', () => {
  const held = new HeldSentence();
  held.offer('Neither is ahead.', 0);
  held.release();
  expect(held.isDue(1)).toBe(true);
  expect(held.offer('Sharing is ahead.', 1)).toBe('Sharing is ahead.');
});

it('updates a sentence that names its time, even when a unit or sign changes', () => {
  const held = new HeldSentence();
  held.offer('Drift: 167\u00a0ms at 0.2\u00a0s.', 0);
  expect(held.offer('Drift: −1.9\u00a0s at 2\u00a0s.', 500)).toBe('Drift: −1.9\u00a0s at 2\u00a0s.');
});
