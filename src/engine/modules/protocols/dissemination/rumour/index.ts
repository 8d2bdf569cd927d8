import { NO_AGENT } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { forEachAlive } from '../../shared/forEachAlive.ts';
import { roundSeconds, schedulePoissonTick } from '../../shared/gossipTiming.ts';
import { inspectUpdates } from '../../shared/inspectUpdates.ts';
import { clearAgent, clearSlot, hasSeen } from '../../shared/seenSet.ts';
import { rumourDemo } from '../demos.ts';
import {
  contactPeers,
  exchangeRumours,
  receiveConnect,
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
import { channels, glyphs, metrics, verdict } from './metrics.ts';
import { params } from './params.ts';
import {
  counterIndex,
  createRumourState,
  forEachHotRumour,
  infect,
  loseInterest,
  type RumourState,
} from './state.ts';
import { residueScaling } from '../scaling.ts';
import { applyPullFeedback, receiveFeedback } from './stopping.ts';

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
  profile: {
    hasTimers: [{ key: 'timing', is: ['poisson'] }],
    charts: ['environment.spread'],
    compareNotes: [
      { lists: ['protocol'], text: 'May stop before all know' },
      {
        lists: ['protocol'],
        text: 'On a tree, one peer a round is too few to try every link',
        when: [
          { key: 'topology', is: ['tree'] },
          { key: 'fanout', is: [1] },
        ],
        isUnranked: true,
      },
    ],
  },
  demo: rumourDemo,
  params,
  scaling: residueScaling,
  messages,
  inspect: ({ seen }, host, values, agent) => inspectUpdates(seen, host, values, agent),
  describeMessage,
  timers: ['clock'],
  timerSeconds: (values) => ({ clock: values.periodSeconds }),
  channels,
  glyphs,
  rules: RULES,
  metrics,
  verdict,
  paceSeconds: (values) => values.periodSeconds,
  roundSeconds,

  init: createRumourState,

  start: (_state, host, values, agent) => schedulePoissonTick(host, values, agent, CLOCK_TIMER),

  // A new rumour appears at `agent`. It is identified by its slot in `host.items`.
  share(state, host, _values, agent, slot) {
    if (!hasSeen(state.seen, agent, slot)) infect(state, host, agent, slot, NO_AGENT);
  },

  *round(state, host, values) {
    applyPullFeedback(state, host, values);
    state.newThisRound.fill(0);
    state.connections.fill(0);
    yield* forEachAlive(host, (agent) => contactPeers(state, host, values, agent));
  },

  onTimer(state, host, values, agent) {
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

  // The rumour was discarded, and its slot will be reused for another.
  retired(state, host, _values, slot) {
    const { words } = state.seen;
    for (const bits of [state.seen.bits, state.newThisRound, state.hot, state.pullNeeded, state.pullUnneeded])
      clearSlot({ words, bits }, slot);
    for (let agent = 0; agent < host.n; agent++)
      state.unnecessaryContacts[counterIndex(host, agent, slot)] = 0;
    state.infective[slot] = 0;
  },
});
