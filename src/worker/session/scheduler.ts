import type { Resumable } from '../../engine/contract/resumable.ts';
import type { Timer } from '../../engine/session/advance.ts';
import { Slices } from '../../analysis/studies/slices.ts';

export const SLICE_MS = 10;

/** Lets the worker read its messages. Nested `setTimeout` calls would idle for 4 ms each. */
function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}

/** Runs one run's computations in short slices, so that runs share a worker and can be cancelled. */
export class Scheduler implements Timer {
  private readonly slices = new Slices();
  private waited = 0;
  private isCancelled = false;

  readonly isLate = this.slices.isLate;

  /** Excludes the time given to other runs. */
  now(): number {
    return performance.now() - this.waited;
  }

  cancel(): void {
    this.isCancelled = true;
  }

  async run<T>(work: Resumable<T>): Promise<T> {
    while (!this.isCancelled) {
      this.slices.begin(SLICE_MS);
      do {
        const step = work.next();
        if (step.done) return step.value;
      } while (!this.isLate());
      const pausedAt = performance.now();
      await nextTask();
      this.waited += performance.now() - pausedAt;
    }
    throw new DOMException('The run was closed.', 'AbortError');
  }
}
