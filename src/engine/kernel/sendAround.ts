import { degree, type Graph, neighbour } from '../contract/graph.ts';
import type { Transport } from './transport.ts';

const CHUNK = 256;
/** Smaller graphs fit the processor's cache. */
const MAX_CACHED_LINKS = 50_000;

/** Scratch space. Nothing is kept between calls. */
const senders = new Int32Array(CHUNK);
const receivers = new Int32Array(CHUNK);
/** Written only so that the compiler keeps the reads of `prefetchSender`. */
const prefetchSink = new Int32Array(new ArrayBuffer(4));

/** Sends to all neighbours but one, over a network with random latency. */
export function sendAround(
  wire: Transport,
  graph: Graph,
  layer: number,
  from: number,
  except: number,
  kind: number,
  value: number,
  payload: unknown,
  bytes: number,
): void {
  if (graph.targets.length > MAX_CACHED_LINKS) prefetchSender(wire, graph, from);
  for (let first = 0, total = degree(graph, from); first < total; first += CHUNK) {
    let count = 0;
    for (let k = first, end = Math.min(total, first + CHUNK); k < end; k++) {
      const to = neighbour(graph, from, k);
      senders[count] = from;
      receivers[count] = to;
      // No branch, because the processor cannot predict where the exception is.
      count += +(to !== except);
    }
    wire.sendMany(layer, senders, receivers, count, kind, value, payload, bytes);
  }
}

/**
 * Reads all that sending needs at once, so that the cache misses overlap. The position of the neighbour list is
 * guessed from the mean degree, so that it need not wait for `offsets`.
 */
function prefetchSender({ chance, sentBy }: Transport, { n, offsets, targets }: Graph, agent: number): void {
  const meanDegree = (targets.length / n) | 0;
  const first = agent * meanDegree;
  const last = Math.max(first, first + meanDegree - 1);
  prefetchSink[0] =
    targets[first] ^ targets[last] ^ chance.words[agent << 2] ^ offsets[agent] ^ sentBy[agent];
}
