import type { MessageKind } from '../../../contract/frame.ts';
import type { Detail } from '../../../contract/inspection.ts';
import type { Task } from '../../../contract/task.ts';

/** Indices into `messages`. A request's value is its call id, and a reply's value is made by `pack`. */
export const REQUEST = 0;
export const REPLY = 1;
export const MESSAGE_BYTES = 512;

export const messages: readonly MessageKind[] = [
  { id: 'call', label: 'Request', glyph: 'request' },
  { id: 'reply', label: 'Response', glyph: 'reply' },
];

/**
 * The lock holder's update of another replica. It is only drawn, not sent, because its time is part of the
 * critical section.
 */
export const UPDATE: MessageKind = { id: 'update', label: 'Update', glyph: 'payload', colour: 'pink' };

export interface RequestPayload {
  task: Task;
  step: number;
  attempt: number;
}

/**
 * Call id, attempt number and a flag are packed into one number, which requires attempt < MAX_ATTEMPTS. In a
 * reply the flag means success, and in a timer key it means a backoff rather than a timeout.
 */
const MAX_ATTEMPTS = 64;
export const pack = (callId: number, attempt: number, flag: boolean): number =>
  (callId * MAX_ATTEMPTS + attempt) * 2 + Number(flag);
export const unpackCallId = (packed: number): number => Math.floor(packed / (2 * MAX_ATTEMPTS));
export const unpackAttempt = (packed: number): number => (packed >> 1) & (MAX_ATTEMPTS - 1);
export const unpackFlag = (packed: number): boolean => (packed & 1) === 1;

export function describeMessage(kind: number, value: number, payload: unknown): Detail[] {
  if (kind === REQUEST)
    return [
      { label: 'Call', value },
      { label: 'Attempt', value: (payload as RequestPayload).attempt },
    ];
  return [
    { label: 'Call', value: unpackCallId(value) },
    { label: 'Attempt', value: unpackAttempt(value) },
    { label: 'Status', value: unpackFlag(value) ? 'OK' : 'error' },
  ];
}
