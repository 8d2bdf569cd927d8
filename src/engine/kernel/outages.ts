import { amend } from './amend.ts';

/** How often agents have gone down and come back, and for how long: what availability is made of. */
export class Outages {
  /** Agents that are down now. */
  down = 0;
  falls = 0;
  returns = 0;
  private seconds = 0;
  private bookedAt = 0;

  /** Seconds that agents have been down until now, added up over all of them. */
  secondsUntil(now: number): number {
    return this.seconds + this.down * (now - this.bookedAt);
  }

  fell(now: number): void {
    this.book(now, 1);
    this.falls += 1;
  }

  rose(now: number): void {
    this.book(now, -1);
    this.returns += 1;
  }

  private book(now: number, more: number): void {
    this.seconds = this.secondsUntil(now);
    this.bookedAt = now;
    this.down += more;
  }

  save(): number[] {
    return [this.down, this.falls, this.returns, this.seconds, this.bookedAt];
  }

  load([down, ...rest]: readonly number[]): void {
    // Every message asks for this one.
    amend<Outages>(this, { down });
    [this.falls, this.returns, this.seconds, this.bookedAt] = rest;
  }
}
