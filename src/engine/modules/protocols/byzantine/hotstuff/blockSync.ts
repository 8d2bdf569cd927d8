// Catch-up: a replica that lacks the ancestors of a block fetches them from another replica.

import { executedAt } from '../shared/executed.ts';
import { unicast } from '../shared/send.ts';
import { applyChainRules, commit } from './commit.ts';
import { type Block, BLOCK_RESPONSE, VOTE_BYTES } from './messages.ts';
import { startViewTimer, storeBlock } from './replica.ts';
import { type HotStuff, leaderOfView } from './rules.ts';
import { unexecutedBranch } from './tree.ts';
import { handleProposal, tryPropose } from './voting.ts';

/** Sends the known ancestors of `block`, and the block itself, above the requester's executed `height`. */
export function handleBlockRequest(
  hotstuff: HotStuff,
  agent: number,
  from: number,
  block: number,
  height: number,
): void {
  const blocks = Object.freeze(listBlocksAbove(hotstuff, agent, block, height));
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
  const replica = hotstuff.state.replicas[agent];
  for (const block of blocks) storeBlock(hotstuff, agent, block);
  const { pendingCommit } = replica;
  const canCommit = pendingCommit !== 0 && unexecutedBranch(replica, pendingCommit) !== null;
  if (canCommit) commit(hotstuff, agent, from, pendingCommit);
  if (hotstuff.chained && replica.highQC.view > 0 && replica.blocks.has(replica.highQC.block))
    applyChainRules(hotstuff, agent, from, replica.highQC);
  const { deferredProposal } = replica;
  if (
    deferredProposal !== null &&
    deferredProposal.view === replica.view &&
    replica.blocks.has(deferredProposal.parent)
  ) {
    replica.deferredProposal = null;
    handleProposal(hotstuff, agent, leaderOfView(hotstuff, deferredProposal.view), deferredProposal);
  }
  startViewTimer(hotstuff, agent);
  tryPropose(hotstuff, agent);
}
