// Recovery from message loss (Castro & Liskov 2002, section 5.2). A replica that is stuck multicasts a status
// message, and the others retransmit what it lacks. If they have discarded that part of the log, they send
// their stable checkpoint instead. A replica is `active` unless it is in the middle of a view change.

import { isMalicious } from '../shared/adversary.ts';
import { hasAgent } from '../shared/agentSet.ts';
import { executedAt } from '../shared/executed.ts';
import { multicast, unicast } from '../shared/send.ts';
import { makeStable, requestState } from './checkpoints.ts';
import { execute, executeReady } from './execution.ts';
import { checkCommitted, checkStableCheckpoint } from './invariants.ts';
import {
  type Certificate,
  CHECKPOINT,
  COMMIT,
  COMMIT_CERTIFICATE,
  PRE_PREPARE,
  PREPARE,
  SIGNATURE_BYTES,
  type StableCheckpoint,
  STATE_TRANSFER,
  STATUS,
  type Status,
  VOTE_BYTES,
} from './messages.ts';
import { getLogEntry, startStatusTimer } from './replica.ts';
import { isValidCheckpoint, type Pbft } from './rules.ts';
import { isPrimary, type LogEntry, type Replica } from './state.ts';
import { resendNewView, resendViewChange } from './viewChange.ts';

const MAX_RESENT_ENTRIES = 8;

/** A replica is stuck if it has work to do and has made no progress since the timer was started. */
export function onStatusTimeout(pbft: Pbft, agent: number): void {
  const replica = pbft.state.replicas[agent];
  const { lastStatusCheck, view, lastExecuted, active } = replica;
  const stableCheckpoint = replica.stableCheckpoint.sequence;
  replica.statusArmed = false;
  // It has received a message above its high watermark, so the others are ahead.
  const isBehind = replica.sawHigherSequence;
  replica.sawHigherSequence = false;
  if (!isBehind && !hasUnfinishedWork(pbft, agent)) return;
  const isStuck =
    lastStatusCheck.view === view &&
    lastStatusCheck.lastExecuted === lastExecuted &&
    lastStatusCheck.active === active;
  if (isStuck) {
    const status: Status = Object.freeze({ view, active, lastExecuted, stableCheckpoint });
    multicast(pbft, agent, STATUS, status, VOTE_BYTES);
  }
  if (needsState(replica)) requestState(pbft, agent);
  startStatusTimer(pbft, agent);
}

/** Whether the replica knows of a stable checkpoint beyond what it has executed. */
const needsState = ({ checkpointToFetch, lastExecuted }: Replica): boolean =>
  checkpointToFetch !== null && checkpointToFetch.sequence > lastExecuted;

function hasUnfinishedWork({ state }: Pbft, agent: number): boolean {
  const replica = state.replicas[agent];
  const { active, pendingRequests, log, lastExecuted } = replica;
  if (!active || pendingRequests.size > 0 || needsState(replica)) return true;
  for (const entry of log.values())
    if (entry.sequence > lastExecuted && entry.tallies.length > 0) return true;
  return false;
}

/** Sends the stuck replica what it lacks: the current view, checkpoints and log entries. */
export function handleStatus(pbft: Pbft, agent: number, from: number, status: Status): void {
  if (isMalicious(pbft.host, agent)) return;
  const replica = pbft.state.replicas[agent];
  const hasMissedNewView = status.view < replica.view || (status.view === replica.view && !status.active);
  if (!replica.active && status.view <= replica.view) resendViewChange(pbft, agent, from);
  else if (replica.active && hasMissedNewView) resendNewView(pbft, agent, from);
  if (replica.stableCheckpoint.sequence > status.stableCheckpoint)
    sendState(pbft, agent, from, status.lastExecuted);
  resendCheckpoints(pbft, agent, from, status.stableCheckpoint);
  resendLogEntries(pbft, agent, from, status.lastExecuted);
}

