// Raft: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended version),
// 2014, with pre-vote, client sessions and parallel disk writes from Ongaro's dissertation (Stanford, 2014).
//
// Servers elect a leader for a term. The leader appends client commands to its log, replicates them with
// AppendEntries and commits an entry once a majority has stored it. Figure 2 of the paper maps to these
// files:
//
//   State                                state.ts, log.ts
//   RPC arguments and results            messages.ts
//   Rules for all servers                server.ts, and `receive` below
//   Candidates, RequestVote receiver     election.ts
//   Followers, AppendEntries receiver    follower.ts
//   Leaders                              leader.ts, replication.ts, membership.ts
//
// The conditions that safety depends on are in rules.ts, and invariants.ts checks the properties of Figure 3.
//
// Differences from the paper: an RPC is two one-way messages; followers forward client commands instead of
// redirecting the client; a snapshot is sent as one message; and an AppendEntries without entries has its own
// message kind, so that heartbeats can be shown and counted separately.

import type { Host } from '../../../../contract/host.ts';
import { defineProtocol, type Protocol } from '../../../../contract/protocol.ts';
import { onDiskSynced } from '../../shared/replicatedLog/disk.ts';
import { timeOutAction } from '../../shared/timeOutAction.ts';
import { raftDemo } from '../demos.ts';
import { handleForwardedRequests, resubmitPending, submitCommand } from './clients.ts';
import {
  handlePreVote,
  handlePreVoteReply,
  handleRequestVote,
  handleRequestVoteReply,
  hasCurrentLeader,
  onElectionTimeout,
} from './election.ts';
import { scenes } from './scenes.ts';
import { glyphs, RULES } from './explanation.ts';
import { handleAppendEntries, handleInstallSnapshot } from './follower.ts';
import { inside } from './inside.ts';
import { describeMessage, inspect } from './inspect.ts';
import { checkInvariants, resetObservation } from './invariants.ts';
import { advanceConfiguration } from './membership.ts';
import { sendHeartbeats } from './replication.ts';
import { handleAppendEntriesReply, handleInstallSnapshotReply, initLeaderState } from './leader.ts';
import { channels, metrics, verdict } from './metrics.ts';
import { params, targetVoterCount, type Values, warnings } from './params.ts';
import { type Raft, type Rules, standardRules } from './rules.ts';
import {
  discardVolatileState,
  resetElectionTimer,
  stepDown,
  trackCurrentLeader,
  wipeDisk,
} from './server.ts';
import {
  createState,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  LEADER,
  markForCheck,
  RETRY_TIMER,
  type State,
  timers,
} from './state.ts';
import { describeMajority } from '../../shared/quorum.ts';
import * as messages from './messages.ts';
import { raftScaling } from '../scaling.ts';

