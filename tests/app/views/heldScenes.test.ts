import { expect, it } from 'vitest';
import { alignWithFigures, HeldScenes, HOLD_MS } from '../../../src/app/views/environment/draw/heldScenes.ts';
import type { GridScene, Scene } from '../../../src/engine/contract/scene.ts';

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

it('keeps the marks that add up to a figure at its instant, while agents and other scenes move on', () => {
  const cliffAt = (time: number): GridScene => ({
    kind: 'grid',
    label: 'Cliff',
    showsFigure: true,
    width: 3,
    height: 1,
    cells: new Uint8Array(3),
    cellKinds: ['floor'],
    placeable: [],
    places: Int32Array.of(time),
    falls: { label: 'Fell', byColumn: [0, time, 0] },
  });
  expect(alignWithFigures([cliffAt(2), ...scenesAt(2)], [cliffAt(1), ...scenesAt(1)])).toEqual([
    { ...cliffAt(1), places: Int32Array.of(2) },
    ...scenesAt(2),
  ]);
  expect(alignWithFigures([cliffAt(2)], [])).toEqual([cliffAt(2)]);
});
