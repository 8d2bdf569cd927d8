import type { MessageKind } from '../../../../contract/frame.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { fields, formatAgent } from '../../shared/details.ts';
import { countUpdatesInMessage, describeUpdate } from '../../shared/inspectUpdates.ts';

export const UPDATE = 0;
/** Flooded by a root. The value is `encodeHello` of the root and a sequence number. */
export const HELLO = 1;
/** Sent to the parent after every Hello, with the set of updates that the child has. */
export const JOIN = 2;
/** Sent to the former parent. */
export const LEAVE = 3;
/** Asks a child for a set of updates. */
export const REQUEST = 4;

export const messages: readonly MessageKind[] = [
  { id: 'news', label: 'Update', glyph: 'payload' },
  { id: 'hello', label: 'Hello', glyph: 'control', colour: 'grey' },
  { id: 'join', label: 'Join', glyph: 'reply', colour: 'green' },
  { id: 'leave', label: 'Leave', glyph: 'alarm', replyTo: 'join' },
  { id: 'want', label: 'Request', glyph: 'request' },
];

/** 2²⁰, which exceeds every agent index. */
const ROOT_RANGE = 1_048_576;

export const encodeHello = (root: number, sequence: number): number => sequence * ROOT_RANGE + root;
export const helloRoot = (value: number): number => value % ROOT_RANGE;
export const helloSequence = (value: number): number => Math.floor(value / ROOT_RANGE);

export function describeMessage(kind: number, value: number, payload: unknown): Detail[] {
  if (kind === UPDATE) return describeUpdate();
  if (kind === HELLO)
    return fields({ Root: formatAgent(helloRoot(value)), 'Sequence number': helloSequence(value) });
  if (kind === LEAVE) return fields({ Request: 'remove the sender as a child' });
  return fields({ 'Updates listed': countUpdatesInMessage(value, payload) });
}
