import type { Host } from '../../../../contract/host.ts';
import { clearAgent, clearSlot, createSeenSet, type SeenSet } from '../../shared/seenSet.ts';
import { maxFaulty } from '../shared/quorums.ts';

/** The possible contents of an item: what its origin sent, or a forgery. */
export const VERSIONS = ['A', 'B'] as const;
/** Indices into VERSIONS. */
export const ORIGINAL = 0;
export const FORGERY = 1;

/** A message's value holds the slot of its broadcast and a version. */
export const packMessage = (slot: number, version: number): number => 2 * slot + version;
export const slotOf = (value: number): number => value >> 1;
export const versionOf = (value: number): number => value & 1;

/**
 * Each item is one broadcast, and its slot is its index in `host.items`. Per-agent arrays use
 * `instanceIndex`.
 */
export interface State {
  /** The deliveries that have been reported to the host. */
  reported: SeenSet;
  /** The version that the agent has echoed, sent Ready for and delivered: 1 + version, or 0 for none. */
  echoed: Uint8Array;
  readied: Uint8Array;
  delivered: Uint8Array;
  /** Vote counts, at `voteIndex`. */
  echoes: Int32Array;
  readies: Int32Array;
  /** For each slot, a bit matrix of senders (columns) per receiver (rows). Only a first vote counts. */
  echoSenders: (Int32Array | null)[];
  readySenders: (Int32Array | null)[];
  /** For each slot, what the first honest agent delivered: 1 + version, or 0 for none. */
  firstDelivered: Uint8Array;
}

/** Identifies one agent's part in one broadcast. */
export const instanceIndex = ({ items }: Host, agent: number, slot: number): number =>
  agent * items.capacity + slot;

export const voteIndex = (host: Host, agent: number, slot: number, version: number): number =>
  2 * instanceIndex(host, agent, slot) + version;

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
  matrices: (Int32Array | null)[],
  slot: number,
  n: number,
  to: number,
  from: number,
): boolean {
  const words = wordsPerRow(n);
  let senders = matrices[slot];
  if (senders === null) {
    senders = new Int32Array(n * words);
    matrices[slot] = senders;
  }
  const index = to * words + (from >> 5);
  const bit = 1 << (from & 31);
  if ((senders[index] & bit) !== 0) return false;
  senders[index] |= bit;
  return true;
}

/** Forgets an agent's part in every broadcast, after a restart without its disk. */
export function resetAgent(state: State, host: Host, agent: number): void {
  clearAgent(state.reported, host, agent);
  for (let slot = 0; slot < host.items.capacity; slot++) resetInstance(state, host, agent, slot);
  const words = wordsPerRow(host.n);
  for (const matrix of [...state.echoSenders, ...state.readySenders])
    matrix?.fill(0, agent * words, (agent + 1) * words);
}

/** Forgets one broadcast at every agent, so that its slot can be reused. */
export function resetSlot(state: State, host: Host, slot: number): void {
  clearSlot(state.reported, slot);
  for (let agent = 0; agent < host.n; agent++) resetInstance(state, host, agent, slot);
  state.echoSenders[slot] = null;
  state.readySenders[slot] = null;
  state.firstDelivered[slot] = 0;
}

function resetInstance(state: State, host: Host, agent: number, slot: number): void {
  const index = instanceIndex(host, agent, slot);
  state.echoed[index] = state.readied[index] = state.delivered[index] = 0;
  const firstVote = voteIndex(host, agent, slot, 0);
  state.echoes.fill(0, firstVote, firstVote + VERSIONS.length);
  state.readies.fill(0, firstVote, firstVote + VERSIONS.length);
}
