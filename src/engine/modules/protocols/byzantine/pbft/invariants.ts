// PBFT's safety properties, checked whenever an honest replica prepares, commits, executes or accepts a
// stable checkpoint. The checks do not use `pbft.rules`, which a mutation test may have broken. They compare with
// `state.history`, the simulation's one record of what honest replicas have executed.

import { HONEST } from '../../../../contract/host.ts';
import { appendToHistory } from '../../shared/replicatedLog/history.ts';
import { markApplied } from '../../shared/replicatedLog/sessions.ts';
import { countCommandsUpTo, executedAt } from '../shared/executed.ts';
import type { Batch, Request } from '../shared/requests.ts';
import { pruneSignatures } from '../shared/signatures.ts';
import { recordViolation } from '../shared/violation.ts';
import type { StableCheckpoint } from './messages.ts';
import type { Pbft } from './rules.ts';
import type { ExecutedBatch } from './state.ts';

/** Two quorums share an honest replica, so only one digest is prepared per view and sequence number. */
export function checkPrepared(pbft: Pbft, agent: number, view: number, sequence: number, batch: Batch): void {
  const { state, host } = pbft;
  if (host.byzantine[agent] !== HONEST) return;
  let digestByView = state.preparedDigests.get(sequence);
  if (digestByView === undefined) {
    digestByView = new Map();
    state.preparedDigests.set(sequence, digestByView);
  }
  const other = digestByView.get(view);
  if (other === undefined) digestByView.set(view, batch.digest);
  else if (other !== batch.digest)
    recordViolation(
      state,
      'Quorum intersection',
      `agent ${agent} prepared a conflicting batch at sequence number ${sequence} in view ${view}.`,
    );
}

/** No two honest replicas commit different batches at one sequence number, even in different views. */
export function checkCommitted(pbft: Pbft, agent: number, sequence: number, batch: Batch): void {
  const { state, host } = pbft;
  if (host.byzantine[agent] !== HONEST) return;
  const executed = executedAt(state.history, sequence);
  // `committedDigests` covers a sequence number only until the history does.
  const other = executed?.batch.digest ?? state.committedDigests.get(sequence);
  if (other === undefined) state.committedDigests.set(sequence, batch.digest);
  else if (other !== batch.digest)
    recordViolation(
      state,
      'Commit safety',
      `agent ${agent} committed a conflicting batch at sequence number ${sequence}.`,
    );
}

/**
 * All honest replicas execute the same signed requests, in the same order, once each. The first to execute a
 * batch adds it to the history.
 */
export function checkExecuted(
  pbft: Pbft,
  agent: number,
  sequence: number,
  batch: Batch,
  commandCount: number,
  stateDigest: number,
): void {
  const { state, host } = pbft;
  if (host.byzantine[agent] !== HONEST) return;
  const executed = executedAt(state.history, sequence);
  const execution = { agent, sequence, batch, commandCount, stateDigest };
  if (executed === undefined) recordFirstExecution(pbft, execution);
  else checkSameExecution(pbft, execution, executed);
}

/** A replica's execution of one batch. `commandCount` and `stateDigest` describe its state afterwards. */
interface Execution {
  agent: number;
  sequence: number;
  batch: Batch;
  commandCount: number;
  stateDigest: number;
}

function checkSameExecution(
  { state }: Pbft,
  { agent, sequence, batch, commandCount, stateDigest }: Execution,
  executed: ExecutedBatch,
): void {
  if (executed.batch.digest !== batch.digest)
    recordViolation(
      state,
      'Agreement',
      `agent ${agent} executes a conflicting batch at sequence number ${sequence}.`,
    );
  else if (executed.stateDigest !== stateDigest)
    recordViolation(
      state,
      'Agreement',
      `the state of agent ${agent} after sequence number ${sequence} differs from an honest replica’s.`,
    );
  else if (executed.commandCount !== commandCount)
    recordViolation(
      state,
      'Integrity',
      `agent ${agent} has executed ${commandCount} requests up to sequence number ${sequence}, but an honest replica executed ${executed.commandCount}.`,
    );
}

function recordFirstExecution(
  { state, host }: Pbft,
  { agent, sequence, batch, commandCount, stateDigest }: Execution,
): void {
  if (state.history.length !== sequence - 1) {
    recordViolation(
      state,
      'Order',
      `agent ${agent} executes sequence number ${sequence}, but no replica has executed ${state.history.length + 1}.`,
    );
    return;
  }
  const newRequests: Request[] = [];
  for (const request of batch.requests) {
    if (!request.authentic)
      recordViolation(
        state,
        'Validity',
        `agent ${agent} executes a request at sequence number ${sequence} that no client has signed.`,
      );
    if (markApplied(state.executedRequests, request.client, request.sequence)) newRequests.push(request);
  }
  if (countCommandsUpTo(state.history, sequence - 1) + newRequests.length !== commandCount)
    recordViolation(
      state,
      'Integrity',
      `agent ${agent} executes a request a second time at sequence number ${sequence}.`,
    );
  appendToHistory(
    state.history,
    Object.freeze({ batch, newRequests: Object.freeze(newRequests), stateDigest, commandCount }),
  );
  state.lastProgressAt = host.now;
  state.committedDigests.delete(sequence);
}

/** The most sequence numbers for which a pending view change can keep signatures from being pruned. */
const MAX_RETAINED_SEQUENCES = 4096;

/**
 * Signatures below `sequence` are obsolete, unless a replica is still retransmitting an old view-change that
 * refers to them.
 */
function oldestReferencedSequence({ state }: Pbft, sequence: number): number {
  let oldest = sequence;
  state.replicas.forEach(({ active, viewChanges }, agent) => {
    // A replica is not `active` during a view change.
    const ownChange = active ? null : viewChanges[agent];
    if (ownChange !== null) oldest = Math.min(oldest, ownChange.stableCheckpoint.sequence);
  });
  return Math.max(oldest, sequence - MAX_RETAINED_SEQUENCES);
}

/** Signatures are kept for this many checkpoint periods before a stable checkpoint. */
const RETAINED_CHECKPOINTS = 8;

/** A stable checkpoint must be a state that honest replicas reached. Also prunes old signatures. */
export function checkStableCheckpoint(
  pbft: Pbft,
  agent: number,
  { sequence, digest }: StableCheckpoint,
): void {
  const { state, host } = pbft;
  if (host.byzantine[agent] !== HONEST) return;
  const executed = executedAt(state.history, sequence);
  if (sequence > 0 && executed?.stateDigest !== digest)
    recordViolation(
      state,
      'Checkpoint',
      `agent ${agent} accepts a stable checkpoint at sequence number ${sequence} that no honest replica reached.`,
    );
  pruneOldRecords(pbft, sequence);
}

/** Drops the signatures and prepared digests that lie well before the stable checkpoint at `sequence`. */
function pruneOldRecords(pbft: Pbft, sequence: number): void {
  const { state, values } = pbft;
  const pruneBelow = oldestReferencedSequence(
    pbft,
    sequence - RETAINED_CHECKPOINTS * values.checkpointPeriod,
  );
  pruneSignatures(state.signatures, pruneBelow);
  for (const preparedSequence of state.preparedDigests.keys())
    if (preparedSequence < pruneBelow) state.preparedDigests.delete(preparedSequence);
}
