import { degree, neighbour } from '../contract/graph.ts';
import type { Host } from '../contract/host.ts';
import { countSent } from './countSent.ts';
import { drawn } from './delay.ts';
import type { Running } from './running.ts';

/** Sends to all neighbours but one, each message by itself. */
export function sendToEach(
  host: Host,
  from: number,
  but: number,
  kind: number,
  value: number,
  payload: unknown,
  bytes: number,
): void {
  for (let k = 0; k < degree(host.graph, from); k++) {
    const to = neighbour(host.graph, from, k);
    if (to !== but) host.send(from, to, kind, value, payload, bytes);
  }
}

const AT_ONCE = 64;
/** Room to work in; nothing stays here from one call to the next. */
const receivers = new Int32Array(AT_ONCE);
const arrivals = new Float64Array(AT_ONCE);

/**
 * The same where the wire `onlyDraws`. All delays are drawn before any message is queued: the processor then
 * works on several logarithms at a time, and what the messages say is written once.
 */
export function sendAround(
  world: Running,
  meta: number,
  from: number,
  but: number,
  value: number,
  payload: unknown,
  bytes: number,
): void {
  const { graph, wire, queue, now } = world;
  const { network, values } = wire;
  const all = degree(graph, from);
  for (let k = 0; k < all; ) {
    let count = 0;
    for (; k < all && count < AT_ONCE; k++) {
      const to = neighbour(graph, from, k);
      if (to === but) continue;
      receivers[count] = to;
      arrivals[count++] = now + drawn(world, network, values, wire.chance.at(from), from, to);
      wire.bytes += bytes;
    }
    countSent(world, count);
    wire.sent += count;
    wire.sentBy[from] += count;
    queue.pushAlike(arrivals, receivers, count, meta, from, value, now, bytes, payload);
  }
}
