// PBFT's messages. In the paper's notation, v is a view, n a sequence number and d the digest of a batch.

import type { MessageKind } from '../../../../contract/frame.ts';
import type { Batch, Request } from '../shared/requests.ts';

/** Message kinds: indices into `messages`. */
export const REQUEST = 0;
export const PRE_PREPARE = 1;
export const PREPARE = 2;
export const COMMIT = 3;
export const REPLY = 4;
export const CHECKPOINT = 5;
export const VIEW_CHANGE = 6;
export const NEW_VIEW = 7;
export const STATUS = 8;
export const COMMIT_CERTIFICATE = 9;
export const STATE_REQUEST = 10;
export const STATE_TRANSFER = 11;

export const messages: readonly MessageKind[] = [
  { id: 'request', label: 'Request', glyph: 'request', colour: 'ink' },
  { id: 'pre-prepare', label: 'Pre-prepare', glyph: 'payload', colour: 'pink', versions: ['A', 'B'] },
  { id: 'prepare', label: 'Prepare', glyph: 'vote', colour: 'green' },
  { id: 'commit', label: 'Commit', glyph: 'vote', colour: 'purple' },
  { id: 'reply', label: 'Reply', glyph: 'reply', replyTo: 'request' },
  { id: 'checkpoint', label: 'Checkpoint', glyph: 'control', colour: 'grey' },
  { id: 'view-change', label: 'View-change', glyph: 'alarm', colour: 'cyan' },
  { id: 'new-view', label: 'New-view', glyph: 'alarm', replyTo: 'view-change' },
  { id: 'status', label: 'Status', glyph: 'control', colour: 'grey' },
  { id: 'committed', label: 'Commit certificate', glyph: 'payload', replyTo: 'status' },
  { id: 'fetch', label: 'State request', glyph: 'request', colour: 'ink' },
  { id: 'state', label: 'State transfer', glyph: 'payload', replyTo: 'fetch' },
];

/** The size of a signed message without a body. */
export const VOTE_BYTES = 96;
/** A certificate carries one signature per quorum member. */
export const SIGNATURE_BYTES = 48;

/** ⟨PRE-PREPARE, v, n, d⟩ with the batch. */
export interface PrePrepare {
  readonly view: number;
  readonly sequence: number;
  readonly batch: Batch;
}

/** ⟨PREPARE, v, n, d⟩ and ⟨COMMIT, v, n, d⟩; the sender is the signer. */
export interface Vote {
  readonly view: number;
  readonly sequence: number;
  readonly digest: number;
}

/** A quorum's signatures on a prepare or a commit. Immutable, including `signers`. */
export interface Certificate {
  readonly view: number;
  readonly sequence: number;
  readonly batch: Batch;
  readonly signers: Uint32Array;
}

/** A quorum's signatures on the digest of the state after `sequence`. */
export interface StableCheckpoint {
  readonly sequence: number;
  readonly digest: number;
  readonly signers: Uint32Array;
}

/** ⟨VIEW-CHANGE, v + 1, n, C, P⟩: C proves the sender's stable checkpoint n, and P the batches prepared after it. */
export interface ViewChange {
  readonly view: number;
  readonly agent: number;
  readonly stableCheckpoint: StableCheckpoint;
  readonly prepared: readonly Certificate[];
}

/** ⟨NEW-VIEW, v + 1, V, O⟩: V is a quorum of view changes, and O the pre-prepares that follow from them. */
export interface NewView {
  readonly view: number;
  readonly viewChanges: readonly ViewChange[];
  readonly stableCheckpoint: StableCheckpoint;
  readonly prePrepares: readonly { readonly sequence: number; readonly batch: Batch }[];
}

export interface Reply {
  readonly view: number;
  /** The `requestKey` of the request that it answers. */
  readonly key: number;
  /** The command's position in the total order. */
  readonly result: number;
}

/** Tells the others how far the sender has got, so that they can resend what it has missed. */
export interface Status {
  readonly view: number;
  /** False during a view change. */
  readonly active: boolean;
  readonly lastExecuted: number;
  /** The sequence number of the sender's stable checkpoint. */
  readonly stableCheckpoint: number;
}

export interface RequestMessage {
  readonly request: Request;
}
