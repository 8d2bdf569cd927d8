import { createTwoPhaseCommit } from '../../../../src/engine/modules/protocols/consensus/twoPhaseCommit/index.ts';
import { type Mutant, mutantFactory } from './mutant.ts';

const mutant = mutantFactory('two-phase-commit', 'two-phase-commit', createTwoPhaseCommit);

/** Two-phase commit with one rule broken at a time. Action names refer to TwoPhase.tla. */
export const twoPhaseMutants: readonly Mutant[] = [
  mutant('majority', 'Commits when most participants are prepared', 'TMCommit: all of RM', 10, {
    mayCommit: (prepared, participants) => 2 * prepared > participants,
  }),
  mutant(
    'impatient',
    'A prepared participant aborts on a timeout',
    'RMChooseToAbort: only while working',
    100,
    {
      waitsInDoubt: () => false,
    },
  ),
  mutant(
    'forgotten-decision',
    'The coordinator’s decisions do not survive its crash',
    'TMRcvPrepared: tmState is stable',
    300,
    {
      remembersDecisions: () => false,
    },
  ),
];
