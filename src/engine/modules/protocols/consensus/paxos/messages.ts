import type { MessageKind } from '../../../../contract/frame.ts';
import type { ClientRequest } from '../../shared/replicatedLog/sessions.ts';
import type { Entry, PValue } from './state.ts';

/** Indices into `messages`. A message's numeric value is a ballot. */
export const PREPARE = 0;
export const PROMISE = 1;
export const ACCEPT = 2;
export const ACCEPTED = 3;
export const NACK = 4;
export const CHOSEN = 5;
export const HEARTBEAT = 6;
export const HEARTBEAT_REPLY = 7;
export const CATCH_UP = 8;
export const CLIENT_REQUEST = 9;
/** An agent sends this to itself, bypassing the network, once the values it accepted are on disk. */
export const ACCEPT_SYNCED = 10;

export const messages: readonly MessageKind[] = [
  { id: 'prepare', label: 'Prepare (1a)', glyph: 'request', colour: 'ochre' },
  { id: 'promise', label: 'Promise (1b)', glyph: 'vote', replyTo: 'prepare' },
  { id: 'accept', label: 'Accept (2a)', glyph: 'payload', colour: 'blue' },
  { id: 'accepted', label: 'Accepted (2b)', glyph: 'reply' },
  { id: 'refusal', label: 'Nack', glyph: 'alarm', colour: 'pink' },
  { id: 'learn', label: 'Chosen', glyph: 'payload', colour: 'purple' },
  { id: 'heartbeat', label: 'Heartbeat', glyph: 'control' },
  { id: 'present', label: 'Heartbeat reply', glyph: 'reply' },
  { id: 'behind', label: 'Catch-up request', glyph: 'request', colour: 'cyan' },
  { id: 'command', label: 'Client request', glyph: 'request', colour: 'green' },
];

/** The sender's first unexecuted slot. The payload of Prepare (1a), heartbeats and catch-up requests. */
export interface FromSlot {
  readonly fromSlot: number;
}

/** Phase 1b: the acceptor's accepted values from the requested slot on, and those it knows to be chosen. */
export interface PromiseReply {
  readonly accepted: readonly (readonly [number, PValue])[];
  readonly chosen: ChosenRange;
}

/** The values chosen for consecutive slots. */
export interface ChosenRange {
  readonly fromSlot: number;
  readonly entries: readonly Entry[];
}

/** The payload of Accept (2a) and Chosen: pairs of slot and value. */
export interface SlotValues {
  readonly slots: readonly (readonly [number, Entry])[];
}

/** Phase 2b. */
export interface AcceptedSlots {
  readonly slots: readonly number[];
}

export interface ForwardedRequests {
  readonly requests: readonly ClientRequest[];
}

/** The size of a message without any values. */
export const HEADER_BYTES = 24;
/** What is sent with each value, besides the value itself. */
export const SLOT_BYTES = 16;
/** One slot number in an Accepted message. */
export const SLOT_NUMBER_BYTES = 8;
/** Forwarded client requests without their commands. */
export const FORWARD_BYTES = 16;

export function messageBytes(slots: readonly (readonly [number, Entry])[]): number {
  let bytes = HEADER_BYTES;
  for (const [, entry] of slots) bytes += SLOT_BYTES + entry.bytes;
  return bytes;
}
