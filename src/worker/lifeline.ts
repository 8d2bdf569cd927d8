/**
 * Tells the page that a worker has ended without an error, for which browsers have no event. The worker holds a lock
 * for as long as it lives, and the page waits for that lock. A page that is served without HTTPS has no locks.
 */

interface LifelineMessage {
  lifeline?: string;
}

/** Call this in the worker. */
export function holdLifeline(post: (message: LifelineMessage) => void): void {
  const lifeline = `murmuration.worker.${crypto.getRandomValues(new Uint32Array(2)).join('-')}`;
  // A frame whose storage is blocked refuses locks.
  navigator.locks?.request(lifeline, () => new Promise(() => post({ lifeline }))).catch(() => null);
}

/** Gives the worker an error event once it has ended, on which its connection replaces it. */
export function watchLifeline(worker: Worker): void {
  worker.addEventListener('message', ({ data }: MessageEvent<LifelineMessage | null>) => {
    if (!data?.lifeline) return;
    const reportEnd = (): boolean =>
      worker.dispatchEvent(new ErrorEvent('error', { message: 'it ended unexpectedly' }));
    navigator.locks.request(data.lifeline, reportEnd).catch(() => null);
  });
}
