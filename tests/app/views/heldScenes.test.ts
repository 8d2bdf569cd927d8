import { expect, it } from 'vitest';
import { HeldScenes, HOLD_MS } from '../../../src/app/views/environment/draw/heldScenes.ts';
import type { Scene } from '../../../src/engine/contract/scene.ts';

const scenesAt = (time: number): Scene[] => [
  { kind: 'table', label: 'Live', columns: [], rows: [], caption: String(time) },
  { kind: 'table', label: 'Worked', columns: [], rows: [], caption: String(time), isHeld: true },
];

it('holds a worked step during playback, until it is due, paused or rewound', () => {
  const held = new HeldScenes();
  const show = (time: number, isPlaying: boolean, now: number): number[] =>
    held.update(scenesAt(time), time, isPlaying, now).map(({ caption }) => Number(caption));
  expect(show(1, true, 0)).toEqual([1, 1]);
  expect(show(2, true, HOLD_MS - 1)).toEqual([2, 1]);
  expect(show(3, true, HOLD_MS)).toEqual([3, 3]);
  expect(show(4, false, HOLD_MS + 1)).toEqual([4, 4]);
  expect(show(0, true, HOLD_MS + 2)).toEqual([0, 0]);
});
