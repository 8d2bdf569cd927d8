// A speed optimization for large graphs, which has no effect on results. JavaScript has no prefetch instruction, so
// memory that will soon be needed is simply read early.

import type { Graph } from '../../contract/graph.ts';
import type { Transport } from './transport.ts';

/** Smaller graphs fit the processor's cache. */
const MAX_CACHED_LINKS = 50_000;

/** Written only so that the compiler keeps the reads. */
const sink = new Int32Array(new ArrayBuffer(4));

export const exceedsCache = ({ targets }: Graph): boolean => targets.length > MAX_CACHED_LINKS;

/**
 * Loads into the processor’s cache what sending to an agent’s neighbours needs. Reading it all at once lets
 * the cache misses overlap. `alsoRead` is one more value that the caller read for the same purpose. The
 * position of the neighbour list is guessed from the mean degree, so that it need not wait for `offsets`.
 */
export function prefetchSender(
  transport: Transport,
  { n, offsets, targets }: Graph,
  agent: number,
  alsoRead = 0,
): void {
  const meanDegree = (targets.length / n) | 0;
  const first = agent * meanDegree;
  const last = Math.max(first, first + meanDegree - 1);
  // XOR only combines the values, so that none of the reads is unused.
  sink[0] =
    targets[first] ^
    targets[last] ^
    offsets[agent] ^
    transport.sentBy[agent] ^
    transport.senderStreams.touch(agent) ^
    alsoRead;
}
