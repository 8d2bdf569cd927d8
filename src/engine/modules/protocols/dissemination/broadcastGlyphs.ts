// Shows in the network that the source of a direct broadcast sends every copy itself.

import type { Glyph } from '../../../contract/explanation.ts';
import type { Host } from '../../../contract/host.ts';
import { MAX_NUMBERED_AGENTS } from '../shared/copyCounts.ts';
import { hasPlainUpdate, newestSlot, type SeenSet } from '../shared/seenSet.ts';

export interface ObservedSources extends SeenSet {
  /** By agent, the serial number of the last update that it sent. Empty in studies. */
  lastSent: (number | undefined)[];
}

interface SourceObserver {
  sent(agent: number, slot: number): void;
}

/** The observer is absent in studies and in large networks. */
export function observeSources({ lastSent }: ObservedSources, host: Host): SourceObserver | undefined {
  if (!host.log || host.n > MAX_NUMBERED_AGENTS) return undefined;
  return {
    sent(agent, slot) {
      lastSent[agent] = host.items.serial[slot];
    },
  };
}

export const copiesSentGlyph: Glyph<ObservedSources, { hubSeconds: number }> = {
  kind: 'number',
  label: 'Copies sent of the latest update',
  applies: (_state, host, { hubSeconds }) =>
    hubSeconds === 0 && host.n <= MAX_NUMBERED_AGENTS && hasPlainUpdate(host),
  read: ({ lastSent }, host, _values, agent) =>
    lastSent[agent] === host.items.serial[newestSlot(host)] ? host.n - 1 : 0,
};
