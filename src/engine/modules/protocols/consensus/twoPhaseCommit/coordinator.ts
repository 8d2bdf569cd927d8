// The coordinator collects the votes on each transaction (phase 1) and announces its decision (phase 2).
// `state.active` has the undecided transactions, and `activeRequests` their client requests, so that a retry starts no
// second one. A decision's `commitIndex` is its position in the order of commits, or ABORTED.

import { appendToHistory } from '../../shared/replicatedLog/history.ts';
import { type ClientRequest, requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import { ROUNDING_SECONDS } from '../../../../math/timerRounding.ts';
import { RULES } from './explanation.ts';
import { ABORT, COMMIT, HEADER_BYTES, PREPARE, VOTE_COMMIT } from './messages.ts';
import { recheckSeconds } from './params.ts';
import { applyDecision, castVote } from './participant.ts';
import {
  ABORTED,
  COORDINATOR,
  COORDINATOR_TIMER,
  DEADLINE_TIMER,
  type Decision,
  type TwoPhase,
} from './state.ts';

/** Phase 1: ask every participant to prepare. */
export function beginTransaction(twoPhase: TwoPhase, request: ClientRequest): void {
  const { state, host, values } = twoPhase;
  const key = requestKey(request.client, request.sequence);
  if (
    state.activeRequests.has(key) ||
    wasApplied(state.participants[COORDINATOR].sessions, request.client, request.sequence)
  )
    return;
  host.log?.followed(COORDINATOR, RULES.begin);
  const transaction = state.nextTransaction++;
  if (state.active.size === 0) host.after(COORDINATOR, COORDINATOR_TIMER, values.timeoutSeconds);
  state.active.set(transaction, { request, prepared: new Set(), startedAt: host.now });
  state.activeRequests.add(key);
  for (let agent = 0; agent < host.n; agent++)
    if (agent !== COORDINATOR)
      host.route(COORDINATOR, agent, PREPARE, transaction, request, HEADER_BYTES + request.bytes);
  handlePrepare(twoPhase, COORDINATOR, transaction, request);
}

/** Collects an agent's vote. The coordinator is a participant too, and its own vote needs no message. */
export function handlePrepare(
  twoPhase: TwoPhase,
  agent: number,
  transaction: number,
  request: ClientRequest,
): void {
  const vote = castVote(twoPhase, agent, transaction, request);
  if (vote === null) return;
  twoPhase.host.log?.followed(agent, RULES.prepare);
  if (agent !== COORDINATOR)
    twoPhase.host.route(agent, COORDINATOR, vote, transaction, undefined, HEADER_BYTES);
  else if (vote === VOTE_COMMIT) handleVoteCommit(twoPhase, agent, transaction);
  else abortTransaction(twoPhase, transaction);
}

/** Phase 2: commit once all participants are prepared. */
export function handleVoteCommit(twoPhase: TwoPhase, from: number, transaction: number): void {
  const { state, host, rules } = twoPhase;
  const active = state.active.get(transaction);
  if (active === undefined) return;
  active.prepared.add(from);
  if (!rules.mayCommit(active.prepared.size, host.n)) return;
  // An invariant check against the votes that were really cast, which the coordinator itself cannot see.
  if (state.abortVotes.has(transaction) || state.commitVotes.get(transaction)?.size !== host.n)
    host.violate(
      'Commit validity',
      `the coordinator commits transaction ${transaction} although not every participant voted to commit.`,
    );
  decideTransaction(twoPhase, transaction, { commitIndex: state.archive.length, request: active.request });
}

export function abortTransaction(twoPhase: TwoPhase, transaction: number): void {
  const active = twoPhase.state.active.get(transaction);
  if (active) decideTransaction(twoPhase, transaction, { commitIndex: ABORTED, request: active.request });
}

/**
 * A commit is logged and retransmitted until all have acknowledged it. An abort is sent once, because an
 * unknown transaction is presumed aborted.
 */
function decideTransaction(
  twoPhase: TwoPhase,
  transaction: number,
  { commitIndex, request }: Decision,
): void {
  const { state, host } = twoPhase;
  const decision: Decision = Object.freeze({ commitIndex, request });
  host.log?.followed(COORDINATOR, commitIndex === ABORTED ? RULES.abort : RULES.commit);
  state.active.delete(transaction);
  state.activeRequests.delete(requestKey(request.client, request.sequence));
  const others = new Set<number>();
  for (let agent = 0; agent < host.n; agent++) if (agent !== COORDINATOR) others.add(agent);
  if (commitIndex === ABORTED) state.aborted += 1;
  else {
    appendToHistory(state.archive, request);
    state.commitLog.set(transaction, decision);
    state.unacknowledged.set(transaction, others);
  }
  for (const agent of others) sendDecision(twoPhase, agent, transaction, decision);
  applyDecision(twoPhase, COORDINATOR, transaction, decision);
}

function sendDecision({ host }: TwoPhase, agent: number, transaction: number, decision: Decision): void {
  host.route(
    COORDINATOR,
    agent,
    decision.commitIndex === ABORTED ? ABORT : COMMIT,
    transaction,
    decision,
    HEADER_BYTES,
  );
}

/** Once every participant has acknowledged a commit, the coordinator can forget it. */
export function handleAck({ state }: TwoPhase, from: number, transaction: number): void {
  const unacknowledged = state.unacknowledged.get(transaction);
  if (!unacknowledged?.delete(from) || unacknowledged.size > 0) return;
  state.unacknowledged.delete(transaction);
  state.commitLog.delete(transaction);
}

/**
 * Answers a participant that is in doubt. An unknown transaction is presumed aborted (Mohan, Lindsay &
 * Obermarck, TODS 11(4), 1986).
 */
export function handleDecisionRequest(
  twoPhase: TwoPhase,
  from: number,
  transaction: number,
  request: ClientRequest,
): void {
  const { state } = twoPhase;
  if (state.active.has(transaction)) return;
  sendDecision(
    twoPhase,
    from,
    transaction,
    state.commitLog.get(transaction) ?? Object.freeze({ commitIndex: ABORTED, request }),
  );
}

/** Aborts the overdue transactions, and sets a timer if another is due before the coordinator's next timeout. */
export function abortOverdue(twoPhase: TwoPhase): void {
  const { state, host, values } = twoPhase;
  // The oldest comes first.
  for (const [transaction, { startedAt }] of state.active) {
    const remaining = values.timeoutSeconds - (host.now - startedAt) / host.skew[COORDINATOR];
    if (remaining > ROUNDING_SECONDS) {
      if (remaining < recheckSeconds(values)) host.after(COORDINATOR, DEADLINE_TIMER, remaining);
      return;
    }
    abortTransaction(twoPhase, transaction);
  }
}

/** Aborts transactions whose votes are overdue, and retransmits unacknowledged commits. */
export function onCoordinatorTimeout(twoPhase: TwoPhase): void {
  const { state, host, values } = twoPhase;
  abortOverdue(twoPhase);
  for (const [transaction, unacknowledged] of state.unacknowledged) {
    const decision = state.commitLog.get(transaction);
    if (decision) for (const agent of unacknowledged) sendDecision(twoPhase, agent, transaction, decision);
  }
  if (state.active.size > 0 || state.unacknowledged.size > 0)
    host.after(COORDINATOR, COORDINATOR_TIMER, recheckSeconds(values));
}
