import { perAgent } from '../../../../contract/channel.ts';
import { NO_LOSS } from '../../../../contract/comparing.ts';
import { NO_AGENT } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { countUpdatesInMessage } from '../../shared/inspectUpdates.ts';
import { clearAgent, clearSlot } from '../../shared/seenSet.ts';
import type { SetPayload } from '../../shared/updateSets.ts';
import { plumtreeDemo } from '../demos.ts';
import { NEVER_BUNDLES } from '../weaknesses.ts';
import { glyphs, RULES } from './explanation.ts';
import { params } from './params.ts';
import {
  ANNOUNCE_TIMER,
  deliver,
  GOSSIP,
  GRAFT,
  IHAVE,
  PRUNE,
  receiveGossip,
  receiveGraft,
  receiveIHave,
  receivePrune,
  rescaleGrafts,
  sendDueGrafts,
  sendIHave,
} from './push.ts';
import {
  countEagerLinks,
  countEagerPeers,
  createPlumtreeState,
  missingKey,
  type PlumtreeState,
} from './state.ts';
import { plumtreeScaling } from '../scaling.ts';

const MAX_INSPECTED_PEERS = 50;

/**
 * Plumtree embeds a broadcast tree in a gossip overlay. An agent pushes each update to its eager peers, and
 * only announces it (IHave) to its lazy peers. All links start eager. A duplicate makes its link lazy
 * (Prune), which leaves a spanning tree. If an announced update does not arrive in time, the agent requests
 * it and makes that link eager again (Graft).
 *
 * Unlike in the paper, the overlay is static instead of coming from a peer sampling service, and messages
 * carry no round number, so the tree is not optimized for hop count.
 */
export const plumtree = defineProtocol<typeof params, PlumtreeState>({
  id: 'plumtree',
  label: 'Plumtree',
  summary:
    'Messages are pushed along a spanning tree and only announced on other links, which are grafted into the tree when a message is missing.',
  words: 'epidemic broadcast tree, multicast, eager push, lazy push, gossip',
  source: 'Leitão, Pereira & Rodrigues, Epidemic broadcast trees, SRDS 2007, algorithms 1 and 2.',
  profile: {
    maxAgentsIfComplete: 1000,
    charts: ['environment.spread'],
    compareNotes: [{ lists: ['protocol'], text: 'Floods a few peers until it has a tree' }],
    weaknesses: [
      {
        clause: 'it repairs a loss only over a spare link, and this network has none',
        test: NO_LOSS,
        when: [{ key: 'topology', is: ['tree', 'star', 'path'] }],
      },
      NEVER_BUNDLES,
    ],
  },
  demo: plumtreeDemo,
  params,
  scaling: plumtreeScaling,
  messages: [
    { id: 'gossip', label: 'Update', glyph: 'payload', colour: 'pink' },
    { id: 'ihave', label: 'IHave (id only)', glyph: 'control', colour: 'grey' },
    { id: 'graft', label: 'Graft', glyph: 'request', colour: 'purple' },
    { id: 'prune', label: 'Prune', glyph: 'alarm', colour: 'cyan' },
  ],
  glyphs,
  rules: RULES,
  timers: ['announce', 'missing'],
  timerSeconds: (values, host) => ({ announce: values.announceDelays * host.expectedLatencySeconds }),
  channels: [
    {
      id: 'role',
      label: 'Tree position',
      categories: ['outside', 'leaf', 'inner'],
      colours: ['grey', 'paleBlue', 'blue'],
      // The categories are for none, one, and two or more eager peers.
      read: (state, host) => perAgent(host, (agent) => Math.min(2, countEagerPeers(state, agent))),
    },
    {
      id: 'eager',
      label: 'Eager peers',
      read: (state, host) => perAgent(host, (agent) => countEagerPeers(state, agent)),
    },
  ],
  metrics: [
    {
      id: 'eagerLinks',
      label: 'Eager links',
      unit: '',
      help: 'Links of the overlay that are eager at both ends; a tree has n − 1.',
      primary: true,
      read: countEagerLinks,
    },
    {
      id: 'grafts',
      label: 'Grafts',
      unit: '',
      help: 'Requests for an announced update that did not arrive.',
      read: ({ grafts }) => grafts,
    },
    {
      id: 'prunes',
      label: 'Prunes',
      unit: '',
      help: 'Times that a duplicate made a link lazy.',
      read: ({ prunes }) => prunes,
    },
  ],

  init: createPlumtreeState,

  share: (state, host, values, agent, slot) => deliver(state, host, values, agent, slot, NO_AGENT),

  receive(state, host, values, to, from, kind, value, payload) {
    if (kind === GOSSIP) receiveGossip(state, host, values, to, from, value);
    else if (kind === IHAVE) receiveIHave(state, host, values, to, from, value, payload as SetPayload);
    else if (kind === GRAFT) receiveGraft(state, host, to, from, value);
    else receivePrune(state, host, to, from);
  },

  changed(state, host, values, key, previous) {
    if (key === 'graftDelays') rescaleGrafts(state, host, values.graftDelays / Number(previous));
  },

  onTimer(state, host, values, agent, timer) {
    if (timer === ANNOUNCE_TIMER) sendIHave(state, host, agent);
    else sendDueGrafts(state, host, values, agent);
  },

  crash(state, host, _values, agent) {
    for (let slot = 0; slot < host.items.capacity; slot++)
      state.missing.delete(missingKey(host, agent, slot));
    state.lazyQueue.fill(0, agent * state.seen.words, (agent + 1) * state.seen.words);
  },

  restart(state, host, _values, agent, wiped) {
    if (wiped) clearAgent(state.seen, host, agent);
    // All links restart as eager, and duplicates prune them again.
    state.eager.fill(1, state.overlay.offsets[agent], state.overlay.offsets[agent + 1]);
  },

  inspect({ overlay, eager }, _host, _values, agent) {
    const start = overlay.offsets[agent];
    const peers = overlay.targets
      .subarray(start, overlay.offsets[agent + 1])
      .subarray(0, MAX_INSPECTED_PEERS);
    const rows = Array.from(peers, (peer, i) => [peer, eager[start + i] ? 'eager' : 'lazy']);
    return [{ label: 'Peers', columns: ['Agent', 'Push mode'], rows }];
  },

  describeMessage(kind, value, payload) {
    if (kind === PRUNE) return [{ label: 'Payload', value: 'none' }];
    if (kind === IHAVE) return [{ label: 'Updates announced', value: countUpdatesInMessage(value, payload) }];
    return [{ label: 'Updates', value: 1 }];
  },

  retired(state, host, _values, slot) {
    clearSlot(state.seen, slot);
    clearSlot({ words: state.seen.words, bits: state.lazyQueue }, slot);
    for (let agent = 0; agent < host.n; agent++) state.missing.delete(missingKey(host, agent, slot));
  },
});
