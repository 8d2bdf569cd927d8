import { tally } from '../mathematics/tally.ts';
import type { Value } from '../contract/params.ts';
import type { Common, Network } from '../contract/network.ts';
import type { Choice } from '../contract/scenario.ts';
import { Chance } from '../mathematics/chance.ts';
import { SILENT } from '../contract/host.ts';
import { LOST, MESSAGE, metaOf } from './events.ts';
import { Outbox, type Posted } from './outbox.ts';
import { atOnce, type Pausing } from '../contract/pausing.ts';
import { countSent } from './countSent.ts';
import { delayOver, drawn, isLost } from './delay.ts';
import type { Ground } from './ground.ts';

/**
 * Sends and counts messages: decides delay, loss, duplication and queueing. Always sent + duplicated = delivered + dropped + in flight.
 */
export class Wire {
  private readonly ground: Ground;
  readonly network: Network;
  readonly values: Record<string, Value> & Common;
  sent = 0;
  duplicated = 0;
  delivered = 0;
  dropped = 0;
  bytes = 0;
  /** Messages that each agent has sent. */
  readonly sentBy: Uint32Array;
  readonly outbox: Outbox;
  /** When messages that waited for their sender's uplink left, by order; null where nobody watches. */
  leftAt: Map<number, number> | null = null;
  /** True while a message takes what the network draws for it and nothing else befalls it: the path that a million agents take. */
  private plain = false;
  private delay = 0;
  private bank: Chance | null = null;
  /** When each agent's uplink is free again; only with limited bandwidth. */
  private busyUntil: Float64Array | null = null;
  private liars = false;

  constructor(ground: Ground, network: Network, choice: Choice, isWatched: boolean) {
    this.ground = ground;
    this.sentBy = new Uint32Array(ground.n);
    this.outbox = new Outbox(ground.queue);
    this.network = network;
    if (isWatched) this.leftAt = new Map();
    this.values = { ...choice } as unknown as Record<string, Value> & Common;
    this.refresh();
  }

  get meanSeconds(): number {
    return this.network.mean(this.values) + this.values.jitter / 2;
  }

  /** The longest delay of one hop; Infinity where draws, queues or links have no bound of their own. */
  get longestSeconds(): number {
    const { values, ground } = this;
    const bounded =
      values.reordering === 0 &&
      values.bandwidth === 0 &&
      values.between <= 1 &&
      ground.links.factors.size === 0;
    return this.network.constant && bounded ? this.network.mean(values) + values.jitter : Infinity;
  }

  get inFlight(): number {
    return this.sent + this.duplicated - this.delivered - this.dropped;
  }

  set(key: string, value: Value): void {
    atOnce(this.flushing());
    (this.values as Record<string, Value>)[key] = value;
    this.refresh();
  }

  /** Must be called when values, links or liars change. */
  refresh(): void {
    const { values } = this;
    this.liars = this.ground.byzantine?.some((behaviour) => behaviour !== 0) ?? false;
    this.delay = this.network.constant ? this.network.mean(values) : 0;
    this.plain =
      !this.liars &&
      values.jitter === 0 &&
      values.loss === 0 &&
      values.duplication === 0 &&
      values.reordering === 0 &&
      values.bandwidth === 0 &&
      (values.between === 1 || !this.ground.graph.groups);
  }

  /** Whether each message takes a delay of its own, and nothing else befalls it. */
  get onlyDraws(): boolean {
    return this.plain && !this.network.constant && !this.ground.links.touched;
  }

  get chance(): Chance {
    this.bank ??= new Chance(this.ground.seed, 'network', this.ground.n);
    return this.bank;
  }

  /** Hops 0 means that there is no path: the message is lost after one delay. */
  send(
    layer: number,
    from: number,
    to: number,
    kind: number,
    value: number,
    payload: unknown,
    bytes: number,
    hops: number,
  ): void {
    const { ground, network, values } = this;
    const { queue } = ground;
    countSent(ground, Math.max(1, hops));
    this.sent += 1;
    this.sentBy[from] += 1;
    this.bytes += bytes;
    const meta = metaOf(layer, kind, payload);
    const { now } = ground;
    const { constant = false } = network;
    if (!this.plain || hops !== 1 || ground.links.touched)
      this.sendAtRisk(meta, from, to, value, payload, bytes, hops);
    else if (constant && payload === undefined)
      queue.convoys.send(now + this.delay, now, meta, to, from, value, bytes);
    else {
      const seconds = constant ? this.delay : drawn(ground, network, values, this.chance.at(from), from, to);
      queue.push(MESSAGE, now + seconds, meta, to, from, value, constant, now, bytes, payload);
    }
  }

