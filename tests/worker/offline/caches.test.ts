import { afterEach, expect, it, vi } from 'vitest';
import { cacheNameFor, deleteOldCaches, fetchNetworkFirst } from '../../../src/worker/offline/caches.ts';

const OURS = 'https://site.example/';
const OTHER = 'https://site.example/preview/';

/** Each cache holds the page of one deployment and answers with its own name. */
function stubCaches(scopeByName: Map<string, string>): void {
  vi.stubGlobal('caches', {
    keys: async () => [...scopeByName.keys()],
    delete: async (name: string) => scopeByName.delete(name),
    match: async (_: Request, { cacheName }: { cacheName: string }) => new Response(cacheName),
  });
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

it("deletes its own old caches and keeps another deployment's", async () => {
  const kept: [string, string][] = [
    [cacheNameFor(OTHER, '1'), OTHER],
    [cacheNameFor(OURS, '2'), OURS],
  ];
  const stored = new Map([[cacheNameFor(OURS, '1'), OURS], ...kept]);
  stubCaches(stored);
  await deleteOldCaches(OURS, '2');
  expect([...stored]).toEqual(kept);
});

it.each([
  [200, 'network'],
  [404, 'network'],
  [503, cacheNameFor(OURS, '2')],
])('answers status %i from %s', async (status, source) => {
  stubCaches(new Map(['1', '2'].map((version) => [cacheNameFor(OURS, version), OURS])));
  vi.stubGlobal('fetch', async () => new Response('network', { status }));
  expect(await (await fetchNetworkFirst(new Request(OURS), OURS)).text()).toBe(source);
});

it('waits once for a server that hangs in mid-file, and asks it again later', async () => {
  vi.useFakeTimers();
  const cacheName = cacheNameFor(OURS, '1');
  stubCaches(new Map([[cacheName, OURS]]));
  const read = async (): Promise<string> => (await fetchNetworkFirst(new Request(OURS), OURS)).text();
  vi.stubGlobal('fetch', async (_: Request, { signal }: RequestInit) => {
    const body = new ReadableStream({
      start: (stream) => signal?.addEventListener('abort', () => stream.error(signal.reason)),
    });
    return new Response(body);
  });
  const first = read();
  await vi.advanceTimersByTimeAsync(2000);
  expect(await first).toBe(cacheName);
  expect(await read()).toBe(cacheName);
  vi.stubGlobal('fetch', async () => new Response('network'));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await read()).toBe('network');
});

it('keeps waiting for a slow file that it has not cached', async () => {
  vi.useFakeTimers();
  stubCaches(new Map());
  vi.stubGlobal('fetch', async (_: Request, { signal }: RequestInit) => {
    await new Promise((resolve) => setTimeout(resolve, 20_000));
    signal?.throwIfAborted();
    return new Response('network');
  });
  const response = fetchNetworkFirst(new Request(OURS), OURS);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(await (await response).text()).toBe('network');
});