/** Builds the protocol. Mutation tests and evidence cases pass `overrides` to replace individual rules. */
export function createRaft(overrides: Partial<Rules> = {}): Protocol<typeof params, State> {
  const activeRules: Rules = { ...standardRules, ...overrides };
  const context = (state: State, host: Host, values: Values): Raft => ({
    state,
    host,
    values,
    rules: activeRules,
    receive,
  });

  return defineProtocol<typeof params, State>({
    id: 'raft',
    label: 'Raft',
    summary:
      'Servers elect a leader, which replicates a log of commands and commits each entry once a majority has stored it.',
    words:
      'consensus, leader election, log replication, state machine replication, SMR, quorum, etcd, Kubernetes, database',
    source:
      'Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm, 2014, Figure 2; Ongaro, dissertation, Stanford 2014.',
    profile: { sendsToNeighbours: false, guarantee: 'crashes' },
    demo: raftDemo,
    params,
    timers,
    physicalTimers: ['disk'],
    timerSeconds: (values) => ({
      heartbeat: values.heartbeatSeconds,
      retry: values.electionTimeoutMax,
      disk: values.diskSeconds,
    }),
    messages: messages.messages,
    actions: [timeOutAction(ELECTION_TIMER, 'Expires its election timer, so that it stands for election.')],
    channels,
    glyphs,
    scenes,
    rules: RULES,
    metrics,
    verdict,
    warnings,
    paceSeconds: (values) => Math.max(values.heartbeatSeconds, (values.electionTimeoutMin * 2) / 3),

    inspect,
    inside,
    describeMessage,

    scaling: raftScaling,

    init: createState,

    start(state, host, values, agent) {
      const raft = context(state, host, values);
      const server = state.servers[agent];
      // Every server starts as if this one had won term 1. With -1 or a non-voter, they start with an election.
      const initialLeader = values.leaderAtStart;
      const hasInitialLeader = initialLeader >= 0 && initialLeader < targetVoterCount(host.n, values);
      if (hasInitialLeader) {
        server.currentTerm = 1;
        server.votedFor = initialLeader;
        server.leaderId = initialLeader;
        server.leaderContactAt = host.now;
      }
      if (hasInitialLeader && agent === initialLeader) {
        initLeaderState(raft, agent);
        host.after(agent, HEARTBEAT_TIMER, values.heartbeatSeconds);
      } else resetElectionTimer(raft, agent);
      markForCheck(state, agent);
    },

    receive(state, host, values, to, from, kind, term, payload) {
      markForCheck(state, to);
      receive(context(state, host, values), to, from, kind, term, payload);
    },

    onTimer(state, host, values, agent, timer) {
      markForCheck(state, agent);
      const raft = context(state, host, values);
      if (timer === ELECTION_TIMER) onElectionTimeout(raft, agent);
      else if (timer === HEARTBEAT_TIMER) sendHeartbeats(raft, agent);
      else if (timer === RETRY_TIMER) resubmitPending(raft, agent);
      else onDiskSynced(raft, agent);
    },

    drawnQuorum: (_state, host) => describeMajority(host, 'observer'),

    agree(state, host, values, agent, command) {
      markForCheck(state, agent);
      submitCommand(context(state, host, values), agent, command);
    },

    crash(state, host, values, agent) {
      const raft = context(state, host, values);
      discardVolatileState(raft, agent);
      resetObservation(raft, agent);
      trackCurrentLeader(raft);
    },

    restart(state, host, values, agent, wiped) {
      const raft = context(state, host, values);
      if (wiped) wipeDisk(raft, agent);
      resetObservation(raft, agent);
      resetElectionTimer(raft, agent);
    },

    changed(state, host, values, key) {
      if (key === 'electionTimeoutMin' || key === 'electionTimeoutMax')
        for (let agent = 0; agent < host.n; agent++)
          if (host.alive[agent] && state.servers[agent].role !== LEADER)
            resetElectionTimer(context(state, host, values), agent);
      // The user has changed the number of voting servers, which starts a membership change.
      if (key !== 'servers') return;
      const raft = context(state, host, values);
      for (let agent = 0; agent < host.n; agent++) {
        if (state.servers[agent].role !== LEADER || !host.alive[agent]) continue;
        markForCheck(state, agent);
        advanceConfiguration(raft, agent);
      }
    },

    check: (state, host, values) => checkInvariants(context(state, host, values)),
  });
}

export const raft = createRaft();

function receive(raft: Raft, to: number, from: number, kind: number, term: number, payload: unknown): void {
  const server = raft.state.servers[to];

  // These messages never raise the receiver's term.
  if (kind === messages.CLIENT_REQUEST)
    return handleForwardedRequests(raft, to, payload as messages.ForwardedRequests);
  if (kind === messages.PRE_VOTE) return handlePreVote(raft, to, from, term, payload as messages.RequestVote);
  if (kind === messages.PRE_VOTE_REPLY && (payload as messages.RequestVoteReply).voteGranted)
    return handlePreVoteReply(raft, to, from, term, payload as messages.RequestVoteReply);
  // Leader stickiness: a server that has heard from a leader ignores candidates, so removed ones cannot disrupt it.
  if (kind === messages.REQUEST_VOTE && raft.values.disregardRivals && hasCurrentLeader(raft, to)) return;

  // All servers: if a request or response contains term T > currentTerm, convert to follower (section 5.1).
  if (term > server.currentTerm) {
    const isAppendEntries = kind === messages.APPEND_ENTRIES || kind === messages.HEARTBEAT;
    if (!raft.rules.adoptsHigherTerm(server, isAppendEntries)) return;
    stepDown(raft, to, term);
  }

  switch (kind) {
    case messages.APPEND_ENTRIES:
    case messages.HEARTBEAT:
      return handleAppendEntries(raft, to, from, kind, term, payload as messages.AppendEntries);
    case messages.APPEND_ENTRIES_REPLY:
    case messages.HEARTBEAT_REPLY:
      return handleAppendEntriesReply(raft, to, from, term, payload as messages.AppendEntriesReply);
    case messages.REQUEST_VOTE:
      return handleRequestVote(raft, to, from, term, payload as messages.RequestVote);
    case messages.REQUEST_VOTE_REPLY:
      return handleRequestVoteReply(raft, to, from, term, payload as messages.RequestVoteReply);
    case messages.INSTALL_SNAPSHOT:
      return handleInstallSnapshot(raft, to, from, term, payload as messages.InstallSnapshot);
    case messages.INSTALL_SNAPSHOT_REPLY:
      return handleInstallSnapshotReply(raft, to, from, term, payload as messages.InstallSnapshotReply);
  }
}
