import { neighbour } from '../../../contract/graph.ts';
import type { Params } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import { MAX_NUMBERED_AGENTS } from '../shared/copyCounts.ts';
import { describeUpdate, inspectUpdates } from '../shared/inspectUpdates.ts';
import {
  acceptIfNew,
  clearAgent,
  clearSlot,
  createSeenSet,
  hasPlainUpdate,
  informedChannel,
  informedStates,
  markSeen,
  newestSlot,
  type SeenSet,
} from '../shared/seenSet.ts';
import { broadcastDemo } from './demos.ts';
import { broadcastScaling } from './scaling.ts';

interface BroadcastState extends SeenSet {
  /** For the picture: the serial number of the last update that each agent sent, or -1. Empty in large networks. */
  lastSent: Float64Array;
}

const UPDATE = 0;

const RULES = {
  send: { when: 'You have a new update', action: 'Send it to every other agent.' },
  keep: { when: 'An update arrives', action: 'Keep it, and do not forward it.' },
};

/**
 * Best-effort broadcast. The source sends an update to every other agent itself, and receivers do not relay
 * it. On a graph that is not complete, each copy is routed along a shortest path.
 */
export const broadcast = defineProtocol<Params, BroadcastState>({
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
  glyphs: [
    {
      kind: 'number',
      label: 'Copies sent of the latest update',
      applies: ({ lastSent }, host) => lastSent.length > 0 && hasPlainUpdate(host),
      read: ({ lastSent }, host, _values, agent) =>
        lastSent[agent] === host.items.serial[newestSlot(host)] ? host.n - 1 : 0,
    },
  ],
  scaling: broadcastScaling,
  describeMessage: describeUpdate,
  channels: [{ ...informedStates, read: informedChannel }],

  inspect: inspectUpdates,

  init: (host) => ({
    lastSent: new Float64Array(host.n <= MAX_NUMBERED_AGENTS ? host.n : 0).fill(-1),
    ...createSeenSet(host),
  }),

  share(seen, host, _values, agent, slot) {
    host.log?.followed(agent, RULES.send);
    markSeen(seen, agent, slot);
    host.learned(agent, slot, -1);
    const { n, graph } = host;
    const bytes = host.items.bytes[slot];
    if (agent < seen.lastSent.length) seen.lastSent[agent] = host.items.serial[slot];
    if (graph.complete) {
      const receivers = Int32Array.from({ length: n - 1 }, (_, k) => neighbour(graph, agent, k));
      host.sendMany(new Int32Array(n - 1).fill(agent), receivers, n - 1, UPDATE, slot, bytes);
    } else
      for (let to = 0; to < n; to++) if (to !== agent) host.route(agent, to, UPDATE, slot, undefined, bytes);
  },

  receive(seen, host, _values, to, from, _kind, slot) {
    if (acceptIfNew(seen, host, to, from, slot)) host.log?.followed(to, RULES.keep);
  },

  restart(seen, host, _values, agent, wiped) {
    if (wiped) clearAgent(seen, host, agent);
  },

  retired: (seen, _host, _values, slot) => clearSlot(seen, slot),
});
