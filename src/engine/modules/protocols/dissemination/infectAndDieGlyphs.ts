// Shows in the network who is forwarding the newest update of infect-and-die gossip, and whom it has reached.

import { type Glyph, MAX_GLYPH_AGENTS } from '../../../contract/explanation.ts';
import type { Host } from '../../../contract/host.ts';
import { hasPlainUpdate, hasSeen, isCurrent, newestSlot, type SeenSet } from '../shared/seenSet.ts';

/** When an agent forwarded an update, and from whom it got copies. */
interface Forwarding {
  forwardedAt: number;
  senders: number[];
}

export interface ObservedForwarding extends SeenSet {
  /** By agent, for the last update that it got while that was the newest. Empty in studies. */
  forwardings: Forwarding[];
}

interface ForwardingObserver {
  forwarded(agent: number): void;
  received(agent: number, from: number): void;
}

/** The observer is absent in studies, in large networks, and for all but the newest update. */
export function observeForwarding(
  { forwardings }: ObservedForwarding,
  host: Host,
  slot: number,
): ForwardingObserver | undefined {
  if (!host.log || host.n > MAX_GLYPH_AGENTS || slot !== newestSlot(host)) return undefined;
  return {
    forwarded(agent) {
      forwardings[agent] = { forwardedAt: host.now, senders: [] };
    },
    received(agent, from) {
      if (isCurrent(host, slot)) forwardings[agent]?.senders.push(from);
    },
  };
}

const readForwarding = (state: ObservedForwarding, host: Host, agent: number): Forwarding | undefined =>
  hasSeen(state, agent, newestSlot(host)) ? state.forwardings[agent] : undefined;

export const glyphs: Glyph<ObservedForwarding>[] = [
  {
    kind: 'arc',
    label: 'Forwarding, once only',
    colour: 'blue',
    applies: (_state, host) => hasPlainUpdate(host),
    read(state, host, _values, agent) {
      const forwarding = readForwarding(state, host, agent);
      return forwarding && host.now < forwarding.forwardedAt + host.expectedLatencySeconds ? 1 : undefined;
    },
  },
  {
    kind: 'links',
    label: 'Delivered',
    colour: 'blue',
    isDirected: true,
    applies: (_state, host) => hasPlainUpdate(host),
    read: (state, host, _values, agent) => readForwarding(state, host, agent)?.senders,
  },
];
