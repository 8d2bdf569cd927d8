/**
 * The receiver's side of automatic repeat request (ARQ): acknowledgements, duplicate removal and reordering.
 */
import { type Resumable, resultOf } from '../../../contract/resumable.ts';
import type { Host } from '../../../contract/host.ts';
import type { Envelope } from '../../../contract/envelope.ts';
import type { Values } from './params.ts';
import { RETRANSMISSION } from './sending.ts';
import type { Packet, Ack, Receiver, State } from './state.ts';

export const ACK = 2;

/** Acknowledges a data packet and delivers every message that is now ready, exactly once. */
export function onPacket(
  state: State,
  host: Host,
  values: Values,
  kind: number,
  packet: Packet,
): void | Resumable {
  const { session, seq, base, timestamp, envelope } = packet;
  const receiver = findReceiver(state, envelope.from * host.n + envelope.to, packet);
  // The packet is left over from a session that the sender has given up.
  if (receiver.session > session) return;
  const isNew = seq >= receiver.nextExpected && !receiver.outOfOrder.has(seq);
  // Only selective repeat keeps a packet that arrives early. Every accepted packet passes through `outOfOrder`.
  const isAccepted = isNew && (values.scheme === 'selective' || seq === receiver.nextExpected);
  if (!isNew) host.redundant();
  if (isAccepted) {
    receiver.outOfOrder.set(seq, envelope);
    if (kind === RETRANSMISSION) state.recovered += 1;
  }
  // Without in-order delivery, a message is ready on arrival. With it, it is ready when the window passes it.
  const ready: Envelope[] = isAccepted && !values.inOrder ? [envelope] : [];
  advanceWindow(receiver, base, values.inOrder ? ready : null);
  const ack: Ack = Object.freeze({ session, seq, nextExpected: receiver.nextExpected, timestamp });
  sendAck(state, host, values, envelope, ack);
  // A single message is the common case, and avoids the cost of a generator.
  if (ready.length > 0) return ready.length === 1 ? host.deliver(ready[0]) : deliverAll(host, ready);
}

/** The receiver's state for one sender. A packet of a newer session replaces it. */
function findReceiver({ receivers }: State, key: number, { session, base }: Packet): Receiver {
  let receiver = receivers.get(key);
  if (receiver === undefined || receiver.session < session) {
    receiver = { session, nextExpected: base, outOfOrder: new Map() };
    receivers.set(key, receiver);
  }
  return receiver;
}

/** Moves `nextExpected` up to the first missing packet, and adds the messages that it passes to `passed`, if given. */
function advanceWindow(receiver: Receiver, senderBase: number, passed: Envelope[] | null): void {
  // Packets below the sender's window base were acknowledged before a crash and will not be resent.
  while (receiver.nextExpected < senderBase || receiver.outOfOrder.has(receiver.nextExpected)) {
    const message = receiver.outOfOrder.get(receiver.nextExpected);
    receiver.outOfOrder.delete(receiver.nextExpected++);
    if (message !== undefined) passed?.push(message);
  }
}

function* deliverAll(host: Host, envelopes: readonly Envelope[]): Resumable {
  for (const envelope of envelopes) {
    yield* resultOf(host.deliver(envelope));
    yield;
  }
}

function sendAck(state: State, host: Host, values: Values, { from, to, routed }: Envelope, ack: Ack): void {
  state.acks += 1;
  if (routed) host.route(to, from, ACK, ack.seq, ack, values.headerBytes);
  else host.send(to, from, ACK, ack.seq, ack, values.headerBytes);
}
