import { neighbour } from '../../../contract/graph.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import type { Params } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import { describeUpdate, inspectUpdates } from '../shared/inspectUpdates.ts';
import {
  acceptIfNew,
  createSeenSet,
  informedChannel,
  informedStates,
  markSeen,
  seenSetHooks,
} from '../shared/seenSet.ts';
import { copiesSentGlyph, type ObservedSources, observeSources } from './broadcastGlyphs.ts';
import { broadcastDemo } from './demos.ts';
import { broadcastScaling } from './scaling.ts';

const UPDATE = 0;

const RULES = {
  send: { when: 'You have a new update', action: 'Send it to every other agent.' },
  keep: { when: 'An update arrives', action: 'Keep it, and do not forward it.' },
};

/**
 * Best-effort broadcast. The source sends an update to every other agent itself, and receivers do not relay
 * it. On a graph that is not complete, each copy is routed along a shortest path.
 */
export const broadcast = defineProtocol<Params, ObservedSources>({
  id: 'broadcast',
  label: 'Direct broadcast',
  summary: 'The source sends each update directly to every other agent. Lost messages are not retransmitted.',
  words: 'best-effort broadcast, one-to-all, multicast, direct mail',
  source:
    'Best-effort broadcast; Cachin, Guerraoui & Rodrigues, Reliable and Secure Distributed Programming, 2011, 3.2.',
  profile: { sendsMessages: false, sendsToNeighbours: false, hasTimers: false },
  demo: broadcastDemo,
  params: {},
  messages: [{ id: 'news', label: 'Update', glyph: 'payload' }],
  rules: RULES,
  glyphs: [copiesSentGlyph],
  scaling: broadcastScaling,
  describeMessage: describeUpdate,
  channels: [{ ...informedStates, read: informedChannel }],

  inspect: inspectUpdates,

  init: (host) => ({ lastSent: [], ...createSeenSet(host) }),

  share(seen, host, _values, agent, slot) {
    host.log?.followed(agent, RULES.send);
    markSeen(seen, agent, slot);
    host.learned(agent, slot, NO_AGENT);
    observeSources(seen, host)?.sent(agent, slot);
    sendToAll(host, agent, slot);
  },

  receive(seen, host, _values, to, from, _kind, slot) {
    if (acceptIfNew(seen, host, to, from, slot)) host.log?.followed(to, RULES.keep);
  },

  ...seenSetHooks,
});

/** Sends the update in `slot` of `host.items` to every other agent. The message's value is the slot. */
function sendToAll(host: Host, source: number, slot: number): void {
  const { n, graph } = host;
  const bytes = host.items.bytes[slot];
  if (graph.complete) {
    // Every agent is a neighbour, so the copies need no routing and can be sent in one batch.
    const senders = new Int32Array(n - 1).fill(source);
    const receivers = Int32Array.from({ length: n - 1 }, (_, k) => neighbour(graph, source, k));
    host.sendMany(senders, receivers, n - 1, UPDATE, slot, bytes);
    return;
  }
  for (let to = 0; to < n; to++) if (to !== source) host.route(source, to, UPDATE, slot, undefined, bytes);
}
