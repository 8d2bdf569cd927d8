// Sends the PBFT messages that a Byzantine replica can tamper with. The exported functions cover the honest
// case too, so the handlers need not ask who is Byzantine. An equivocating replica tells different replicas
// different things, and a lying one tells all the same falsehood.

import { EQUIVOCATING, LYING } from '../../../../contract/host.ts';
import { createFakeBatch, isMalicious, randomSplit, sendTwoVersions } from '../shared/adversary.ts';
import { createFullAgentSet } from '../shared/agentSet.ts';
import { type Batch, NULL_BATCH } from '../shared/requests.ts';
import { multicast, unicast } from '../shared/send.ts';
import type { Pbft } from './rules.ts';
import { primaryOfView, type State, type VoteTally } from './state.ts';
import * as messages from './messages.ts';

/** How many of the latest made-up digests are remembered. */
const MAX_FAKE_DIGESTS = 256;

/** The probabilities with which a Byzantine replica takes each opportunity to misbehave. */
const FORGED_PROPOSAL_PROBABILITY = 0.5;
const EXTRA_VOTE_PROBABILITY = 0.2;
const OUTDATED_CERTIFICATES_PROBABILITY = 0.5;
const NULL_BATCH_PROBABILITY = 0.5;

/** The number of certificates that a lying replica forges for a view-change. */
const FORGED_CERTIFICATES = 3;

function recordFakeDigest({ fakeDigests }: State, digest: number): void {
  fakeDigests.push(digest);
  if (fakeDigests.length > MAX_FAKE_DIGESTS) fakeDigests.shift();
}

/** A batch that no real client submitted. The adversary's own client signs it, unless it `isForged`. */
function inventBatch({ state, host }: Pbft, agent: number, { isForged = false } = {}): Batch {
  const batch = createFakeBatch(host, state.fakeCount++, agent, !isForged);
  recordFakeDigest(state, batch.digest);
  return batch;
}

/** Sends a different version of a message to each of two random halves of the honest replicas. */
function equivocate(
  pbft: Pbft,
  agent: number,
  kind: number,
  versions: readonly [unknown, unknown],
  bytes: number,
): void {
  const side = randomSplit(pbft.host, agent);
  sendTwoVersions(pbft.host, agent, side, (to, version) =>
    unicast(pbft, agent, to, kind, versions[version], bytes),
  );
}

/**
 * An equivocating primary proposes two batches, and a lying one sometimes proposes a forged batch. Returns
 * the batch that the primary logs.
 */
export function multicastPrePrepare(
  pbft: Pbft,
  agent: number,
  { view, sequence, batch }: messages.PrePrepare,
): Batch {
  const bytes = messages.VOTE_BYTES + batch.bytes;
  if (!isMalicious(pbft.host, agent)) {
    multicast(pbft, agent, messages.PRE_PREPARE, Object.freeze({ view, sequence, batch }), bytes);
    return batch;
  }
  if (pbft.host.byzantine[agent] === EQUIVOCATING) {
    const fakeBatch = inventBatch(pbft, agent);
    const first = Object.freeze({ view, sequence, batch });
    const second = Object.freeze({ view, sequence, batch: fakeBatch });
    equivocate(pbft, agent, messages.PRE_PREPARE, [first, second], bytes);
    voteBlindly(pbft, agent, view, sequence, fakeBatch.digest);
    voteBlindly(pbft, agent, view, sequence, batch.digest);
    return batch;
  }
  const forges = pbft.host.chance.at(agent).flip(FORGED_PROPOSAL_PROBABILITY);
  const proposed = forges ? inventBatch(pbft, agent, { isForged: true }) : batch;
  multicast(pbft, agent, messages.PRE_PREPARE, Object.freeze({ view, sequence, batch: proposed }), bytes);
  voteBlindly(pbft, agent, view, sequence, proposed.digest);
  return proposed;
}

/**
 * A Byzantine replica immediately prepares and commits every digest it sees. A lying one sometimes votes for
 * a fake digest as well.
 */
export function voteBlindly(
  pbft: Pbft,
  agent: number,
  view: number,
  sequence: number,
  digest: number,
  tally?: VoteTally,
): void {
  // If the replica's tally for the digest has votes, it has seen the digest and voted before.
  if (tally && tally.prepareCount + tally.commitCount > 0) return;
  const { host } = pbft;
  const voteFor = (chosenDigest: number): void => {
    const vote = Object.freeze({ view, sequence, digest: chosenDigest });
    multicast(pbft, agent, messages.PREPARE, vote, messages.VOTE_BYTES);
    multicast(pbft, agent, messages.COMMIT, vote, messages.VOTE_BYTES);
  };
  voteFor(digest);
  if (host.byzantine[agent] === LYING && host.chance.at(agent).flip(EXTRA_VOTE_PROBABILITY))
    voteFor(inventBatch(pbft, agent).digest);
}

/**
 * An honest replica sends its digest. A Byzantine one also sends a false digest, sometimes for a future
 * checkpoint.
 */
