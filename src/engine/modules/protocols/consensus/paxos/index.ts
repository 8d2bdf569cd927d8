// Multi-Paxos: L. Lamport, "Paxos Made Simple", 2001, section 3. Every agent is a proposer, an acceptor and a
// learner, as in R. van Renesse and D. Altinbuken, "Paxos Made Moderately Complex", ACM Computing Surveys
// 47(3), 2015.
//
// A proposer whose election timer expires runs phase 1 (Prepare, Promise) once for all unexecuted slots. With
// promises from a majority it becomes leader, and each command then needs only phase 2 (Accept, Accepted).
// The roles are in proposer.ts, acceptor.ts and learner.ts, and the safety conditions are in rules.ts.
//
// Paxos leaves liveness open. Here leaders send heartbeats, acceptors reject a stale ballot with a Nack, and
// a lagging learner asks the leader for the values it missed.

import type { Host } from '../../../../contract/host.ts';
import { defineProtocol, type Protocol } from '../../../../contract/protocol.ts';
import { onDiskSynced } from '../../shared/replicatedLog/disk.ts';
import { timeOutAction } from '../../shared/timeOutAction.ts';
import { paxosDemo } from '../demos.ts';
import { handleAccept, handleHeartbeat, handlePrepare } from './acceptor.ts';
import { handleForwardedRequests, resubmitPending, submitCommand } from './clients.ts';
import { glyphs, RULES } from './explanation.ts';
import { inside } from './inside.ts';
import { describeMessage, inspect } from './inspect.ts';
import { handleCatchUp, learn } from './learner.ts';
import { channels, metrics, verdict } from './metrics.ts';
import { params, type Values, warnings } from './params.ts';
import {
  becomeLeader,
  handleAccepted,
  handleAcceptSynced,
  handleHeartbeatReply,
  handleNack,
  handlePromise,
  sendHeartbeats,
  startPhase1,
} from './proposer.ts';
import { type Paxos, type Rules, standardRules } from './rules.ts';
import { recordBallot, recordPromise } from './raceScene.ts';
import { scenes } from './scenes.ts';
import { discardVolatileState, resetElectionTimer } from './server.ts';
import {
  createBallot,
  createServer,
  createState,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  LEADER,
  RETRY_TIMER,
  type State,
  timers,
} from './state.ts';
import { describeMajority } from '../../shared/quorum.ts';
import { recordTimeline } from './timeline.ts';
import * as kinds from './messages.ts';
import { paxosScaling } from '../scaling.ts';

