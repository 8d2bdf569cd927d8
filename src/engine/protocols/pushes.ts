import { degree, type Graph, neighbour } from '../contract/graph.ts';
import type { Host } from '../contract/host.ts';
import { type Gossip, listInformed, onlySlot } from './informed.ts';
import type { Bits } from './knowledge.ts';
import { bytesOfWord } from './knowledgeSets.ts';

/**
 * Gossip of one word by the thousand: what a million agents do. Each step is a short loop of its own that calls nothing: engines compile
 * such a loop at once, and the processor asks memory for many agents at a time.
 */

/** The kind of message that a push is. */
export const NEWS = 0;
/** Pushes that are drawn and sent together. */
const AT_ONCE = 8192;
/** So few are sent sooner one by one. */
const FEW = 8;

/** Room to work in; nothing stays here from one call to the next. */
const tellers = new Int32Array(AT_ONCE);
const partners = new Int32Array(AT_ONCE);

/** A round in which all who know anything push it, and every contact succeeds. */
export function pushAll(state: Gossip, host: Host, fanout: number): void {
  const { graph, n } = host;
  const { known, informed } = state;
  const stride = Math.floor(AT_ONCE / 32 / fanout);
  for (let first = 0; first < informed.length; first += stride) {
    let count = listInformed(informed, first, Math.min(informed.length, first + stride), tellers);
    if (host.down > 0) count = keepRunning(host.alive, count);
    if (!graph.complete || n === 1) count = keepConnected(graph, count);
    if (count === 0) continue;
    if (fanout > 1) count = repeat(count, fanout);
    drawPartners(host, count);
    state.contacts += count;
    send(host, known.bits, count);
  }
}

function keepRunning(alive: Uint8Array, count: number): number {
  let kept = 0;
  for (let i = 0; i < count; i++) if (alive[tellers[i]] === 1) tellers[kept++] = tellers[i];
  return kept;
}

function keepConnected(graph: Graph, count: number): number {
  let kept = 0;
  for (let i = 0; i < count; i++) if (degree(graph, tellers[i]) > 0) tellers[kept++] = tellers[i];
  return kept;
}

function repeat(count: number, times: number): number {
  for (let i = count * times - 1; i > 0; i--) tellers[i] = tellers[Math.floor(i / times)];
  return count * times;
}

function drawPartners({ graph, chance }: Host, count: number): void {
  if (graph.complete) chance.otherEach(tellers, count, partners);
  else
    for (let i = 0; i < count; i++)
      partners[i] = neighbour(graph, tellers[i], chance.at(tellers[i]).below(degree(graph, tellers[i])));
}

/** Those who follow each other and know the same send together. */
function send(host: Host, bits: Bits, count: number): void {
  const only = onlySlot(host);
  for (let first = 0; first < count; ) {
    const word = only >= 0 ? 1 << only : bits[tellers[first]];
    const end = only >= 0 ? count : endOfAlike(bits, word, first, count);
    const bytes = bytesOfWord(host, word);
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
