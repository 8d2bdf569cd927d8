// Finds the latest blocks and the stage that each has reached, for scenes.ts. No replica reads this.

import { HONEST, type Host } from '../../../../contract/host.ts';
import { executedAt } from '../shared/executed.ts';
import type { Block } from './messages.ts';
import { GENESIS, type Replica, type State } from './state.ts';

export const SHOWN_BLOCKS = 6;

/** The stages that a block passes through, in order. */
const PROPOSED = 0;
const CERTIFIED = 1;
const LOCKED = 2;
export const EXECUTED = 3;

export interface Chain {
  /** The honest replica at which the last block has come furthest. */
  replica: Replica;
  /** The latest proposal and its ancestors, oldest first. */
  blocks: Block[];
}

export function findLatestChain(state: State, host: Host): Chain {
  const { replica, tip } = findTip(state, host);
  const blocks: Block[] = [];
  let block: Block | undefined = tip;
  while (block && block.height > 0 && blocks.length < SHOWN_BLOCKS) {
    blocks.unshift(block);
    block = findParent(state, replica, block);
  }
  return { replica, blocks };
}

/** The stage of a block on the replica's latest branch, from its locked and its highest quorum certificate (QC). */
export function stageOf({ lastExecuted, lockedQC, highQC }: Replica, { height, view }: Block): number {
  if (height <= lastExecuted.height) return EXECUTED;
  if (view <= lockedQC.view) return LOCKED;
  return view <= highQC.view ? CERTIFIED : PROPOSED;
}

/** The block of the latest view that an honest replica has. Within a view, the later stage wins. */
function findTip({ replicas }: State, { byzantine }: Host): { replica: Replica; tip: Block } {
  let best = { replica: replicas[0], tip: GENESIS };
  for (const [agent, replica] of replicas.entries()) {
    if (byzantine[agent] !== HONEST) continue;
    for (const block of replica.blocks.values()) {
      if (block.view < best.tip.view) continue;
      const isFurther = stageOf(replica, block) > stageOf(best.replica, best.tip);
      if (block.view > best.tip.view || isFurther) best = { replica, tip: block };
    }
  }
  return best;
}

/** Executed blocks are pruned from a replica's tree, so the history is searched first. */
function findParent({ history }: State, replica: Replica, block: Block): Block | undefined {
  const executed = executedAt(history, block.height - 1)?.block;
  return executed?.id === block.parent ? executed : replica.blocks.get(block.parent);
}
