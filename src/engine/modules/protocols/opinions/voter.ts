import { type Host, NO_AGENT } from '../../../contract/host.ts';
import { choice, type ValuesOf } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import { reversibleByzantineActions } from '../shared/byzantineActions.ts';
import { forEachAlive } from '../shared/forEachAlive.ts';
import { schedulePoissonTick } from '../shared/gossipTiming.ts';
import { voterDemo } from './demos.ts';
import { switchGlyph, VOTER_RULES } from './polling/explanation.ts';
import { pollParams } from './polling/params.ts';
import { POLL, pollHooks, pollMessages, receivePollMessage, startPoll, wipeAgent } from './polling/poll.ts';
import { observeOpinion } from './polling/pollLog.ts';
import { createPollState, opinionChannel, pollMetrics, type PollState } from './polling/state.ts';
import { voterScaling } from './scaling.ts';

const CLOCK_TIMER = 0;

const SAMPLE_SIZE = 1;
const CAN_SAMPLE_SELF = false;

const params = {
  timing: choice({
    label: 'Timing',
    help: 'Agents update one at a time, on independent Poisson clocks, or together in rounds.',
    default: 'poisson',
    options: [
      { value: 'ticks', label: 'Sequential' },
      { value: 'poisson', label: 'Asynchronous (Poisson)' },
      { value: 'rounds', label: 'Synchronous rounds' },
    ],
  }),
  ...pollParams,
};
type Values = ValuesOf<typeof params>;

/**
 * The voter model. An agent repeatedly polls one random neighbour and adopts its opinion, until one opinion
 * is left. In the original model the copy is instantaneous; here it takes a request and a reply.
 */
export const voter = defineProtocol<typeof params, PollState>({
  id: 'voter',
  label: 'Voter model',
  summary: 'Each agent repeatedly copies a random neighbour’s opinion, until random drift leaves only one.',
  words: 'opinion dynamics, social influence, politics, poll',
  source:
    'Clifford & Sudbury, Biometrika 60 (1973) 581; Holley & Liggett, Annals of Probability 3 (1975) 643.',
  profile: { purpose: 'opinions', isFalsifiable: true },
  demo: voterDemo,
  params,
  actions: reversibleByzantineActions,
  scaling: voterScaling,
  messages: pollMessages,
  timers: ['clock'],
  timerSeconds: (values) => ({ clock: values.periodSeconds }),
  channels: [opinionChannel],
  glyphs: [switchGlyph],
  rules: VOTER_RULES,
  metrics: pollMetrics,
  paceSeconds: (values) => values.periodSeconds,
  roundSeconds: (values) => (values.timing === 'rounds' ? values.periodSeconds : 0),

  ...pollHooks,

  init: (host, values) => createPollState(host, values.share, SAMPLE_SIZE),
  // `start` runs once per agent, and `begin` once for the whole run.
  start: (_state, host, values, agent) => schedulePoissonTick(host, values, agent, CLOCK_TIMER),
  begin: (_state, host, values) => scheduleGlobalTick(host, values),

  restart(state, host, values, agent, wiped) {
    if (wiped) wipeAgent(state, host, agent);
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  onTimer(state, host, values, agent) {
    if (agent !== NO_AGENT) {
      pollOneNeighbour(state, host, agent);
      schedulePoissonTick(host, values, agent, CLOCK_TIMER);
      return;
    }
    const chosen = host.moduleRandom.below(host.n);
    if (host.alive[chosen]) pollOneNeighbour(state, host, chosen);
    scheduleGlobalTick(host, values);
  },

  *round(state, host) {
    state.published.set(state.opinion);
    yield* forEachAlive(host, (agent) => pollOneNeighbour(state, host, agent));
  },

  receive(state, host, values, to, from, kind, value, payload) {
    // Without rounds, an agent replies with its current opinion.
    if (values.timing !== 'rounds' && kind === POLL) state.published[to] = state.opinion[to];
    const before = state.opinion[to];
    if (!receivePollMessage(state, host, to, from, kind, value, payload)) return;
    host.log?.followed(to, VOTER_RULES.adopt);
    if (state.opinion[to] !== before) observeOpinion(state.pollLog, to)?.copied(from);
  },
});

function pollOneNeighbour(state: PollState, host: Host, agent: number): void {
  host.log?.followed(agent, VOTER_RULES.poll);
  startPoll(state, host, agent, SAMPLE_SIZE, CAN_SAMPLE_SELF);
}

/** Sequential timing uses one global clock, the timer of NO_AGENT. On each tick, one random agent polls. */
function scheduleGlobalTick(host: Host, values: Values): void {
  if (values.timing === 'ticks') host.after(NO_AGENT, CLOCK_TIMER, values.periodSeconds / host.n);
}
