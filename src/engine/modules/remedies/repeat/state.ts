import type { Envelope } from '../../../contract/envelope.ts';
import { type TimeQueue, createTimeQueue } from '../../../math/timeQueue.ts';
import type { RttEstimate } from '../shared/roundTrip.ts';

/** A message in the send buffer. It stays there until it and all earlier messages are acknowledged. */
export interface PendingMessage {
  envelope: Envelope;
  /** When it last left the sender's network queue. */
  sentAt: number;
  /** That of its latest packet. */
  timestamp: number;
  timeoutAt: number;
  transmissions: number;
  /** How often it has timed out, which determines its backoff. */
  timeouts: number;
  isAcked: boolean;
}

/** The sender's state for one peer. */
export interface Sender {
  /** Increases whenever the sender starts afresh, after a crash or after giving up. */
  session: number;
  /** The window base: the sequence number of `pending[0]`. All earlier messages are acknowledged. */
  base: number;
  pending: PendingMessage[];
  /** How many of the pending messages have been transmitted. */
  sent: number;
  rtt: RttEstimate;
}

/** The receiver's state for one peer. */
export interface Receiver {
  session: number;
  /** The lowest sequence number that has not been received. */
  nextExpected: number;
  /** Messages received after a gap, by sequence number. */
  outOfOrder: Map<number, Envelope>;
}

/** A data packet. It carries the window base, from which a receiver resumes after a crash. */
export interface Packet {
  readonly session: number;
  readonly seq: number;
  readonly base: number;
  /** When this copy was handed to the network. The Ack echoes it. */
  readonly timestamp: number;
  readonly envelope: Envelope;
}

/** Acknowledges `seq` selectively, and everything below `nextExpected` cumulatively. */
export interface Ack {
  readonly session: number;
  readonly seq: number;
  readonly nextExpected: number;
  readonly timestamp: number;
}

export interface State {
  /** By from × n + to. */
  senders: Map<number, Sender>;
  receivers: Map<number, Receiver>;
  /** Retransmission deadlines, with the sender's key. */
  timers: TimeQueue;
  sessions: number;
  retransmissions: number;
  acks: number;
  recovered: number;
  abandoned: number;
}

export const createState = (): State => ({
  senders: new Map(),
  receivers: new Map(),
  timers: createTimeQueue(),
  sessions: 0,
  retransmissions: 0,
  acks: 0,
  recovered: 0,
  abandoned: 0,
});
