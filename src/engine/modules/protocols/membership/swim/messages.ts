import type { MessageKind } from '../../../../contract/frame.ts';

export const PING = 0;
export const ACK = 1;
export const PING_REQ = 2;
/** Lifeguard: a relay reports that the target has not answered its indirect ping. */
export const NACK = 3;

export const messages: readonly MessageKind[] = [
  { id: 'ping', label: 'Ping', glyph: 'request', colour: 'pink' },
  { id: 'ack', label: 'Ack', glyph: 'reply' },
  { id: 'ping-req', label: 'Ping-req', glyph: 'control', colour: 'green' },
  { id: 'nack', label: 'Nack', glyph: 'alarm', replyTo: 'ping-req' },
];

/** A claim about a member's status. It is frozen, because messages share it. */
export interface MemberUpdate {
  readonly member: number;
  readonly status: number;
  readonly incarnation: number;
  /** The member that made the claim. Lifeguard counts suspicions from different members as confirmations. */
  readonly from: number;
}

/** Identifies a probe: `origin` checks whether `target` is alive, and numbers its probes with `sequence`. */
export interface Probe {
  readonly origin: number;
  readonly sequence: number;
  readonly target: number;
}

/**
 * A message's value is the probe's sequence number, and this is its payload. A direct Ping or Ack with
 * nothing to piggyback has no payload.
 */
export interface ProbePayload {
  /** The member that started the probe, and the member being probed. */
  readonly origin: number;
  readonly target: number;
  readonly memberUpdates: readonly MemberUpdate[];
  /** The slots of piggybacked application items, which other modules spread with `share`. */
  readonly itemSlots: readonly number[];
}
