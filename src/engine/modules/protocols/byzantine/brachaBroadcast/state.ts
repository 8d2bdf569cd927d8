import type { Host } from '../../../../contract/host.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';
import { maxFaulty } from '../shared/quorums.ts';

/** The possible contents of an item: what its origin sent, or a forgery. */
export const VERSIONS = ['A', 'B'] as const;

/** Per-agent arrays are indexed by agent × capacity + item slot. */
export interface State {
  /** The deliveries that have been reported to the host. */
  reported: SeenSet;
  /** The version that the agent has echoed, sent Ready for and delivered: 1 + version, or 0 for none. */
  echoed: Uint8Array;
  readied: Uint8Array;
  delivered: Uint8Array;
  /** Vote counts, at 2 × index + version. */
  echoes: Int32Array;
  readies: Int32Array;
  /** For each slot, a bit matrix of senders (columns) per receiver (rows). Only a first vote counts. */
  echoSenders: (Int32Array | null)[];
  readySenders: (Int32Array | null)[];
  /** For each slot, what the first honest agent delivered: 1 + version, or 0 for none. */
  firstDelivered: Uint8Array;
}

export function createState(host: Host): State {
  const { capacity } = host.items;
  const instances = host.n * capacity;
  return {
    reported: createSeenSet(host),
    echoed: new Uint8Array(instances),
    readied: new Uint8Array(instances),
    delivered: new Uint8Array(instances),
    echoes: new Int32Array(2 * instances),
    readies: new Int32Array(2 * instances),
    echoSenders: new Array(capacity).fill(null),
    readySenders: new Array(capacity).fill(null),
    firstDelivered: new Uint8Array(capacity),
  };
}

/**
 * The votes needed (Bracha 1987, Figure 1): echoes to send Ready, readies to send Ready, and readies to
 * deliver.
 */
export function thresholds(n: number): { echo: number; amplify: number; deliver: number } {
  const f = maxFaulty(n);
  return { echo: Math.floor((n + f) / 2) + 1, amplify: f + 1, deliver: 2 * f + 1 };
}

/** A row of a sender matrix has one bit per agent, in 32-bit words. */
const wordsPerRow = (n: number): number => (n + 31) >> 5;

/** Records that `to` has a vote from `from`. Returns false if it already had one. */
export function recordSender(
  rows: (Int32Array | null)[],
  slot: number,
  n: number,
  to: number,
  from: number,
): boolean {
  const words = wordsPerRow(n);
  let senders = rows[slot];
  if (senders === null) {
    senders = new Int32Array(n * words);
    rows[slot] = senders;
  }
  const index = to * words + (from >> 5);
  const bit = 1 << (from & 31);
  if ((senders[index] & bit) !== 0) return false;
  senders[index] |= bit;
  return true;
}

/** Forgets whose votes `agent` has received, in every slot. */
export function clearSenders(state: State, n: number, agent: number): void {
  const words = wordsPerRow(n);
  for (const rows of [...state.echoSenders, ...state.readySenders])
    rows?.fill(0, agent * words, (agent + 1) * words);
}

/** Resets the given slots at the given agents. */
export function clearInstances(
  state: State,
  host: Host,
  slots: readonly number[],
  agents: readonly number[],
): void {
  const { capacity } = host.items;
  for (const agent of agents)
    for (const slot of slots) {
      const index = agent * capacity + slot;
      state.echoed[index] = state.readied[index] = state.delivered[index] = 0;
      state.echoes.fill(0, 2 * index, 2 * index + 2);
      state.readies.fill(0, 2 * index, 2 * index + 2);
    }
}
