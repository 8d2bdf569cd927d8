import { afterEach, expect, it, vi } from 'vitest';

/** Starts a visit in a browser that answers the request to keep its storage in this way. */
async function visit(persist?: () => Promise<boolean>) {
  vi.resetModules();
  vi.stubGlobal('navigator', { storage: persist && { persist } });
  const backup = await import('../../../src/app/common/store/work/backup.ts');
  vi.useFakeTimers();
  async function isOfferedLater(): Promise<boolean> {
    await vi.advanceTimersByTimeAsync(backup.OFFER_DELAY_MS);
    return backup.backupStore.getState().isOffered;
  }
  return { ...backup, isOfferedLater };
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it.each([
  ['agrees', () => Promise.resolve(true), false],
  ['refuses', () => Promise.resolve(false), true],
  ['fails', () => Promise.reject(new Error('Blocked.')), true],
  ['never answers', () => Promise.withResolvers<boolean>().promise, true],
  ['cannot be asked', undefined, true],
])('decides on the offer in a browser that %s', async (_, persist, isOffered) => {
  const { protectWork, isOfferedLater } = await visit(persist);
  protectWork();
  expect(await isOfferedLater()).toBe(isOffered);
});

it('offers only work that is new since the last download, and asks the browser once', async () => {
  const persist = vi.fn(() => Promise.resolve(false));
  const { protectWork, withdrawOffer, isOfferedLater } = await visit(persist);
  expect(await isOfferedLater()).toBe(false);
  protectWork();
  withdrawOffer();
  expect(await isOfferedLater()).toBe(false);
  protectWork();
  expect(await isOfferedLater()).toBe(true);
  expect(persist).toHaveBeenCalledOnce();
});
