import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { replayExamples } from '../../../src/app/playground/playback/store/replay.ts';
import type { PlaygroundState } from '../../../src/app/playground/store/state.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { partial } from '../../helpers/partial.ts';
import { fakeController } from './fakeController.ts';

const [withEnding] = examples.filter(({ document }) => typeof document.display?.replayAt === 'number');
const [endless] = examples.filter(({ document }) => document.display?.replayAt === 'endless');
const replayAt = Number(withEnding.document.display?.replayAt);

function watch({ document } = withEnding) {
  const fake = fakeController({
    document,
    horizon: document.view.duration,
    session: {},
    edits: [],
    isHolding: false,
  });
  return { ...fake, stop: replayExamples(fake.controller) };
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('holds the ending for three seconds, and plays again from the start', () => {
  const { clock, store, playTo } = watch();
  playTo(replayAt - 0.1);
  expect(clock.status.getState().playing).toBe(true);
  playTo(replayAt);
  vi.advanceTimersByTime(2999);
  expect(clock.status.getState().playing).toBe(false);
  vi.advanceTimersByTime(1);
  expect(clock.time).toBe(withEnding.document.view.start ?? 0);
  expect(clock.status.getState().playing).toBe(true);
  expect(store.getState().isHolding).toBe(false);
});

const change =
  (fields: Parameters<typeof fakeController>[0]) =>
  ({ store }: ReturnType<typeof watch>) =>
    store.setState(partial<PlaygroundState>(fields));

it.each<[string, (watched: ReturnType<typeof watch>) => unknown, boolean]>([
  ['a selection', change({ selection: {} }), true],
  ['an edit', change({ edits: [{}] }), true],
  ['a longer timeline', change({ horizon: 1e6 }), true],
  ['other commands', change({ document: { ...withEnding.document, commands: [] } }), true],
  ['losing the session', change({ session: null }), false],
  ['Play', ({ clock }) => clock.play(), true],
  ['a jump', ({ clock }) => clock.seek(replayAt), false],
  ['leaving', ({ stop }) => stop(), false],
])('%s ends the hold without a replay', (_name, act, playing) => {
  const watched = watch();
  watched.playTo(replayAt);
  act(watched);
  expect(watched.store.getState().isHolding).toBe(false);
  vi.runAllTimers();
  expect(watched.clock.time).toBe(replayAt);
  expect(watched.clock.status.getState().playing).toBe(playing);
});

it('plays on after a jump to the ending', async () => {
  const { clock, store, playTo } = watch();
  await clock.seek(replayAt);
  playTo(replayAt + 1);
  expect(store.getState().isHolding).toBe(false);
});

it.each([
  { edits: [], time: endless.document.view.start ?? 0 },
  { edits: [{}], time: 99 },
])('an endless example restarts at once, or plays on if edited: %j', ({ edits, time }) => {
  const watched = watch(endless);
  watched.playTo(99);
  watched.clock.pause();
  change({ edits, reachedDuration: true })(watched);
  expect(watched.clock.time).toBe(time);
  expect(watched.clock.status.getState().playing).toBe(true);
});
