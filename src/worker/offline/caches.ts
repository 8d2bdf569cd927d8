/** The service worker's caches: one for each release of each deployment. `scope` is the deployment's base URL. */
export const cacheNameFor = (scope: string, version: string): string => `murmuration:${scope} ${version}`;

/** Version 0.1 left the URL out of the name. Such a cache is ours if it holds our page and no other deployment's. */
async function isOwnLegacyCache(name: string, scope: string): Promise<boolean> {
  if (!name.startsWith('murmuration-')) return false;
  const requests = await (await caches.open(name)).keys();
  const pages = requests.filter(({ url }) => url.endsWith('/index.html'));
  return pages.length === 1 && pages[0].url === `${scope}index.html`;
}

/** The caches of the deployment at `scope`, newest first. */
async function listOwnCaches(scope: string): Promise<string[]> {
  const names: string[] = [];
  for (const name of await caches.keys())
    if (name.startsWith(cacheNameFor(scope, '')) || (await isOwnLegacyCache(name, scope)))
      names.unshift(name);
  return names;
}

export async function deleteOldCaches(scope: string, version: string): Promise<void> {
  for (const name of await listOwnCaches(scope))
    if (name !== cacheNameFor(scope, version)) await caches.delete(name);
}

async function findCached(request: Request, scope: string): Promise<Response | undefined> {
  for (const cacheName of await listOwnCaches(scope)) {
    const cached = await caches.match(request, { cacheName, ignoreSearch: true });
    if (cached) return cached;
  }
  return undefined;
}

export const fetchCacheFirst = async (request: Request): Promise<Response> =>
  (await caches.match(request)) ?? fetch(request);

/** Falls back to the cache if the server is unreachable, failing or overloaded. */
export async function fetchNetworkFirst(request: Request, scope: string): Promise<Response> {
  const response = await fetch(request, { cache: 'no-cache' }).catch(() => Response.error());
  const hasFailed =
    response.type === 'error' || response.status >= 500 || [408, 429].includes(response.status);
  return (hasFailed && (await findCached(request, scope))) || response;
}
