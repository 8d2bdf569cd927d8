import { type Endpoint, type Remote, wrap } from 'comlink';
import { DownloadError, isDownloadError } from '../download.ts';
import type { SessionService } from './service.ts';

/** Long enough for the worker's script to load over a slow connection. */
const CLOSE_TIMEOUT_MS = 20_000;

const stoppedBecause = (reason: string): Error => new Error(`The simulation worker stopped: ${reason}.`);

/**
 * The page's end of a session worker. Comlink's `wrap` turns each method of `SessionService` into an asynchronous call.
 * Such a call would wait forever if the worker failed, so this class rejects it then.
 */
export class Connection {
  failure: Error | null = null;
  /** The worker has failed to download a module, so new runs need another worker. Its open runs play on. */
  isRetired = false;
  private readonly worker: Partial<Pick<Worker, 'terminate'>>;
  private readonly service: Remote<SessionService>;
  /** The `reject` function of each call that has not been answered yet. */
  private readonly waiting = new Set<(error: Error) => void>();
  private readonly openIds = new Set<number>();
  private lastId = 0;

  constructor(worker: Endpoint & Partial<Pick<Worker, 'terminate'>>) {
    this.worker = worker;
    this.service = wrap<SessionService>(worker);
    worker.addEventListener('error', (event) => {
      const { message } = event as ErrorEvent;
      // An error without a message means that the worker's script did not arrive.
      this.fail(message ? stoppedBecause(message) : new DownloadError());
    });
  }

  newId(): number {
    this.openIds.add(++this.lastId);
    return this.lastId;
  }

  call<T>(request: (service: Remote<SessionService>) => Promise<T>): Promise<T> {
    if (this.failure) return Promise.reject(this.failure);
    return new Promise((resolve, reject) => {
      this.waiting.add(reject);
      void request(this.service)
        .then(resolve, (error: unknown) => {
          this.isRetired ||= isDownloadError(error);
          reject(error);
        })
        .finally(() => {
          this.waiting.delete(reject);
          this.releaseIfUnused();
        });
    });
  }

  /** Frees a run and cancels its work. A worker that is stuck in that work is terminated. */
  close(id: number): void {
    this.openIds.delete(id);
    this.releaseIfUnused();
    if (this.failure) return;
    const timeout = setTimeout(() => this.fail(stoppedBecause('it did not respond')), CLOSE_TIMEOUT_MS);
    void this.service.close(id).then(() => clearTimeout(timeout));
  }

  /** Terminates a retired worker once its last run has closed and its last call has been answered. */
  private releaseIfUnused(): void {
    if (this.isRetired && this.openIds.size === 0 && this.waiting.size === 0) this.fail(new DownloadError());
  }

  private fail(error: Error): void {
    this.failure ??= error;
    this.worker.terminate?.();
    for (const reject of this.waiting) reject(this.failure);
  }
}
