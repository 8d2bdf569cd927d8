import { assignChanged } from '../assignChanged.ts';

/** Crashes (`falls`), restarts (`returns`) and total downtime over all agents. */
export class Outages {
  /** The number of crashed agents. */
  down = 0;
  falls = 0;
  returns = 0;
  /** The total downtime up to the time `accumulatedAt`. */
  private seconds = 0;
  private accumulatedAt = 0;

  /** Total downtime of all agents, in seconds. */
  secondsUntil(now: number): number {
    return this.seconds + this.down * (now - this.accumulatedAt);
  }

  recordCrash(now: number): void {
    this.accumulate(now, 1);
    this.falls += 1;
  }

  recordRestart(now: number): void {
    this.accumulate(now, -1);
    this.returns += 1;
  }

  private accumulate(now: number, downChange: number): void {
    this.seconds = this.secondsUntil(now);
    this.accumulatedAt = now;
    this.down += downChange;
  }

  save(): number[] {
    return [this.down, this.falls, this.returns, this.seconds, this.accumulatedAt];
  }

  load([down, ...rest]: readonly number[]): void {
    // Every delivery reads `down`, and a needless write would make V8 discard that compiled code.
    assignChanged<Outages>(this, { down });
    [this.falls, this.returns, this.seconds, this.accumulatedAt] = rest;
  }
}
