// Ben-Or's randomized binary agreement: M. Ben-Or, "Another advantage of free choice", PODC 1983. Protocol A
// tolerates t < n/2 crashes and protocol B tolerates t < n/5 Byzantine agents.
//
// In each round an agent reports its value and waits for n - t reports. It proposes a value that has enough
// of them, or else proposes nothing, and waits for n - t proposals. Depending on how many agree, it decides
// that value, adopts it or flips a coin. The rounds are in rounds.ts and the thresholds in rules.ts.
//
// Additions to the paper: an optional common coin, retransmission on request, and stopping soon after
// deciding.

import type { Host } from '../../../../contract/host.ts';
import { defineProtocol, type Protocol } from '../../../../contract/protocol.ts';
import { byzantineActions } from '../../shared/byzantineActions.ts';
import { benOrDemo } from '../demos.ts';
import { isResendDue, startResendTimer } from '../shared/binaryAgreement.ts';
import { binaryAgreementReporting } from '../shared/binaryAgreementMetrics.ts';
import { describeMessage, inspect } from './inspect.ts';
import { broadcastStep, handleResendRequest, handleVote, requestResend, RULES } from './rounds.ts';
import { maxTolerated, type Rules, standardRules } from './rules.ts';
import { scenes } from './scenes.ts';
import {
  type BenOr,
  createAgent,
  createContext,
  createState,
  faultThreshold,
  params,
  REPORT,
  RESEND_REQUEST,
  type State,
  type Values,
} from './state.ts';
import { agreementScaling } from '../shared/scaling.ts';
import { reportViolation } from '../shared/violation.ts';

/** Builds the protocol. Mutation tests pass `overrides` to replace individual thresholds. */
export function createBenOr(overrides: Partial<Rules> = {}): Protocol<typeof params, State> {
  const activeRules: Rules = { ...standardRules, ...overrides };
  const context = (state: State, host: Host, values: Values): BenOr =>
    createContext(state, host, values, activeRules);

  return defineProtocol<typeof params, State>({
    id: 'ben-or',
    label: 'Ben-Or',
    summary:
      'Leaderless binary consensus: agents vote in rounds and flip a coin when a vote is inconclusive.',
    words: 'randomized consensus, asynchronous consensus, FLP impossibility, common coin',
    source: 'Ben-Or, Another advantage of free choice, PODC 1983, protocols A and B.',
    profile: {
      sendsToNeighbours: false,
      isFalsifiable: true,
      maxAgents: 200,
      maxAgentsWhenChosen: 16,
      charts: ['protocol.decided'],
    },
    demo: benOrDemo,
    params,
    actions: byzantineActions,
    timers: ['repeat'],
    timerSeconds: (values, host) => ({ repeat: values.repeatDelays * host.expectedLatencySeconds }),
    scaling: agreementScaling,
    messages: [
      { id: 'report', label: 'Report (step 1)', glyph: 'vote', colour: 'green' },
      { id: 'proposal', label: 'Proposal (step 2)', glyph: 'payload', colour: 'purple' },
      { id: 'repeat', label: 'Resend request', glyph: 'request', colour: 'grey' },
    ],
    rules: RULES,
    scenes: (state, host, values) => scenes(context(state, host, values)),
    inspect,
    describeMessage,
    ...binaryAgreementReporting<State, Values>({
      maxFaulty: (n, values) => maxTolerated(n, values.variant === 'byzantine'),
      faultThreshold,
      boundDenominator: (values) => (values.variant === 'byzantine' ? 'five' : 'two'),
      messagesPerStep: (n) => n * n,
      toleratesByzantine: (values) => values.variant === 'byzantine',
      getDecisions: (state) => state.decisions,
      countSent: (state) => state.sent,
      getAgent: (state, agent) => state.agents[agent],
      getStep({ agents }, agent) {
        const { rounds, round, step } = agents[agent];
        return {
          name: step === REPORT ? 'reports' : 'proposals',
          votes: rounds.get(round)?.[step].count ?? 0,
        };
      },
    }),

    init: createState,

    start(state, host, values, agent) {
      broadcastStep(context(state, host, values), agent, REPORT, state.agents[agent].value);
      startResendTimer(host, values, agent);
    },

    receive(state, host, values, to, from, kind, value) {
      const benOr = context(state, host, values);
      if (kind === RESEND_REQUEST) handleResendRequest(benOr, to, from, value);
      else handleVote(benOr, to, from, kind, value);
    },

    onTimer(state, host, values, agent) {
      if (state.agents[agent].finished) return;
      if (isResendDue(host, values, state.decisions.lastProgressAt))
        requestResend(context(state, host, values), agent);
      startResendTimer(host, values, agent);
    },

    restart(state, host, values, agent, wiped) {
      if (wiped) {
        state.agents[agent] = createAgent(state.decisions.inputs[agent]);
        broadcastStep(context(state, host, values), agent, REPORT, state.agents[agent].value);
      }
      startResendTimer(host, values, agent);
    },

    check: (state, host) => reportViolation(state.decisions, host),
  });
}

export const benOr = createBenOr();
