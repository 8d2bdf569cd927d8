// Plumtree sends whole updates to eager peers, whose links form a tree, and only announcements to lazy peers.
// The overlay is the graph of peers. An agent's links are `overlay.offsets[agent]` up to the next agent's offset.

import type { Host } from '../../../../contract/host.ts';
import { type CopyCounts, createCopyCounts } from '../../shared/copyCounts.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';
import { buildOverlay, linkIndex, type Overlay } from './overlay.ts';
import type { Values } from './params.ts';

export interface PlumtreeState {
  seen: SeenSet;
  overlay: Overlay;
  /** By overlay link: 1 if the peer is in the agent's eagerPushPeers, 0 if it is in its lazyPushPeers. */
  eager: Uint8Array;
  /** Updates received but not yet announced to lazy peers, in the layout of `seen.bits`. */
  lazyQueue: Int32Array;
  /** Updates that were announced but have not arrived, by `missingKey`. */
  missing: Map<number, MissingUpdate>;
  grafts: number;
  prunes: number;
  copies: CopyCounts;
}

interface MissingUpdate {
  /** When to send the next Graft, in simulated seconds. */
  dueAt: number;
  /** Peers that announced the update and have not been asked for it yet, in order of arrival. */
  announcers: number[];
}

export function createPlumtreeState(host: Host, values: Values): PlumtreeState {
  const seen = createSeenSet(host);
  const overlay = buildOverlay(host, values.peers);
  return {
    seen,
    overlay,
    eager: new Uint8Array(overlay.targets.length).fill(1),
    lazyQueue: new Int32Array(seen.bits.length),
    missing: new Map(),
    grafts: 0,
    prunes: 0,
    copies: createCopyCounts(host),
  };
}

/** An update is identified by its slot in `host.items`. */
export const missingKey = ({ items }: Host, agent: number, slot: number): number =>
  agent * items.capacity + slot;

export function setEager(
  { overlay, eager }: PlumtreeState,
  agent: number,
  peer: number,
  isEager: boolean,
): void {
  const link = linkIndex(overlay, agent, peer);
  if (link >= 0) eager[link] = isEager ? 1 : 0;
}

export function countEagerPeers({ overlay, eager }: PlumtreeState, agent: number): number {
  let count = 0;
  for (let link = overlay.offsets[agent]; link < overlay.offsets[agent + 1]; link++) count += eager[link];
  return count;
}

/** The links that are eager at both ends. */
export function countEagerLinks({ overlay, eager }: PlumtreeState, { n }: Host): number {
  let count = 0;
  for (let agent = 0; agent < n; agent++)
    for (let link = overlay.offsets[agent]; link < overlay.offsets[agent + 1]; link++) {
      const peer = overlay.targets[link];
      if (peer > agent && eager[link] && eager[linkIndex(overlay, peer, agent)]) count += 1;
    }
  return count;
}
