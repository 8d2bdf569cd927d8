/** The parts of a browser that the page's stores use. Call `stubBrowser` first, and import the stores dynamically. */
import { setImmediate } from 'node:timers/promises';
import { expose } from 'comlink';
import { afterAll, vi } from 'vitest';

/** Like real storage, it lists its items as its own keys. */
class FakeStorage {
  [key: string]: unknown;

  getItem(key: string): unknown {
    return this[key] ?? null;
  }

  setItem(key: string, value: string): void {
    this[key] = value;
  }

  removeItem(key: string): void {
    delete this[key];
  }
}

class FakeHistory {
  private readonly entries = [{ state: null as unknown, hash: '' }];

  get length(): number {
    return this.entries.length;
  }

  get state(): unknown {
    return this.entries[0].state;
  }

  pushState(state: unknown, _title: string, hash = location.hash): void {
    this.entries.unshift({ state, hash });
    location.hash = hash;
  }

  replaceState(state: unknown, title: string, hash?: string): void {
    this.entries.shift();
    this.pushState(state, title, hash);
  }

  back(): void {
    this.entries.shift();
    location.hash = this.entries[0].hash;
  }
}

/** Requests are not cloned, because their callbacks hold ports. Without a service, it never answers. */
function serveInThisThread(service?: object): EventTarget {
  const [page, worker] = [new EventTarget(), new EventTarget()];
  const deliver = (target: EventTarget, data: unknown): void =>
    queueMicrotask(() => target.dispatchEvent(new MessageEvent('message', { data })));
  const answer = (data: unknown): void => deliver(page, structuredClone(data));
  if (service) expose(service, Object.assign(worker, { postMessage: answer }));
  return Object.assign(page, { postMessage: (data: unknown) => deliver(worker, data), terminate() {} });
}

/** Gives a test file fresh stores and a browser that prefers reduced motion. `services` stand in for workers by name. */
export function stubBrowser(services: Partial<Record<string, () => object>> = {}): void {
  const window = Object.assign(new EventTarget(), { localStorage: new FakeStorage() });
  function Worker(_script: string, { name = '' }: WorkerOptions): EventTarget {
    return serveInThisThread(services[name]?.());
  }
  const globals = {
    window,
    addEventListener: window.addEventListener.bind(window),
    removeEventListener: window.removeEventListener.bind(window),
    localStorage: window.localStorage,
    sessionStorage: new FakeStorage(),
    location: new URL('file:///index.html'),
    history: new FakeHistory(),
    navigator: { hardwareConcurrency: 2 },
    matchMedia: () => ({ matches: true }),
    Worker,
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  vi.resetModules();
  afterAll(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
    vi.resetModules();
  });
}

/** Lets the messages between the page and its workers arrive. */
export async function settle(): Promise<void> {
  for (let turn = 0; turn < 10; turn++) await setImmediate();
}

export function writeInOtherTab(key: string, json: unknown): void {
  localStorage.setItem(key, JSON.stringify(json));
  window.dispatchEvent(Object.assign(new Event('storage'), { key }));
}

export const saveInOtherTab = (kind: string, id: string, body: unknown): void =>
  writeInOtherTab(`murmuration.work.${kind}.${id}`, { format: 1, updatedAt: Date.now(), revision: 1, body });

export function withFullStorage(act: () => void): void {
  const refusal = vi.spyOn(FakeStorage.prototype, 'setItem').mockImplementation(() => {
    throw new Error('The quota has been exceeded.');
  });
  try {
    act();
  } finally {
    refusal.mockRestore();
  }
}
