// Leader election (section 5.2): the rules for candidates and the RequestVote receiver. `persist` starts a disk write
// and so comes before the change that it saves; `sendAfterSync` holds a message until the write is done.

import { NO_AGENT } from '../../../../contract/host.ts';
import { sendAfterSync } from '../../shared/replicatedLog/disk.ts';
import { RULES } from './explanation.ts';
import { BALLOT, type Ballot, TIMEOUT, type Timeout, WIN } from './inside.ts';
import { initLeaderState } from './leader.ts';
import { advanceConfiguration } from './membership.ts';
import { acknowledgeOwnEntries, sendHeartbeats } from './replication.ts';
import {
  append,
  type Entry,
  isVoter,
  lastLogIndex,
  lastLogTerm,
  latestConfiguration,
  NO_OP_ENTRY,
} from './log.ts';
import {
  DENIED,
  GRANTED,
  PRE_VOTE,
  PRE_VOTE_REPLY,
  REQUEST_VOTE,
  REQUEST_VOTE_REPLY,
  type RequestVote,
  type RequestVoteReply,
  VOTE_BYTES,
} from './messages.ts';
import { isQuorum, type Raft } from './rules.ts';
import { persist, resetElectionTimer } from './server.ts';
import { CANDIDATE, ELECTION_TIMER, LEADER, PRE_CANDIDATE, type Server } from './state.ts';

/**
 * Followers and candidates: if the election timeout elapses, start an election. Non-voting servers do not.
 */
export function onElectionTimeout(raft: Raft, agent: number): void {
  const server = raft.state.servers[agent];
  if (server.role === LEADER) return;
  raft.host.log?.decided(agent, TIMEOUT, {
    seconds: raft.host.now - server.electionTimerSetAt,
    wasCandidate: server.role === CANDIDATE,
  } satisfies Timeout);
  resetElectionTimer(raft, agent);
  if (!isVoter(latestConfiguration(server.log), agent)) return;
  // The candidate's own vote is not on disk yet, so its RequestVote messages have not even been sent.
  if (server.role === CANDIDATE && !server.votesGranted.has(agent)) return;
  if (raft.values.preVote) startPreVote(raft, agent);
  else startElection(raft, agent);
}

/** Marks the timeline when the first server gives up on a term that has several candidates and no leader. */
function noteSplitVote({ state: { servers }, host }: Raft, agent: number): void {
  const term = servers[agent].currentTerm;
  const hasLaterTerm = servers.some(({ currentTerm }) => currentTerm > term);
  const inTerm = servers.filter(({ currentTerm }) => currentTerm === term);
  if (hasLaterTerm || inTerm.some(({ role }) => role === LEADER)) return;
  const candidates = inTerm.filter(({ role }) => role === CANDIDATE).length;
  if (candidates > 1)
    host.note(
      'split vote',
      `Split vote: none of ${candidates} candidates has won term ${term}.`,
      agent,
      'bad',
    );
}

/** Candidates: increment currentTerm, vote for self and send RequestVote to all other servers. */
function startElection(raft: Raft, agent: number): void {
  const { state } = raft;
  const server = state.servers[agent];
  raft.host.log?.followed(agent, RULES.timeout);
  noteSplitVote(raft, agent);
  persist(raft, agent);
  server.role = CANDIDATE;
  server.currentTerm += 1;
  server.votedFor = agent;
  server.leaderId = NO_AGENT;
  server.votesGranted = new Set();
  state.elections += 1;
  requestVotes(raft, agent, REQUEST_VOTE, server.currentTerm);
  // The candidate's own vote counts once it is on disk.
  sendAfterSync(raft, agent, agent, REQUEST_VOTE_REPLY, server.currentTerm, GRANTED);
}

function requestVotes(raft: Raft, agent: number, kind: number, term: number): void {
  const { log } = raft.state.servers[agent];
  const request: RequestVote = Object.freeze({
    lastLogIndex: lastLogIndex(log),
    lastLogTerm: lastLogTerm(log),
  });
  const { voters, newVoters } = latestConfiguration(log);
  for (const voter of voters)
    if (voter !== agent) sendAfterSync(raft, agent, voter, kind, term, request, VOTE_BYTES);
  // During a membership change, the servers that are joining vote too.
  for (const voter of newVoters)
    if (voter !== agent && !voters.includes(voter))
      sendAfterSync(raft, agent, voter, kind, term, request, VOTE_BYTES);
}

