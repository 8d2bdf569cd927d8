export const delay = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

const STORAGE_TIMEOUT_MS = 10_000;

/** For a request to IndexedDB, which a browser that blocks storage may never answer. */
export function withTimeout<T>(request: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error('browser storage did not respond')), STORAGE_TIMEOUT_MS);
    request.then(resolve, reject);
  });
}

/** Resolves once the next frame has been painted. */
export const afterPaint = (): Promise<void> =>
  new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