/** Builds the protocol. Mutation tests pass `overrides` to replace individual rules. */
export function createPaxos(overrides: Partial<Rules> = {}): Protocol<typeof params, State> {
  const activeRules: Rules = { ...standardRules, ...overrides };
  const context = (state: State, host: Host, values: Values): Paxos => ({
    state,
    host,
    values,
    rules: activeRules,
    receive,
  });

  return defineProtocol<typeof params, State>({
    id: 'multi-paxos',
    label: 'Multi-Paxos',
    summary:
      'The leader with the highest ballot proposes a command for each log slot. A value is chosen once a majority accepts it.',
    words: 'Paxos, consensus, state machine replication, SMR, leader election, Lamport, database',
    source:
      'Lamport, Paxos Made Simple, 2001; van Renesse & Altinbuken, Paxos Made Moderately Complex, ACM Computing Surveys 47(3), 2015.',
    profile: {
      sendsToNeighbours: false,
      guarantee: 'crashes',
      compareNotes: [{ lists: ['protocol'], text: 'Announces each commit', measure: 'messages-per-commit' }],
    },
    demo: paxosDemo,
    params,
    timers,
    physicalTimers: ['disk'],
    timerSeconds: (values) => ({
      heartbeat: values.heartbeatSeconds,
      retry: values.timeoutMax,
      disk: values.diskSeconds,
    }),
    scaling: paxosScaling,
    messages: kinds.messages,
    actions: [
      timeOutAction(ELECTION_TIMER, 'Expires its timer, so that it starts phase 1 with a higher ballot.'),
    ],
    channels,
    glyphs,
    scenes,
    rules: RULES,
    metrics,
    verdict,
    warnings,
    paceSeconds: (values) => Math.max(values.heartbeatSeconds, (values.timeoutMin * 2) / 3),

    inspect,
    inside,
    describeMessage,

    init: createState,

    start(state, host, values, agent) {
      const paxos = context(state, host, values);
      const server = state.servers[agent];
      const initialLeader = values.leaderAtStart;
      const hasInitialLeader = initialLeader >= 0 && initialLeader < state.acceptors;
      const initialBallot = createBallot(0, initialLeader, host.n);
      if (hasInitialLeader) {
        server.promisedBallot = initialBallot;
        server.leaderId = initialLeader;
      }
      if (hasInitialLeader && agent === initialLeader) {
        server.ballot = initialBallot;
        becomeLeader(paxos, agent);
        host.after(agent, HEARTBEAT_TIMER, values.heartbeatSeconds);
      } else resetElectionTimer(paxos, agent);
      // Once, after all agents have started.
      if (agent === host.n - 1) recordTimeline(state, host);
    },

    receive(state, host, values, to, from, kind, ballot, payload) {
      receive(context(state, host, values), to, from, kind, ballot, payload);
      if (kind === kinds.PROMISE) recordPromise(state, host, to, from, ballot);
      recordTimeline(state, host);
    },

    onTimer(state, host, values, agent, timer) {
      const paxos = context(state, host, values);
      if (timer === ELECTION_TIMER) startPhase1(paxos, agent);
      else if (timer === HEARTBEAT_TIMER) sendHeartbeats(paxos, agent);
      else if (timer === RETRY_TIMER) resubmitPending(paxos, agent);
      else onDiskSynced(paxos, agent);
      recordBallot(state, host, agent);
      recordTimeline(state, host);
    },

    drawnQuorum: (_state, host) => describeMajority(host, 'learner'),

    agree: (state, host, values, agent, command) =>
      submitCommand(context(state, host, values), agent, command),

    changed(state, host, values, key) {
      if (key !== 'timeoutMin' && key !== 'timeoutMax') return;
      for (let agent = 0; agent < state.acceptors; agent++)
        if (host.alive[agent] && state.servers[agent].role !== LEADER)
          resetElectionTimer(context(state, host, values), agent);
    },

    crash(state, host, values, agent) {
      discardVolatileState(context(state, host, values), agent);
      recordTimeline(state, host);
    },

    restart(state, host, values, agent, wiped) {
      if (wiped) {
        state.servers[agent] = createServer();
        state.commandsDelivered[agent] = 0;
      }
      resetElectionTimer(context(state, host, values), agent);
      recordTimeline(state, host);
    },
  });
}

export const multiPaxos = createPaxos();

function receive(
  paxos: Paxos,
  to: number,
  from: number,
  kind: number,
  ballot: number,
  payload: unknown,
): void {
  switch (kind) {
    case kinds.PREPARE:
      return handlePrepare(paxos, to, from, ballot, payload as kinds.FromSlot);
    case kinds.PROMISE: {
      const hasBecomeLeader = handlePromise(paxos, to, from, ballot, payload as kinds.PromiseReply);
      if (hasBecomeLeader) resubmitPending(paxos, to);
      return;
    }
    case kinds.ACCEPT:
      return handleAccept(paxos, to, from, ballot, payload as kinds.SlotValues);
    case kinds.ACCEPTED:
      return handleAccepted(paxos, to, from, ballot, payload as kinds.AcceptedSlots);
    case kinds.NACK:
      return handleNack(paxos, to, ballot);
    case kinds.CHOSEN:
      return learn(paxos, to, (payload as kinds.SlotValues).slots);
    case kinds.HEARTBEAT:
      return handleHeartbeat(paxos, to, from, ballot, payload as kinds.FromSlot);
    case kinds.CATCH_UP:
      return handleCatchUp(paxos, to, from, payload as kinds.FromSlot);
    case kinds.CLIENT_REQUEST:
      return handleForwardedRequests(paxos, to, payload as kinds.ForwardedRequests);
    case kinds.ACCEPT_SYNCED:
      return handleAcceptSynced(paxos, to, ballot, payload as kinds.SlotValues);
    case kinds.HEARTBEAT_REPLY:
      return handleHeartbeatReply(paxos, to, from, ballot);
  }
}
