// The context of PBFT's handlers, and the conditions that its safety depends on. Section numbers refer to
// Castro and Liskov, OSDI 1999.

import { HONEST, type Host } from '../../../../contract/host.ts';
import { markApplied, type Sessions } from '../../shared/replicatedLog/sessions.ts';
import { countAgents, hasAgent } from '../shared/agentSet.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import { type Batch, NULL_BATCH, type Request } from '../shared/requests.ts';
import { verifySignatures } from '../shared/signatures.ts';
import type { Certificate, NewView, StableCheckpoint, ViewChange } from './messages.ts';
import { logWindow, type Values } from './params.ts';
import { type LogEntry, primaryOfView, type State, viewChangeKey, type VoteTally } from './state.ts';

/** The context that every handler receives. */
export interface Pbft {
  readonly state: State;
  readonly host: Host;
  readonly values: Values;
  readonly rules: Rules;
  readonly callbacks: Callbacks;
  readonly n: number;
  /** The number of Byzantine faults tolerated. */
  readonly f: number;
  /** 2f + 1 when n = 3f + 1. */
  readonly quorum: number;
}

/** Lets checkpoints.ts call back into normalCase.ts without an import cycle. */
export interface Callbacks {
  propose(pbft: Pbft, agent: number): void;
}

/**
 * The conditions that PBFT's safety depends on. Handlers call them through `pbft.rules`, so that a mutation
 * test can break one at a time.
 */
export interface Rules {
  /** The quorum size (section 4: 2f + 1 of 3f + 1). */
  quorum(n: number): number;
  /** A request must carry its client's signature (4.2). */
  authentic(request: Request): boolean;
  /** A pre-prepare must come from the primary of its view (4.2). */
  isFromPrimary(n: number, view: number, from: number): boolean;
  /** The backup has accepted no different pre-prepare for this view and sequence number (4.2). */
  isFirstPrePrepare(entry: LogEntry, view: number, batch: Batch): boolean;
  /** Votes match if they have the same view, sequence number and digest (4.2). */
  matchesTally(tally: VoteTally, view: number, digest: number): boolean;
  /** Each replica's vote counts once. */
  isNewVote(voters: Uint32Array, from: number): boolean;
  /** prepared(m, v, n, i): the pre-prepare and 2f matching prepares (4.2). */
  isPrepared(tally: VoteTally, quorum: number): boolean;
  /** committed-local(m, v, n, i): prepared, and 2f + 1 commits (4.2). */
  isCommitted(entry: LogEntry, tally: VoteTally, quorum: number): boolean;
  /** Requests are executed in sequence number order (4.2). */
  mayExecute(lastExecuted: number, sequence: number): boolean;
  /** Marks a request as executed. Returns false for a duplicate (4.1). */
  executeOnce(sessions: Sessions, client: number, sequence: number): boolean;
  /** The number of matching checkpoint messages that make a checkpoint stable (4.3). */
  checkpointQuorum(quorum: number): number;
  /** What a view-change carries (the paper's P): certificates for everything prepared after the stable checkpoint (4.4). */
  preparedSet(log: Iterable<LogEntry>): Certificate[];
  /** The signatures on a view-change's checkpoint and prepared certificates verify (4.4). */
  isValidViewChange(pbft: Pbft, change: ViewChange): boolean;
  /** The checkpoint at which a new view starts, and the batches that it proposes again (the paper's O) (4.4). */
  computeNewView(changes: readonly ViewChange[]): Pick<NewView, 'stableCheckpoint' | 'prePrepares'>;
  /** A new-view has 2f + 1 valid view-changes, and its checkpoint and batches follow from them (4.4). */
  isValidNewView(pbft: Pbft, newView: NewView): boolean;
  /** A commit certificate has 2f + 1 valid signatures. */
  isValidCommitCertificate(pbft: Pbft, commitCertificate: Certificate): boolean;
  /** The number of matching replies that a client needs (4.1: f + 1). */
  repliesNeeded(f: number): number;
}

/** The texts that replicas sign. */
export const prepareStatement = (view: number, digest: number): string => `prepare ${view} ${digest}`;
export const commitStatement = (view: number, digest: number): string => `commit ${view} ${digest}`;
export const checkpointStatement = (digest: number): string => `checkpoint ${digest}`;

