// Proposing and voting in Basic and Chained HotStuff. A quorum of votes on a block forms a quorum certificate
// (QC). A block's `justify` is the QC that it carries, and `highQC` is the latest that a replica knows.
// Basic votes on each block in three phases. Chained votes once per view, and that vote also advances the earlier
// blocks. `rules` has the safety conditions. Algorithm numbers refer to the HotStuff paper.

import { NO_AGENT } from '../../../../contract/host.ts';
import { isMalicious } from '../shared/adversary.ts';
import { addAgent, createAgentSet } from '../shared/agentSet.ts';
import { createBatch, type Request } from '../shared/requests.ts';
import { unicast } from '../shared/send.ts';
import { sign } from '../shared/signatures.ts';
import { multicastPhaseQC, multicastProposal, voteBlindly } from './byzantine.ts';
import { decide, requestBlock, updateHighQC } from './commit.ts';
import { RULES } from './explanation.ts';
import { checkQC } from './invariants.ts';
import { advanceViewTo, rememberForResend, startViewTimer, storeBlock } from './replica.ts';
import { type HotStuff, leaderOfView, voteCollector } from './rules.ts';
import type { Replica } from './state.ts';
import { createLeaf, requestKeysOnBranch } from './tree.ts';
import * as messages from './messages.ts';

/** Basic: the kind of message in which the leader announces the QC of each phase. */
const QC_MESSAGE_BY_PHASE: Readonly<Record<number, number>> = {
  [messages.PREPARE_PHASE]: messages.PRE_COMMIT,
  [messages.PRE_COMMIT_PHASE]: messages.COMMIT,
  [messages.COMMIT_PHASE]: messages.DECIDE,
};

/** The leader waits for n - f new-view messages and takes the highest QC (Algorithm 2, line 2). */
export function handleNewView(
  hotstuff: HotStuff,
  agent: number,
  from: number,
  { view, justify }: messages.NewView,
): void {
  const { state, rules, n, quorum } = hotstuff;
  const replica = state.replicas[agent];
  if (view < replica.view || leaderOfView(hotstuff, view) !== agent || !rules.isValidQC(hotstuff, justify))
    return;
  let entry = replica.newViews.find((candidate) => candidate.view === view);
  if (entry === undefined) {
    entry = { view, senders: createAgentSet(n), count: 0, justify };
    replica.newViews.push(entry);
  }
  if (!rules.isNewVote(entry.senders, from)) return;
  addAgent(entry.senders, from);
  entry.count += 1;
  if (justify.view > entry.justify.view) entry.justify = justify;
  if (entry.count < quorum) return;
  updateHighQC(hotstuff, agent, from, entry.justify);
  if (view > replica.view) hotstuff.callbacks.enterView(hotstuff, agent, view);
  else tryPropose(hotstuff, agent);
}

/**
 * The leader proposes once per view, if it has new requests or (chained) if earlier blocks need successors in
 * order to commit.
 */
export function tryPropose(hotstuff: HotStuff, agent: number): void {
  const { state, values, chained, quorum } = hotstuff;
  const replica = state.replicas[agent];
  const { view, highQC } = replica;
  if (leaderOfView(hotstuff, view) !== agent || replica.lastProposedView >= view) return;
  const hasNewViewQuorum = replica.newViews.some(
    (candidate) => candidate.view === view && candidate.count >= quorum,
  );
  const hasPreviousQC = chained && highQC.view === view - 1;
  if (!hasNewViewQuorum && !hasPreviousQC) return;
  const parent = replica.blocks.get(highQC.block);
  const keysOnBranch = parent && requestKeysOnBranch(replica, parent.id);
  if (parent === undefined || !keysOnBranch) {
    // The leader lacks a block of the branch to extend. It asks a random signer of highQC for it.
    requestBlock(hotstuff, agent, NO_AGENT, highQC.block);
    return;
  }
  const requests = selectNewRequests(replica, keysOnBranch, values.batch);
  const needsSuccessor = chained && keysOnBranch.size > 0;
  if (requests.length === 0 && !needsSuccessor) return;
  hotstuff.host.log?.followed(agent, RULES.propose);
  replica.lastProposedView = view;
  const block = createLeaf(parent, view, createBatch(requests), highQC);
  const ownBlock = multicastProposal(hotstuff, agent, block);
  handleProposal(hotstuff, agent, agent, ownBlock);
}

/** The oldest pending requests that no block on the branch has yet, up to `limit`. */
function selectNewRequests(
  { pendingRequests }: Replica,
  keysOnBranch: Set<number>,
  limit: number,
): Request[] {
  const requests: Request[] = [];
  for (const [key, request] of pendingRequests) {
    if (requests.length === limit) break;
    if (!keysOnBranch.has(key)) requests.push(request);
  }
  return requests;
}

