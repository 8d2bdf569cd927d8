// Normal-case operation (section 4.2): pre-prepare, prepare and commit. A replica's log has an entry per sequence
// number, and `getLogEntry` returns null outside the watermarks. An entry has a tally of votes for each view and
// digest. A Byzantine replica sends its votes in `voteBlindly`, so it skips the honest multicasts.

import { requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import { isMalicious } from '../shared/adversary.ts';
import { addAgent } from '../shared/agentSet.ts';
import { type Batch, createBatch, type Request } from '../shared/requests.ts';
import { multicast } from '../shared/send.ts';
import { sign } from '../shared/signatures.ts';
import { multicastPrePrepare, voteBlindly } from './byzantine.ts';
import { executeReady } from './execution.ts';
import { RULES } from './explanation.ts';
import { checkCommitted, checkPrepared } from './invariants.ts';
import { COMMIT, PREPARE, type PrePrepare, type Vote, VOTE_BYTES } from './messages.ts';
import { logWindow } from './params.ts';
import { getLogEntry, getTally, startStatusTimer, startViewChangeTimer } from './replica.ts';
import { commitStatement, type Pbft, prepareStatement } from './rules.ts';
import { isPrimary, type LogEntry, primaryOfView, type VoteTally } from './state.ts';

/**
 * The primary assigns sequence numbers to batches of queued requests, up to the high watermark and the
 * pipeline depth.
 */
export function propose(pbft: Pbft, agent: number): void {
  const { state, values, n } = pbft;
  const replica = state.replicas[agent];
  if (!isPrimary(n, agent, replica)) return;
  const highWatermark = replica.stableCheckpoint.sequence + logWindow(values);
  while (
    replica.queue.length > 0 &&
    replica.lastAssigned < highWatermark &&
    replica.lastAssigned - replica.lastExecuted < values.pipeline
  ) {
    const requests: Request[] = [];
    while (requests.length < values.batch && replica.queue.length > 0) {
      const request = replica.queue.shift() as Request;
      if (!wasApplied(replica.sessions, request.client, request.sequence)) requests.push(request);
    }
    if (requests.length === 0) return;
    pbft.host.log?.followed(agent, RULES.propose);
    replica.lastAssigned += 1;
    const sequence = replica.lastAssigned;
    const { view } = replica;
    const batch = multicastPrePrepare(pbft, agent, { view, sequence, batch: createBatch(requests) });
    const entry = getLogEntry(pbft, agent, sequence);
    if (entry !== null) acceptPrePrepare(pbft, agent, entry, { view, sequence, batch });
  }
}

/** A backup accepts one pre-prepare per view and sequence number, and only from the primary. */
export function handlePrePrepare(pbft: Pbft, agent: number, from: number, prePrepare: PrePrepare): void {
  const { state, rules, n } = pbft;
  const replica = state.replicas[agent];
  const { view, sequence, batch } = prePrepare;
  if (view < replica.view || !rules.isFromPrimary(n, view, from)) return;
  const entry = getLogEntry(pbft, agent, sequence);
  if (entry === null) {
    noteHigherSequence(pbft, agent, sequence);
    return;
  }
  if (!batch.requests.every(rules.authentic)) return;
  if (isMalicious(pbft.host, agent))
    voteBlindly(pbft, agent, view, sequence, batch.digest, getTally(pbft, entry, view, batch.digest));
  if (view > replica.view || !replica.active) {
    // The replica has not entered this view yet. It handles the message when it does.
    entry.earlyPrePrepare = prePrepare;
    return;
  }
  pbft.host.log?.followed(agent, RULES.prePrepare);
  if (!rules.isFirstPrePrepare(entry, view, batch)) return;
  const isDuplicate = entry.batch !== null && entry.view === view && entry.batch.digest === batch.digest;
  if (isDuplicate) return;
  for (const request of batch.requests)
    if (!wasApplied(replica.sessions, request.client, request.sequence))
      replica.pendingRequests.set(requestKey(request.client, request.sequence), request);
  startViewChangeTimer(pbft, agent);
  startStatusTimer(pbft, agent);
  acceptPrePrepare(pbft, agent, entry, prePrepare);
}

/** Adds a pre-prepare to the log. A backup then multicasts its prepare. */
export function acceptPrePrepare(
  pbft: Pbft,
  agent: number,
  entry: LogEntry,
  { view, sequence, batch }: PrePrepare,
): void {
  const { state, n } = pbft;
  entry.view = view;
  entry.batch = batch;
  // For display only.
  entry.firstProposal ??= { view, digest: batch.digest };
  entry.prepared = false;
  entry.earlyPrePrepare = null;
  const primary = primaryOfView(n, view);
  const tally = getTally(pbft, entry, view, batch.digest);
  sign(state.signatures, n, sequence, prepareStatement(view, batch.digest), agent);
  // The pre-prepare counts as the primary's vote, but only the primary itself can add its signature.
  countPrepare(pbft, tally, primary);
  if (agent !== primary) {
    if (!isMalicious(pbft.host, agent))
      multicast(pbft, agent, PREPARE, Object.freeze({ view, sequence, digest: batch.digest }), VOTE_BYTES);
    countPrepare(pbft, tally, agent);
  }
  checkQuorums(pbft, agent, entry, tally);
}

function countPrepare({ rules }: Pbft, tally: VoteTally, from: number): void {
  if (!rules.isNewVote(tally.prepares, from)) return;
  addAgent(tally.prepares, from);
  tally.prepareCount += 1;
}

function countCommit({ rules }: Pbft, tally: VoteTally, from: number): void {
  if (!rules.isNewVote(tally.commits, from)) return;
  addAgent(tally.commits, from);
  tally.commitCount += 1;
}

/** Counts a PREPARE or COMMIT message. */
export function handleVote(
  pbft: Pbft,
  agent: number,
  from: number,
  kind: number,
  { view, sequence, digest }: Vote,
): void {
  const replica = pbft.state.replicas[agent];
  if (view < replica.view || sequence <= replica.stableCheckpoint.sequence) return;
  const entry = getLogEntry(pbft, agent, sequence);
  if (entry === null) {
    noteHigherSequence(pbft, agent, sequence);
    return;
  }
  const tally = getTally(pbft, entry, view, digest);
  if (isMalicious(pbft.host, agent)) voteBlindly(pbft, agent, view, sequence, digest, tally);
  if (kind === PREPARE) countPrepare(pbft, tally, from);
  else countCommit(pbft, tally, from);
  // A vote without its pre-prepare suggests a lost message, which the status timer asks for again.
  if (entry.batch === null) startStatusTimer(pbft, agent);
  else if (replica.active && view === replica.view) checkQuorums(pbft, agent, entry, tally);
}

/**
 * A message above the high watermark suggests that this replica is behind, so it starts checking its
 * progress.
 */
function noteHigherSequence(pbft: Pbft, agent: number, sequence: number): void {
  const replica = pbft.state.replicas[agent];
  if (sequence <= replica.stableCheckpoint.sequence || replica.sawHigherSequence) return;
  replica.sawHigherSequence = true;
  startStatusTimer(pbft, agent);
}

/** Once the entry is prepared, multicasts COMMIT. Once it also has a quorum of commits, executes it. */
function checkQuorums(pbft: Pbft, agent: number, entry: LogEntry, tally: VoteTally): void {
  const { state, rules, quorum } = pbft;
  const { batch, view, sequence } = entry;
  if (batch === null || (entry.commitCertificate !== null && entry.prepared)) return;
  if (view !== state.replicas[agent].view || !rules.matchesTally(tally, view, batch.digest)) return;
  if (!entry.prepared && rules.isPrepared(tally, quorum)) becomePrepared(pbft, agent, entry, batch, tally);
  if (entry.commitCertificate !== null || !rules.isCommitted(entry, tally, quorum)) return;
  pbft.host.log?.followed(agent, RULES.committed);
  entry.commitCertificate = Object.freeze({ view, sequence, batch, signers: tally.commits.slice() });
  checkCommitted(pbft, agent, sequence, batch);
  executeReady(pbft, agent);
  propose(pbft, agent);
}

/** Keeps the quorum of prepares as a certificate, and votes to commit. */
function becomePrepared(pbft: Pbft, agent: number, entry: LogEntry, batch: Batch, tally: VoteTally): void {
  const { state, n } = pbft;
  const { view, sequence } = entry;
  pbft.host.log?.followed(agent, RULES.prepared);
  entry.prepared = true;
  entry.preparedCertificate = Object.freeze({ view, sequence, batch, signers: tally.prepares.slice() });
  // A Byzantine replica keeps its first certificate, to present it in a view change when it is out of date.
  if (isMalicious(pbft.host, agent)) entry.firstCertificate ??= entry.preparedCertificate;
  checkPrepared(pbft, agent, view, sequence, batch);
  sign(state.signatures, n, sequence, commitStatement(view, batch.digest), agent);
  if (!isMalicious(pbft.host, agent))
    multicast(pbft, agent, COMMIT, Object.freeze({ view, sequence, digest: batch.digest }), VOTE_BYTES);
  countCommit(pbft, tally, agent);
}
