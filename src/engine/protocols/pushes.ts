import { degree, type Graph, neighbour } from '../contract/graph.ts';
import type { Host } from '../contract/host.ts';
import type { Exchange } from './exchange.ts';
import type { Bits, Knowledge } from './knowledge.ts';
import { bytesOf, learnSet } from './knowledgeSets.ts';

/**
 * Gossip of one word by the thousand: what a million agents do. Each step is a short loop of its own that calls nothing: engines compile
 * such a loop at once, and the processor asks memory for many agents at a time.
 */

/** The kind of message that a push is. */
export const NEWS = 0;
/** Pushes that are drawn, sent or looked at together. */
const AT_ONCE = 2048;
/** So few are sent sooner one by one. */
const FEW = 8;

/** Room to work in; nothing stays here from one call to the next. */
const tellers = new Int32Array(AT_ONCE);
const partners = new Int32Array(AT_ONCE);
const telling = new Int32Array(AT_ONCE);

/** A round in which all who know anything push it, and every contact succeeds. */
export function pushAll(state: Exchange, host: Host, fanout: number): void {
  const { graph, alive, n } = host;
  const { bits } = state.known;
  const stride = Math.floor(AT_ONCE / fanout);
  for (let first = 0; first < n; first += stride) {
    let count = findTellers(bits, alive, first, Math.min(n, first + stride));
    if (!graph.complete || n === 1) count = withNeighbours(graph, count);
    if (count === 0) continue;
    if (fanout > 1) count = repeat(count, fanout);
    drawPartners(host, count);
    state.contacts += count;
    send(host, bits, count);
  }
}

function findTellers(bits: Bits, alive: Uint8Array, first: number, end: number): number {
  let count = 0;
  for (let agent = first; agent < end; agent++) {
    // Most agents of an item's first rounds know nothing.
    if (bits[agent] === 0) {
      if (agent + 4 < end && (bits[agent + 1] | bits[agent + 2] | bits[agent + 3] | bits[agent + 4]) === 0)
        agent += 4;
    } else if (alive[agent] !== 0) tellers[count++] = agent;
  }
  return count;
}

function withNeighbours(graph: Graph, count: number): number {
  let kept = 0;
  for (let i = 0; i < count; i++) if (degree(graph, tellers[i]) > 0) tellers[kept++] = tellers[i];
  return kept;
}

function repeat(count: number, times: number): number {
  for (let i = count * times - 1; i > 0; i--) tellers[i] = tellers[Math.floor(i / times)];
  return count * times;
}

function drawPartners({ graph, chance, n }: Host, count: number): void {
  if (graph.complete) {
    chance.belowEach(tellers, count, n - 1, partners);
    skipSelves(count);
  } else
    for (let i = 0; i < count; i++)
      partners[i] = neighbour(graph, tellers[i], chance.at(tellers[i]).below(degree(graph, tellers[i])));
}

/** One more where partner ≥ teller: nobody tells himself. */
function skipSelves(count: number): void {
  for (let i = 0; i < count; i++) partners[i] += (tellers[i] - partners[i] - 1) >>> 31;
}

/** Those who follow each other and know the same send together. */
function send(host: Host, bits: Bits, count: number): void {
  for (let first = 0; first < count; ) {
    const word = bits[tellers[first]];
    const end = endOfAlike(bits, word, first, count);
    const bytes = bytesOf(host, word, undefined);
    if (end - first > FEW)
      host.sendMany(tellers.subarray(first), partners.subarray(first), end - first, NEWS, word, bytes);
    else for (let i = first; i < end; i++) host.send(tellers[i], partners[i], NEWS, word, undefined, bytes);
    first = end;
  }
}

function endOfAlike(bits: Bits, word: number, first: number, count: number): number {
  let end = first;
  while (end < count && bits[tellers[end]] === word) end += 1;
  return end;
}

/** Takes in `count` messages of one word each, as `learnSet` does one by one. Answers how many told anything new. */
export function learnMany(
  known: Knowledge,
  host: Host,
  to: Int32Array,
  from: Int32Array,
  value: Float64Array,
  count: number,
  fresh: Bits | null,
): number {
  let told = 0;
  for (let first = 0; first < count; first += AT_ONCE) {
    const found = findNews(known.bits, to, value, first, Math.min(count, first + AT_ONCE));
    for (let k = 0; k < found; k++) {
      const i = telling[k];
      if (learnSet(known, host, to[i], from[i], value[i] | 0, undefined, fresh) > 0) told += 1;
    }
  }
  return told;
}

function findNews(bits: Bits, to: Int32Array, value: Float64Array, first: number, end: number): number {
  let count = 0;
  for (let i = first; i < end; i++) if ((value[i] & ~bits[to[i]]) !== 0) telling[count++] = i;
  return count;
}
