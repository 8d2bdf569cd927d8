// Counts the duplicates of the latest update that reach each agent, for the picture. No agent reads this.

import type { Host } from '../../../contract/host.ts';

/** Larger networks have no room for the numbers. */
export const MAX_NUMBERED_AGENTS = 64;

export interface CopyCounts {
  /** The serial number of the update that is counted, or -1. */
  serial: number;
  /** The duplicates, by agent. Empty unless a small network is recorded. */
  counts: Uint32Array;
}

export const createCopyCounts = ({ n, log }: Host): CopyCounts => ({
  serial: -1,
  counts: new Uint32Array(log && n <= MAX_NUMBERED_AGENTS ? n : 0),
});

/** Call it for every message that brings the update at index `slot` of `host.items` to `agent`. */
export function countCopy(
  copies: CopyCounts,
  host: Host,
  agent: number,
  slot: number,
  isDuplicate: boolean,
): void {
  if (copies.counts.length === 0) return;
  // Items with contents, such as shared experience, are too frequent to follow one at a time.
  if (host.items.bodies[slot] !== null) return;
  const serial = host.items.serial[slot];
  if (serial < copies.serial) return;
  if (serial > copies.serial) copies.counts.fill(0);
  copies.serial = serial;
  if (isDuplicate) copies.counts[agent] += 1;
}
