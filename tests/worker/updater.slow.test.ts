import { expect, it } from 'vitest';
import { atOnce } from '../../src/engine/contract/resumable.ts';
import { partsOf } from '../../src/engine/open.ts';
import { Session } from '../../src/engine/session/session.ts';
import { Updater } from '../../src/worker/session/updater.ts';
import { raft } from '../app/session/helpers.ts';

/** A playing run on a machine where reading the state takes `stateMs`, and a slice of events `sliceMs`. */
function playOnSlowMachine(stateMs: number) {
  const machine = { now: 0, sliceMs: 0 };
  const isLate = () => {
    machine.now += machine.sliceMs;
    return machine.sliceMs > 0;
  };
  const timer = { now: () => machine.now, isLate };
  const session = new Session(partsOf(raft), [], timer);
  atOnce(session.start());
  const readState = session.currentState.bind(session);
  session.currentState = function* (...args) {
    machine.now += stateMs;
    return yield* readState(...args);
  };
  const updater = new Updater(session, timer);
  return {
    machine,
    seek: (time: number, playing = true, hidesScenes = false) =>
      atOnce(updater.seek({ time, playing, focus: 0, hidesScenes })),
  };
}

it('reads the state again when a jump has arrived', () => {
  const { machine, seek } = playOnSlowMachine(100);
  machine.sliceMs = 20;
  const onTheWay = seek(30);
  expect(onTheWay.time).toBeLessThan(30);
  expect(onTheWay.current).toBeDefined();
  machine.sliceMs = 0;
  const arrived = seek(30);
  expect(arrived.time).toBe(30);
  expect(arrived.current).toBeDefined();
  expect(seek(30.1).current).toBeUndefined();
});

it('keeps the long slices of a jump when playback starts before it has arrived', () => {
  const { machine, seek } = playOnSlowMachine(0);
  machine.sliceMs = 5;
  const measureSlice = (time: number, playing: boolean): number => {
    const began = machine.now;
    expect(seek(time, playing).time).toBeLessThan(time);
    return machine.now - began;
  };
  expect(measureSlice(1e5, false)).toBeGreaterThanOrEqual(120);
  expect(measureSlice(1e5, true)).toBeGreaterThanOrEqual(120);
  expect(measureSlice(1e5 + 1, true)).toBeLessThan(60);
});

it.each([
  { stateMs: 5, pauseMs: 100 },
  { stateMs: 100, pauseMs: 500 },
  { stateMs: 300, pauseMs: 1200 },
])('reads state that takes $stateMs ms every $pauseMs ms', ({ stateMs, pauseMs }) => {
  const { machine, seek } = playOnSlowMachine(stateMs);
  expect(seek(1).current).toBeDefined();
  machine.now = pauseMs - 1;
  expect(seek(1.1).current).toBeUndefined();
  machine.now = pauseMs;
  expect(seek(1.2).current).toBeDefined();
});

it('reads hidden scenes once a second during playback, and at once when paused or shown', () => {
  const { machine, seek } = playOnSlowMachine(0);
  expect(seek(1, true, true).current).toHaveProperty('scenes');
  machine.now = 999;
  const { current } = seek(1.1, true, true);
  expect(current).toHaveProperty('channels');
  expect(current).not.toHaveProperty('scenes');
  machine.now = 1000;
  expect(seek(1.2, true, true).current).toHaveProperty('scenes');
  expect(seek(1.3, false, true).current).toHaveProperty('scenes');
  expect(seek(1.4, true, false).current).toHaveProperty('scenes');
});
