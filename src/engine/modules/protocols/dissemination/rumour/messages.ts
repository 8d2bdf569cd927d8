import type { MessageKind } from '../../../../contract/frame.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { fields } from '../../shared/details.ts';

/** Pushes a rumour. The value is its slot in `host.items`, as in PULL_REPLY. */
export const PUSH = 0;
export const PULL_REQUEST = 1;
export const PULL_REPLY = 2;
/** Tells a sender whether its rumour was needed. The value is made by `encodeFeedback`. */
export const PUSH_FEEDBACK = 3;
export const PULL_FEEDBACK = 4;
/** Opens a contact under a connection limit. The value is the number of retries left, as in REJECT. */
export const CONNECT = 5;
export const ACCEPT = 6;
export const REJECT = 7;

export const messages: readonly MessageKind[] = [
  { id: 'rumour', label: 'Rumour', glyph: 'payload' },
  { id: 'ask', label: 'Pull request', glyph: 'request' },
  { id: 'answer', label: 'Pull reply', glyph: 'payload', replyTo: 'ask' },
  { id: 'feedback', label: 'Feedback', glyph: 'reply', colour: 'grey' },
  { id: 'answer-feedback', label: 'Pull feedback', glyph: 'reply', colour: 'grey' },
  { id: 'connect', label: 'Connect', glyph: 'control' },
  { id: 'accept', label: 'Accept', glyph: 'control', replyTo: 'connect' },
  { id: 'refuse', label: 'Reject', glyph: 'alarm', colour: 'ink' },
];

export const encodeFeedback = (slot: number, wasNeeded: boolean): number => 2 * slot + (wasNeeded ? 1 : 0);
export const feedbackSlot = (feedback: number): number => feedback >> 1;
export const feedbackSaysNeeded = (feedback: number): boolean => (feedback & 1) === 1;

export function describeMessage(kind: number, value: number): Detail[] {
  if (kind === PUSH_FEEDBACK || kind === PULL_FEEDBACK)
    return fields({ 'Already known': !feedbackSaysNeeded(value) });
  if (kind === CONNECT || kind === REJECT) return fields({ 'Retries left': value });
  return fields({ 'Updates carried': kind === PUSH || kind === PULL_REPLY ? 1 : 0 });
}
