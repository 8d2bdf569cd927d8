import type { Letter } from '../contract/letter.ts';
import { atOnce, followedBy, isPausing, type Pausing } from '../contract/pausing.ts';
import { MESSAGE, PAYLOAD } from './events.ts';
import type { Layer } from './layer.ts';
import type { Running } from './running.ts';

/** Messages delivered at one go at most, so that a slice of time stays short. */
const MESSAGES_AT_MOST = 4096;

/**
 * A message has come to its end. Its layer gets it, unless it was lost, or bits of it have flipped: then it cannot be read, and only a layer
 * that knows how to deal with that is told.
 */
export function deliverMessage(world: Running, slot: number, meta: number): void {
  const { queue, wire } = world;
  const to = queue.to(slot);
  const from = queue.from(slot);
  const value = queue.value(slot);
  const payload = meta & PAYLOAD ? queue.payload(slot) : undefined;
  const kind = (meta >> 7) & 0xffff;
  const layer = world.layers[(meta >> 3) & 15];
  let arrives: Fate = (meta & 7) === MESSAGE && wire.arrives(from, to);
  if (arrives && (world.having.heeding.length > 0 || world.noise.isThere))
    arrives = fateOf(world, slot, layer);
  world.onArrival?.(slot, !arrives);
  world.count(meta, to, from, value);
  world.sentAt = queue.sentAt(slot);
  queue.release(slot);
  if (!arrives) {
    wire.dropped += 1;
    return;
  }
  wire.delivered += 1;
  const { module, state, host, values } = layer;
  if (world.having.heeding.length > 0) host.hears(to, from);
  const rest =
    arrives === true
      ? module.receive?.(state, host, values, to, from, kind, value, payload)
      : module.garbled?.(state, host, values, to, from, kind, payload, arrives);
  conclude(world, layer, rest);
}

/** A step has answered: its promises are checked, after the rest of it where it pauses. */
export function conclude(world: Running, layer: Layer, rest: void | Pausing): void {
  if (isPausing(rest)) world.onPause(world.options.checks ? followedBy(rest, layer.check.bind(layer)) : rest);
  else if (world.options.checks) layer.check();
}

/** A remedy hands over what it has carried. */
export function deliverLetter(world: Running, letter: Letter): void | Pausing {
  if (!world.alive[letter.to]) return;
  const layer = world.layers[letter.layer];
  const { module, state, host, values } = layer;
  const { sentAt } = world;
  world.sentAt = letter.sentAt;
  const rest = module.receive?.(
    state,
    host,
    values,
    letter.to,
    letter.from,
    letter.kind,
    letter.value,
    letter.payload,
  );
  const end = (): void => {
    world.sentAt = sentAt;
    if (world.options.checks) layer.check();
  };
  return isPausing(rest) ? followedBy(rest, end) : end();
}

/** Whether a message arrives; or the places of the flipped bits that it arrives with. */
type Fate = boolean | Int32Array;

/** What faults, remedies and noise make of a message that has come over its link. */
function fateOf(world: Running, slot: number, layer: Layer): Fate {
  const { queue, noise } = world;
  const from = queue.from(slot);
  for (const { module, state, host, values } of world.having.heeding)
    if (module.letsArrive?.(state, host, values, from, queue.to(slot)) === false) return false;
  const bytes = queue.bytes(slot);
  const flips = noise.flips(from, bytes);
  if (flips === 0) return true;
  world.handled += flips;
  return (layer.module.garbled && noise.places(from, bytes, flips)) ?? false;
}

/**
 * Delivers from the convoy at the head of the queue, at most `atMost` messages, at one go: the same order and bits as one by one. False
 * if its module wants them one by one, or somebody looks on, or links have been touched.
 */
export function deliverConvoy(world: Running, slot: number, atMost: number): boolean {
  const { queue, wire } = world;
  const convoy = queue.convoys.at(slot);
  const layer = world.layers[(convoy.meta >> 3) & 15];
  const { module } = layer;
  if (!module.receiveMany || module.check || world.onArrival !== null) return false;
  if (world.links.touched || world.noise.isThere || world.having.heeding.length > 0) return false;
  const { head } = convoy;
  const count = Math.min(atMost, MESSAGES_AT_MOST, convoy.count - head);
  const to = convoy.to.subarray(head, head + count);
  const from = convoy.from.subarray(head, head + count);
  const each = convoy.values?.subarray(head, head + count) ?? null;
  world.now = convoy.time;
  world.sentAt = convoy.sentAt;
  const isOver = queue.convoys.advance(slot, count);
  world.events += count;
  world.handled += count;
  if (world.options.digest)
    for (let i = 0; i < count; i++)
      world.digest.event(world.now, convoy.meta | MESSAGE, to[i], from[i], each?.[i] ?? convoy.value);
  const kept = world.outages.down > 0 ? sortOutCrashed(world.alive, to, from, each, count) : count;
  wire.delivered += kept;
  wire.dropped += count - kept;
  const { state, host, values } = layer;
  const kind = (convoy.meta >> 7) & 0xffff;
  if (each === null) module.receiveMany(state, host, values, to, from, convoy.value, kind, kept);
  else
    for (let i = 0; i < kept; i++)
      atOnce(module.receive?.(state, host, values, to[i], from[i], kind, each[i], undefined));
  if (isOver) queue.convoys.recycle(convoy);
  return true;
}

/** Moves messages to running agents to the front; answers how many. */
function sortOutCrashed(
  alive: Uint8Array,
  to: Int32Array,
  from: Int32Array,
  value: Float64Array | null,
  count: number,
): number {
  let kept = 0;
  for (let i = 0; i < count; i++) {
    if (alive[to[i]] === 0) continue;
    to[kept] = to[i];
    from[kept] = from[i];
    if (value !== null) value[kept] = value[i];
    kept += 1;
  }
  return kept;
}