/** RequestVote receiver: grant one vote per term, to a candidate whose log is at least as up-to-date. */
export function handleRequestVote(
  raft: Raft,
  agent: number,
  candidateId: number,
  term: number,
  request: RequestVote,
): void {
  const { rules } = raft;
  const server = raft.state.servers[agent];
  raft.host.log?.followed(agent, RULES.requestVote);
  const voteGranted =
    term === server.currentTerm &&
    rules.mayVote(server, candidateId) &&
    rules.logIsUpToDate(server.log, request);
  raft.host.log?.kept(agent, BALLOT, candidateId);
  raft.host.log?.decided(agent, BALLOT, {
    candidate: candidateId,
    term,
    request,
    isGranted: voteGranted,
    votedFor: server.votedFor,
    lastIndex: lastLogIndex(server.log),
  } satisfies Ballot);
  if (voteGranted) {
    persist(raft, agent);
    server.votedFor = candidateId;
    resetElectionTimer(raft, agent);
  }
  sendAfterSync(
    raft,
    agent,
    candidateId,
    REQUEST_VOTE_REPLY,
    server.currentTerm,
    voteGranted ? GRANTED : DENIED,
    VOTE_BYTES,
  );
}

/** Candidates: if votes are received from a majority of servers, become leader. */
export function handleRequestVoteReply(
  raft: Raft,
  agent: number,
  from: number,
  term: number,
  reply: RequestVoteReply,
): void {
  const server = raft.state.servers[agent];
  if (server.role !== CANDIDATE || !reply.voteGranted || !raft.rules.countsVote(server, term)) return;
  if (from !== agent) raft.host.log?.followed(agent, RULES.vote);
  raft.host.log?.kept(agent, WIN, from);
  server.votesGranted.add(from);
  if (hasMajorityOfVotes(raft, server)) becomeLeader(raft, agent);
}

const hasMajorityOfVotes = (raft: Raft, server: Server): boolean =>
  isQuorum(raft, latestConfiguration(server.log), (voter) => server.votesGranted.has(voter));

function becomeLeader(raft: Raft, agent: number): void {
  const { state, host } = raft;
  const server = state.servers[agent];
  host.cancel(agent, ELECTION_TIMER);
  host.log?.decided(agent, WIN, [...server.votesGranted]);
  initLeaderState(raft, agent);
  host.note('elected', `Agent ${agent} is elected leader for term ${server.currentTerm}.`, agent, 'good');
  if (raft.values.noOp) {
    persist(raft, agent);
    append(server.log, createNoOp(server.currentTerm, agent, host.now));
  }
  sendHeartbeats(raft, agent);
  acknowledgeOwnEntries(raft, agent);
  advanceConfiguration(raft, agent);
}

/** Committing an entry of the new term also commits all earlier entries (section 8). */
const createNoOp = (term: number, agent: number, now: number): Entry =>
  Object.freeze({
    term,
    kind: NO_OP_ENTRY,
    command: null,
    client: 0,
    sequence: 0,
    via: agent,
    submittedAt: now,
    bytes: 0,
  });

/** Pre-vote: checks that the server could win before it increments its term (dissertation, section 9.6). */
function startPreVote(raft: Raft, agent: number): void {
  const server = raft.state.servers[agent];
  server.role = PRE_CANDIDATE;
  server.leaderId = NO_AGENT;
  server.votesGranted = new Set([agent]);
  if (hasMajorityOfVotes(raft, server)) startElection(raft, agent);
  else requestVotes(raft, agent, PRE_VOTE, server.currentTerm + 1);
}

/** Granting a pre-vote changes no state, so the reply does not wait for the disk. */
export function handlePreVote(
  raft: Raft,
  agent: number,
  candidateId: number,
  term: number,
  request: RequestVote,
): void {
  const { rules, host } = raft;
  const server = raft.state.servers[agent];
  const voteGranted =
    term > server.currentTerm && !hasCurrentLeader(raft, agent) && rules.logIsUpToDate(server.log, request);
  // A grant echoes the proposed term. A denial carries the receiver's term, which may be newer.
  host.route(
    agent,
    candidateId,
    PRE_VOTE_REPLY,
    voteGranted ? term : server.currentTerm,
    voteGranted ? GRANTED : DENIED,
    VOTE_BYTES,
  );
}

export function handlePreVoteReply(
  raft: Raft,
  agent: number,
  from: number,
  term: number,
  reply: RequestVoteReply,
): void {
  const server = raft.state.servers[agent];
  if (server.role !== PRE_CANDIDATE || !reply.voteGranted || term !== server.currentTerm + 1) return;
  server.votesGranted.add(from);
  if (!hasMajorityOfVotes(raft, server)) return;
  resetElectionTimer(raft, agent);
  startElection(raft, agent);
}

/**
 * Whether the server heard from a leader within the minimum election timeout (section 6; dissertation,
 * section 4.2.3).
 */
export function hasCurrentLeader({ state, host, values }: Raft, agent: number): boolean {
  const server = state.servers[agent];
  return server.role === LEADER || host.now - server.leaderContactAt < values.electionTimeoutMin;
}
