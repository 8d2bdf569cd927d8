/** The service worker's caches: one for each release of each deployment. `scope` is the deployment's base URL. */
export const cacheNameFor = (scope: string, version: string): string => `murmuration:${scope} ${version}`;

/** The caches of the deployment at `scope`, newest first. */
async function listOwnCaches(scope: string): Promise<string[]> {
  const names = await caches.keys();
  return names.filter((name) => name.startsWith(cacheNameFor(scope, ''))).reverse();
}

export async function deleteOldCaches(scope: string, version: string): Promise<void> {
  for (const name of await listOwnCaches(scope))
    if (name !== cacheNameFor(scope, version)) await caches.delete(name);
}

/** A host may vary its responses by Origin, which the page's requests for scripts have and the cached ones lack. */
async function matchCached(
  request: Request,
  options?: MultiCacheQueryOptions,
): Promise<Response | undefined> {
  const cached = await caches.match(request, { ...options, ignoreVary: true });
  // Browsers refuse a redirected response to a navigation, but accept a copy.
  return cached?.redirected ? new Response(cached.body, cached) : cached;
}

async function findCached(request: Request, scope: string): Promise<Response | undefined> {
  for (const cacheName of await listOwnCaches(scope)) {
    const cached = await matchCached(request, { cacheName, ignoreSearch: true });
    if (cached) return cached;
  }
  return undefined;
}

export const fetchCacheFirst = async (request: Request): Promise<Response> =>
  (await matchCached(request)) ?? fetch(request);

/** How long the server has to deliver a file that is also in the cache. */
const NETWORK_TIMEOUT_MS = 1000;
/** For this long after a timeout, a page's files come straight from the cache, so that their waits do not add up. */
const BACKOFF_MS = 10_000;

let timedOutAt = -Infinity;

/** Undefined if the server is unreachable, failing, overloaded or too slow. */
async function fetchInTime(request: Request): Promise<Response | undefined> {
  const timeout = new AbortController();
  const timer = setTimeout(() => {
    timedOutAt = Date.now();
    timeout.abort();
  }, NETWORK_TIMEOUT_MS);
  try {
    const response = await fetch(request, { cache: 'no-cache', signal: timeout.signal });
    // A connection can also hang after the headers.
    await response.clone().arrayBuffer();
    timedOutAt = -Infinity;
    return response.status >= 500 || [408, 429].includes(response.status) ? undefined : response;
  } catch {
    return undefined;
  } finally {
    clearTimeout(timer);
  }
}

/** Falls back to the cache. A file that is not cached gets as long as it takes. */
export async function fetchNetworkFirst(request: Request, scope: string): Promise<Response> {
  // Broken storage must not keep the page from the network.
  const cached = await findCached(request, scope).catch(() => undefined);
  if (!cached) return fetch(request, { cache: 'no-cache' }).catch(() => Response.error());
  if (request.mode !== 'navigate' && Date.now() < timedOutAt + BACKOFF_MS) return cached;
  return (await fetchInTime(request)) ?? cached;
}
