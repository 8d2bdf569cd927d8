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
const delays = new Float64Array(AT_ONCE);

/**
 * The same where the wire `onlyDraws`; what the messages say is written once. An agent's count, neighbours and chance lie far apart in memory: no
 * step here waits for the one before, so that all three are fetched side by side.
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
  const chance = wire.chance.at(from);
  const all = degree(graph, from);
  wire.sentBy[from] += all;
  for (let first = 0; first < all; first += AT_ONCE) {
    const listed = Math.min(AT_ONCE, all - first);
    for (let i = 0; i < listed; i++) receivers[i] = neighbour(graph, from, first + i);
    // So many are needed whether one is left out or not.
    const early = network.drawMany ? listed - 1 : 0;
    network.drawMany?.(values, chance, early, delays);
    const count = without(but, listed);
    for (let i = early; i < count; i++) delays[i] = drawn(world, network, values, chance, from, receivers[i]);
    for (let i = 0; i < count; i++) wire.bytes += bytes;
    countSent(world, count);
    wire.sent += count;
    wire.sentBy[from] -= listed - count;
    queue.pushAlike(delays, receivers, count, meta, from, value, now, bytes, payload);
  }
}

function without(but: number, listed: number): number {
  let count = 0;
  for (let i = 0; i < listed; i++) {
    const to = receivers[i];
    receivers[count] = to;
    count += +(to !== but);
  }
  return count;
}
