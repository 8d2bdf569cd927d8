import type { MessageKind } from '../../../../contract/frame.ts';

/** Indices into `messages`. A message's numeric value is the transaction id. */
export const PREPARE = 0;
export const VOTE_COMMIT = 1;
export const VOTE_ABORT = 2;
export const COMMIT = 3;
export const ABORT = 4;
export const ACK = 5;
export const DECISION_REQUEST = 6;
export const CLIENT_REQUEST = 7;

export const messages: readonly MessageKind[] = [
  { id: 'prepare', label: 'Prepare', glyph: 'request', colour: 'ochre' },
  { id: 'prepared', label: 'Vote commit', glyph: 'vote', replyTo: 'prepare' },
  { id: 'refused', label: 'Vote abort', glyph: 'alarm', replyTo: 'abort' },
  { id: 'commit', label: 'Commit', glyph: 'payload', colour: 'blue' },
  { id: 'abort', label: 'Abort', glyph: 'alarm', colour: 'pink' },
  { id: 'done', label: 'Ack', glyph: 'reply', replyTo: 'commit' },
  { id: 'doubt', label: 'Decision request', glyph: 'request', colour: 'cyan' },
  { id: 'command', label: 'Client request', glyph: 'request', colour: 'green' },
];

export const HEADER_BYTES = 24;
