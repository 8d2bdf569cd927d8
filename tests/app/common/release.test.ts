import { afterEach, expect, it, vi } from 'vitest';
import { hasNewRelease, watchForRelease } from '../../../src/app/common/store/release.ts';

/** A tab of release "a", whose server answers with `page`. */
function openTab(page: string | null) {
  const tab = Object.assign(new EventTarget(), {
    visibilityState: 'visible',
    querySelector: () => ({ getAttribute: () => './assets/index-a.js' }),
  });
  vi.stubGlobal('document', tab);
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('addEventListener', tab.addEventListener.bind(tab));
  vi.stubGlobal('fetch', () =>
    page === null ? Promise.reject(new Error('Offline.')) : Promise.resolve({ text: () => page }),
  );
  return tab;
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it.each([
  ['src="./assets/index-b.js"', true],
  ['src="./assets/index-a.js"', false],
  ['Sign in to this network', false],
  [null, false],
])('the page %j is a new release: %s', async (page, isNew) => {
  openTab(page);
  expect(await hasNewRelease()).toBe(isNew);
});

it.each(['visibilitychange', 'vite:preloadError'])(
  'a visible tab reports a release once, on %s',
  async (type) => {
    vi.useFakeTimers();
    const tab = openTab('src="./assets/index-b.js"');
    const onUpdate = vi.fn();
    tab.visibilityState = 'hidden';
    watchForRelease(onUpdate);
    await vi.advanceTimersByTimeAsync(3_600_000);
    expect(onUpdate).not.toHaveBeenCalled();
    tab.visibilityState = 'visible';
    for (let event = 0; event < 2; event++) tab.dispatchEvent(new Event(type));
    await vi.advanceTimersByTimeAsync(1);
    expect(onUpdate).toHaveBeenCalledOnce();
    expect(vi.getTimerCount()).toBe(0);
  },
);
