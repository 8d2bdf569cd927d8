// A participant votes on each transaction, and then commits or aborts as the coordinator decides. Between its
// vote to commit and the decision, the transaction is `prepared` and the participant is in doubt. A decision's
// `commitIndex` is its position in the order of commits, or ABORTED.
//
// Commits are counted in three ways:
// - `participant.applied`: all that this participant has applied, and so the next position to apply.
// - `participant.distinctCommands`: the same, without the repeats of a retried request.
// - `state.committedAnywhere`: all that any participant has applied, for the metrics.

import { historyAt } from '../../shared/replicatedLog/history.ts';
import { type ClientRequest, markApplied, requestKey } from '../../shared/replicatedLog/sessions.ts';
import { RULES } from './explanation.ts';
import { ACK, DECISION_REQUEST, HEADER_BYTES, VOTE_ABORT, VOTE_COMMIT } from './messages.ts';
import {
  ABORTED,
  COORDINATOR,
  type Decision,
  IN_DOUBT_TIMER,
  type Outcome,
  type Participant,
  type State,
  type TwoPhase,
} from './state.ts';

/** The number of finished transactions that a participant remembers. */
const MAX_FINISHED = 4096;
/** Above this many outcomes, the atomicity check forgets the older half, to bound its memory. */
const MAX_OUTCOMES = 20_000;

/**
 * Phase 1: returns VOTE_COMMIT or VOTE_ABORT, or null if there is nothing to send. After voting to commit, a
 * participant can neither commit nor abort until it learns the decision.
 */
export function castVote(
  twoPhase: TwoPhase,
  agent: number,
  transaction: number,
  request: ClientRequest,
): number | null {
  const { state, host, values } = twoPhase;
  const participant = state.participants[agent];
  if (participant.finished.has(transaction)) return null;
  // Repeat the vote for a duplicate Prepare.
  if (participant.prepared.has(transaction)) return agent === COORDINATOR ? null : VOTE_COMMIT;

  if (values.refusal > 0 && host.chance.at(agent).uniform() < values.refusal) {
    state.abortVotes.set(transaction, (state.abortVotes.get(transaction) ?? new Set<number>()).add(agent));
    markFinished(participant, transaction);
    recordOutcome(twoPhase, agent, transaction, 'abort');
    return VOTE_ABORT;
  }
  if (participant.prepared.size === 0) host.after(agent, IN_DOUBT_TIMER, values.timeoutSeconds);
  participant.prepared.set(transaction, request);
  participant.preparedAt.set(transaction, host.now);
  recordCommitVote(state, agent, transaction);
  return VOTE_COMMIT;
}

/** Phase 2: carry out the decision and acknowledge it. */
export function handleDecision(
  twoPhase: TwoPhase,
  agent: number,
  transaction: number,
  decision: Decision,
): void {
  applyDecision(twoPhase, agent, transaction, decision);
  twoPhase.host.route(agent, COORDINATOR, ACK, transaction, undefined, HEADER_BYTES);
}

/** A participant in doubt keeps asking the coordinator, however long it is down. */
export function requestDecisions(twoPhase: TwoPhase, agent: number): void {
  const { state, host, values, rules } = twoPhase;
  const { prepared } = state.participants[agent];
  if (prepared.size === 0) return;
  host.after(agent, IN_DOUBT_TIMER, values.timeoutSeconds);
  if (agent === COORDINATOR) return;
  host.log?.followed(agent, RULES.inDoubt);
  for (const [transaction, request] of prepared) {
    // Only a mutation test makes a participant give up and abort on its own.
    if (rules.waitsInDoubt())
      host.route(agent, COORDINATOR, DECISION_REQUEST, transaction, request, HEADER_BYTES);
    else applyDecision(twoPhase, agent, transaction, { commitIndex: ABORTED, request });
  }
}

