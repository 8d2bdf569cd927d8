import type { Pausing } from '../../engine/contract/pausing.ts';

/** A thread answers within 50 ms. After so many it takes the next pause: the rest is for the step in hand, and for tidying memory. */
export const SLICE_MS = 20;

/** The clock of a thread, by which it cuts long work into slices. */
export class Slices {
  private until = 0;

  readonly isLate = (): boolean => performance.now() > this.until;

  begin(milliseconds: number): void {
    this.until = performance.now() + milliseconds;
  }

  /** Goes on with work, one step at least. Its result, or null if the slice is over before. */
  goOn<T>(work: Pausing<T>): T | null {
    do {
      const step = work.next();
      if (step.done) return step.value;
    } while (!this.isLate());
    return null;
  }
}
