const MAX_EXACT_AGENTS = 65;
const SKETCH_SIZE = 16;

/**
 * How many updates each agent has applied from each peer. Exact for up to 65 agents. With more, each agent
 * tracks 16 frequent peers, whose counts are upper bounds (the Space-Saving algorithm; Metwally, Agrawal & El
 * Abbadi, ICDT 2005).
 */
export interface PeerCounts {
  /** Entries per agent. */
  capacity: number;
  /** The peer that each entry counts, or -1 if the entry is unused. */
  peer: Int32Array;
  count: Float64Array;
}

/** Pass 0 agents if nothing is shared. */
export function createPeerCounts(n: number): PeerCounts {
  const peers = Math.max(0, n - 1);
  const capacity = n <= MAX_EXACT_AGENTS ? peers : SKETCH_SIZE;
  return { capacity, peer: new Int32Array(n * capacity).fill(-1), count: new Float64Array(n * capacity) };
}

export function countPeerUpdates(
  { capacity, peer, count }: PeerCounts,
  agent: number,
  from: number,
  updates: number,
): void {
  if (capacity === 0) return;
  const offset = agent * capacity;
  for (let index = offset; index < offset + capacity; index++) {
    if (peer[index] === from || peer[index] < 0) {
      peer[index] = from;
      count[index] += updates;
      return;
    }
  }
  // All entries are in use, so the new peer takes over the smallest count.
  let rarest = offset;
  for (let index = offset + 1; index < offset + capacity; index++)
    if (count[index] < count[rarest]) rarest = index;
  peer[rarest] = from;
  count[rarest] += updates;
}

/** The number of distinct peers that the agent has learned from, up to `capacity`. */
export function countKnownPeers({ capacity, peer }: PeerCounts, agent: number): number {
  let known = 0;
  while (known < capacity && peer[agent * capacity + known] >= 0) known += 1;
  return known;
}