/** Commits are applied in the coordinator's order, so one that arrives early is buffered. */
export function applyDecision(
  twoPhase: TwoPhase,
  agent: number,
  transaction: number,
  decision: Decision,
): void {
  const { state, host } = twoPhase;
  const participant = state.participants[agent];
  // The reply to an old decision request can arrive after the commit was applied, acknowledged and forgotten.
  if (participant.finished.has(transaction)) return;
  const { commitIndex, request } = decision;
  const waited = host.now - (participant.preparedAt.get(transaction) ?? host.now);
  state.longestDoubt = Math.max(state.longestDoubt, waited);
  participant.latestDoubt = waited;
  participant.prepared.delete(transaction);
  participant.preparedAt.delete(transaction);
  markFinished(participant, transaction);
  recordOutcome(twoPhase, agent, transaction, commitIndex === ABORTED ? 'abort' : 'commit');
  participant.hasJustAborted = commitIndex === ABORTED;
  if (commitIndex === ABORTED) {
    participant.aborted += 1;
    return;
  }
  // A repeated decision gets this far if its transaction is so old that `finished` has dropped it.
  if (commitIndex < participant.applied) return;
  participant.outOfOrderCommits.set(commitIndex, request);
  applyBufferedCommits(twoPhase, agent);
}

/** Applies commits in order, until the next one is missing. */
function applyBufferedCommits(twoPhase: TwoPhase, agent: number): void {
  const participant = twoPhase.state.participants[agent];
  for (;;) {
    const next = participant.outOfOrderCommits.get(participant.applied);
    if (next === undefined) return;
    participant.outOfOrderCommits.delete(participant.applied);
    applyCommit(twoPhase, agent, participant.applied++, next);
  }
}

/** Applies all earlier commits again after the loss of a disk, because later ones must follow them. */
export function restoreFromArchive(twoPhase: TwoPhase, agent: number): void {
  const { archive, participants } = twoPhase.state;
  const participant = participants[agent];
  participant.needsRestore = false;
  for (let index = participant.applied; index < archive.length; index++) {
    const request = historyAt(archive, index);
    if (request) participant.outOfOrderCommits.set(index, request);
  }
  applyBufferedCommits(twoPhase, agent);
}

/** Messages arrive only for recent transactions, so the oldest half is dropped when the set is full. */
function markFinished({ finished }: Participant, transaction: number): void {
  finished.add(transaction);
  if (finished.size <= MAX_FINISHED) return;
  let remaining = MAX_FINISHED / 2;
  for (const oldest of finished) {
    if (remaining-- === 0) return;
    finished.delete(oldest);
  }
}

function applyCommit(
  { state, host }: TwoPhase,
  agent: number,
  commitIndex: number,
  { client, sequence, command, submittedAt }: ClientRequest,
): void {
  const participant = state.participants[agent];
  participant.pendingRequests.delete(requestKey(client, sequence));
  // The metrics count a commit when the first participant applies it. The others find the count already past it.
  if (commitIndex >= state.committedAnywhere) {
    state.committedAnywhere = commitIndex + 1;
    state.latencySum += host.now - submittedAt;
  }
  // A retried request can commit twice. `sessions` holds the requests applied here, so the host hears of each once.
  const isNew = markApplied(participant.sessions, client, sequence);
  if (!isNew) return;
  participant.distinctCommands += 1;
  host.committed(agent, commitIndex, command);
}

/** For the check that a transaction commits only if all participants voted to commit. */
function recordCommitVote({ commitVotes }: State, agent: number, transaction: number): void {
  const voters = commitVotes.get(transaction);
  if (voters) voters.add(agent);
  else commitVotes.set(transaction, new Set([agent]));
}

/** Checks atomicity: all participants reach the same outcome. */
function recordOutcome(
  { state, host }: TwoPhase,
  agent: number,
  transaction: number,
  outcome: Outcome,
): void {
  const known = state.outcomes.get(transaction);
  if (known === undefined) {
    state.outcomes.set(transaction, outcome);
    if (state.outcomes.size > MAX_OUTCOMES) pruneOutcomes(state);
  } else if (known !== outcome) {
    const [verb, otherVerb] = outcome === 'commit' ? ['commits', 'aborted'] : ['aborts', 'committed'];
    host.violate(
      'Atomicity',
      `agent ${agent} ${verb} transaction ${transaction}, which another has ${otherVerb}.`,
    );
  }
}

function pruneOutcomes(state: State): void {
  let remaining = MAX_OUTCOMES / 2;
  for (const transaction of state.outcomes.keys()) {
    if (remaining-- === 0) return;
    state.outcomes.delete(transaction);
    state.commitVotes.delete(transaction);
    state.abortVotes.delete(transaction);
  }
}
