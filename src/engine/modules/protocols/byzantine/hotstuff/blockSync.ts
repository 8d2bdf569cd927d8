// Catch-up: a replica that lacks the ancestors of a block fetches them from another replica.

import { historyAt } from '../../shared/replicatedLog/history.ts';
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
  const { state } = hotstuff;
  const replica = state.replicas[agent];
  const found: Block[] = [];
  let current = replica.blocks.get(block);
  while (current !== undefined && current.height > height) {
    found.push(current);
    current = replica.blocks.get(current.parent);
  }
  let lowest = found.at(-1)?.height ?? 0;
  if (found.length === 0) lowest = replica.lastExecuted.height + 1;
  // Blocks that have been pruned from the tree are read from the shared history, at index height - 1.
  for (lowest -= 1; lowest > height; lowest--) {
    const entry = historyAt(state.history, lowest - 1);
    if (entry !== undefined && lowest <= replica.lastExecuted.height) found.push(entry.block);
  }
  if (found.length === 0) return;
  const bytes = found.reduce((sum, { batch }) => sum + batch.bytes + VOTE_BYTES, VOTE_BYTES);
  unicast(
    hotstuff,
    agent,
    from,
    BLOCK_RESPONSE,
    Object.freeze({ blocks: Object.freeze(found.reverse()) }),
    bytes,
  );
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
  if (replica.pendingCommit !== 0) {
    if (unexecutedBranch(replica, replica.pendingCommit) !== null)
      commit(hotstuff, agent, from, replica.pendingCommit);
  }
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
