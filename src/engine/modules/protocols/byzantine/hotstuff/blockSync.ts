// Catch-up: a replica that lacks the ancestors of a block fetches them from another replica. `highQC` is the
// latest quorum certificate (QC) that a replica knows.

import { executedAt } from '../shared/executed.ts';
import { unicast } from '../shared/send.ts';
import { applyChainRules, commit } from './commit.ts';
import { type Block, BLOCK_RESPONSE, VOTE_BYTES } from './messages.ts';
import { startViewTimer, storeBlock } from './replica.ts';
import { type HotStuff, leaderOfView } from './rules.ts';
import { NO_PENDING_COMMIT } from './state.ts';
import { unexecutedBranch } from './tree.ts';
import { handleProposal, tryPropose } from './voting.ts';

/** Sends the known ancestors of a block, and the block itself, above the requester's executed `height`. */
export function handleBlockRequest(
  hotstuff: HotStuff,
  agent: number,
  from: number,
  blockId: number,
  height: number,
): void {
  const blocks = Object.freeze(listBlocksAbove(hotstuff, agent, blockId, height));
  if (blocks.length === 0) return;
  const bytes = blocks.reduce((sum, { batch }) => sum + batch.bytes + VOTE_BYTES, VOTE_BYTES);
  unicast(hotstuff, agent, from, BLOCK_RESPONSE, Object.freeze({ blocks }), bytes);
}

/** The blocks above `height` on the branch that ends at block `id`, oldest first, as far as the replica has them. */
function listBlocksAbove({ state }: HotStuff, agent: number, id: number, height: number): Block[] {
  const { blocks, lastExecuted } = state.replicas[agent];
  const found: Block[] = [];
  let current = blocks.get(id);
  while (current !== undefined && current.height > height) {
    found.push(current);
    current = blocks.get(current.parent);
  }
  // Executed blocks are pruned from the tree, so those below the lowest one found are read from the history.
  const lowestFound = found.at(-1)?.height ?? Infinity;
  for (let next = Math.min(lowestFound - 1, lastExecuted.height); next > height; next--) {
    const executed = executedAt(state.history, next);
    if (executed !== undefined) found.push(executed.block);
  }
  return found.reverse();
}

/**
 * Stores the blocks and resumes whatever was waiting for them. They cannot be forged, because a block's id is
 * its hash.
 */
export function handleBlockResponse(
  hotstuff: HotStuff,
  agent: number,
  from: number,
  blocks: readonly Block[],
): void {
  for (const block of blocks) storeBlock(hotstuff, agent, block);
  resumeCommits(hotstuff, agent, from);
  resumeDeferredProposal(hotstuff, agent);
  startViewTimer(hotstuff, agent);
  tryPropose(hotstuff, agent);
}

/** Retries a commit that lacked blocks. The chained protocol also checks whether highQC now locks or commits one. */
function resumeCommits(hotstuff: HotStuff, agent: number, from: number): void {
  const replica = hotstuff.state.replicas[agent];
  const { pendingCommit } = replica;
  const canCommit = pendingCommit !== NO_PENDING_COMMIT && unexecutedBranch(replica, pendingCommit) !== null;
  if (canCommit) commit(hotstuff, agent, from, pendingCommit);
  const { highQC } = replica;
  const isGenesis = highQC.view === 0;
  if (hotstuff.chained && !isGenesis && replica.blocks.has(highQC.block))
    applyChainRules(hotstuff, agent, from, highQC);
}

/** Handles a proposal of the current view that was set aside, if its parent has now arrived. */
function resumeDeferredProposal(hotstuff: HotStuff, agent: number): void {
  const replica = hotstuff.state.replicas[agent];
  const proposal = replica.deferredProposal;
  if (proposal === null || proposal.view !== replica.view || !replica.blocks.has(proposal.parent)) return;
  replica.deferredProposal = null;
  handleProposal(hotstuff, agent, leaderOfView(hotstuff, proposal.view), proposal);
}
