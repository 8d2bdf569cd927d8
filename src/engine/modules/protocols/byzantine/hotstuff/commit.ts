// Locking on blocks, committing and executing them. A quorum certificate (QC) proves that a quorum voted for
// a block, and a block's `justify` is the QC of an earlier one. `from` is the replica whose message is being
// handled, which is asked for any block that is missing.

import { requestKey, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import { corruptResult } from '../shared/adversary.ts';
import { listAgents } from '../shared/agentSet.ts';
import { findPosition } from '../shared/executed.ts';
import type { Request } from '../shared/requests.ts';
import { unicast } from '../shared/send.ts';
import { RULES } from './explanation.ts';
import { checkCommitted, checkExecuted, checkQC } from './invariants.ts';
import {
  type Block,
  BLOCK_REQUEST,
  COMMIT_PHASE,
  type QuorumCertificate,
  REPLY,
  VOTE_BYTES,
} from './messages.ts';
import { advanceViewTo, stopViewTimer } from './replica.ts';
import type { HotStuff } from './rules.ts';
import { NO_PENDING_COMMIT } from './state.ts';
import { pruneBlocks, unexecutedBranch } from './tree.ts';

/** Processes a QC. In the chained protocol it can also move the lock and commit a block. */
export function updateHighQC(hotstuff: HotStuff, agent: number, from: number, qc: QuorumCertificate): void {
  const { state, chained } = hotstuff;
  const replica = state.replicas[agent];
  const isGenesis = qc.view === 0;
  if (isGenesis) return;
  checkQC(hotstuff, agent, qc);
  if (qc.view > replica.highQC.view) replica.highQC = qc;
  if (chained) applyChainRules(hotstuff, agent, from, qc);
  advanceViewTo(hotstuff, agent, qc);
}

/** Chained: locks on a two-chain and commits on a three-chain (Algorithm 3, lines 13 to 20). */
export function applyChainRules(
  hotstuff: HotStuff,
  agent: number,
  from: number,
  qc: QuorumCertificate,
): void {
  const { state, rules } = hotstuff;
  const replica = state.replicas[agent];
  const { blocks } = replica;
  // The chain is oldest ← child ← grandchild, in which each block carries the QC of the one before it.
  const grandchild = blocks.get(qc.block);
  if (grandchild === undefined) {
    requestBlock(hotstuff, agent, from, qc.block);
    return;
  }
  rules.updateLock(replica, grandchild.justify);
  const child = blocks.get(grandchild.justify.block);
  const oldest = child && blocks.get(child.justify.block);
  if (child === undefined || oldest === undefined || !rules.isThreeChain(oldest, child, grandchild)) return;
  const committed = rules.blockToCommit(oldest, child);
  commit(hotstuff, agent, from, committed.id);
}

/** Basic: a commitQC decides its block and ends the view (Algorithm 2, line 34). */
export function decide(hotstuff: HotStuff, agent: number, from: number, qc: QuorumCertificate): void {
  const replica = hotstuff.state.replicas[agent];
  checkQC(hotstuff, agent, qc);
  if (replica.commitQC === null || qc.view > replica.commitQC.view) replica.commitQC = qc;
  commit(hotstuff, agent, from, qc.block);
  if (qc.phase === COMMIT_PHASE && qc.view >= replica.view)
    hotstuff.callbacks.enterView(hotstuff, agent, qc.view + 1);
}

/** Executes a block and its unexecuted ancestors, or requests the ones that are missing. */
export function commit(hotstuff: HotStuff, agent: number, from: number, id: number): void {
  const replica = hotstuff.state.replicas[agent];
  const target = replica.blocks.get(id);
  if (target !== undefined) checkCommitted(hotstuff, agent, target);
  const branch = unexecutedBranch(replica, id);
  if (branch === null) {
    // The commit is tried again when the missing blocks arrive.
    replica.pendingCommit = id;
    requestBlock(hotstuff, agent, from, id);
    return;
  }
  replica.pendingCommit = NO_PENDING_COMMIT;
  if (branch.length === 0) return;
  // Checking the parent detects a branch that forks from the executed chain.
  const parent = replica.blocks.get(branch[0].parent);
  if (parent !== undefined) checkCommitted(hotstuff, agent, parent);
  for (const block of branch) execute(hotstuff, agent, block);
  hotstuff.host.log?.followed(agent, hotstuff.chained ? RULES.threeChain : RULES.decide);
  pruneBlocks(replica);
  // Halve the timeout instead of resetting it, so that views stay long enough on a lossy network.
  replica.backoffExponent = Math.max(0, replica.backoffExponent - 1);
  if (replica.pendingRequests.size === 0) stopViewTimer(hotstuff, agent);
}

function execute(hotstuff: HotStuff, agent: number, block: Block): void {
  const { state, rules, host } = hotstuff;
  const replica = state.replicas[agent];
  replica.lastExecuted = block;
  const firstPosition = replica.commandCount;
  const newRequests: Request[] = [];
  for (const request of block.batch.requests) {
    replica.pendingRequests.delete(requestKey(request.client, request.sequence));
    if (!rules.executeOnce(replica.sessions, request.client, request.sequence)) continue;
    newRequests.push(request);
    replica.commandCount += 1;
  }
  checkExecuted(hotstuff, agent, block, replica.commandCount);
  newRequests.forEach((request, i) => {
    host.committed(agent, firstPosition + i, request.command);
    sendReply(hotstuff, agent, request, firstPosition + i);
  });
}

/** `via` is the agent at which the client submitted the request, and `result` its position in the executed order. */
function sendReply(
  hotstuff: HotStuff,
  agent: number,
  { client, sequence, via }: Request,
  result: number,
): void {
  const payload = Object.freeze({
    key: requestKey(client, sequence),
    result: corruptResult(hotstuff.host, agent, result),
  });
  unicast(hotstuff, agent, via, REPLY, payload, VOTE_BYTES);
}

/** A reply is resent only for a request in one of this many latest blocks. */
const REPLY_LOOKBACK_BLOCKS = 1024;

/** Replies again to a request that has been executed. Returns false if it has not. */
export function resendReply(hotstuff: HotStuff, agent: number, request: Request): boolean {
  const { history, replicas } = hotstuff.state;
  const { sessions, lastExecuted } = replicas[agent];
  if (!wasApplied(sessions, request.client, request.sequence)) return false;
  const oldestHeight = lastExecuted.height - REPLY_LOOKBACK_BLOCKS + 1;
  const position = findPosition(history, request, oldestHeight, lastExecuted.height);
  if (position !== undefined) sendReply(hotstuff, agent, request, position);
  return true;
}

/**
 * Requests a block and its unexecuted ancestors from replica `from`, or from a random signer of highQC if
 * `from` is NO_AGENT or the replica itself.
 */
export function requestBlock(hotstuff: HotStuff, agent: number, from: number, block: number): void {
  const { state, host } = hotstuff;
  const { lastExecuted, highQC } = state.replicas[agent];
  let holder = from;
  if (holder < 0 || holder === agent) {
    const holders = listAgents(highQC.signers).filter((signer) => signer !== agent);
    if (holders.length === 0) return;
    holder = holders[host.chance.at(agent).below(holders.length)];
  }
  unicast(
    hotstuff,
    agent,
    holder,
    BLOCK_REQUEST,
    Object.freeze({ block, height: lastExecuted.height }),
    VOTE_BYTES,
  );
}
