import { Convoys } from './convoy.ts';
import { CONVOY, type Lane, MESSAGE } from './events.ts';
import { Ladder, LANE } from './ladder.ts';
import { highOf, type SavedRecords } from './records.ts';

/** Events at one moment act in this order: messages, timers, rounds, samples, commands. */
const PRIORITY = [1, 1, 2, 3, 5, 4, 1];
/** Sequence numbers stay below this, so that priority and sequence share one exact float64. */
export const PRIORITY_UNIT = 281_474_976_710_656; // 2⁴⁸
/** An event's two times on their way into the queue: of a fraction that is handed to a long function, engines make an object. */
const handed = new Float64Array(new ArrayBuffer(16));

/**
 * The pending events of a world, handed out in one total order: by time, then priority, then sequence.
 *
 * Messages of constant latency, whose times cannot but ascend, stand in a *lane*, first in, first out; all others in a *ladder*. The order does
 * not depend on which of them held an event.
 */
export class EventQueue extends Ladder implements Lane {
  sequence = 0;
  readonly convoys = new Convoys(this);
  /** First slot of the lane, -1 if it is empty, and the time of its last event. */
  private laneHead = -1;
  private laneTime = 0;

  /**
   * Adds an event and answers its slot, which holds until the next is added. `ascending` promises that such events come in order of time
   * (constant latency); where the promise does not hold the event is queued like any other. Of a message also when it was sent, its length and
   * what it carries.
   */
  push(
    type: number,
    time: number,
    meta: number,
    to: number,
    from: number,
    value: number,
    ascending: boolean,
    sentAt = 0,
    bytes = 0,
    payload?: unknown,
  ): number {
    handed[0] = time;
    handed[1] = sentAt;
    return this.enter(type, meta, to, from, value, ascending, bytes, payload);
  }

  private enter(
    type: number,
    meta: number,
    to: number,
    from: number,
    value: number,
    ascending: boolean,
    bytes: number,
    payload: unknown,
  ): number {
    const time = handed[0];
    const sentAt = handed[1];
    if (!(time < Infinity)) refuse(time);
    const order = PRIORITY[type] * PRIORITY_UNIT + this.sequence++;
    if (ascending && this.ascends(time))
      return this.add(time, order, meta | type, to, from, value, sentAt, bytes, payload);
    return this.put(
      time,
      sentAt,
      order | 0,
      to,
      from,
      this.say(highOf(order), meta | type, value, bytes, payload),
    );
  }

  /** The same as `push` for each of `count` messages that differ only in their delay and receiver. */
  pushAlike(
    delays: Float64Array,
    to: Int32Array,
    count: number,
    meta: number,
    from: number,
    value: number,
    sentAt: number,
    bytes: number,
    payload: unknown,
  ): void {
    const order = PRIORITY[MESSAGE] * PRIORITY_UNIT + this.sequence;
    // Where the low bits begin anew the high ones, which stand in the content, are others.
    if (count === 0 || highOf(order) !== highOf(order + count)) {
      for (let i = 0; i < count; i++)
        this.push(MESSAGE, sentAt + delays[i], meta, to[i], from, value, false, sentAt, bytes, payload);
      return;
    }
    for (let i = 0; i < count; i++) if (!(sentAt + delays[i] < Infinity)) refuse(sentAt + delays[i]);
    const content = this.say(highOf(order), meta | MESSAGE, value, bytes, payload);
    this.sayAgain(content, count - 1);
    this.sequence += count;
    this.putAlike(delays, to, count, sentAt, order | 0, from, content);
  }

  /** Whether an event of that time may stand at the end of the lane. */
  ascends(time: number): boolean {
    return this.laneHead < 0 || time >= this.laneTime;
  }

  /** Puts an event that has its order already at the end of the lane; answers its slot. */
  add(
    time: number,
    order: number,
    meta: number,
    to: number,
    from: number,
    value: number,
    sentAt: number,
    bytes: number,
    payload?: unknown,
  ): number {
    const slot = this.claim(LANE);
    this.write(slot, time, sentAt, order | 0, to, from, this.say(highOf(order), meta, value, bytes, payload));
    if (this.laneHead < 0) this.laneHead = slot;
    this.laneTime = time;
    return slot;
  }

  /** Puts single messages in the place of convoys, or of the first few, for those who look into slots: all but the run itself. */
  unpack(atMost = Infinity): void {
    if (this.convoys.size === 0) return;
    let left = atMost;
    let slot = this.detach(LANE);
    this.laneHead = -1;
    while (slot >= 0) {
      const next = this.after(slot);
      if ((this.meta(slot) & 7) === CONVOY && left-- > 0) this.convoys.unpack(slot);
      else this.move(slot, LANE);
      slot = next;
    }
    this.laneHead = this.firstIn(LANE);
  }

  /** Gives back a slot that stands in no list. */
  discard(slot: number): void {
    this.size -= 1;
    this.release(slot);
  }

  /** The slot of the next event without taking it, or -1. */
  peek(): number {
    const lane = this.laneHead;
    const first = this.first();
    return first < 0 || (lane >= 0 && this.before(lane, first)) ? lane : first;
  }

  /** Takes the event that `peek` answered out of the order; its slot stays readable until `release`. */
  take(slot: number): void {
    this.size -= 1;
    if (slot === this.laneHead) this.laneHead = this.behind(LANE, slot);
    else this.pop();
  }

  /** `peek` and `take` in one, where it is plain that the next event has that `meta` and is due by then; else -1. */
  takeLike(meta: number, until: number): number {
    return this.laneHead < 0 ? this.popLike(meta, until) : -1;
  }

  save(): SavedQueue {
    this.unpack();
    return { sequence: this.sequence, ...this.saveEvents() };
  }

  load(saved: SavedQueue): void {
    this.convoys.clear();
    // Only if it differs: see `amend`.
    if (this.laneHead >= 0) this.laneHead = -1;
    this.loadEvents(saved);
    this.sequence = saved.sequence;
  }
}

function refuse(time: number): never {
  throw new RangeError(`queue: an event at time ${time}; expected a finite time`);
}

export interface SavedQueue extends SavedRecords {
  sequence: number;
}
