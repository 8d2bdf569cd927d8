import { expect, test, vi } from 'vitest';
import { howMany } from '../../src/questions/howMany.ts';
import { Controller } from '../../src/store/controller.ts';
import { openNotices } from '../../src/store/notices.ts';
import { asked, openPage } from '../../src/store/page.ts';
import { Playhead } from '../../src/store/playhead.ts';
import type { Engine } from '../../src/store/screen.ts';

const never = () => new Promise<never>(() => undefined);
/** An engine that never answers: what the page does by itself. */
const silent = {
  runs: { record: never, describe: never, problems: never },
  studies: { ask: never },
  logs: {},
  ready: () => Promise.resolve(null),
} as unknown as Engine;

test('a door that is opened while an address is read stays open', async () => {
  const store = openPage(asked(howMany));
  const controller = new Controller(store, silent, new Playhead(), openNotices());
  const opened = controller.start([howMany], '#how-many?agents=4');
  controller.through('questions');
  await opened;
  expect(store.getState()).toMatchObject({ door: 'questions', stage: 'open', setting: { at: 4 } });

  // The door of an address counts where nobody has touched one.
  await controller.start([howMany], '#how-many?agents=6&door=change');
  expect(store.getState().door).toBe('change');
});

test('changes that take long to be checked say so, and can be done without', async () => {
  vi.useFakeTimers();
  const problems: Engine['runs']['problems'] = (_world, _patch, { signal, onProgress } = {}) =>
    new Promise((_, reject) => {
      onProgress?.(0);
      signal?.addEventListener('abort', () => reject(signal.reason));
    });
  const [store, notices] = [openPage(asked(howMany)), openNotices()];
  const engine = { ...silent, runs: { ...silent.runs, problems } };
  const opened = new Controller(store, engine, new Playhead(), notices).start(
    [howMany],
    '#how-many?environment.steps=9',
  );
  await vi.advanceTimersByTimeAsync(500);
  vi.useRealTimers();
  const { busy } = notices.getState();
  expect(busy?.text).toBe('Building this world …');
  busy?.act?.();
  await opened;
  expect(store.getState().setting.changes).toBeUndefined();
  expect(store.getState().trouble).toContain('Stopped');
});
