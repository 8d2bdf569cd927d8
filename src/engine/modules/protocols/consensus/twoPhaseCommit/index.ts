// Two-phase commit: J. Gray, "Notes on data base operating systems", 1978, as specified in J. Gray and
// L. Lamport, "Consensus on transaction commit", TODS 31(1), 2006, section 3.
//
// Each command is a transaction. In phase 1 the coordinator (agent 0) asks every participant to prepare. In
// phase 2 it commits if all voted to commit, and aborts otherwise. A prepared participant cannot decide
// alone, so it blocks while the coordinator is down.
//
// Aborts are not logged (presumed abort). The coordinator also numbers its commits, so that participants
// apply them in one order and the protocol can stand in for consensus.
//
// The protocol assumes stable storage. Here an agent that loses its disk gets the committed data back from an
// archive, at no cost, but not its votes or decisions. A wiped coordinator can therefore break atomicity.

import { NO_CRASHES } from '../../../../contract/comparing.ts';
import type { Host } from '../../../../contract/host.ts';
import { defineProtocol, type Protocol } from '../../../../contract/protocol.ts';
import {
  type ClientRequest,
  createRequest,
  requestKey,
  wasApplied,
} from '../../shared/replicatedLog/sessions.ts';
import { twoPhaseCommitDemo } from '../demos.ts';
import { timeOut } from './actions.ts';
import {
  abortOverdue,
  abortTransaction,
  beginTransaction,
  handleAck,
  handleDecisionRequest,
  handlePrepare,
  handleVoteCommit,
  onCoordinatorTimeout,
} from './coordinator.ts';
import { glyphs, RULES } from './explanation.ts';
import { inside } from './inside.ts';
import { describeMessage, inspect } from './inspect.ts';
import {
  ABORT,
  ACK,
  CLIENT_REQUEST,
  COMMIT,
  DECISION_REQUEST,
  messages,
  PREPARE,
  VOTE_ABORT,
  VOTE_COMMIT,
} from './messages.ts';
import { channels, metrics, verdict, warnings } from './metrics.ts';
import { params, recheckSeconds, resubmitSeconds, type Values } from './params.ts';
import { applyDecision, handleDecision, requestDecisions, restoreFromArchive } from './participant.ts';
import { scenes } from './scenes.ts';
import {
  ABORTED,
  COORDINATOR,
  COORDINATOR_TIMER,
  createParticipant,
  createState,
  DEADLINE_TIMER,
  type Decision,
  IN_DOUBT_TIMER,
  nameAgent,
  RESTORE_TIMER,
  RETRY_TIMER,
  type Rules,
  standardRules,
  type State,
  timers,
  type TwoPhase,
} from './state.ts';
import { recordTimeline } from './timeline.ts';
import { twoPhaseScaling } from '../scaling.ts';

const MAX_RESUBMIT_BATCH = 64;