export function multicastCheckpoint(
  pbft: Pbft,
  agent: number,
  { sequence, digest }: { sequence: number; digest: number },
): void {
  const truth = Object.freeze({ sequence, digest });
  if (!isMalicious(pbft.host, agent)) {
    multicast(pbft, agent, messages.CHECKPOINT, truth, messages.VOTE_BYTES);
    return;
  }
  const periodsAhead = pbft.host.chance.at(agent).below(2);
  const fakeSequence = sequence + pbft.values.checkpointPeriod * periodsAhead;
  // The counter serves as a digest that differs from every earlier false one.
  pbft.state.fakeCount += 1;
  const lie = Object.freeze({ sequence: fakeSequence, digest: pbft.state.fakeCount });
  recordFakeDigest(pbft.state, lie.digest);
  equivocate(pbft, agent, messages.CHECKPOINT, [truth, lie], messages.VOTE_BYTES);
}

/**
 * An equivocating replica omits its prepared certificates or presents outdated ones. A lying replica presents
 * forged ones.
 */
export function corruptViewChange(
  pbft: Pbft,
  agent: number,
  change: messages.ViewChange,
): messages.ViewChange {
  if (!isMalicious(pbft.host, agent)) return change;
  const prepared =
    pbft.host.byzantine[agent] === EQUIVOCATING
      ? withholdCertificates(pbft, agent)
      : forgeCertificates(pbft, agent, change.view - 1);
  return Object.freeze({ ...change, prepared: Object.freeze(prepared) });
}

/** Either no certificates, or the oldest one that the replica has for each sequence number. */
function withholdCertificates({ state, host }: Pbft, agent: number): messages.Certificate[] {
  if (!host.chance.at(agent).flip(OUTDATED_CERTIFICATES_PROBABILITY)) return [];
  return [...state.replicas[agent].log.values()].flatMap(({ firstCertificate }) => firstCertificate ?? []);
}

/**
 * Certificates that claim every replica's signature, for the sequence numbers around the last one executed.
 */
function forgeCertificates(pbft: Pbft, agent: number, view: number): messages.Certificate[] {
  const { lastExecuted, stableCheckpoint } = pbft.state.replicas[agent];
  const signers = createFullAgentSet(pbft.n);
  const first = Math.max(stableCheckpoint.sequence + 1, lastExecuted - 1);
  return Array.from({ length: FORGED_CERTIFICATES }, (_, i) =>
    Object.freeze({ view, sequence: first + i, batch: inventBatch(pbft, agent), signers }),
  );
}

/**
 * An equivocating primary sends two new-views built from different view-changes. A lying primary sends
 * pre-prepares (the paper's set O) that do not follow from them.
 */
export function multicastNewView(
  pbft: Pbft,
  agent: number,
  newView: messages.NewView,
  changes: readonly messages.ViewChange[],
  bytes: number,
): void {
  const { host, n } = pbft;
  if (!isMalicious(host, agent)) {
    multicast(pbft, agent, messages.NEW_VIEW, newView, bytes);
    return;
  }
  if (host.byzantine[agent] === EQUIVOCATING) {
    const other = createRandomNewView(pbft, agent, newView.view, changes);
    equivocate(pbft, agent, messages.NEW_VIEW, [newView, other], bytes);
    return;
  }
  const prePrepares = Object.freeze(inventPrePrepares(pbft, agent, newView));
  multicast(pbft, agent, messages.NEW_VIEW, Object.freeze({ ...newView, prePrepares }), bytes);
  if (primaryOfView(n, newView.view) !== agent) return;
  for (const { sequence, batch } of prePrepares)
    voteBlindly(pbft, agent, newView.view, sequence, batch.digest);
}

/** A new-view that follows correctly from a random quorum of the view-changes. */
function createRandomNewView(
  { host, rules, quorum }: Pbft,
  agent: number,
  view: number,
  changes: readonly messages.ViewChange[],
): messages.NewView {
  const chosen = host.chance.at(agent).shuffle(changes.slice()).slice(0, quorum);
  return Object.freeze({ view, viewChanges: Object.freeze(chosen), ...rules.computeNewView(chosen) });
}

/** Replaces each batch of a new-view with a null or invented one. If it has no batch, one is added. */
function inventPrePrepares(
  pbft: Pbft,
  agent: number,
  { prePrepares, stableCheckpoint }: messages.NewView,
): messages.NewView['prePrepares'] {
  if (prePrepares.length === 0) {
    const sequence = Math.max(stableCheckpoint.sequence, pbft.state.replicas[agent].lastExecuted) + 1;
    return [{ sequence, batch: inventBatch(pbft, agent) }];
  }
  return prePrepares.map(({ sequence }) => {
    const isNull = pbft.host.chance.at(agent).flip(NULL_BATCH_PROBABILITY);
    return { sequence, batch: isNull ? NULL_BATCH : inventBatch(pbft, agent) };
  });
}
