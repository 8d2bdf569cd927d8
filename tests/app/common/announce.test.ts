import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  announce,
  announceIfQuiet,
  announcementStore,
  announceVerdict,
} from '../../../src/app/common/store/announce.ts';

let spoken: string[];
let unsubscribe: () => void;

beforeEach(() => {
  vi.useFakeTimers();
  spoken = [];
  unsubscribe = announcementStore.subscribe((text) => text && spoken.push(text));
});

afterEach(() => {
  vi.runAllTimers();
  unsubscribe();
  vi.useRealTimers();
});

test('reads the last action of a burst, and reads a repeated action again', () => {
  for (const column of [1, 2, 3]) announce(`Wall in column ${column}`);
  vi.advanceTimersByTime(1000);
  announce('Wall in column 3');
  vi.runAllTimers();
  expect(spoken).toEqual(['Wall in column 3', 'Wall in column 3']);
  expect(announcementStore.getState()).toBe('');
});

test('a general message does not replace an action’s own', () => {
  announce('Link added');
  announceIfQuiet('Run restarted');
  vi.advanceTimersByTime(2000);
  announceIfQuiet('Paused');
  vi.runAllTimers();
  expect(spoken).toEqual(['Link added', 'Paused']);
});

test('a verdict stays in the region for a while, and the next message follows it', () => {
  announceVerdict('Solved.');
  vi.advanceTimersByTime(300);
  announce('100% coverage now.');
  vi.advanceTimersByTime(1000);
  expect(announcementStore.getState()).toBe('Solved.');
  vi.runAllTimers();
  expect(spoken).toEqual(['Solved.', '100% coverage now.']);
});
