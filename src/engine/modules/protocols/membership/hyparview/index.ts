import type { Host } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { clearAgent, clearSlot, hasSeen, isCurrent, markSeen } from '../../shared/seenSet.ts';
import { formatAgent } from '../../shared/details.ts';
import { hyparviewDemo } from '../demos.ts';
import { glyphs, RULES } from './explanation.ts';
import {
  handleReplyTimeout,
  join,
  receiveDisconnect,
  receiveForwardJoin,
  receiveJoin,
  receiveKeepAlive,
  receiveNeighbour,
  receiveReply,
  receiveShuffle,
  receiveShuffleReply,
  refillActiveView,
  sendKeepAlives,
  shuffle,
} from './handlers.ts';
import {
  ACCEPT,
  BROADCAST,
  describeMessage,
  DISCONNECT,
  FORWARD_JOIN,
  JOIN,
  KEEP_ALIVE,
  MESSAGE_BYTES,
  messages,
  NEIGHBOUR,
  REJECT,
  SHUFFLE,
  SHUFFLE_REPLY,
  type ShufflePayload,
} from './messages.ts';
import { params } from './params.ts';
import { scenes } from './scenes.ts';
import { findViolation } from './views.ts';
import { measureOverlay } from './metrics.ts';
import { createHyParViewState, type HyParViewState, KEEP_ALIVE_TIMER, SHUFFLE_TIMER } from './state.ts';
import { overlayScaling } from '../scaling.ts';

/**
 * HyParView. Each agent keeps a small symmetric active view, over which it floods broadcasts, and a larger
 * passive view of backup addresses. Joins spread by random walks, periodic shuffles refresh the passive
 * views, and a failed active neighbour is replaced from the passive view.
 *
 * The paper detects failures through its TCP connections. Here agents send keep-alives and use a timeout.
 */