/** A replica votes for the leader's proposal if it is safe (Algorithm 2, line 7; Algorithm 3, line 10). */
export function handleProposal(hotstuff: HotStuff, agent: number, from: number, block: messages.Block): void {
  const { state, rules, host, chained } = hotstuff;
  const replica = state.replicas[agent];
  const { justify, view } = block;
  if (from !== leaderOfView(hotstuff, view) || view < replica.view) return;
  if (!block.batch.requests.every(rules.authentic) || !rules.isValidQC(hotstuff, justify)) return;
  if (isMalicious(host, agent)) voteBlindly(hotstuff, agent, block);
  storeBlock(hotstuff, agent, block);
  updateHighQC(hotstuff, agent, from, justify);
  // A QC for the view before the block's proves that a quorum has moved on, so a lagging replica follows.
  if (view > replica.view && justify.view === view - 1)
    hotstuff.callbacks.enterView(hotstuff, agent, view, { notifyLeader: false });
  // The vote must wait until the replica is in the block's view and has its parent.
  if (view !== replica.view || !replica.blocks.has(block.parent)) {
    if (view >= replica.view) replica.deferredProposal = block;
    if (!replica.blocks.has(block.parent)) requestBlock(hotstuff, agent, from, block.parent);
    return;
  }
  startViewTimer(hotstuff, agent);
  const isSafe = rules.extendsJustify(block) && rules.safeNode(replica, block);
  if (!isSafe || !rules.mayVote(replica, messages.PREPARE_PHASE, view)) return;
  host.log?.followed(agent, RULES.vote);
  sendVote(hotstuff, agent, messages.PREPARE_PHASE, block.id, view);
  if (chained) hotstuff.callbacks.enterView(hotstuff, agent, view + 1, { notifyLeader: false });
}

/** Signs a vote and sends it to the leader of this view or, in the chained protocol, of the next view. */
function sendVote(hotstuff: HotStuff, agent: number, phase: number, block: number, view: number): void {
  const { state, n, host } = hotstuff;
  state.replicas[agent].lastVotedView[phase] = view;
  sign(state.signatures, n, view, messages.voteStatement(phase, block), agent);
  const leader = voteCollector(hotstuff, view);
  const payload: messages.Vote = Object.freeze({ phase, view, block });
  if (leader === agent) handleVote(hotstuff, agent, agent, payload);
  // A Byzantine replica has already sent its votes, in `voteBlindly`.
  else if (!isMalicious(host, agent)) {
    unicast(hotstuff, agent, leader, messages.VOTE, payload, messages.VOTE_BYTES);
    rememberForResend(hotstuff, agent, {
      view,
      to: leader,
      kind: messages.VOTE,
      payload,
      bytes: messages.VOTE_BYTES,
    });
  }
}

/**
 * The leader combines a quorum of votes into a QC, which starts the next phase or, in the chained protocol,
 * the next view.
 */
export function handleVote(
  hotstuff: HotStuff,
  agent: number,
  from: number,
  { phase, view, block }: messages.Vote,
): void {
  const { state, rules, n, quorum, chained } = hotstuff;
  const replica = state.replicas[agent];
  // Votes for the previous view still count: a chained leader enters its view as soon as it has cast its own vote.
  if (view < replica.view - 1 || voteCollector(hotstuff, view) !== agent) return;
  let tally = replica.tallies.find(
    (candidate) => candidate.view === view && candidate.phase === phase && candidate.block === block,
  );
  if (tally === undefined) {
    tally = { phase, view, block, signers: createAgentSet(n), count: 0 };
    replica.tallies.push(tally);
  }
  if (!rules.isNewVote(tally.signers, from)) return;
  addAgent(tally.signers, from);
  tally.count += 1;
  // Only the vote that completes the quorum forms a QC.
  if (tally.count !== quorum) return;
  hotstuff.host.log?.followed(agent, RULES.certify);
  const qc = Object.freeze({ phase, view, block, signers: tally.signers.slice() });
  checkQC(hotstuff, agent, qc);
  if (chained) {
    if (qc.view > replica.highQC.view) replica.highQC = qc;
    if (view + 1 > replica.view)
      hotstuff.callbacks.enterView(hotstuff, agent, view + 1, { notifyLeader: false });
    else tryPropose(hotstuff, agent);
    return;
  }
  multicastPhaseQC(hotstuff, agent, QC_MESSAGE_BY_PHASE[phase], qc);
  handlePhaseQC(hotstuff, agent, agent, qc);
}

/**
 * Basic: a replica receives the leader's QC for one phase and votes in the next (Algorithm 2, lines 16 to
 * 33).
 */
export function handlePhaseQC(
  hotstuff: HotStuff,
  agent: number,
  from: number,
  qc: messages.QuorumCertificate,
): void {
  const { state, rules } = hotstuff;
  const replica = state.replicas[agent];
  const { phase, view, block } = qc;
  if (from !== leaderOfView(hotstuff, view) || !rules.isValidQC(hotstuff, qc)) return;
  checkQC(hotstuff, agent, qc);
  if (rules.isDecidingPhase(phase)) {
    const isNewerDecision = replica.commitQC === null || view > replica.commitQC.view;
    if (view >= replica.view || isNewerDecision) decide(hotstuff, agent, from, qc);
    // Only a mutation test makes an earlier phase decide, and voting then goes on.
    if (phase === messages.COMMIT_PHASE) return;
  }
  if (view < replica.view) return;
  advanceViewTo(hotstuff, agent, qc);
  if (!replica.blocks.has(block)) requestBlock(hotstuff, agent, from, block);
  if (phase === messages.PREPARE_PHASE) updateHighQC(hotstuff, agent, from, qc);
  if (phase === messages.PRE_COMMIT_PHASE) rules.updateLock(replica, qc);
  if (phase >= messages.COMMIT_PHASE || !rules.mayVote(replica, phase + 1, view)) return;
  hotstuff.host.log?.followed(agent, RULES.nextPhase);
  sendVote(hotstuff, agent, phase + 1, block, view);
}
