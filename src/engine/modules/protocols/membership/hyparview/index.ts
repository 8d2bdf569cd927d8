import { type Host, NO_AGENT } from '../../../../contract/host.ts';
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
import { channels, metrics, verdict } from './metrics.ts';
import {
  createHyParViewState,
  type HyParViewState,
  KEEP_ALIVE_TIMER,
  REPLY_TIMER,
  SHUFFLE_TIMER,
} from './state.ts';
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
  timerSeconds: (values) => ({
    keep: values.periodSeconds,
    mix: values.shuffleSeconds,
    answer: values.timeoutSeconds,
  }),
  channels,
  glyphs,
  scenes,
  rules: RULES,
  metrics,
  verdict,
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

  share: (state, host, _values, agent, slot) => flood(state, host, agent, slot, NO_AGENT),
  retired: ({ seen }, _host, _values, slot) => clearSlot(seen, slot),

  onTimer(state, host, values, agent, timer) {
    if (timer === SHUFFLE_TIMER) shuffle(state, host, values, agent);
    else if (timer === REPLY_TIMER) handleReplyTimeout(state, host, values, agent);
    else if (state.joined[agent]) sendKeepAlives(state, host, values, agent);
    else {
      // Agents join in index order, each through a random earlier one. Agent 0 has no contact.
      const contact = agent === 0 ? NO_AGENT : host.chance.at(agent).below(agent);
      join(state, host, values, agent, contact);
    }
  },

  receive(state, host, values, to, from, kind, value, payload) {
    const index = state.active[to].indexOf(from);
    if (index >= 0) state.lastMessageAt[to][index] = host.now;
    switch (kind) {
      case BROADCAST:
        return receiveBroadcast(state, host, to, from, value);
      case KEEP_ALIVE:
        return receiveKeepAlive(state, host, to, from);
      case JOIN:
        return receiveJoin(state, host, values, to, from);
      case FORWARD_JOIN:
        return receiveForwardJoin(state, host, values, to, from, value, payload as number);
      case NEIGHBOUR:
        return receiveNeighbour(state, host, values, to, from, value);
      case ACCEPT:
      case REJECT:
        return receiveReply(state, host, values, to, from, kind === ACCEPT);
      case DISCONNECT:
        return receiveDisconnect(state, host, values, to, from);
      case SHUFFLE:
        return receiveShuffle(state, host, values, to, from, payload as ShufflePayload);
      case SHUFFLE_REPLY:
        return receiveShuffleReply(state, host, values, to, payload as ShufflePayload);
    }
  },

  crash(state, _host, _values, agent) {
    // Connections are lost, but addresses are persistent.
    for (const member of state.active[agent])
      if (!state.passive[agent].includes(member)) state.passive[agent].push(member);
    state.active[agent] = [];
    state.lastMessageAt[agent] = [];
    state.pendingPeer[agent] = NO_AGENT;
    state.offered[agent] = [];
  },

  restart(state, host, values, agent, wiped) {
    if (wiped) {
      state.passive[agent] = [];
      clearAgent(state.seen, host, agent);
    }
    // The crash added the active members to the passive view, which may exceed its capacity.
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
    // Only the agent whose views changed last is checked.
    if (state.lastChanged === NO_AGENT || host.alive[state.lastChanged] === 0) return;
    const violation = findViolation(state, values, state.lastChanged);
    if (violation !== '') host.violate('Views', violation);
  },
});

function receiveBroadcast(state: HyParViewState, host: Host, to: number, from: number, slot: number): void {
  if (!isCurrent(host, slot)) return;
  if (hasSeen(state.seen, to, slot)) host.redundant();
  else flood(state, host, to, slot, from);
}

/**
 * Delivers an update, identified by its slot in `host.items`, and forwards it to every active neighbour except
 * the sender. `from` is NO_AGENT at the update's source.
 */
function flood(state: HyParViewState, host: Host, agent: number, slot: number, from: number): void {
  if (hasSeen(state.seen, agent, slot)) return;
  host.log?.followed(agent, RULES.flood);
  markSeen(state.seen, agent, slot);
  host.learned(agent, slot, from);
  for (const member of state.active[agent])
    if (member !== from)
      host.route(agent, member, BROADCAST, slot, undefined, MESSAGE_BYTES + host.items.bytes[slot]);
}
