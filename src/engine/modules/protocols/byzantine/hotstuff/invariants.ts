// HotStuff's safety properties, checked whenever an honest replica accepts a QC, commits or executes. The
// checks do not use `hotstuff.rules`, which a mutation test may have broken. A QC is a quorum certificate, and
// view 0 is that of the genesis block. `state.history` is the simulation's one record of what honest replicas have
// executed, and `commandCount` is the number of distinct requests up to a block.

import { HONEST } from '../../../../contract/host.ts';
import { appendToHistory } from '../../shared/replicatedLog/history.ts';
import { markApplied } from '../../shared/replicatedLog/sessions.ts';
import { countCommandsUpTo, executedAt } from '../shared/executed.ts';
import type { Request } from '../shared/requests.ts';
import { pruneSignatures } from '../shared/signatures.ts';
import { recordViolation } from '../shared/violation.ts';
import type { Block, QuorumCertificate } from './messages.ts';
import type { HotStuff } from './rules.ts';
import { certificateKey, MIN_PRUNE_THRESHOLD } from './state.ts';

/** When `certifiedBlocks` reaches this size, keys more than half of it below the newest are dropped. */
const MAX_CERTIFIED_BLOCKS = 8192;

/** Two quorums share an honest replica, so only one block is certified per view and phase (Lemma 1). */
export function checkQC(hotstuff: HotStuff, agent: number, { phase, view, block }: QuorumCertificate): void {
  const { state, host } = hotstuff;
  if (host.byzantine[agent] !== HONEST || view === 0) return;
  const key = certificateKey(view, phase);
  const other = state.certifiedBlocks.get(key);
  if (other === undefined) {
    state.certifiedBlocks.set(key, block);
    state.certificates += 1;
  } else if (other !== block)
    recordViolation(
      state,
      'Quorum intersection',
      `agent ${agent} accepts a certificate for view ${view} that conflicts with an honest replica’s.`,
    );
  if (state.certifiedBlocks.size < MAX_CERTIFIED_BLOCKS) return;
  for (const oldKey of state.certifiedBlocks.keys())
    if (oldKey < key - MAX_CERTIFIED_BLOCKS / 2) state.certifiedBlocks.delete(oldKey);
}

/** A block committed at a height that has already been executed must be the block executed there. */
export function checkCommitted(hotstuff: HotStuff, agent: number, { id, height, view }: Block): void {
  const { state, host } = hotstuff;
  const executed = executedAt(state.history, height);
  if (host.byzantine[agent] !== HONEST || executed === undefined || executed.block.id === id) return;
  recordViolation(
    state,
    'Commit safety',
    `agent ${agent} commits the block of view ${view} at height ${height}, but an honest replica committed that of view ${executed.block.view}.`,
  );
}

/**
 * Honest replicas commit a single chain (Theorem 2) and execute only signed requests, once each. The first to
 * execute a block adds it to the history.
 */
export function checkExecuted(hotstuff: HotStuff, agent: number, block: Block, commandCount: number): void {
  const { state, host } = hotstuff;
  if (host.byzantine[agent] !== HONEST) return;
  const executed = executedAt(state.history, block.height);
  if (executed === undefined) recordFirstExecution(hotstuff, agent, block, commandCount);
  else if (executed.block.id !== block.id) checkCommitted(hotstuff, agent, block);
  else if (executed.commandCount !== commandCount)
    recordViolation(
      state,
      'Integrity',
      `agent ${agent} has executed ${commandCount} requests up to height ${block.height}, but an honest replica executed ${executed.commandCount}.`,
    );
}

function recordFirstExecution(hotstuff: HotStuff, agent: number, block: Block, commandCount: number): void {
  const { state, host } = hotstuff;
  const newRequests: Request[] = [];
  for (const request of block.batch.requests) {
    if (!request.authentic)
      recordViolation(
        state,
        'Validity',
        `agent ${agent} executes a request at height ${block.height} that no client has signed.`,
      );
    if (markApplied(state.executedRequests, request.client, request.sequence)) newRequests.push(request);
  }
  if (countCommandsUpTo(state.history, block.height - 1) + newRequests.length !== commandCount)
    recordViolation(
      state,
      'Integrity',
      `agent ${agent} executes a request a second time at height ${block.height}.`,
    );
  appendToHistory(
    state.history,
    Object.freeze({ block, newRequests: Object.freeze(newRequests), commandCount }),
  );
  state.lastProgressAt = host.now;
  pruneOldSignatures(hotstuff);
}

/** Signatures older than every replica's lock are no longer needed. */
function pruneOldSignatures({ state }: HotStuff): void {
  if (state.signatures.size < state.pruneThreshold) return;
  let oldestView = Infinity;
  for (const { lockedQC, highQC } of state.replicas)
    oldestView = Math.min(oldestView, lockedQC.view, highQC.view);
  pruneSignatures(state.signatures, oldestView);
  state.pruneThreshold = Math.max(MIN_PRUNE_THRESHOLD, 2 * state.signatures.size);
}
