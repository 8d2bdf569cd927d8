// HotStuff: M. Yin, D. Malkhi, M. Reiter, G. Golan Gueta and I. Abraham, PODC 2019. Algorithm and line
// numbers refer to arXiv 1803.05069v6.
//
// The leader of a view proposes a block and combines a quorum of votes into a quorum certificate (QC). Basic
// HotStuff (Algorithm 2) needs three QCs in one view to decide a block: prepare, pre-commit and commit.
// Chained HotStuff (Algorithm 3) forms one QC per view, which also serves as the later phases of the
// preceding blocks.
//
// Proposals and votes are in voting.ts, locking and committing in commit.ts, and the safety conditions in
// rules.ts. The paper leaves the pacemaker open and assumes reliable channels, so pacemaker.ts adds view
// synchronization and retransmission, and blockSync.ts fetches missing blocks. A leader may keep its role for
// several views (`tenure`).

import type { Host } from '../../../../contract/host.ts';
import { defineProtocol, type Protocol } from '../../../../contract/protocol.ts';
import { byzantineActions } from '../../shared/byzantineActions.ts';
import { forcedTimeOutAction } from '../../shared/timeOutAction.ts';
import { basicHotstuffDemo, chainedHotstuffDemo } from '../demos.ts';
import type { Request } from '../shared/requests.ts';
import { handleBlockRequest, handleBlockResponse } from './blockSync.ts';
import { handleRequest, retransmitRequests, submitRequest } from './clients.ts';
import { glyphs, listRules } from './explanation.ts';
import { describeMessage, inspect } from './inspect.ts';
import { channels, createVerdict, createWarnings, metrics } from './metrics.ts';
import {
  enterView,
  handleSync,
  handleWish,
  onResendTimeout,
  onViewTimeout,
  sendNewView,
} from './pacemaker.ts';
import { createParams, type HotStuffParams, type Values } from './params.ts';
import { startViewTimer } from './replica.ts';
import { type Callbacks, type HotStuff, type Rules, standardRules } from './rules.ts';
import { createScenes } from './scenes.ts';
import {
  CLIENT_TIMER,
  createReplica,
  createState,
  RESEND_TIMER,
  type State,
  timers,
  VIEW_TIMER,
} from './state.ts';
import { handleNewView, handlePhaseQC, handleProposal, handleVote } from './voting.ts';
import * as kinds from './messages.ts';
import { hotstuffScaling } from '../shared/scaling.ts';
import { handleReply } from '../shared/clients.ts';
import { reportViolation } from '../shared/violation.ts';
import { maxFaulty } from '../shared/quorums.ts';

const callbacks: Callbacks = { enterView, handleVote };

