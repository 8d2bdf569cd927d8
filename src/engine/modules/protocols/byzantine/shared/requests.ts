import type { ClientRequest } from '../../shared/replicatedLog/sessions.ts';

/** A signed client request. Immutable. */
export interface Request extends ClientRequest {
  /** Whether the client's signature verifies. False if a Byzantine replica forged the request. */
  readonly authentic: boolean;
}

/** Requests that are ordered together. Immutable. Use `createBatch`, which computes the digest. */
export interface Batch {
  readonly digest: number;
  readonly requests: readonly Request[];
  readonly bytes: number;
}

/** A digest has 31 high bits and 22 low bits. This is 2²², the place value of the high part. */
const HIGH_UNIT = 0x400000;

/**
 * Adds a 32-bit integer to a 53-bit digest, by multiplying and shifting as in MurmurHash3. It is not cryptographic,
 * but accidental collisions are negligible.
 */
export function mixDigest(digest: number, word: number): number {
  let high = Math.floor(digest / HIGH_UNIT) | 0;
  let low = digest | 0;
  high = Math.imul(high ^ word, 0x85ebca6b);
  high ^= high >>> 15;
  low = Math.imul((low + word) ^ high, 0xc2b2ae35);
  low ^= low >>> 13;
  high = Math.imul(high + low, 0x9e3779b1);
  high ^= high >>> 16;
  return (high >>> 1) * HIGH_UNIT + (low & (HIGH_UNIT - 1));
}

/** The null request, which a new primary proposes for a sequence number at which nothing was prepared. */
export const NULL_BATCH: Batch = Object.freeze({ digest: 1, requests: Object.freeze([]), bytes: 0 });

export function createBatch(requests: readonly Request[]): Batch {
  // The start value and the codes for authentic and forged requests are arbitrary.
  let digest = 7;
  let bytes = 0;
  for (const request of requests) {
    digest = mixDigest(mixDigest(digest, request.client), request.sequence);
    digest = mixDigest(digest, request.authentic ? 1 : 2);
    bytes += request.bytes;
  }
  return Object.freeze({ digest, requests: Object.freeze(requests.slice()), bytes });
}
