// Counts the copies of the latest update that reach each agent, for the picture. No agent reads this.

import type { Glyph } from '../../../contract/explanation.ts';
import type { Host } from '../../../contract/host.ts';
import { isCurrent, newestSlot } from './seenSet.ts';

/** Larger networks have no room for the numbers. */
export const MAX_NUMBERED_AGENTS = 50;

export interface CopyCounts {
  /** The serial number of the update that is counted, or -1. */
  serial: number;
  /** By agent. Empty in large networks. */
  counts: Uint32Array;
  /** By agent, the neighbours that its copies came from. Empty unless a small network is recorded. */
  senders: number[][];
}

export const createCopyCounts = ({ n, graph, log }: Host): CopyCounts => ({
  serial: -1,
  counts: new Uint32Array(n <= MAX_NUMBERED_AGENTS ? n : 0),
  senders: Array.from({ length: log && !graph.complete && n <= MAX_NUMBERED_AGENTS ? n : 0 }, () => []),
});

/** Call it for every message that brings the update in `slot` to `agent`. */
export function countCopy(copies: CopyCounts, host: Host, agent: number, from: number, slot: number): void {
  if (copies.counts.length === 0 || !isCurrent(host, slot)) return;
  // Items with contents, such as shared experience, are too frequent to follow one at a time.
  if (host.items.bodies[slot] !== null) return;
  const serial = host.items.serial[slot];
  if (serial < copies.serial) return;
  if (serial > copies.serial) {
    copies.counts.fill(0);
    copies.senders = copies.senders.map(() => []);
  }
  copies.serial = serial;
  copies.counts[agent] += 1;
  copies.senders.at(agent)?.push(from);
}

export const USED_LINK_LABEL = 'Link that carries updates';

/** A tree has n − 1 links, and no second path for a duplicate. */
const mayHaveDuplicates = ({ copies }: { copies: CopyCounts }, { graph, n }: Host): boolean =>
  copies.serial >= 0 && (graph.complete || graph.targets.length >= 2 * n);

export const usedLinksGlyph: Glyph<{ copies: CopyCounts }> = {
  kind: 'links',
  label: USED_LINK_LABEL,
  colour: 'ink',
  applies: (state, host) => state.copies.senders.length > 0 && mayHaveDuplicates(state, host),
  read: ({ copies }, _host, _values, agent) => copies.senders[agent],
};

export const copiesGlyph: Glyph<{ copies: CopyCounts }> = {
  kind: 'number',
  label: 'Copies received',
  applies: mayHaveDuplicates,
  read: ({ copies }, host, _values, agent) =>
    host.items.serial[newestSlot(host)] === copies.serial ? copies.counts[agent] : 0,
};
