// Bracha's binary agreement: G. Bracha, "Asynchronous Byzantine agreement protocols", Information and
// Computation 75, 1987.
//
// Like Ben-Or's protocol, it votes in rounds and flips a coin when a round is inconclusive. Two mechanisms
// raise the tolerance to t < n/3. Every vote is sent by reliable broadcast (broadcast.ts), so an agent cannot
// equivocate. A vote counts only after validation (validation.ts), so it must be one that an honest agent
// could have sent. rounds.ts has the steps of a round.
//
// Additions to the paper: an optional common coin, retransmission on request, and stopping soon after
// deciding.

import type { Host } from '../../../../contract/host.ts';
import { defineProtocol, type Protocol } from '../../../../contract/protocol.ts';
import { byzantineActions } from '../../shared/byzantineActions.ts';
import { brachaAgreementDemo } from '../demos.ts';
import { isResendDue, startResendTimer } from '../shared/binaryAgreement.ts';
import { binaryAgreementReporting } from '../shared/binaryAgreementMetrics.ts';
import { maxFaulty } from '../shared/quorums.ts';
import { handleResendRequest, requestResend } from './broadcast.ts';
import { describeMessage, inspect } from './inspect.ts';
import { broadcastStep, handleMessage, RULES } from './rounds.ts';
import { scenes } from './scenes.ts';
import {
  type Bracha,
  createAgent,
  createState,
  faultThreshold,
  params,
  RESEND_REQUEST,
  type State,
  stepIndexOf,
  type Values,
} from './state.ts';
import { agreementScaling } from '../shared/scaling.ts';
import { reportViolation } from '../shared/violation.ts';

const context = (state: State, host: Host, values: Values): Bracha => ({
  state,
  host,
  values,
  n: host.n,
  t: faultThreshold(host.n, values),
});

export const brachaAgreement: Protocol<typeof params, State> = defineProtocol<typeof params, State>({
  id: 'bracha-agreement',
  label: 'Bracha agreement',
  summary:
    'Binary consensus with fewer than a third Byzantine agents. Every vote is reliably broadcast and validated.',
  words: 'asynchronous Byzantine agreement, ABA, randomized consensus',
  source:
    'Bracha, Asynchronous Byzantine agreement protocols, Information and Computation 75, 1987, Figures 1 to 3.',
  profile: {
    sendsToNeighbours: false,
    isFalsifiable: true,
    maxAgents: 200,
    maxAgentsWhenChosen: 16,
    charts: ['protocol.decided'],
  },
  demo: brachaAgreementDemo,
  params,
  actions: byzantineActions,
  timers: ['repeat'],
  timerSeconds: (values, host) => ({ repeat: values.repeatDelays * host.expectedLatencySeconds }),
  scaling: agreementScaling,
  messages: [
    { id: 'initial', label: 'Initial', glyph: 'payload' },
    { id: 'echo', label: 'Echo', glyph: 'vote', colour: 'green' },
    { id: 'ready', label: 'Ready', glyph: 'vote', colour: 'purple' },
    { id: 'repeat', label: 'Resend request', glyph: 'request', colour: 'grey' },
  ],
  rules: RULES,
  scenes: (state, host, values) => scenes(context(state, host, values)),
  inspect,
  describeMessage,
  ...binaryAgreementReporting<State, Values>({
    maxFaulty,
    faultThreshold,
    boundDenominator: () => 'three',
    messagesPerStep: (n) => 2 * n * n * n,
    toleratesByzantine: () => true,
    getDecisions: (state) => state.decisions,
    countSent: (state) => state.sent,
    getAgent: (state, agent) => state.agents[agent],
    getStep({ agents }, agent) {
      const { steps, round, step } = agents[agent];
      return { name: `step ${step + 1}`, votes: steps[stepIndexOf(round, step)]?.count ?? 0 };
    },
  }),

  init: createState,

  start(state, host, values, agent) {
    broadcastStep(context(state, host, values), agent, state.agents[agent].value);
    startResendTimer(host, values, agent);
  },

  receive(state, host, values, to, from, kind, value) {
    const bracha = context(state, host, values);
    if (kind === RESEND_REQUEST) handleResendRequest(bracha, to, from, value);
    else handleMessage(bracha, to, from, kind, value);
  },

  onTimer(state, host, values, agent) {
    const { round, finished } = state.agents[agent];
    if (finished) return;
    if (isResendDue(host, values, state.decisions.lastProgressAt))
      requestResend(context(state, host, values), agent, round - 1);
    startResendTimer(host, values, agent);
  },

  restart(state, host, values, agent, wiped) {
    if (wiped) {
      state.agents[agent] = createAgent(state.decisions.inputs[agent]);
      broadcastStep(context(state, host, values), agent, state.agents[agent].value);
    }
    startResendTimer(host, values, agent);
  },

  check: (state, host) => reportViolation(state.decisions, host),
});
