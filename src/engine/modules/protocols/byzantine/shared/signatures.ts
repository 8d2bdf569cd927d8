import { HONEST, type Host } from '../../../../contract/host.ts';
import { lowestBit } from '../../../../math/bits.ts';
import { addAgent, createAgentSet } from './agentSet.ts';

/**
 * Models unforgeable signatures as a record of who signed which statement, grouped by epoch (a sequence
 * number or a view). Byzantine agents share their keys, so their signatures always verify.
 */
export type Signatures = Map<number, Map<string, Uint32Array>>;

export function sign(
  signatures: Signatures,
  n: number,
  epoch: number,
  statement: string,
  agent: number,
): void {
  let statements = signatures.get(epoch);
  if (statements === undefined) {
    statements = new Map();
    signatures.set(epoch, statements);
  }
  let signers = statements.get(statement);
  if (signers === undefined) {
    signers = createAgentSet(n);
    statements.set(statement, signers);
  }
  addAgent(signers, agent);
}

/** Whether every agent in `claimed` has signed the statement or is Byzantine. */
export function verifySignatures(
  signatures: Signatures,
  host: Host,
  epoch: number,
  statement: string,
  claimed: Uint32Array,
): boolean {
  const signers = signatures.get(epoch)?.get(statement);
  for (let word = 0; word < claimed.length; word++) {
    // Visit the agents that are claimed but have not signed, clearing the lowest bit at each step.
    const unsigned = claimed[word] & ~(signers?.[word] ?? 0);
    for (let rest = unsigned; rest !== 0; rest &= rest - 1)
      if (host.byzantine[32 * word + lowestBit(rest)] === HONEST) return false;
  }
  return true;
}

/** Drops the signatures of all epochs before `epoch`. */
export function pruneSignatures(signatures: Signatures, epoch: number): void {
  for (const candidate of signatures.keys()) if (candidate < epoch) signatures.delete(candidate);
}