/** Builds the protocol. Mutation tests pass `overrides` to replace individual rules. */
export function createTwoPhaseCommit(overrides: Partial<Rules> = {}): Protocol<typeof params, State> {
  const activeRules: Rules = { ...standardRules, ...overrides };
  const context = (state: State, host: Host, values: Values): TwoPhase => ({
    state,
    host,
    values,
    rules: activeRules,
  });

  return defineProtocol<typeof params, State>({
    id: 'two-phase-commit',
    label: 'Two-phase commit',
    summary:
      'A coordinator commits a transaction once every participant has prepared. Prepared participants block while it is down.',
    words: '2PC, atomic commit, distributed transaction, XA, database, bank transfer',
    source:
      'J. Gray, Notes on data base operating systems, 1978; Gray & Lamport, Consensus on transaction commit, TODS 31(1), 2006, section 3.',
    profile: {
      sendsToNeighbours: false,
      guarantee: 'none',
      weaknesses: [{ clause: 'it needs every agent’s vote, so any one crash stops it', test: NO_CRASHES }],
    },
    demo: twoPhaseCommitDemo,
    params,
    timers,
    timerSeconds: (values) => ({ doubt: values.timeoutSeconds, retry: values.timeoutSeconds }),
    scaling: twoPhaseScaling,
    messages,
    inspect,
    inside,
    describeMessage,
    actions: [timeOut],
    channels,
    glyphs,
    scenes,
    rules: RULES,
    metrics,
    verdict,
    warnings,
    paceSeconds: (_values, delaySeconds) => 2 * delaySeconds,

    agentName: (_state, _host, _values, agent) => nameAgent(agent),

    init: createState,

    drawnQuorum: (_state, { n, alive }) => ({
      voters: [...alive.keys()],
      needed: n,
      leader: alive[COORDINATOR] ? COORDINATOR : undefined,
    }),

    agree(state, host, values, agent, command) {
      submitCommand(context(state, host, values), agent, command);
    },

    receive(state, host, values, to, from, kind, transaction, payload) {
      const twoPhase = context(state, host, values);
      if (kind === PREPARE) handlePrepare(twoPhase, to, transaction, payload as ClientRequest);
      else if (kind === VOTE_COMMIT) handleVoteCommit(twoPhase, from, transaction);
      else if (kind === VOTE_ABORT) abortTransaction(twoPhase, transaction);
      else if (kind === COMMIT || kind === ABORT)
        handleDecision(twoPhase, to, transaction, payload as Decision);
      else if (kind === ACK) handleAck(twoPhase, from, transaction);
      else if (kind === DECISION_REQUEST)
        handleDecisionRequest(twoPhase, from, transaction, payload as ClientRequest);
      else if (kind === CLIENT_REQUEST) beginTransaction(twoPhase, payload as ClientRequest);
      recordTimeline(state, host);
    },

    onTimer(state, host, values, agent, timer) {
      const twoPhase = context(state, host, values);
      if (timer === COORDINATOR_TIMER) onCoordinatorTimeout(twoPhase);
      else if (timer === IN_DOUBT_TIMER) requestDecisions(twoPhase, agent);
      else if (timer === DEADLINE_TIMER) abortOverdue(twoPhase);
      else if (timer === RESTORE_TIMER) restoreFromArchive(twoPhase, agent);
      else resubmitPending(twoPhase, agent);
      recordTimeline(state, host);
    },

    changed(state, host, values, key) {
      if (key !== 'timeoutSeconds' || !host.alive[COORDINATOR]) return;
      onCoordinatorTimeout(context(state, host, values));
      recordTimeline(state, host);
    },

    crash(state, host, _values, agent) {
      recordTimeline(state, host);
      // A crash loses the client's requests and the coordinator's undecided transactions. The rest is on disk.
      state.participants[agent].pendingRequests = new Map();
      if (agent !== COORDINATOR) return;
      state.active = new Map();
      state.activeRequests = new Set();
      // Only a mutation test makes the coordinator lose its log of commits.
      if (!activeRules.remembersDecisions()) forgetDecisions(state);
    },

    restart(state, host, values, agent, wiped) {
      if (agent === COORDINATOR) state.aborted += state.participants[agent].prepared.size;
      if (wiped) wipeDisk(state, agent);
      recover(context(state, host, values), agent);
      recordTimeline(state, host);
    },
  });
}

export const twoPhaseCommit = createTwoPhaseCommit();

/** The client side: sends a command to the coordinator, and keeps it for retransmission until it is applied. */
function submitCommand(twoPhase: TwoPhase, agent: number, command: unknown): void {
  const { state, host, values } = twoPhase;
  const participant = state.participants[agent];
  const request = createRequest(command, agent, host.now, state.nextSequence);
  if (wasApplied(participant.sessions, request.client, request.sequence)) return;
  if (participant.pendingRequests.size === 0) host.after(agent, RETRY_TIMER, resubmitSeconds(values));
  participant.pendingRequests.set(requestKey(request.client, request.sequence), request);
  sendToCoordinator(twoPhase, agent, request);
  recordTimeline(state, host);
}

function sendToCoordinator(twoPhase: TwoPhase, agent: number, request: ClientRequest): void {
  if (agent === COORDINATOR) beginTransaction(twoPhase, request);
  else twoPhase.host.route(agent, COORDINATOR, CLIENT_REQUEST, 0, request, request.bytes);
}

function resubmitPending(twoPhase: TwoPhase, agent: number): void {
  const { state, host, values } = twoPhase;
  const { pendingRequests } = state.participants[agent];
  if (pendingRequests.size > 0) host.after(agent, RETRY_TIMER, resubmitSeconds(values));
  for (const request of [...pendingRequests.values()].slice(0, MAX_RESUBMIT_BATCH))
    sendToCoordinator(twoPhase, agent, request);
}

/** After a restart, resolves the transactions that the agent had prepared. */
function recover(twoPhase: TwoPhase, agent: number): void {
  const { state, host, values } = twoPhase;
  const { prepared, needsRestore } = state.participants[agent];
  // The timer lets the workload see the empty disk first.
  if (needsRestore) host.after(agent, RESTORE_TIMER, 0);
  if (agent !== COORDINATOR) {
    if (prepared.size > 0) host.after(agent, IN_DOUBT_TIMER, values.timeoutSeconds);
    return;
  }
  // Presumed abort: the coordinator's own prepared transactions have no logged decision, so they abort.
  for (const [transaction, request] of [...prepared])
    applyDecision(twoPhase, agent, transaction, { commitIndex: ABORTED, request });
  host.after(agent, COORDINATOR_TIMER, recheckSeconds(values));
}

function wipeDisk(state: State, agent: number): void {
  state.participants[agent] = { ...createParticipant(), needsRestore: true };
  if (agent === COORDINATOR) forgetDecisions(state);
}

function forgetDecisions(state: State): void {
  state.commitLog = new Map();
  state.unacknowledged = new Map();
}
