// Delivers one message to the module that sent it. A layer is one module of the run with its state. The transport
// counts messages and knows which links work.

import type { Envelope } from '../../contract/envelope.ts';
import { followedBy, isResumable, type Resumable } from '../../contract/resumable.ts';
import { kindOf, layerOf, MESSAGE, TYPE_MASK } from '../queue/events.ts';
import { isSampled, type Message } from './message.ts';
import type { Layer } from '../host/layer.ts';
import type { WorldContext } from '../worldContext.ts';

/** True if a message arrives intact, false if it is dropped, or else the positions of its bit errors. */
type Fate = boolean | Int32Array;

/**
 * Handles a message's arrival. It is dropped if it was lost or blocked, or if it has bit errors and its
 * module has no `corrupted` hook.
 */
export function deliverMessage(world: WorldContext, message: Message): void {
  const { transport } = world;
  const { meta, to, from } = message;
  const layer = world.layers[layerOf(meta)];
  // Some faults look at every message, to drop it or to follow who hears from whom.
  const isObserved = world.layersByHook.messageObservers.length > 0;
  world.now = message.time;
  world.handled += 1;
  // A message that the network has lost is still queued, with the type LOST.
  let fate: Fate = (meta & TYPE_MASK) === MESSAGE && transport.arrives(from, to, meta);
  if (fate && (isObserved || world.noise.isActive)) fate = applyFaults(world, message, layer);
  if (world.onArrival !== null) reportArrival(world, message, fate === false);
  world.count(message);
  world.sentAt = message.sentAt;
  if (fate === false) {
    transport.dropped += 1;
    return;
  }
  transport.countDelivered(to);
  const { module, hooks, state, host, values } = layer;
  if (isObserved) host.reportDirectMessage(to, from);
  const restOfHook =
    fate === true
      ? hooks.receive?.(state, host, values, to, from, kindOf(meta), message.value, message.payload)
      : module.corrupted?.(state, host, values, to, from, kindOf(meta), message.payload, fate);
  finishHook(world, layer, restOfHook);
}

function reportArrival(world: WorldContext, message: Message, isLost: boolean): void {
  const { departures } = world.transport;
  // The listener gets a sample of the messages, chosen by the low bits of their serial numbers.
  if (isSampled(message.lowOrder, world.arrivalSampling)) world.onArrival?.(message, isLost);
  if (!isLost) world.options.log?.arrived(message.to, message.serial);
  if (departures?.size) departures.delete(message.serial);
}

/**
 * Finishes a hook, then checks the layer's invariants. `restOfHook` is what the hook returned: a generator if it
 * has more to do.
 */
export function finishHook(world: WorldContext, layer: Layer, restOfHook: void | Resumable): void {
  const needsCheck = layer.hooks.check !== undefined && world.options.checks;
  if (restOfHook !== undefined && isResumable(restOfHook))
    world.onPause(needsCheck ? followedBy(restOfHook, layer.check.bind(layer)) : restOfHook);
  else if (needsCheck) layer.check();
}

/** Delivers a message that a mitigation has carried in an envelope. This runs inside that mitigation's own hook. */
export function deliverEnvelope(world: WorldContext, envelope: Envelope): void | Resumable {
  if (!world.alive[envelope.to]) return;
  const layer = world.layers[envelope.layer];
  const { module, state, host, values } = layer;
  // During this hook, `world.sentAt` is the time of the original send. The carrier's is restored afterwards.
  const { sentAt } = world;
  world.sentAt = envelope.sentAt;
  const restOfHook = module.receive?.(
    state,
    host,
    values,
    envelope.to,
    envelope.from,
    envelope.kind,
    envelope.value,
    envelope.payload,
  );
  const afterReceive = (): void => {
    world.sentAt = sentAt;
    if (world.options.checks) layer.check();
  };
  return isResumable(restOfHook) ? followedBy(restOfHook, afterReceive) : afterReceive();
}

/** Applies faults and bit errors to an arriving message. */
function applyFaults(world: WorldContext, { from, to, bytes }: Message, layer: Layer): Fate {
  const { noise } = world;
  for (const { module, state, host, values } of world.layersByHook.messageObservers)
    if (module.letsArrive?.(state, host, values, from, to) === false) return false;
  const flippedBits = noise.drawFlipCount(from, bytes);
  if (flippedBits === 0) return true;
  world.handled += flippedBits;
  if (!layer.module.corrupted) return false;
  // There are no positions if the errors are too many to correct.
  return noise.drawFlipPositions(from, bytes, flippedBits) ?? false;
}
