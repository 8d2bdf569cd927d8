/** Words stay long enough to be read. */
const WORDING_MS = 2000;
/** Numbers follow sooner, so that they agree with those of the runs below. */
const NUMBERS_MS = 400;

/** A number's sign and its unit, which follows a non-breaking space, change with it. */
const wordingOf = (text: string): string => text.replaceAll(/−?\d[\d.,]*(\u00a0\w+)?/g, '0');

/** Steadies a sentence that is computed anew while a run plays. Times are in milliseconds. */
export class HeldSentence {
  text = '';
  private wordedAt = -Infinity;
  private offeredAt = -Infinity;

  isDue(now: number): boolean {
    return !this.text || now >= this.offeredAt + NUMBERS_MS;
  }

  /** Lets the next sentence through at once. */
  release(): void {
    this.wordedAt = -Infinity;
    this.offeredAt = -Infinity;
  }

  /** Returns the sentence to show. */
  offer(text: string, now: number): string {
    this.offeredAt = now;
    if (wordingOf(text) !== wordingOf(this.text)) {
      if (this.text && now < this.wordedAt + WORDING_MS) return this.text;
      this.wordedAt = now;
    }
    this.text = text;
    return text;
  }
}
