import type { Host } from '../contract/host.ts';
import { isOneBit, lowestBit } from '../mathematics/bits.ts';
import { type Bits, isCurrent, type Knowledge } from './knowledge.ts';
import { learnSet } from './knowledgeSets.ts';

/** Messages that are looked at together. */
const AT_ONCE = 2048;
/** Room to work in; nothing stays here from one call to the next. */
const places = new Int32Array(AT_ONCE);
const learners = new Int32Array(AT_ONCE);

/** Takes in `count` messages of one and the same word, as `learnSet` does one by one. Answers how many told anything new. */
export function learnMany(
  known: Knowledge,
  host: Host,
  to: Int32Array,
  from: Int32Array,
  word: number,
  count: number,
  fresh: Bits | null,
): number {
  let told = 0;
  for (let first = 0; first < count; first += AT_ONCE) {
    const found = findNews(known.bits, to, word, first, Math.min(count, first + AT_ONCE));
    if (found === 0) continue;
    if (host.learnedMany && fresh === null && isOneBit(word) && isCurrent(host, lowestBit(word))) {
      const learned = remember(known.bits, to, word, found);
      host.learnedMany(learners, learned, lowestBit(word));
      told += learned;
    } else
      for (let k = 0; k < found; k++)
        if (learnSet(known, host, to[places[k]], from[places[k]], word, undefined, fresh) > 0) told += 1;
  }
  return told;
}

/** Four at a time, so that memory is asked for all of them at once. */
function findNews(bits: Bits, to: Int32Array, word: number, first: number, end: number): number {
  let count = 0;
  let i = first | 0;
  for (const last = (end - 4) | 0; i < last; i += 4) {
    const a = word & ~bits[to[i]];
    const b = word & ~bits[to[i + 1]];
    const c = word & ~bits[to[i + 2]];
    const d = word & ~bits[to[i + 3]];
    if ((a | b | c | d) === 0) continue;
    places[count] = i;
    count += +(a !== 0);
    places[count] = i + 1;
    count += +(b !== 0);
    places[count] = i + 2;
    count += +(c !== 0);
    places[count] = i + 3;
    count += +(d !== 0);
  }
  for (; i < end; i++) if ((word & ~bits[to[i]]) !== 0) places[count++] = i;
  return count;
}

/** Lists those who learn, once each: two messages may have gone to one. */
function remember(bits: Bits, to: Int32Array, bit: number, found: number): number {
  let count = 0;
  for (let k = 0; k < found; k++) {
    const agent = to[places[k]];
    const before = bits[agent];
    bits[agent] = before | bit;
    if ((before & bit) === 0) learners[count++] = agent;
  }
  return count;
}
