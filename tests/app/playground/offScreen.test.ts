import { expect, it } from 'vitest';
import { swapTime } from '../../../src/app/playground/store/offScreen.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { partial } from '../../helpers/partial.ts';

it.each([
  { name: 'the present', now: 12, actionTimes: [], expected: 12 },
  { name: 'the opening, if that is later', now: 1, actionTimes: [], expected: 2 },
  { name: 'the duration, if the run has gone past it', now: 90, actionTimes: [10], expected: 30 },
  { name: 'the last action after the duration', now: 90, actionTimes: [70, 40], expected: 70 },
  { name: 'the present, if an action is still ahead', now: 50, actionTimes: [70], expected: 50 },
])('a slider’s new run takes over at $name', ({ now, actionTimes, expected }) => {
  const commands = actionTimes.map((time) => ({ time }));
  expect(swapTime(now, 2, partial<PlaygroundDocument>({ commands }), 30)).toBe(expected);
});