export const standardRules: Rules = {
  quorum: byzantineQuorum,

  authentic: ({ authentic }) => authentic,

  isFromPrimary: (n, view, from) => primaryOfView(n, view) === from,

  isFirstPrePrepare: (entry, view, batch) =>
    entry.batch === null || entry.view < view || entry.batch.digest === batch.digest,

  matchesTally: (tally, view, digest) => tally.view === view && tally.digest === digest,

  isNewVote: (voters, from) => !hasAgent(voters, from),

  isPrepared: (tally, quorum) => tally.prepareCount >= quorum,

  isCommitted: (entry, tally, quorum) => entry.prepared && tally.commitCount >= quorum,

  mayExecute: (lastExecuted, sequence) => sequence === lastExecuted + 1,

  executeOnce: markApplied,

  checkpointQuorum: (quorum) => quorum,

  preparedSet(log) {
    const certificates: Certificate[] = [];
    for (const { preparedCertificate } of log)
      if (preparedCertificate !== null) certificates.push(preparedCertificate);
    return certificates;
  },

  isValidViewChange,

  computeNewView,

  isValidNewView,

  isValidCommitCertificate: (pbft, { view, sequence, batch, signers }) =>
    countAgents(signers) >= pbft.quorum &&
    verifySignatures(
      pbft.state.signatures,
      pbft.host,
      sequence,
      commitStatement(view, batch.digest),
      signers,
    ),

  repliesNeeded: (f) => f + 1,
};

/** The initial checkpoint needs no signatures. */
export function isValidCheckpoint(
  { state, host, rules, quorum }: Pbft,
  { sequence, digest, signers }: StableCheckpoint,
): boolean {
  if (sequence === 0) return digest === 0;
  return (
    countAgents(signers) >= rules.checkpointQuorum(quorum) &&
    verifySignatures(state.signatures, host, sequence, checkpointStatement(digest), signers)
  );
}

function isValidViewChange(pbft: Pbft, { view, stableCheckpoint, prepared }: ViewChange): boolean {
  if (!isValidCheckpoint(pbft, stableCheckpoint)) return false;
  const lowWatermark = stableCheckpoint.sequence;
  const highWatermark = lowWatermark + logWindow(pbft.values);
  return prepared.every((certificate) => {
    const isInWindow = certificate.sequence > lowWatermark && certificate.sequence <= highWatermark;
    return certificate.view < view && isInWindow && isValidPreparedCertificate(pbft, certificate);
  });
}

/** A quorum, including the primary of the certificate's view, has signed its batch. */
function isValidPreparedCertificate(
  { state, host, n, quorum }: Pbft,
  { view, sequence, batch, signers }: Certificate,
): boolean {
  if (countAgents(signers) < quorum || !hasAgent(signers, primaryOfView(n, view))) return false;
  return verifySignatures(state.signatures, host, sequence, prepareStatement(view, batch.digest), signers);
}

/**
 * Starts at the latest stable checkpoint. Each later sequence number gets the batch that was prepared in the
 * highest view, and gaps get the null request.
 */
function computeNewView(changes: readonly ViewChange[]): Pick<NewView, 'stableCheckpoint' | 'prePrepares'> {
  let { stableCheckpoint } = changes[0];
  for (const change of changes)
    if (change.stableCheckpoint.sequence > stableCheckpoint.sequence)
      stableCheckpoint = change.stableCheckpoint;

  const latestBySequence = new Map<number, Certificate>();
  for (const certificate of changes.flatMap(({ prepared }) => prepared)) {
    const other = latestBySequence.get(certificate.sequence);
    if (other === undefined || certificate.view > other.view)
      latestBySequence.set(certificate.sequence, certificate);
  }

  const lastSequence = Math.max(stableCheckpoint.sequence, ...latestBySequence.keys());
  const prePrepares: { sequence: number; batch: Batch }[] = [];
  for (let sequence = stableCheckpoint.sequence + 1; sequence <= lastSequence; sequence++)
    prePrepares.push({ sequence, batch: latestBySequence.get(sequence)?.batch ?? NULL_BATCH });
  return { stableCheckpoint, prePrepares };
}

function isValidNewView(pbft: Pbft, { view, viewChanges, stableCheckpoint, prePrepares }: NewView): boolean {
  const { rules, quorum } = pbft;
  const senders = new Set(viewChanges.map(({ agent }) => agent));
  if (senders.size !== viewChanges.length || senders.size < quorum) return false;
  const areChangesValid = viewChanges.every(
    (change) =>
      change.view === view && isSignedBySender(pbft, change) && rules.isValidViewChange(pbft, change),
  );
  if (!areChangesValid) return false;

  const expected = rules.computeNewView(viewChanges);
  const hasSameCheckpoint =
    expected.stableCheckpoint.sequence === stableCheckpoint.sequence &&
    expected.stableCheckpoint.digest === stableCheckpoint.digest;
  if (!hasSameCheckpoint || expected.prePrepares.length !== prePrepares.length) return false;
  return expected.prePrepares.every(
    ({ sequence, batch }, i) =>
      sequence === prePrepares[i].sequence && batch.digest === prePrepares[i].batch.digest,
  );
}

/** A view-change attributed to an honest replica must be one that it really sent. */
const isSignedBySender = ({ state, host, n }: Pbft, change: ViewChange): boolean =>
  host.byzantine[change.agent] !== HONEST ||
  state.signedViewChanges.get(viewChangeKey(n, change.view, change.agent)) === change;
