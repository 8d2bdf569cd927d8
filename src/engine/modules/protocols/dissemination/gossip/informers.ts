// Shows in the network over which link each agent got the newest update. No agent or metric reads this.

import { type Glyph, MAX_CAPTIONED_AGENTS, MAX_GLYPH_AGENTS } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import { hasPlainUpdate, hasSeen, newestSlot, type SeenSet } from '../../shared/seenSet.ts';

/** Who told an agent, and the serial number of the update. */
interface Informer {
  from: number;
  serial: number;
}

export interface ObservedInformers {
  seen: SeenSet;
  /** By agent. Null in studies, and in graphs that are complete, large or small enough to follow each message. */
  informers: Map<number, Informer> | null;
}

export function createInformers({ log, graph, n }: Host): ObservedInformers['informers'] {
  const isDrawn = !graph.complete && n > MAX_CAPTIONED_AGENTS && n <= MAX_GLYPH_AGENTS;
  return log && isDrawn ? new Map() : null;
}

interface InformerObserver {
  accepted(from: number): void;
}

/** The observer of one message to an agent. It is absent if the agent has the newest update already. */
export function observeInformer(
  { seen, informers }: ObservedInformers,
  host: Host,
  agent: number,
): InformerObserver | undefined {
  const slot = informers ? newestSlot(host) : -1;
  if (slot < 0 || hasSeen(seen, agent, slot)) return undefined;
  return {
    accepted(from) {
      if (hasSeen(seen, agent, slot)) informers?.set(agent, { from, serial: host.items.serial[slot] });
    },
  };
}

export const informersGlyph: Glyph<ObservedInformers> = {
  kind: 'links',
  label: 'Who told whom',
  colour: 'blue',
  applies: ({ informers }, host) => informers !== null && hasPlainUpdate(host),
  read({ seen, informers }, host, _values, agent) {
    const slot = newestSlot(host);
    const informer = informers?.get(agent);
    const isCurrent = informer?.serial === host.items.serial[slot] && hasSeen(seen, agent, slot);
    return isCurrent ? [informer.from] : undefined;
  },
};
