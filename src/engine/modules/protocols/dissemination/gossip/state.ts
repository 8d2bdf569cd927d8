import type { Host } from '../../../../contract/host.ts';
import { lowestBit } from '../../../../math/bits.ts';
import { hasSeenAny } from '../../shared/seenSet.ts';
import type { ExchangeState } from '../exchange.ts';
import type { ObservedInformers } from './informers.ts';

export interface GossipState extends ExchangeState, ObservedInformers {
  /**
   * One bit per agent, set if it has any update. This duplicates information in `seen`, but fits in the CPU
   * cache even with a million agents. Agent a is bit a % 32 of word a >> 5; JavaScript takes shift counts
   * modulo 32.
   */
  informed: Int32Array;
}

/** As a signed 32-bit integer. */
const ALL_BITS_SET = -1;

export const createInformedSet = (n: number): Int32Array => new Int32Array(Math.ceil(n / 32));

export function markInformed(informed: Int32Array, agent: number): void {
  informed[agent >> 5] |= 1 << agent;
}

export const isInformed = (informed: Int32Array, agent: number): boolean =>
  ((informed[agent >> 5] >> agent) & 1) === 1;

/** Clears the agent's bit if it has no update left. */
export function refreshInformedAgent({ seen, informed }: GossipState, agent: number): void {
  if (!hasSeenAny(seen, agent)) informed[agent >> 5] &= ~(1 << agent);
}

/** Clears the bits of all agents that have no update left. */
export function refreshAllInformed(state: GossipState): void {
  const { informed } = state;
  for (let w = 0; w < informed.length; w++) {
    // Visits the word's set bits, lowest first. `rest & (rest - 1)` clears the lowest.
    for (let rest = informed[w]; rest !== 0; rest &= rest - 1)
      refreshInformedAgent(state, (w << 5) | lowestBit(rest));
  }
}

/**
 * Writes the informed agents in words `first` (inclusive) to `end` to `into`, ascending. Returns their count.
 */
export function listInformed(informed: Int32Array, first: number, end: number, into: Int32Array): number {
  let count = 0;
  // `| 0` tells the JavaScript engine that the counter is a 32-bit integer.
  for (let w = first | 0; w < end; w++) {
    const firstAgent = w << 5;
    let word = informed[w];
    if (word === ALL_BITS_SET) {
      // All 32 agents are informed, so an unrolled loop lists them without testing bits.
      // `agent` is a multiple of 4, so `agent | 1` is `agent + 1` without an overflow check.
      for (let agent = firstAgent; agent < firstAgent + 32; agent += 4, count += 4) {
        into[count] = agent;
        into[count + 1] = agent | 1;
        into[count + 2] = agent | 2;
        into[count + 3] = agent | 3;
      }
    } else {
      for (; word !== 0; word &= word - 1) into[count++] = firstAgent | lowestBit(word);
    }
  }
  return count;
}

/**
 * The index in `host.items` of the only update being spread, which every informed agent then has. -1 if there
 * are none or several.
 */
export function soleLiveSlot({ items: { live } }: Host): number {
  const slot = live.indexOf(1);
  return live.includes(1, slot + 1) ? -1 : slot;
}
