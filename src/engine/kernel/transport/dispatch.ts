/** The transport's general path, which applies bandwidth, loss, latency and duplication to one message at a time. */
import type { Chance } from '../../contract/chance.ts';
import { SILENT } from '../../contract/host.ts';
import type { Common, Network } from '../../contract/network.ts';
import type { Value } from '../../contract/params.ts';
import { drawLatency, isLost } from './latency.ts';
import { LOST } from '../queue/events.ts';
import type { Message } from './message.ts';
import type { Uplinks } from './uplinks.ts';
import type { CoreState } from '../coreState.ts';

/**
 * `count` similar messages that are counted as sent, but whose latency and loss are not drawn yet. With limited
 * bandwidth they leave one after another through the sender's uplink.
 */
export interface PendingSend {
  /** The module and kind: see queue/events.ts. */
  meta: number;
  from: number;
  to: number;
  /** The next message's value. It increases by one per message, which numbers the fragments of `host.sendParts`. */
  value: number;
  payload: unknown;
  bytes: number;
  hops: number;
  /** The agents on the route, from sender to receiver. Null if there is one hop, or all hops are alike. */
  path: readonly number[] | null;
  count: number;
  /** True if there was no path when they were sent. */
  isCut: boolean;
  /** When the uplink is free for the next message. */
  departure: number;
  /** The queue's sequence number when they were sent. */
  sequence: number;
}

/** The part of the transport that `dispatch` uses. */
interface TransportState {
  readonly network: Network;
  readonly values: Record<string, Value> & Common;
  readonly chance: Chance;
  /** For the views: when each message that waited for bandwidth began to leave, by serial number. */
  readonly departures: Map<number, number> | null;
  readonly uplinks: Uplinks | null;
  duplicated: number;
  /** The latency of a constant network, otherwise NaN. */
  readonly constantLatency: number;
  /** Fills a reused `Message` with these fields. */
  compose(meta: number, from: number, to: number, value: number, payload: unknown, bytes: number): Message;
}

/** Draws latency, loss and duplication for the next message, and queues it. */
export function dispatch(core: CoreState, transport: TransportState, pending: PendingSend): void {
  const { network, values } = transport;
  const { queue, now } = core;
  if (values.bandwidth > 0) pending.departure += pending.bytes / values.bandwidth;
  const { meta, from, to, value, payload, bytes, hops, isCut, departure } = pending;
  pending.value += 1;
  pending.count -= 1;
  const chance = transport.chance.at(from);
  const isLostInNetwork = isCut || (values.loss > 0 && isLost(values.loss, chance, hops));
  const lost = isLostInNetwork || core.byzantine[from] === SILENT;
  // A lost message is queued too, with the LOST flag, and is dropped at its arrival time.
  const message = transport.compose(lost ? meta | LOST : meta, from, to, value, payload, bytes);
  message.time = departure + drawLatency(core, network, values, chance, pending);
  if (lost) message.time = lossTime(now, message.time);
  // `departure` is when the last byte has left. Views draw a message that had to wait from its first byte.
  if (departure > now) transport.departures?.set(queue.sequence, departure - bytes / values.bandwidth);
  enqueue(core, transport, message, departure);
  const isDuplicated = values.duplication > 0 && !lost && chance.uniform() < values.duplication;
  if (isDuplicated) {
    transport.duplicated += 1;
    message.time = departure + drawLatency(core, network, values, chance, pending);
    enqueue(core, transport, message, departure);
  }
}

/** When a lost message ends. Do not simplify it to `arrival`: rounding can change the last bit, which stored digests hash. */
export const lossTime = (now: number, arrival: number): number => now + (arrival - now);

/** Messages with the constant latency arrive in the order of sending, so the queue need not sort them. */
function enqueue(
  { queue, now }: CoreState,
  transport: TransportState,
  message: Message,
  departure: number,
): void {
  if (departure > now) transport.uplinks?.enqueue(message.from, queue.sequence, departure);
  const isFaultFree = false;
  // A message that has yet to leave stays out of batches, so that a crash can cancel it alone.
  const isInTimeOrder = departure === now && message.time === now + transport.constantLatency;
  if (isInTimeOrder) queue.pushConstant(message, isFaultFree);
  else queue.pushMessage(message, isInTimeOrder);
}
