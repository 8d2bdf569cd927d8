import type { Detail } from '../../../../contract/inspection.ts';
import { fields } from '../details.ts';
import type { SetPayload } from '../updateSets.ts';

/** The value of a request is the initiator's value, and that of a reply is the initiator's new value. */
export const REQUEST = 0;
export const REPLY = 1;
/** Rejects a request, because the responder is waiting for a reply of its own. */
export const BUSY = 2;

export const pairwiseMessages = [
  { id: 'call', label: 'Exchange request', glyph: 'request', colour: 'purple' },
  { id: 'answer', label: 'Exchange reply', glyph: 'reply' },
  { id: 'busy', label: 'Busy', glyph: 'alarm', colour: 'grey' },
] as const;

/** The request id, on its own if no updates are piggybacked. */
export type ExchangePayload = number | { readonly requestId: number; readonly piggyback: SetPayload };

export const readRequestId = (payload: ExchangePayload): number =>
  typeof payload === 'number' ? payload : payload.requestId;

export const describeExchange = (kind: number, value: number | string, payload: unknown): Detail[] =>
  fields({ Exchange: readRequestId(payload as ExchangePayload), Value: kind === BUSY ? undefined : value });
