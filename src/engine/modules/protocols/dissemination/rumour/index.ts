import { perAgent } from '../../../../contract/channel.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { forEachAlive } from '../../shared/forEachAlive.ts';
import { roundSeconds, schedulePoissonTick } from '../../shared/gossipTiming.ts';
import { inspectUpdates } from '../../shared/inspectUpdates.ts';
import { clearAgent, clearSlot, hasPlainUpdate, hasSeen, newestSlot } from '../../shared/seenSet.ts';
import { rumourDemo } from '../demos.ts';
import {
  contactPeers,
  endRound,
  exchangeRumours,
  receiveConnect,
  receiveFeedback,
  receivePullRequest,
  receiveReject,
  receiveRumour,
} from './contacts.ts';
import { RULES } from './explanation.ts';
import {
  ACCEPT,
  CONNECT,
  describeMessage,
  messages,
  PULL_REPLY,
  PULL_REQUEST,
  PUSH,
  REJECT,
} from './messages.ts';
import { params } from './params.ts';
import {
  createRumourState,
  forEachHotRumour,
  hasDiedOut,
  infect,
  isHot,
  loseInterest,
  type RumourState,
} from './state.ts';
import { residueScaling } from '../scaling.ts';

const CLOCK_TIMER = 0;

/**
 * Rumour mongering, the complex epidemic of Demers et al. An agent that receives a rumour becomes infective
 * and shares it with random neighbours. After k contacts that already had it (or with probability 1/k after
 * each), the agent loses interest and is removed. The residue is the fraction of agents that the rumour never
 * reaches.
 *
 * The paper's contacts are instantaneous. Here feedback and connection requests are messages, which take time
 * and can be lost.
 */
export const rumour = defineProtocol<typeof params, RumourState>({
  id: 'rumour',
  label: 'Rumour mongering',
  summary:
    'Agents spread a rumour until too many contacts already know it, so it can die out before reaching everyone.',
  words: 'rumor mongering, rumor spreading, complex epidemic, Demers',
  source: 'Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987, section 1.4.',
  profile: { hasTimers: [{ key: 'timing', is: ['poisson'] }], charts: ['environment.spread'] },
  demo: rumourDemo,
  params,
  scaling: residueScaling,
  messages,
  inspect: ({ seen }, host, values, agent) => inspectUpdates(seen, host, values, agent),
  describeMessage,
  timers: ['clock'],
  channels: [
    {
      id: 'role',
      label: 'State',
      categories: ['susceptible', 'infective', 'removed'],
      categoryLabels: () => ['Not reached', 'Spreading', 'Lost interest'],
      colours: ['grey', 'blue', 'paleBlue'],
      read(state, host) {
        const slot = newestSlot(host);
        return perAgent(host, (agent) => {
          if (slot < 0 || !hasSeen(state.seen, agent, slot)) return 0;
          return isHot(state, agent, slot) ? 1 : 2;
        });
      },
    },
    {
      id: 'tired',
      label: 'Unnecessary contacts',
      read({ unnecessaryContacts }, host) {
        const slot = newestSlot(host);
        return perAgent(host, (agent) =>
          slot < 0 ? 0 : unnecessaryContacts[agent * host.items.capacity + slot],
        );
      },
    },
  ],
  glyphs: [
    {
      kind: 'number',
      label: 'Unnecessary contacts',
      applies: (_state, host, { tiring }) => tiring === 'counter' && hasPlainUpdate(host),
      read({ seen, unnecessaryContacts }, host, _values, agent) {
        const slot = newestSlot(host);
        return hasSeen(seen, agent, slot)
          ? unnecessaryContacts[agent * host.items.capacity + slot]
          : undefined;
      },
    },
  ],
  rules: RULES,
  metrics: [
    {
      id: 'residue',
      label: 'Residue',
      unit: '%',
      help: 'Percentage of agents that have not received the latest rumour.',
      better: 'less',
      primary: true,
      read(_state, host) {
        const slot = newestSlot(host);
        return slot < 0 ? 100 : 100 * (1 - host.items.reached[slot] / host.n);
      },
    },
    {
      id: 'infective',
      label: 'Active spreaders',
      unit: '',
      help: 'Agents still spreading the latest rumour.',
      primary: true,
      read({ infective }, host) {
        const slot = newestSlot(host);
        return slot < 0 ? 0 : infective[slot];
      },
    },
    {
      id: 'traffic',
      label: 'Traffic',
      unit: 'messages per agent',
      help: 'Rumour messages per agent and rumour.',
      sinceStartOnly: true,
      read({ rumoursSent }, host) {
        const slot = newestSlot(host);
        return slot < 0 ? Number.NaN : rumoursSent / host.n / (host.items.serial[slot] + 1);
      },
    },
    {
      id: 'refused',
      label: 'Rejected connections',
      unit: '',
      help: 'Contacts rejected by the connection limit.',
      read: ({ rejectedConnections }) => rejectedConnections,
    },
  ],
  paceSeconds: (values) => values.periodSeconds,
  roundSeconds,

  init: createRumourState,

  start: (_state, host, values, agent) => schedulePoissonTick(host, values, agent, CLOCK_TIMER),

  share(state, host, _values, agent, slot) {
    if (!hasSeen(state.seen, agent, slot)) infect(state, host, agent, slot, -1);
  },

  *round(state, host, values) {
    endRound(state, host, values);
    yield* forEachAlive(host, (agent) => contactPeers(state, host, values, agent));
  },

  wake(state, host, values, agent) {
    contactPeers(state, host, values, agent);
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  receive(state, host, values, to, from, kind, value) {
    if (kind === PUSH || kind === PULL_REPLY) receiveRumour(state, host, values, to, from, kind, value);
    else if (kind === PULL_REQUEST) receivePullRequest(state, host, values, to, from);
    else if (kind === CONNECT) receiveConnect(state, host, values, to, from, value);
    else if (kind === ACCEPT) exchangeRumours(state, host, values, to, from);
    else if (kind === REJECT) receiveReject(state, host, to, value);
    else receiveFeedback(state, host, values, to, kind, value);
  },

  // The list of hot rumours is volatile, and the seen set is persistent.
  crash: (state, host, _values, agent) =>
    forEachHotRumour(state, agent, (slot) => loseInterest(state, host, agent, slot)),

  restart(state, host, values, agent, wiped) {
    if (wiped) clearAgent(state.seen, host, agent);
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  retired(state, host, _values, slot) {
    const { words } = state.seen;
    for (const bits of [state.seen.bits, state.newThisRound, state.hot, state.pullNeeded, state.pullUnneeded])
      clearSlot({ words, bits }, slot);
    for (let agent = 0; agent < host.n; agent++)
      state.unnecessaryContacts[agent * host.items.capacity + slot] = 0;
    state.infective[slot] = 0;
  },

  verdict(state, host, values) {
    let text = '';
    for (let slot = 0; slot < host.items.capacity; slot++) {
      if (!host.items.live[slot]) continue;
      const missing = host.n - host.items.reached[slot];
      if (!hasDiedOut(state, host, values, slot)) return null;
      if (missing > 0 && text === '')
        text = `Rumour ${host.items.serial[slot] + 1} died out at ${Math.floor((100 * host.items.reached[slot]) / host.n)}% coverage: ${missing} never received it.`;
    }
    return text === '' ? null : { state: 'stalled', text };
  },
});
