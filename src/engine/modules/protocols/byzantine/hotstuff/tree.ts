// The tree of proposed blocks that each replica keeps.

import { requestKey } from '../../shared/replicatedLog/sessions.ts';
import { type Batch, mixDigest } from '../shared/requests.ts';
import type { Block, QuorumCertificate } from './messages.ts';
import { GENESIS, type Replica } from './state.ts';

/** A new child of `parent` (createLeaf in the paper's Algorithm 1). Its id is a hash of its contents. */
export function createLeaf(parent: Block, view: number, batch: Batch, justify: QuorumCertificate): Block {
  const id = [view, batch.digest, justify.view, justify.block].reduce(mixDigest, parent.id);
  return Object.freeze({ id, parent: parent.id, height: parent.height + 1, view, batch, justify });
}

/** Whether `block` descends from the block whose id is `ancestor`. False if a block between them is missing. */
export function extendsFrom({ blocks, lastExecuted }: Replica, block: Block, ancestor: number): boolean {
  if (ancestor === GENESIS.id) return true;
  let current: Block | undefined = block;
  while (current !== undefined && current.id !== ancestor) {
    if (current.id === lastExecuted.id) {
      // The walk can stop here. Executed blocks form one chain, so an ancestor that is lower is taken to be on it.
      // One that is not in the tree has been pruned, and counts as lower.
      const ancestorHeight = blocks.get(ancestor)?.height ?? GENESIS.height;
      return ancestorHeight < lastExecuted.height;
    }
    current = blocks.get(current.parent);
  }
  return current !== undefined;
}

/** The blocks after the last executed one up to `id`, oldest first. Null if one of them is missing. */
export function unexecutedBranch({ blocks, lastExecuted }: Replica, id: number): Block[] | null {
  const branch: Block[] = [];
  let current = blocks.get(id);
  while (current !== undefined && current.height > lastExecuted.height) {
    branch.push(current);
    current = blocks.get(current.parent);
  }
  return current === undefined ? null : branch.reverse();
}

/** The keys of the unexecuted requests on the branch that ends at `id`. Null if a block is missing. */
export function requestKeysOnBranch(replica: Replica, id: number): Set<number> | null {
  const branch = unexecutedBranch(replica, id);
  if (branch === null) return null;
  const keys = new Set<number>();
  for (const { batch } of branch)
    for (const { client, sequence } of batch.requests) keys.add(requestKey(client, sequence));
  return keys;
}

/** A replica keeps the last executed block and two ancestors, which the three-chain rule may still need. */
export const isPrunable = (replica: Replica, block: Block): boolean =>
  block.height < replica.lastExecuted.height - 2;

export function pruneBlocks(replica: Replica): void {
  for (const [id, block] of replica.blocks) if (isPrunable(replica, block)) replica.blocks.delete(id);
}