  /** The long way, on which anything may befall a message. */
  private sendAtRisk(
    meta: number,
    from: number,
    to: number,
    value: number,
    payload: unknown,
    bytes: number,
    hops: number,
  ): void {
    const { ground, values, outbox } = this;
    const isCut = hops === 0 || (ground.links.touched && hops === 1 && ground.links.blocked(from, to));
    const leaving = values.bandwidth > 0 ? bytes / values.bandwidth : 0;
    let departure = ground.now;
    if (values.bandwidth > 0) {
      this.busyUntil ??= new Float64Array(ground.n);
      departure = Math.max(ground.now, this.busyUntil[from]) + leaving;
      this.busyUntil[from] = departure;
    }
    const { sequence } = ground.queue;
    const message = { meta, from, to, value, payload, bytes, hops, isCut, departure, leaving, sequence };
    const isTooMuch = ground.handled > outbox.holdsFrom && (hops > 1 || payload !== undefined);
    if (outbox.held.length === 0 && !isTooMuch) return this.dispatch(message);
    outbox.hold(message);
    // No message may overtake it on a short cut.
    this.plain = false;
  }

  /** Queues what waits in the outbox. Must be through before values or liars change. */
  *flushing(): Pausing {
    if (this.outbox.held.length === 0) return;
    yield* this.outbox.emptying((message) => this.dispatch(message));
    this.refresh();
  }

  private dispatch({ meta, from, to, value, payload, bytes, hops, isCut, departure }: Posted): void {
    const { ground, network, values } = this;
    const { queue, now } = ground;
    const chance = this.chance.at(from);
    const lost =
      isCut ||
      (values.loss > 0 && isLost(values.loss, chance, hops)) ||
      (this.liars && ground.byzantine[from] === SILENT);
    const arrival = departure + delayOver(ground, network, values, chance, from, to, hops);
    // Not quite `arrival`: it is rounded twice, and runs that were shared rest on that last bit.
    const end = lost ? now + (arrival - now) : arrival;
    const slot = queue.push(lost ? LOST : MESSAGE, end, meta, to, from, value, false, now, bytes, payload);
    if (departure > ground.now) this.leftAt?.set(queue.order(slot), departure - bytes / values.bandwidth);
    if (values.duplication > 0 && !lost && chance.uniform() < values.duplication) {
      this.duplicated += 1;
      const again = departure + delayOver(ground, network, values, chance, from, to, hops);
      queue.push(MESSAGE, again, meta, to, from, value, false, now, bytes, payload);
    }
  }

  /** `count` messages over one link each, alike but for their ends: the same as `send` for each in order. */
  sendMany(
    layer: number,
    from: Int32Array,
    to: Int32Array,
    count: number,
    kind: number,
    value: number,
    bytes: number,
  ): void {
    const { ground } = this;
    if (!this.plain || !this.network.constant || ground.links.touched) {
      for (let i = 0; i < count; i++) this.send(layer, from[i], to[i], kind, value, undefined, bytes, 1);
      return;
    }
    countSent(ground, count);
    this.sent += count;
    tally(this.sentBy, from, count);
    this.bytes += bytes * count;
    const meta = metaOf(layer, kind, undefined);
    ground.queue.convoys.sendMany(ground.now + this.delay, ground.now, meta, to, from, count, value, bytes);
  }

  /** Seconds until an agent's uplink is free. */
  backlogSeconds(agent: number): number {
    return this.busyUntil === null ? 0 : Math.max(0, this.busyUntil[agent] - this.ground.now);
  }

  /** Whether a message that reaches its end finds somebody there over a link that still stands. */
  arrives(from: number, to: number): boolean {
    const { alive, outages, links } = this.ground;
    if (outages.down > 0 && alive[to] === 0) return false;
    return !links.touched || !links.blocked(from, to);
  }

  save(): SavedWire {
    const { sent, duplicated, delivered, dropped, bytes, values } = this;
    return {
      counts: { sent, duplicated, delivered, dropped, bytes },
      sentBy: this.sentBy.slice(),
      values: { ...values },
      bank: this.bank?.words.slice() ?? null,
      busyUntil: this.busyUntil?.slice() ?? null,
    };
  }

  load(saved: SavedWire): void {
    Object.assign(this, saved.counts);
    this.sentBy.set(saved.sentBy);
    Object.assign(this.values, saved.values);
    if (saved.bank) this.chance.words.set(saved.bank);
    else this.bank = null;
    this.busyUntil = saved.busyUntil?.slice() ?? null;
    this.refresh();
  }
}

export interface SavedWire {
  counts: Pick<Wire, 'sent' | 'duplicated' | 'delivered' | 'dropped' | 'bytes'>;
  sentBy: Uint32Array;
  values: Record<string, Value>;
  bank: Int32Array | null;
  busyUntil: Float64Array | null;
}
