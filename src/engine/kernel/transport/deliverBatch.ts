/**
 * Delivers a batch, which is a run of similar messages that arrive at the same time and share one slot of the
 * event queue. Where that cannot change the result, many of them go to the module's `receiveMany` hook in one
 * call.
 *
 * A batch has parallel arrays `from`, `to` and `lost`, and `head` is its next undelivered message. `values` is null if
 * all of its messages have the same `value`. A chunk is the part of a batch that is delivered in one call.
 */
import { atOnce } from '../../contract/resumable.ts';
import { incrementAll } from '../../math/tally.ts';
import { type Batch, markLost } from '../queue/batches.ts';
import { deliverMessage } from './deliver.ts';
import { kindOf, layerOf, LOST } from '../queue/events.ts';
import { isSampled, Message } from './message.ts';
import type { StopCheck } from '../stopCheck.ts';
import type { WorldContext } from '../worldContext.ts';

/** The most messages delivered in one call, which keeps a time slice short. */
const MAX_CHUNK = 4096;

/** Scratch space. Nothing is kept between calls. */
const message = new Message();

/** Delivers between one and `limit` messages of the batch at the head of the queue. */
export function deliverFromBatch(world: WorldContext, slot: number, limit: number, check: StopCheck): void {
  const count = bulkCount(world, slot, limit, check);
  if (count > 0) return deliverInBulk(world, slot, count);
  world.queue.takeBatched(slot, message);
  deliverMessage(world, message);
}

/** How many of the batch's next messages can go to `receiveMany` together. */
function bulkCount(world: WorldContext, slot: number, limit: number, check: StopCheck): number {
  const { queue, layersByHook } = world;
  const meta = queue.meta(slot);
  const { module, hooks } = world.layers[layerOf(meta)];
  // Invariant checks, noise and message observers need the messages one by one.
  if (!hooks.receiveMany || hooks.check || world.noise.isActive || layersByHook.messageObservers.length > 0)
    return 0;
  const batch = queue.batchAt(slot);
  const count = Math.min(limit, MAX_CHUNK, batch.count - batch.head);
  // `check` says where the caller must be able to stop: after any 'chunk', where the 'verdict' may change, or after
  // each 'message'.
  if (check === 'chunk') return count;
  const isFaultFreeAndUnobserved = batch.isIdeal && !world.links.touched && world.onArrival === null;
  if (isFaultFreeAndUnobserved) return count;
  if (check === 'message' || !module.maxReplies || !layersByHook.canLearnInBulk) return 0;
  // Replies count as work, and only the chunk's last message may use up `limit`.
  const affordable = Math.ceil(limit / (1 + module.maxReplies(kindOf(meta))));
  return countBeforeVerdict(world, batch, Math.min(count, affordable));
}

/** How many of the next `count` messages come before the first that could change the verdict. */
function countBeforeVerdict(world: WorldContext, { to, head }: Batch, count: number): number {
  let safe = count;
  for (const { module, state, host, values } of world.layersByHook.verdict) {
    // No verdict can come before this agent gets a message. It is -1 if no message can bring one, and null if unknown.
    const agent = module.awaitedAgent?.(state, host, values) ?? null;
    if (agent === null) return 0;
    const index = to.subarray(head, head + safe).indexOf(agent);
    if (index >= 0) safe = index;
  }
  return safe;
}

/** Delivers `count` messages of the batch, with the same result as one by one. */
function deliverInBulk(world: WorldContext, slot: number, count: number): void {
  const { queue, transport } = world;
  // A batch's event has the batch's id in place of a receiver.
  const batchId = queue.to(slot);
  const meta = queue.meta(slot);
  const batch = queue.batchAt(slot);
  const start = batch.head;
  const end = start + count;
  world.now = queue.time(slot);
  world.sentAt = queue.sentAt(slot);
  world.events += count;
  world.eventTimes?.add(world.now);
  world.handled += count;
  if (world.options.digest || world.onArrival !== null) report(world, slot, start, end);
  const isEmpty = queue.consume(slot, count);

  if (world.links.touched)
    for (let i = start; i < end; i++)
      if (!transport.arrives(batch.from[i], batch.to[i], meta)) markLost(batch, i);
  const alive = world.outages.down > 0 ? world.alive : null;
  const arrived = batch.hasLosses || alive !== null ? removeDropped(batch, alive, start, end) : count;
  transport.delivered += arrived;
  transport.dropped += count - arrived;

  const { module, state, host, values } = world.layers[layerOf(meta)];
  const to = batch.to.subarray(start, end);
  const from = batch.from.subarray(start, end);
  const kind = kindOf(meta);
  if (transport.receivedBy !== null) incrementAll(transport.receivedBy, to, arrived);
  // `receiveMany` takes one value for all messages.
  if (batch.values === null) module.receiveMany?.(state, host, values, to, from, batch.value, kind, arrived);
  else
    for (let i = 0; i < arrived; i++)
      atOnce(module.receive?.(state, host, values, to[i], from[i], kind, batch.values[start + i], undefined));
  if (isEmpty) queue.batches.release(batchId);
}

/** Passes messages to the digest and the arrival listener. */
function report(world: WorldContext, slot: number, start: number, end: number): void {
  const { queue, transport, onArrival, arrivalSampling, options } = world;
  const { serial } = queue.batchAt(slot);
  for (let i = start; i < end; i++) {
    const isWanted = onArrival !== null && isSampled(serial + i, arrivalSampling);
    if (!isWanted && !options.digest) continue;
    const { meta, to, from, value } = queue.readBatched(slot, i, message);
    if (isWanted) onArrival(message, (meta & LOST) !== 0 || !transport.arrives(from, to, meta));
    if (options.digest) world.digest.event(world.now, meta, to, from, value);
  }
}

/** Moves the messages that arrive to the front of the range and returns their number. `alive` is null if all are. */
function removeDropped(
  { to, from, values, lost }: Batch,
  alive: Uint8Array | null,
  start: number,
  end: number,
): number {
  let kept = start | 0;
  // No branch depends on a message, because the processor cannot predict random losses.
  for (let i = kept; i < end; i++) {
    const receiver = to[i];
    to[kept] = receiver;
    from[kept] = from[i];
    if (values !== null) values[kept] = values[i];
    // Keeps the message, by adding 1, if it was not lost and its receiver is alive.
    kept = (kept + (~lost[i] & (alive === null ? 1 : alive[receiver]))) | 0;
  }
  return kept - start;
}
