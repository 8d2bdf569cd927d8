import { createPbft } from '../../../../src/engine/modules/protocols/byzantine/pbft/index.ts';
import type { Certificate } from '../../../../src/engine/modules/protocols/byzantine/pbft/messages.ts';
import { standardRules } from '../../../../src/engine/modules/protocols/byzantine/pbft/rules.ts';
import { maxFaulty } from '../../../../src/engine/modules/protocols/byzantine/shared/quorums.ts';
import { NULL_BATCH } from '../../../../src/engine/modules/protocols/byzantine/shared/requests.ts';
import { type Mutant, mutantFactory } from './mutant.ts';

const mutant = mutantFactory('pbft', 'pbft', createPbft);

/** PBFT with one rule of Castro & Liskov 1999 broken at a time. */
export const pbftMutants: readonly Mutant[] = [
  mutant('small-quorum', 'A quorum of 2f instead of 2f + 1', 'section 4', 10, {
    quorum: (n) => Math.max(1, 2 * maxFaulty(n)),
  }),
  mutant('any-digest', 'Counts votes without comparing digests', 'section 4.2, prepared', 10, {
    matchesTally: (tally, view) => tally.view === view,
  }),
  mutant('no-prepared-set', 'Sends view-changes without prepared certificates', 'section 4.4, P', 30, {
    preparedSet: () => [],
  }),
  mutant(
    'oldest-certificate',
    'The new view takes the certificate of the lowest view',
    'section 4.4, O',
    1000,
    {
      computeNewView(changes) {
        const { stableCheckpoint, prePrepares } = standardRules.computeNewView(changes);
        const oldest = new Map<number, Certificate>();
        for (const { prepared } of changes)
          for (const certificate of prepared)
            if (certificate.view < (oldest.get(certificate.sequence)?.view ?? Infinity))
              oldest.set(certificate.sequence, certificate);
        return {
          stableCheckpoint,
          prePrepares: prePrepares.map(({ sequence }) => ({
            sequence,
            batch: oldest.get(sequence)?.batch ?? NULL_BATCH,
          })),
        };
      },
    },
  ),
  mutant('any-new-view', 'Accepts a new-view without verifying it', 'section 4.4, new-view', 100, {
    isValidNewView: () => true,
  }),
  mutant(
    'any-view-change',
    'Accepts prepared certificates without verifying them',
    'section 4.4, view-change',
    100,
    {
      isValidViewChange: () => true,
    },
  ),
  mutant('no-commit-phase', 'Skips the commit phase', 'section 4.2, committed-local', 100, {
    isCommitted: (entry) => entry.prepared,
  }),
  mutant('no-prepare-phase', 'Skips the prepare phase', 'section 4.2, prepared', 10, {
    isPrepared: () => true,
  }),
  mutant('votes-again', 'Counts a vote each time it arrives', 'section 4.2', 10, {
    isNewVote: () => true,
  }),
  mutant('second-proposal', 'Accepts a conflicting pre-prepare', 'section 4.2, pre-prepare', 30, {
    isFirstPrePrepare: () => true,
  }),
  mutant('forged-requests', 'Accepts requests that no client has signed', 'section 4.2', 100, {
    authentic: () => true,
  }),
  mutant('early-checkpoint', 'One checkpoint message makes a checkpoint stable', 'section 4.3', 10, {
    checkpointQuorum: () => 1,
  }),
  mutant('out-of-order', 'Executes committed batches out of order', 'section 4.2', 10, {
    mayExecute: (lastExecuted, sequence) => sequence > lastExecuted,
  }),
  mutant('twice', 'Executes a request as often as it is ordered', 'section 4.1', 10, {
    executeOnce: () => true,
  }),
  mutant('first-reply', 'The client accepts the first reply', 'section 4.1', 10, {
    repliesNeeded: () => 1,
  }),
];
