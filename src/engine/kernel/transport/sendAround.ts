import { degree, type Graph, neighbour } from '../../contract/graph.ts';
import { exceedsCache, prefetchSender } from './prefetch.ts';
import type { Transport } from './transport.ts';

const CHUNK = 256;

/** Scratch space. Nothing is kept between calls. */
const senders = new Int32Array(CHUNK);
const receivers = new Int32Array(CHUNK);

/** `host.sendAround` for random latency: sends to every neighbour but `except` (-1: none), up to `CHUNK` at a time. */
export function sendAround(
  transport: Transport,
  graph: Graph,
  layer: number,
  from: number,
  except: number,
  kind: number,
  value: number,
  payload: unknown,
  bytes: number,
): void {
  if (exceedsCache(graph)) prefetchSender(transport, graph, from);
  for (let first = 0, total = degree(graph, from); first < total; first += CHUNK) {
    let count = 0;
    for (let k = first, end = Math.min(total, first + CHUNK); k < end; k++) {
      const to = neighbour(graph, from, k);
      senders[count] = from;
      receivers[count] = to;
      // Leaves out `except` by not counting its entry. An `if` here would often be mispredicted.
      count += +(to !== except);
    }
    transport.sendMany(layer, senders, receivers, count, kind, value, payload, bytes);
  }
}
