import { integer, toggle } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import { reversibleByzantineActions } from '../shared/byzantineActions.ts';
import { forEachAlive } from '../shared/forEachAlive.ts';
import { majorityDynamicsDemo } from './demos.ts';
import { MAJORITY_RULES, pollGlyph } from './polling/explanation.ts';
import { pollParams } from './polling/params.ts';
import {
  finishPoll,
  pollHooks,
  pollMessages,
  receivePollMessage,
  startPoll,
  wipeAgent,
} from './polling/poll.ts';
import { pollScene } from './polling/scene.ts';
import { createPollState, opinionChannel, pollMetrics, type PollState } from './polling/state.ts';
import { majorityScaling } from './scaling.ts';

const MAX_SAMPLES = 25;

const params = {
  samples: integer({
    label: 'Sample size',
    help: 'Opinions sampled per round, with replacement. In a tie, an agent keeps its own.',
    default: 3,
    min: 1,
    max: MAX_SAMPLES,
    live: true,
  }),
  itself: toggle({
    label: 'Include self',
    help: 'An agent may sample itself, as in the analysis of 3-majority.',
    default: true,
    live: true,
  }),
  ...pollParams,
};

/**
 * h-majority dynamics, with h = 3 by default. In every round, each agent samples h opinions with replacement
 * and adopts their majority. There are only two opinions here, whereas the paper allows any number.
 */
export const majorityDynamics = defineProtocol<typeof params, PollState>({
  id: 'majority-dynamics',
  label: 'Majority dynamics',
  summary:
    'Each round, every agent samples a few random peers and adopts their majority opinion, so an initial lead grows quickly.',
  words: '3-majority, majority rule, opinion dynamics, poll',
  source:
    'Becchetti, Clementi, Natale, Pasquale, Silvestri & Trevisan, Simple dynamics for plurality consensus, SPAA 2014.',
  profile: { purpose: 'opinions', hasTimers: false, isFalsifiable: true },
  demo: majorityDynamicsDemo,
  params,
  actions: reversibleByzantineActions,
  scaling: majorityScaling,
  messages: pollMessages,
  channels: [opinionChannel],
  glyphs: [pollGlyph],
  rules: MAJORITY_RULES,
  metrics: pollMetrics,
  scenes: (state, host, values) => [pollScene(state, host, values.samples)],
  paceSeconds: (values) => values.periodSeconds,
  roundSeconds: (values) => values.periodSeconds,

  ...pollHooks,

  init: (host, values) => createPollState(host, values.share, MAX_SAMPLES),

  restart(state, host, _values, agent, wiped) {
    if (wiped) wipeAgent(state, host, agent);
  },

  *round(state, host, values) {
    // Polls with missing replies are decided by the replies that have arrived.
    for (let agent = 0; agent < host.n; agent++) {
      if (state.pendingReplies[agent] === 0) continue;
      host.log?.followed(agent, MAJORITY_RULES.adopt);
      finishPoll(state, host, agent);
    }
    state.published.set(state.opinion);
    yield* forEachAlive(host, (agent) => {
      host.log?.followed(agent, MAJORITY_RULES.poll);
      startPoll(state, host, agent, values.samples, values.itself);
    });
  },

  receive(state, host, _values, to, from, kind, value, payload) {
    if (receivePollMessage(state, host, to, from, kind, value, payload))
      host.log?.followed(to, MAJORITY_RULES.adopt);
  },
});
