import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';

/** Indices into the protocol's `timers`. */
export const KEEP_ALIVE_TIMER = 0;
export const SHUFFLE_TIMER = 1;
export const REPLY_TIMER = 2;

export interface HyParViewState {
  /** Members of each agent’s views, unordered. */
  active: number[][];
  passive: number[][];
  /** Time of the last message from each member, parallel to `active`. */
  lastMessageAt: number[][];
  /** 1 once an agent has started to join. */
  joined: Uint8Array;
  /** Target of the outstanding Neighbour request, or NO_AGENT. */
  pendingPeer: Int32Array;
  /** Members sent in the latest shuffle. They are evicted first when the reply arrives. */
  offered: number[][];
  seen: SeenSet;
  /** The agent whose views changed last, for the invariant check. */
  lastChanged: number;
  counts: { joins: number; failures: number; repairs: number; rejected: number; shuffles: number };
}

export const createHyParViewState = (host: Host): HyParViewState => {
  const lists = (): number[][] => Array.from({ length: host.n }, () => []);
  return {
    active: lists(),
    passive: lists(),
    lastMessageAt: lists(),
    joined: new Uint8Array(host.n),
    pendingPeer: new Int32Array(host.n).fill(NO_AGENT),
    offered: lists(),
    seen: createSeenSet(host),
    lastChanged: NO_AGENT,
    counts: { joins: 0, failures: 0, repairs: 0, rejected: 0, shuffles: 0 },
  };
};