/** Resends this replica's messages for the first sequence numbers after the receiver's `lastExecuted`. */
function resendLogEntries(pbft: Pbft, agent: number, to: number, lastExecuted: number): void {
  const replica = pbft.state.replicas[agent];
  const first = Math.max(lastExecuted, replica.stableCheckpoint.sequence) + 1;
  for (let sequence = first; sequence < first + MAX_RESENT_ENTRIES; sequence++) {
    const entry = replica.log.get(sequence);
    if (entry === undefined) continue;
    if (entry.commitCertificate !== null) {
      sendCommitCertificate(pbft, agent, to, entry);
      continue;
    }
    if (!replica.active || entry.batch === null || entry.view !== replica.view) continue;
    const { view, batch } = entry;
    const vote = Object.freeze({ view, sequence, digest: batch.digest });
    if (isPrimary(pbft.n, agent, replica)) {
      const prePrepare = Object.freeze({ view, sequence, batch });
      unicast(pbft, agent, to, PRE_PREPARE, prePrepare, VOTE_BYTES + batch.bytes);
    } else unicast(pbft, agent, to, PREPARE, vote, VOTE_BYTES);
    if (entry.prepared) unicast(pbft, agent, to, COMMIT, vote, VOTE_BYTES);
  }
}

/** Resends this replica's checkpoint messages for sequence numbers after `above`. */
function resendCheckpoints(pbft: Pbft, agent: number, to: number, above: number): void {
  for (const { sequence, digest, signers } of pbft.state.replicas[agent].checkpoints)
    if (sequence > above && hasAgent(signers, agent))
      unicast(pbft, agent, to, CHECKPOINT, Object.freeze({ sequence, digest }), VOTE_BYTES);
}

function sendCommitCertificate(pbft: Pbft, agent: number, to: number, entry: LogEntry): void {
  if (entry.commitCertificate === null) return;
  const bytes = VOTE_BYTES + entry.commitCertificate.batch.bytes + SIGNATURE_BYTES * pbft.quorum;
  unicast(pbft, agent, to, COMMIT_CERTIFICATE, entry.commitCertificate, bytes);
}

/** A forwarded commit certificate commits the batch at this replica too. */
export function handleCommitCertificate(pbft: Pbft, agent: number, commitCertificate: Certificate): void {
  const entry = getLogEntry(pbft, agent, commitCertificate.sequence);
  if (
    entry === null ||
    entry.commitCertificate !== null ||
    !pbft.rules.isValidCommitCertificate(pbft, commitCertificate)
  )
    return;
  entry.commitCertificate = commitCertificate;
  checkCommitted(pbft, agent, commitCertificate.sequence, commitCertificate.batch);
  executeReady(pbft, agent);
}

/** Sends the stable checkpoint. The message size includes the batches that the receiver has not executed. */
export function sendState(pbft: Pbft, agent: number, to: number, lastExecuted: number): void {
  const { stableCheckpoint } = pbft.state.replicas[agent];
  let bytes = VOTE_BYTES + SIGNATURE_BYTES * pbft.quorum;
  for (let sequence = lastExecuted + 1; sequence <= stableCheckpoint.sequence; sequence++)
    bytes += executedAt(pbft.state.history, sequence)?.batch.bytes ?? 0;
  unicast(pbft, agent, to, STATE_TRANSFER, stableCheckpoint, bytes);
}

/**
 * Adopts the state of a stable checkpoint, whose digest rules out a forgery. The batches are replayed from
 * the shared history.
 */
export function handleStateTransfer(pbft: Pbft, agent: number, stableCheckpoint: StableCheckpoint): void {
  const { state } = pbft;
  const replica = state.replicas[agent];
  if (
    stableCheckpoint.sequence <= replica.stableCheckpoint.sequence ||
    !isValidCheckpoint(pbft, stableCheckpoint)
  )
    return;
  if (executedAt(state.history, stableCheckpoint.sequence)?.stateDigest !== stableCheckpoint.digest) {
    // A quorum has signed a state that no honest replica reached. The check reports that as a violation.
    checkStableCheckpoint(pbft, agent, stableCheckpoint);
    return;
  }
  while (replica.lastExecuted < stableCheckpoint.sequence) {
    const entry = executedAt(state.history, replica.lastExecuted + 1);
    if (entry === undefined) return;
    execute(pbft, agent, replica.lastExecuted + 1, entry.batch);
  }
  makeStable(pbft, agent, stableCheckpoint);
}
