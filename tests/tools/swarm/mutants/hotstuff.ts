import { createHotStuff } from '../../../../src/engine/modules/protocols/byzantine/hotstuff/index.ts';
import {
  PRE_COMMIT_PHASE,
  voteStatement,
} from '../../../../src/engine/modules/protocols/byzantine/hotstuff/messages.ts';
import type { Rules } from '../../../../src/engine/modules/protocols/byzantine/hotstuff/rules.ts';
import { maxFaulty } from '../../../../src/engine/modules/protocols/byzantine/shared/quorums.ts';
import { verifySignatures } from '../../../../src/engine/modules/protocols/byzantine/shared/signatures.ts';
import { type Mutant, mutantFactory } from './mutant.ts';

const basic = mutantFactory<Rules>('basic-hotstuff', 'basic-hotstuff', (overrides) =>
  createHotStuff(false, overrides),
);
const chained = mutantFactory<Rules>('hotstuff', 'hotstuff', (overrides) => createHotStuff(true, overrides));

/** HotStuff, basic and chained, with one rule of Yin et al. 2019 broken at a time. */
export const hotstuffMutants: readonly Mutant[] = [
  basic('small-quorum', 'A certificate of 2f votes', 'section 3', 30, {
    quorum: (n) => Math.max(1, 2 * maxFaulty(n)),
  }),
  basic('no-lock', 'Never locks', 'Algorithm 2, line 25', 30, { updateLock: () => {} }),
  basic('unsafe', 'Votes without checking its lock', 'Algorithm 1, safeNode', 30, {
    safeNode: () => true,
  }),
  basic('two-votes', 'Votes twice in a view', 'Algorithm 2, line 8', 100, { mayVote: () => true }),
  basic('votes-again', 'A certificate may hold the same vote several times', 'section 3', 100, {
    isNewVote: () => true,
    isValidQC: ({ state, host }, { phase, view, block, signers }) =>
      view === 0
        ? block === 0
        : verifySignatures(state.signatures, host, view, voteStatement(phase, block), signers),
  }),
  basic('any-certificate', 'Accepts certificates without checking signatures', 'section 3, tverify', 30, {
    isValidQC: () => true,
  }),
  basic('two-phases', 'Decides one phase too early', 'Algorithm 2, line 32', 3000, {
    isDecidingPhase: (phase) => phase >= PRE_COMMIT_PHASE,
  }),
  basic('forged-requests', 'Accepts requests that no client has signed', 'section 3', 30, {
    authentic: () => true,
  }),
  chained('no-lock', 'Never locks', 'Algorithm 3, line 17', 100, { updateLock: () => {} }),
  chained('unsafe', 'Votes without checking its lock', 'Algorithm 1, safeNode', 100, {
    safeNode: () => true,
  }),
  chained('two-chain', 'Commits after two views instead of three', 'Algorithm 3, line 19', 10000, {
    blockToCommit: (_oldest, child) => child,
  }),
  chained('twice', 'Executes a request again if it appears in another block', 'section 3', 10, {
    executeOnce: () => true,
  }),
];
