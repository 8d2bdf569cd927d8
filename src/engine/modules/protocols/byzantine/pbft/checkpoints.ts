// Garbage collection (section 4.3 of the PBFT paper). Replicas exchange digests of their state at intervals. A
// checkpoint with a quorum of matching digests is stable, and the log up to it can be discarded.

import { addAgent, createAgentSet, listAgents } from '../shared/agentSet.ts';
import { unicast } from '../shared/send.ts';
import { sign } from '../shared/signatures.ts';
import { multicastCheckpoint } from './byzantine.ts';
import { checkStableCheckpoint } from './invariants.ts';
import { type StableCheckpoint, STATE_REQUEST, VOTE_BYTES } from './messages.ts';
import { checkpointStatement, type Pbft } from './rules.ts';

/** Multicasts ⟨CHECKPOINT, n, d⟩, where d is the digest of the state after sequence number n. */
export function takeCheckpoint(pbft: Pbft, agent: number, sequence: number): void {
  const { state, n } = pbft;
  const digest = state.replicas[agent].stateDigest;
  sign(state.signatures, n, sequence, checkpointStatement(digest), agent);
  multicastCheckpoint(pbft, agent, { sequence, digest });
  handleCheckpoint(pbft, agent, agent, sequence, digest);
}

export function handleCheckpoint(
  pbft: Pbft,
  agent: number,
  from: number,
  sequence: number,
  digest: number,
): void {
  const { state, rules, n, quorum } = pbft;
  const replica = state.replicas[agent];
  if (sequence <= replica.stableCheckpoint.sequence) return;
  let tally = replica.checkpoints.find(
    (candidate) => candidate.sequence === sequence && candidate.digest === digest,
  );
  if (tally === undefined) {
    tally = { sequence, digest, signers: createAgentSet(n), count: 0 };
    replica.checkpoints.push(tally);
  }
  if (!rules.isNewVote(tally.signers, from)) return;
  addAgent(tally.signers, from);
  tally.count += 1;
  if (tally.count >= rules.checkpointQuorum(quorum))
    makeStable(pbft, agent, Object.freeze({ sequence, digest, signers: tally.signers.slice() }));
}

/**
 * Discards the log up to a checkpoint that has a quorum. A replica that has not executed that far must fetch
 * the state first.
 */
export function makeStable(pbft: Pbft, agent: number, checkpoint: StableCheckpoint): void {
  const replica = pbft.state.replicas[agent];
  if (checkpoint.sequence <= replica.stableCheckpoint.sequence) return;
  checkStableCheckpoint(pbft, agent, checkpoint);
  if (checkpoint.sequence > replica.lastExecuted) catchUpTo(pbft, agent, checkpoint);
  else discardLogUpTo(pbft, agent, checkpoint);
}

function catchUpTo(pbft: Pbft, agent: number, checkpoint: StableCheckpoint): void {
  const replica = pbft.state.replicas[agent];
  if (replica.checkpointToFetch === null || checkpoint.sequence > replica.checkpointToFetch.sequence)
    replica.checkpointToFetch = checkpoint;
  // A replica that is only slightly behind will catch up without a state transfer.
  const isFarBehind = checkpoint.sequence > replica.stableCheckpoint.sequence + pbft.values.checkpointPeriod;
  if (isFarBehind) requestState(pbft, agent);
}

function discardLogUpTo(pbft: Pbft, agent: number, checkpoint: StableCheckpoint): void {
  const replica = pbft.state.replicas[agent];
  replica.stableCheckpoint = checkpoint;
  if (replica.checkpointToFetch !== null && replica.checkpointToFetch.sequence <= checkpoint.sequence)
    replica.checkpointToFetch = null;
  for (const sequence of replica.log.keys())
    if (sequence <= checkpoint.sequence) replica.log.delete(sequence);
  replica.checkpoints = replica.checkpoints.filter((tally) => tally.sequence > checkpoint.sequence);
  // The watermarks have moved, so a primary may assign further sequence numbers.
  pbft.callbacks.propose(pbft, agent);
}

/** Requests the state from a random replica that signed the checkpoint. */
export function requestState(pbft: Pbft, agent: number): void {
  const { checkpointToFetch, lastExecuted } = pbft.state.replicas[agent];
  if (checkpointToFetch === null) return;
  const holders = listAgents(checkpointToFetch.signers).filter((signer) => signer !== agent);
  if (holders.length === 0) return;
  const holder = holders[pbft.host.chance.at(agent).below(holders.length)];
  unicast(pbft, agent, holder, STATE_REQUEST, Object.freeze({ lastExecuted }), VOTE_BYTES);
}
