import { degree, type Graph, neighbour } from '../contract/graph.ts';
import type { Host } from '../contract/host.ts';
import { countSent } from './countSent.ts';
import { drawn } from './delay.ts';
import { fetched } from './fetched.ts';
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

/** A world of fewer fits the processor's cache. */
const MANY_LINKS = 50_000;
/** Room is made ahead for so many messages at most: they may never come. */
const EXPECTED_AT_MOST = 500_000;
const AT_ONCE = 64;
/** Room to work in; nothing stays here from one call to the next. */
const receivers = new Int32Array(AT_ONCE);
const delays = new Float64Array(AT_ONCE);

/** The same where the wire `onlyDraws`; what the messages say is written once. */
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
  if (wire.sentAround !== meta) {
    wire.sentAround = meta;
    // One on every link.
    queue.expected = Math.min(EXPECTED_AT_MOST, graph.targets.length >> 1);
  }
  if (graph.targets.length > MANY_LINKS) fetchSender(world, from);
  const chance = wire.chance.at(from);
  const all = degree(graph, from);
  for (let first = 0; first < all; first += AT_ONCE) {
    const count = listReceivers(graph, from, but, first, Math.min(all, first + AT_ONCE));
    if (network.drawMany) network.drawMany(values, chance, count, delays);
    else
      for (let i = 0; i < count; i++) delays[i] = drawn(world, network, values, chance, from, receivers[i]);
    // Added one by one: a product may round otherwise.
    let sum = wire.bytes;
    for (let i = 0; i < count; i++) sum += bytes;
    wire.bytes = sum;
    countSent(world, count);
    wire.sent += count;
    wire.sentBy[from] += count;
    queue.pushAlike(delays, receivers, count, meta, from, value, now, bytes, payload);
  }
}

/**
 * Changes nothing. An agent's chance, count and neighbours lie far apart in memory. Where its neighbours stand is itself still to be fetched, so
 * it is guessed: rightly, if all have as many.
 */
function fetchSender({ graph: { n, offsets, targets }, wire }: Running, agent: number): void {
  const { sentBy } = wire;
  const { words } = wire.chance;
  const each = (targets.length / n) | 0;
  const first = agent * each;
  const last = Math.max(0, first + each - 1);
  fetched[0] = targets[first] ^ targets[last] ^ words[agent << 2] ^ offsets[agent] ^ sentBy[agent];
}

/** Each is written down before it is known to count: where the one left out stands no processor can guess. */
function listReceivers(graph: Graph, from: number, but: number, first: number, end: number): number {
  const { complete, targets } = graph;
  const row = complete ? 0 : graph.offsets[from];
  let count = 0;
  for (let k = first; k < end; k++) {
    const to = complete ? neighbour(graph, from, k) : targets[row + k];
    receivers[count] = to;
    count += +(to !== but);
  }
  return count;
}
