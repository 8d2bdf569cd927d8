/**
 * Sorts the events of a bucket by the share of its time at which they are due, digit by digit (radix sort; Knuth, TAOCP 3, 5.2.5). Nothing is
 * compared: a processor guesses half of all comparisons wrong, and waits after each wrong guess.
 */

/** A key is two digits of a share, above the place at which its event was listed. */
const DIGIT = 8;
export const PLACE = 14;
export const ROOM = 1 << PLACE;
const BASE = 1 << DIGIT;

/** Room to work in. Engines know where a constant list lies; one that is handed in they look up at every turn of a loop. */
export const slots = new Int32Array(ROOM);
export const keys = new Int32Array(ROOM);
const halfway = new Int32Array(ROOM);
const lows = new Int32Array(BASE);
const highs = new Int32Array(BASE);

/** For a share from 0 to below 1. */
export const keyOf = (share: number, place: number): number => ((share * BASE * BASE) << PLACE) | place;

/** Sorts the first `count` of `keys`. */
export function sortKeys(count: number): void {
  lows.fill(0);
  highs.fill(0);
  for (let i = 0; i < count; i++) {
    const key = keys[i];
    lows[(key >> PLACE) & (BASE - 1)] += 1;
    highs[key >> (PLACE + DIGIT)] += 1;
  }
  for (let digit = 0, low = 0, high = 0; digit < BASE; digit++) {
    lows[digit] = low = (low + lows[digit]) | 0;
    highs[digit] = high = (high + highs[digit]) | 0;
  }
  for (let i = count - 1; i >= 0; i--) {
    const key = keys[i];
    halfway[--lows[(key >> PLACE) & (BASE - 1)]] = key;
  }
  for (let i = count - 1; i >= 0; i--) {
    const key = halfway[i];
    keys[--highs[key >> (PLACE + DIGIT)]] = key;
  }
}