/** Builds the basic or the chained protocol. Mutation tests pass `overrides` to replace individual rules. */
export function createHotStuff(
  chained: boolean,
  overrides: Partial<Rules> = {},
): Protocol<HotStuffParams, State> {
  const rules: Rules = { ...standardRules, ...overrides };
  const context = (state: State, host: Host, values: Values): HotStuff => ({
    state,
    host,
    values,
    rules,
    callbacks,
    chained,
    n: host.n,
    f: maxFaulty(host.n),
    quorum: rules.quorum(host.n),
  });

  return defineProtocol<HotStuffParams, State>({
    id: chained ? 'hotstuff' : 'basic-hotstuff',
    label: chained ? 'HotStuff (chained)' : 'Basic HotStuff',
    summary: chained
      ? 'Pipelined BFT consensus with rotating leaders. Each vote advances three blocks, so a view costs about 2n messages.'
      : 'BFT consensus in which a leader collects three phases of votes into quorum certificates: about 8n messages per view instead of n².',
    words:
      'BFT, Byzantine fault tolerance, blockchain, consensus, quorum certificate, state machine replication',
    source: `Yin, Malkhi, Reiter, Golan Gueta & Abraham, HotStuff, PODC 2019 (arXiv 1803.05069), Algorithm ${chained ? 3 : 2}.`,
    profile: {
      sendsToNeighbours: false,
      isFalsifiable: true,
      guarantee: 'liars',
      compareNotes: chained
        ? []
        : [{ lists: ['protocol'], text: 'Batches more', measure: 'messages-per-commit' }],
    },
    demo: chained ? chainedHotstuffDemo : basicHotstuffDemo,
    params: createParams(chained),
    timers,
    timerSeconds: (values, host) => ({
      view: values.timeoutDelays * host.expectedLatencySeconds,
      retry: values.retryDelays * host.expectedLatencySeconds,
      resend: values.resendDelays * host.expectedLatencySeconds,
    }),
    scaling: hotstuffScaling,
    messages: kinds.messages,
    actions: [
      forcedTimeOutAction(VIEW_TIMER, 'It gives up on the leader and asks for the next one.'),
      ...byzantineActions,
    ],
    channels,
    glyphs,
    scenes: createScenes(chained),
    rules: listRules(chained),
    metrics,
    verdict: createVerdict(chained),
    warnings: createWarnings(chained),
    paceSeconds: (_values, delaySeconds) => delaySeconds * 1.5,

    inspect,
    describeMessage,

    init: createState,

    start(state, host, values, agent) {
      // In the chained protocol the first leader starts from the genesis QC, and needs no new-view messages.
      if (!chained) sendNewView(context(state, host, values), agent);
    },

    receive: (state, host, values, to, from, kind, _value, payload) =>
      receive(context(state, host, values), to, from, kind, payload),

    onTimer(state, host, values, agent, timer) {
      const hotstuff = context(state, host, values);
      if (timer === CLIENT_TIMER) retransmitRequests(hotstuff, agent);
      else if (timer === RESEND_TIMER) onResendTimeout(hotstuff, agent);
      else onViewTimeout(hotstuff, agent);
    },

    agree: (state, host, values, agent, command) =>
      submitRequest(context(state, host, values), agent, command),

    restart(state, host, values, agent, wiped) {
      if (wiped) state.replicas[agent] = createReplica(host.n);
      // The crash has cancelled the agent's timers.
      state.replicas[agent].isTimerRunning = false;
      const hotstuff = context(state, host, values);
      startViewTimer(hotstuff, agent);
      if (state.clients.pending[agent].size > 0)
        host.after(agent, CLIENT_TIMER, values.retryDelays * host.expectedLatencySeconds);
    },

    check: reportViolation,
  });
}

export const hotstuff = createHotStuff(true);
export const basicHotstuff = createHotStuff(false);

function receive(hotstuff: HotStuff, to: number, from: number, kind: number, payload: unknown): void {
  switch (kind) {
    case kinds.REQUEST:
      handleRequest(hotstuff, to, (payload as { request: Request }).request);
      break;
    case kinds.PROPOSAL:
      handleProposal(hotstuff, to, from, payload as kinds.Block);
      break;
    case kinds.VOTE:
      handleVote(hotstuff, to, from, payload as kinds.Vote);
      break;
    case kinds.PRE_COMMIT:
    case kinds.COMMIT:
    case kinds.DECIDE:
      handlePhaseQC(hotstuff, to, from, payload as kinds.QuorumCertificate);
      break;
    case kinds.NEW_VIEW:
      handleNewView(hotstuff, to, from, payload as kinds.NewView);
      break;
    case kinds.REPLY:
      handleReply(hotstuff, to, from, payload as kinds.Reply);
      break;
    case kinds.WISH:
      handleWish(hotstuff, to, from, payload as kinds.Sync);
      break;
    case kinds.SYNC:
      handleSync(hotstuff, to, from, payload as kinds.Sync);
      break;
    case kinds.BLOCK_REQUEST: {
      const { block, height } = payload as { block: number; height: number };
      handleBlockRequest(hotstuff, to, from, block, height);
      break;
    }
    case kinds.BLOCK_RESPONSE:
      handleBlockResponse(hotstuff, to, from, (payload as { blocks: readonly kinds.Block[] }).blocks);
      break;
  }
}
