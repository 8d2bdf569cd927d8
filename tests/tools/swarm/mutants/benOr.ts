import { createBenOr } from '../../../../src/engine/modules/protocols/byzantine/benOr/index.ts';
import { standardRules } from '../../../../src/engine/modules/protocols/byzantine/benOr/rules.ts';
import { type Mutant, mutantFactory } from './mutant.ts';

const mutant = mutantFactory('ben-or', 'ben-or', createBenOr);

/** Ben-Or's protocol B with one threshold broken at a time. */
export const benOrMutants: readonly Mutant[] = [
  mutant('crash-thresholds', 'Uses the crash thresholds of protocol A', 'protocols A and B', 300, {
    proposeThreshold: (n, t) => standardRules.proposeThreshold(n, t, false),
    adoptThreshold: (t) => standardRules.adoptThreshold(t, false),
    decideThreshold: (n, t) => standardRules.decideThreshold(n, t, false),
  }),
  mutant('no-adoption', 'Flips a coin instead of adopting a proposal', 'step 3, a', 30, {
    adoptThreshold: (t) => 10 * t + 1000,
  }),
  mutant('early-decision', 'Decides at the adoption threshold', 'step 3, b', 1000, {
    decideThreshold: (_n, t) => t + 1,
  }),
  mutant('impatient', 'Waits for too few votes and decides on half of them', 'step 3, b', 100, {
    quorum: (n, t) => n - 2 * t,
    decideThreshold: (n, t) => Math.floor((n - t) / 2),
  }),
  mutant('votes-again', 'Counts a message each time it arrives', 'step 2', 3000, { isNewVote: () => true }),
];
