import type { Resumable } from '../../engine/contract/resumable.ts';

/** Threads should respond within 50 ms. The remainder is for the current step and garbage collection. */
export const SLICE_MS = 20;

/** Reading the clock costs as much as a cheap event. After two readings this close, a few are skipped. */
const CLOSE_READINGS_MS = 0.05;
const SKIPPED_READINGS = 3;

/** Divides resumable work into time slices. */
export class Slices {
  /** When the current slice ends, and when the clock was last read, in milliseconds. */
  private until = 0;
  private readAt = 0;
  /** Calls of `isLate` that will still answer without reading the clock. */
  private toSkip = 0;

  /** `isOver` for frequent calls between events or steps. It may answer a few calls late. */
  readonly isLate = (): boolean => {
    if (this.toSkip === 0) return this.isOver();
    this.toSkip -= 1;
    return false;
  };

  isOver(): boolean {
    const now = performance.now();
    const isOver = now > this.until;
    this.toSkip = !isOver && now - this.readAt < CLOSE_READINGS_MS ? SKIPPED_READINGS : 0;
    this.readAt = now;
    return isOver;
  }

  begin(milliseconds: number): void {
    this.until = performance.now() + milliseconds;
    this.toSkip = 0;
  }

  /** Runs at least one step. Returns the result, or null if the slice ends first. */
  goOn<T>(work: Resumable<T>): T | null {
    do {
      const step = work.next();
      if (step.done) return step.value;
    } while (!this.isLate());
    return null;
  }
}