export const hyparview = defineProtocol<typeof params, HyParViewState>({
  id: 'hyparview',
  label: 'HyParView peer sampling',
  summary:
    'Each agent keeps a small active view and a larger passive view, refreshed by random walks, from which it replaces failed neighbours.',
  words: 'membership, partial view, overlay, churn, peer-to-peer, P2P',
  source:
    'Leitão, Pereira & Rodrigues, HyParView: a membership protocol for reliable gossip-based broadcast, DSN 2007.',
  profile: { sendsToNeighbours: false },
  demo: hyparviewDemo,
  params,
  scaling: overlayScaling,
  messages,
  // Keep-alive, shuffle, and the timeout of a request.
  timers: ['keep', 'mix', 'answer'],
  channels: [
    {
      id: 'role',
      label: 'Overlay status',
      categories: ['not yet joined', 'isolated', 'connected', 'view full'],
      colours: ['grey', 'ochre', 'paleBlue', 'blue'],
      read: ({ joined, active }, _host, values) =>
        active.map((neighbours, agent) => {
          if (joined[agent] === 0) return 0;
          if (neighbours.length === 0) return 1;
          return neighbours.length < values.active ? 2 : 3;
        }),
    },
    { id: 'active', label: 'Active neighbours', read: ({ active }) => active.map(({ length }) => length) },
    { id: 'passive', label: 'Passive members', read: ({ passive }) => passive.map(({ length }) => length) },
  ],
  glyphs,
  scenes,
  rules: RULES,
  metrics: [
    {
      id: 'component',
      label: 'Largest component',
      unit: '%',
      help: 'Share of running agents in the largest connected component of the overlay.',
      primary: true,
      intermittent: true,
      read: (state, host) => 100 * measureOverlay(state, host).largest,
    },
    {
      id: 'neighbours',
      label: 'Mean live neighbours',
      unit: '',
      help: 'Mean number of live active neighbours.',
      primary: true,
      intermittent: true,
      read: (state, host) => measureOverlay(state, host).mean,
    },
    {
      id: 'mutual',
      label: 'Symmetric links',
      unit: '%',
      help: 'Share of active links that are in the views of both ends.',
      intermittent: true,
      read: (state, host) => 100 * measureOverlay(state, host).mutual,
    },
    {
      id: 'failures',
      label: 'Neighbour timeouts',
      unit: '',
      help: 'Active neighbours removed after a timeout.',
      read: ({ counts }) => counts.failures,
    },
    {
      id: 'repairs',
      label: 'Requests to spares',
      unit: '',
      help: 'Neighbour requests sent to refill an active view.',
      read: ({ counts }) => counts.repairs,
    },
    {
      id: 'shuffles',
      label: 'Shuffles',
      unit: '',
      help: 'Shuffles started.',
      read: ({ counts }) => counts.shuffles,
    },
  ],
  paceSeconds: (values) => values.periodSeconds,

  warnings: (_host, values) =>
    values.timeoutSeconds <= values.periodSeconds
      ? ['The timeout does not exceed the keep-alive interval, so healthy neighbours will be dropped.']
      : [],

  init: createHyParViewState,

  start(_state, host, values, agent) {
    // This timer first fires at the join time; join() then starts the periodic timers.
    host.after(agent, KEEP_ALIVE_TIMER, (values.joinSeconds * agent) / host.n);
  },

  share: (state, host, _values, agent, slot) => flood(state, host, agent, slot, -1),
  retired: ({ seen }, _host, _values, slot) => clearSlot(seen, slot),

  wake(state, host, values, agent, timer) {
    if (timer === SHUFFLE_TIMER) shuffle(state, host, values, agent);
    else if (timer !== KEEP_ALIVE_TIMER) handleReplyTimeout(state, host, values, agent);
    else if (state.joined[agent]) sendKeepAlives(state, host, values, agent);
    else join(state, host, values, agent, agent === 0 ? -1 : host.chance.at(agent).below(agent));
  },

  receive(state, host, values, to, from, kind, value, payload) {
    const index = state.active[to].indexOf(from);
    if (index >= 0) state.lastMessageAt[to][index] = host.now;
    if (kind === BROADCAST) {
      if (!isCurrent(host, value)) return;
      if (hasSeen(state.seen, to, value)) host.redundant();
      else flood(state, host, to, value, from);
    } else if (kind === KEEP_ALIVE) receiveKeepAlive(state, host, to, from);
    else if (kind === JOIN) receiveJoin(state, host, values, to, from);
    else if (kind === FORWARD_JOIN)
      receiveForwardJoin(state, host, values, to, from, value, payload as number);
    else if (kind === NEIGHBOUR) receiveNeighbour(state, host, values, to, from, value);
    else if (kind === ACCEPT || kind === REJECT) receiveReply(state, host, values, to, from, kind === ACCEPT);
    else if (kind === DISCONNECT) receiveDisconnect(state, host, values, to, from);
    else if (kind === SHUFFLE) receiveShuffle(state, host, values, to, from, payload as ShufflePayload);
    else if (kind === SHUFFLE_REPLY) receiveShuffleReply(state, host, values, to, payload as ShufflePayload);
  },

  crash(state, _host, _values, agent) {
    // Connections are lost, but addresses are persistent.
    for (const member of state.active[agent])
      if (!state.passive[agent].includes(member)) state.passive[agent].push(member);
    state.active[agent] = [];
    state.lastMessageAt[agent] = [];
    state.pendingPeer[agent] = -1;
    state.offered[agent] = [];
  },

  restart(state, host, values, agent, wiped) {
    if (wiped) {
      state.passive[agent] = [];
      clearAgent(state.seen, host, agent);
    }
    state.passive[agent] = state.passive[agent].slice(0, values.passive);
    state.joined[agent] = 1;
    host.after(agent, KEEP_ALIVE_TIMER, values.periodSeconds);
    host.after(agent, SHUFFLE_TIMER, values.shuffleSeconds * host.chance.at(agent).uniform());
    refillActiveView(state, host, values, agent);
  },

  inspect: ({ active, passive, lastMessageAt }, _host, _values, agent) => [
    {
      label: 'Active view',
      columns: ['Agent', 'Last heard (s)'],
      rows: active[agent].map((member, i) => [member, lastMessageAt[agent][i]]),
    },
    { label: 'Passive view', value: passive[agent].map(formatAgent).join(', ') || 'empty' },
  ],

  describeMessage,

  check(state, host, values) {
    if (state.lastChanged < 0 || host.alive[state.lastChanged] === 0) return;
    const violation = findViolation(state, values, state.lastChanged);
    if (violation !== '') host.violate('Views', violation);
  },

  verdict(state, host) {
    if (state.joined.includes(0)) return null;
    const { largest, mutual } = measureOverlay(state, host);
    // A lone agent has no links, and so none that is one-sided.
    if (largest !== 1 || mutual < 1) return null;
    return {
      state: 'converged',
      text: 'All running agents are connected and every link is symmetric.',
    };
  },
});

/** Delivers an item and forwards it to every active neighbour except the sender. */
function flood(state: HyParViewState, host: Host, agent: number, slot: number, from: number): void {
  if (hasSeen(state.seen, agent, slot)) return;
  host.log?.followed(agent, RULES.flood);
  markSeen(state.seen, agent, slot);
  host.learned(agent, slot, from);
  for (const member of state.active[agent])
    if (member !== from)
      host.route(agent, member, BROADCAST, slot, undefined, MESSAGE_BYTES + host.items.bytes[slot]);
}
