import { Table } from '../../contract/columns.ts';
import { type Envelope, isEnvelope } from '../../contract/envelope.ts';
import type { SentMessage } from '../../contract/explanation.ts';
import type { MessageKind } from '../../contract/frame.ts';
import { EQUIVOCATING, LYING } from '../../contract/host.ts';
import { findCarriedSlot } from '../../contract/items.ts';
import type { Recording } from '../../contract/recording.ts';
import { kindOf, layerOf, LOST } from '../queue/events.ts';
import type { Message } from '../transport/message.ts';
import { kindOffsets } from './descriptions.ts';
import type { World } from '../world.ts';

/**
 * The remembered peak of messages in flight shrinks by this factor at each metric sample. Sampling follows
 * this peak, so that it does not change within every round.
 */
const PEAK_DECAY = 0.98;

const messageTable = () => new Table('from', 'to', 'sentAt', 'endedAt', 'kind', 'lost', 'wrong', 'serial');

const toSentMessage = ({ meta, from, to, value, payload }: Message): SentMessage => ({
  from,
  to,
  kind: kindOf(meta),
  value,
  payload,
});

/** The original message inside the envelopes of one or more mitigations. */
export const unwrap = (payload: unknown): Envelope | undefined =>
  isEnvelope(payload) ? (unwrap(payload.payload) ?? payload) : undefined;

export interface SavedMessageLog {
  peak: number;
  sampledUntil: number;
  directCount: number;
  departures: Map<number, number>;
}

/**
 * Records messages as they end, and lists those in flight. With too many in flight, it records only one in
 * every `sampling` messages, where `sampling` is a power of two.
 */
export class MessageLog {
  /** Messages that ended up to this time may have been sampled. It is updated at metric samples. */
  sampledUntil = 0;
  readonly table = messageTable();
  readonly kinds: readonly MessageKind[];
  /** Called for each recorded message. */
  onRecorded: ((message: Message) => void) | null = null;
  /** Called for each direct message that has a text. */
  onText: ((serial: number, text: string) => void) | null = null;
  private readonly world: World;
  private readonly maxInFlight: number;
  /** By layer: the index of its first message kind in `kinds`. */
  private readonly offsets: number[];
  /** Scratch space for `inFlight`. */
  private readonly pending = messageTable();
  /** The recent peak of messages in flight: see `PEAK_DECAY`. */
  private peak = 0;
  /** The number of messages so far that bypassed the network. */
  private directCount = 0;

  constructor(world: World, maxInFlight: number) {
    this.world = world;
    this.maxInFlight = maxInFlight;
    this.offsets = kindOffsets(world);
    this.kinds = world.layers.flatMap(({ module }) => module.messages ?? []);
  }

  addArrival(message: Message, lost: boolean): void {
    this.addRow(this.table, message, lost);
    this.onRecorded?.(message);
  }

  /** Records a message that bypasses the network. These have negative serial numbers. */
  addDirect(
    from: number,
    to: number,
    sentAt: number,
    endedAt: number,
    kind?: MessageKind,
    text?: string,
    wrong = false,
  ): void {
    this.directCount += 1;
    const serial = -this.directCount;
    const kindIndex = kind ? this.kinds.indexOf(kind) : -1;
    const lost = 0;
    this.table.add(from, to, sentAt, endedAt, kindIndex, lost, wrong ? 1 : 0, serial);
    if (text) this.onText?.(serial, text);
  }

  /** Called at metric samples only, so that a replay records the same messages. */
  adjustSampling(): void {
    if (this.world.arrivalSampling > 1) this.sampledUntil = this.world.now;
    this.peak = Math.max(this.world.transport.inFlight, this.peak * PEAK_DECAY);
    this.world.arrivalSampling = this.samplingFor(this.peak);
  }

  /** The sampling of `inFlight`, which also covers a burst since the last metric sample. */
  get currentSampling(): number {
    return Math.max(this.world.arrivalSampling, this.samplingFor(this.world.transport.inFlight));
  }

  inFlight(): Recording['messages'] {
    const { queue } = this.world;
    const table = this.pending;
    table.clear();
    const sampling = this.currentSampling;
    queue.forEachMessage((message) => this.addRow(table, message, (message.meta & LOST) !== 0), sampling);
    return table.take();
  }

  save(): SavedMessageLog {
    const { peak, sampledUntil, directCount, world } = this;
    return { peak, sampledUntil, directCount, departures: new Map(world.transport.departures) };
  }

  load(saved: SavedMessageLog): void {
    this.peak = saved.peak;
    this.sampledUntil = saved.sampledUntil;
    this.world.arrivalSampling = this.samplingFor(saved.peak);
    this.directCount = saved.directCount;
    this.world.transport.departures = new Map(saved.departures);
  }

  /** A sample has at most half as many messages as a complete record, since views thin it further anyway. */
  private samplingFor(count: number): number {
    if (count <= this.maxInFlight) return 1;
    let sampling = 2;
    while (count > (sampling * this.maxInFlight) / 2) sampling *= 2;
    return sampling;
  }

  private addRow(table: MessageLog['table'], message: Message, lost: boolean): void {
    const { transport, layers } = this.world;
    // A layer is one module of the run. It may have a message drawn as another of its kinds.
    const { meta, from, to, sentAt, time, serial } = message;
    const layer = layerOf(meta);
    const kindInLayer = layers[layer].module.drawnKind?.(toSentMessage(message)) ?? kindOf(meta);
    const kind = this.offsets[layer] + kindInLayer;
    // A message that waited for bandwidth is drawn from the time at which it left its sender.
    const delayedDeparture = transport.departures?.size ? transport.departures.get(serial) : undefined;
    const departure = delayedDeparture ?? sentAt;
    table.add(from, to, departure, time, kind, lost ? 1 : 0, this.isWrong(message) ? 1 : 0, serial);
  }

  /** Whether a message carries false content: as its module or its item says, or else because its sender is dishonest. */
  private isWrong(message: Message): boolean {
    const { transport, byzantine, layers } = this.world;
    const sender = layers[layerOf(message.meta)];
    const original = sender.module.carry && unwrap(message.payload);
    const { module, state, host, values } = original ? layers[original.layer] : sender;
    const { from } = message;
    if (module.isWrongMessage)
      return module.isWrongMessage(state, host, values, original ?? toSentMessage(message));
    const { kind, value, payload } = original || toSentMessage(message);
    const id = module.messages?.[kind]?.id ?? '';
    const slot = findCarriedSlot(host.items, { id, value, payload, sentAt: message.sentAt });
    const body = slot < 0 ? null : (host.items.bodies[slot] as { isWrong?: boolean } | null);
    if (body?.isWrong !== undefined) return body.isWrong;
    // The flag spares a cache miss for every recorded message.
    return transport.hasByzantine && (byzantine[from] === LYING || byzantine[from] === EQUIVOCATING);
  }
}
