import type { MessageKind } from '../../../../contract/frame.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { formatAgent } from '../../shared/details.ts';
import { describeUpdate } from '../../shared/inspectUpdates.ts';

export const JOIN = 0;
export const FORWARD_JOIN = 1;
export const NEIGHBOUR = 2;
export const ACCEPT = 3;
export const REJECT = 4;
export const DISCONNECT = 5;
export const SHUFFLE = 6;
export const SHUFFLE_REPLY = 7;
export const KEEP_ALIVE = 8;
export const BROADCAST = 9;

export const messages: readonly MessageKind[] = [
  { id: 'join', label: 'Join', glyph: 'control', colour: 'purple' },
  { id: 'forward-join', label: 'ForwardJoin', glyph: 'control', replyTo: 'join' },
  { id: 'neighbour', label: 'Neighbour', glyph: 'request', colour: 'green' },
  { id: 'accept', label: 'Accept', glyph: 'reply' },
  { id: 'reject', label: 'Reject', glyph: 'alarm', replyTo: 'disconnect' },
  { id: 'disconnect', label: 'Disconnect', glyph: 'alarm', colour: 'ink' },
  { id: 'shuffle', label: 'Shuffle', glyph: 'request', colour: 'cyan' },
  { id: 'shuffle-reply', label: 'ShuffleReply', glyph: 'reply' },
  { id: 'keep-alive', label: 'KeepAlive', glyph: 'control', colour: 'grey' },
  { id: 'news', label: 'Broadcast', glyph: 'payload' },
];

export const MESSAGE_BYTES = 24;

/** The value of a Neighbour request. */
export const HIGH_PRIORITY = 1;
export const LOW_PRIORITY = 0;

/** The contents of a Shuffle or ShuffleReply message. */
export interface ShufflePayload {
  readonly origin: number;
  readonly hopsLeft: number;
  readonly members: readonly number[];
}

export function describeMessage(kind: number, value: number, payload: unknown): Detail[] {
  if (kind === BROADCAST) return describeUpdate();
  if (kind === NEIGHBOUR) return [{ label: 'Priority', value: value ? 'high' : 'low' }];
  if (kind === FORWARD_JOIN)
    return [
      { label: 'Joining agent', value: formatAgent(value) },
      { label: 'Hops left', value: Number(payload) },
    ];
  if (kind !== SHUFFLE && kind !== SHUFFLE_REPLY) return [{ label: 'Payload', value: 'none' }];
  const { origin, hopsLeft, members } = payload as ShufflePayload;
  return [
    { label: 'Origin', value: formatAgent(origin) },
    { label: 'Hops left', value: hopsLeft },
    { label: 'Members', value: members.map(formatAgent).join(', ') },
  ];
}
