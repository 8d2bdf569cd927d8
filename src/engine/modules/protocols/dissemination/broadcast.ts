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
  informedChannel,
  informedStates,
  markSeen,
  type SeenSet,
} from '../shared/seenSet.ts';
import { broadcastDemo } from './demos.ts';
import { broadcastScaling } from './scaling.ts';

interface BroadcastState extends SeenSet {
  /** For the picture: the copies of updates that each agent has sent. Empty in large networks. */
  copiesSent: Float64Array;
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
      label: 'Copies sent',
      applies: ({ copiesSent }) => copiesSent.some((count) => count > 0),
      read: ({ copiesSent }, _host, _values, agent) => copiesSent[agent],
    },
  ],
  scaling: broadcastScaling,
  describeMessage: describeUpdate,
  channels: [{ ...informedStates, read: informedChannel }],

  inspect: inspectUpdates,

  init: (host) => ({
    copiesSent: new Float64Array(host.n <= MAX_NUMBERED_AGENTS ? host.n : 0),
    ...createSeenSet(host),
  }),

  share(seen, host, _values, agent, slot) {
    host.log?.followed(agent, RULES.send);
    markSeen(seen, agent, slot);
    host.learned(agent, slot, -1);
    const { n, graph } = host;
    const bytes = host.items.bytes[slot];
    // Items with contents belong to another module, which has its own picture.
    if (n <= MAX_NUMBERED_AGENTS && host.items.bodies[slot] === null) seen.copiesSent[agent] += n - 1;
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
