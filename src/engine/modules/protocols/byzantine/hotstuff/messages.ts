import type { MessageKind } from '../../../../contract/frame.ts';
import type { Batch } from '../shared/requests.ts';

/** Message kinds: indices into `messages`. */
export const REQUEST = 0;
export const PROPOSAL = 1;
export const VOTE = 2;
export const PRE_COMMIT = 3;
export const COMMIT = 4;
export const DECIDE = 5;
export const NEW_VIEW = 6;
export const REPLY = 7;
/** Sent after a timeout: the sender wishes to enter a later view. */
export const WISH = 8;
export const SYNC = 9;
export const BLOCK_REQUEST = 10;
export const BLOCK_RESPONSE = 11;

export const messages: readonly MessageKind[] = [
  { id: 'request', label: 'Request', glyph: 'request', colour: 'ink' },
  { id: 'prepare', label: 'Prepare', glyph: 'payload', colour: 'pink' },
  { id: 'vote', label: 'Vote', glyph: 'vote', colour: 'green' },
  { id: 'pre-commit', label: 'Pre-commit', glyph: 'control', colour: 'ochre' },
  { id: 'commit', label: 'Commit', glyph: 'control', colour: 'purple' },
  { id: 'decide', label: 'Decide', glyph: 'control', replyTo: 'commit' },
  { id: 'new-view', label: 'New-view', glyph: 'control', replyTo: 'wish' },
  { id: 'reply', label: 'Reply', glyph: 'reply', replyTo: 'request' },
  { id: 'wish', label: 'Timeout', glyph: 'alarm', colour: 'cyan' },
  { id: 'sync', label: 'Sync certificates', glyph: 'control', colour: 'grey' },
  { id: 'fetch', label: 'Block request', glyph: 'request', colour: 'grey' },
  { id: 'blocks', label: 'Block response', glyph: 'payload', replyTo: 'fetch' },
];

/** The voting phases. The chained protocol has a single generic phase, for which it uses the first. */
export const PREPARE_PHASE = 1;
export const PRE_COMMIT_PHASE = 2;
export const COMMIT_PHASE = 3;

/** A threshold signature has the size of a single signature. */
export const QC_BYTES = 96;
export const VOTE_BYTES = 96;

/** A quorum's votes for one block in one phase and view. Immutable, including `signers`. */
export interface QuorumCertificate {
  readonly phase: number;
  readonly view: number;
  /** The block's id. */
  readonly block: number;
  readonly signers: Uint32Array;
}

/** A node in the tree of proposals. Immutable. Its id is a hash of its contents. */
export interface Block {
  readonly id: number;
  readonly parent: number;
  readonly height: number;
  readonly view: number;
  readonly batch: Batch;
  /** The quorum certificate (QC) for the earlier block that this one builds on. */
  readonly justify: QuorumCertificate;
}

export interface Vote {
  readonly phase: number;
  readonly view: number;
  /** The block's id. */
  readonly block: number;
}

export interface NewView {
  readonly view: number;
  readonly justify: QuorumCertificate;
}

/**
 * A view that the sender has reached or wishes to enter, with the QCs that let a lagging replica catch up.
 */
export interface Sync {
  readonly view: number;
  readonly highQC: QuorumCertificate;
  readonly commitQC: QuorumCertificate | null;
}

export interface Reply {
  /** The `requestKey` of the request that it answers. */
  readonly key: number;
  /** The command's position in the total order. */
  readonly result: number;
}

/** The text that a voter signs. */
export const voteStatement = (phase: number, block: number): string => `${phase} ${block}`;
