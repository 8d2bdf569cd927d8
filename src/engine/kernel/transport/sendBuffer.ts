import type { Common, Network } from '../../contract/network.ts';
import type { Value } from '../../contract/params.ts';
import type { Chance } from '../../math/chance.ts';
import { nextUniform } from '../../math/sfc32.ts';
import type { CoreState } from '../coreState.ts';
import { lossTime } from './dispatch.ts';
import { drawHopLatency } from './latency.ts';
import { throwInvalidTime } from '../queue/eventQueue.ts';
import {
  contents,
  lowOrders,
  receivers,
  senders,
  sentAt,
  slots,
  STAGED_CAPACITY,
  times,
} from '../queue/staged.ts';

/** Scratch space. Nothing is kept between calls. */
const latencies = new Float64Array(STAGED_CAPACITY);
/** 1 for each message that is lost. */
const losses = new Int32Array(STAGED_CAPACITY);

/** The part of the transport that the buffer uses. */
interface TransportState {
  readonly network: Network;
  readonly values: Record<string, Value> & Common;
  readonly loss: number;
  readonly chance: Chance;
  readonly sentBy: Uint32Array;
}

/**
 * Collects the messages that one event sends over a network with only random latency and loss. Drawing and
 * queueing them in separate short loops lets the processor overlap their logarithms and cache misses. The
 * result is the same, because a message gets its serial number at once and cannot arrive during the event.
 *
 * The waiting messages are held column by column in the shared arrays of `staged.ts`. `lowOrders` has their sequence
 * numbers, and `contents` where the queue has stored the rest of each. `putStaged` writes their queue `slots`.
 */
export class SendBuffer {
  /** Messages wait only while this is true. Whoever sets it must call `flush` after each event. */
  isHolding = false;
  /** The number of waiting messages. */
  count = 0;
  private readonly core: CoreState;
  private readonly transport: TransportState;

  constructor(core: CoreState, transport: TransportState) {
    this.core = core;
    this.transport = transport;
  }

  /** `meta` packs the message's module and kind: see queue/events.ts. */
  add(meta: number, from: number, to: number, value: number, payload: unknown, bytes: number): void {
    const { queue } = this.core;
    const index = this.count++;
    senders[index] = from;
    receivers[index] = to;
    lowOrders[index] = queue.sequence;
    contents[index] = queue.reserveMessages(1, meta, value, bytes, payload);
    if (index === STAGED_CAPACITY - 1 || !this.isHolding) this.flush();
  }

  /** `add` for `count` messages that differ only in sender and receiver. */
  addMany(
    meta: number,
    from: Int32Array,
    to: Int32Array,
    count: number,
    value: number,
    payload: unknown,
    bytes: number,
  ): void {
    const { queue } = this.core;
    const { sequence } = queue;
    const content = queue.reserveMessages(count, meta, value, bytes, payload);
    for (let copied = 0; copied < count;) {
      let index = this.count;
      for (; copied < count && index < STAGED_CAPACITY; copied++, index++) {
        senders[index] = from[copied];
        receivers[index] = to[copied];
        lowOrders[index] = sequence + copied;
        contents[index] = content;
      }
      this.count = index;
      if (index === STAGED_CAPACITY || !this.isHolding) this.flush();
    }
  }

  /** Draws the loss and latency of the waiting messages, and moves them into the queue. */
  flush(): void {
    const { count } = this;
    if (count === 0) return;
    this.count = 0;
    if (this.transport.network.quantiles) this.drawInBulk(count);
    else this.drawEach(count);
    this.enqueue(count);
  }

  /**
   * For a network that can turn many uniform draws into latencies in one call. `from << 2` is the offset of
   * the sender's random stream in `words`.
   */
  private drawInBulk(count: number): void {
    const { network, values, loss, sentBy, chance } = this.transport;
    const { words } = chance;
    for (let i = 0; i < count; i++) {
      const from = senders[i];
      const sent = sentBy[from];
      losses[i] = loss > 0 ? +(nextUniform(words, from << 2) < loss) : 0;
      // `quantiles` turns this uniform number into a latency.
      latencies[i] = nextUniform(words, from << 2);
      sentBy[from] = sent + 1;
    }
    network.quantiles?.(values, latencies, count);
  }

  /** Makes the same draws, one message at a time. */
  private drawEach(count: number): void {
    const { network, values, loss, sentBy, chance } = this.transport;
    for (let i = 0; i < count; i++) {
      const from = senders[i];
      sentBy[from] += 1;
      chance.at(from);
      losses[i] = loss > 0 ? +(chance.uniform() < loss) : 0;
      latencies[i] = drawHopLatency(this.core, network, values, chance, from, receivers[i]);
    }
  }

  private enqueue(count: number): void {
    const { queue, now } = this.core;
    let anyLost = 0;
    for (let i = 0; i < count; i++) {
      const time = now + latencies[i];
      if (!(time < Infinity)) throwInvalidTime(time);
      times[i] = losses[i] === 1 ? lossTime(now, time) : time;
      anyLost |= losses[i];
    }
    sentAt[0] = now;
    queue.putStaged(count);
    if (anyLost === 0) return;
    for (let i = 0; i < count; i++) if (losses[i] === 1) queue.markSlotLost(slots[i]);
  }
}
