/**
 * VDN learns a pair's joint value as the sum of one value per agent, and QMIX as any monotonic function of them. In
 * the two-step game, the first agent's first action chooses the next game: A always pays 7, and B pays 0, 1, 1 or 8.
 * Tables of joint values have a row for each action of the first agent.
 */
import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { Experiment, Outcome } from '../../types.ts';
import { coopUcbCases } from './coopUcb.ts';
import {
  greedyPayoff,
  meanJointValues,
  PAIRS,
  STATE_1,
  STATE_2B,
  type TrainedPairs,
  trainPairs,
  TWO_STEP,
  twoStepReturn,
} from './pairs.ts';

const TRAINING = {
  VDN: { id: 'vdn', alpha: 0.02, steps: 8000 },
  QMIX: { id: 'qmix', alpha: 0.5, steps: 6000 },
} as const;
type Learner = keyof typeof TRAINING;

const QMIX_SOURCE =
  'The two-step game of Rashid et al., QMIX, ICML 2018; least squares over all joint actions, worked out';
const QTRAN_SOURCE =
  'FSV: Learning to factorize soft value function, OpenReview ijVgDcvLmZ, table 3: QMIX on the matrix game of Son et al., QTRAN, ICML 2019';
const caseDefaults = { family: 'games', kind: 'closed', how: 'engine' } as const;
const twoStepSetup = (scenario: JsonObject) => ({
  game: 'two-step game',
  exploration: 'uniformly random',
  discount: 0.99,
  ...scenario,
});

const TABULAR_READING = 'tables and gradient steps replace the paper’s networks; averaged over pairs';

const returnCase = (learner: Learner, expected: number): Experiment => ({
  ...caseDefaults,
  id: `${learner}-two-step-return`,
  scenario: twoStepSetup({ learner }),
  metric: `return of the greedy policy learned by ${learner}`,
  expected,
  tol: { type: 'exact' },
  source: QMIX_SOURCE,
  run({ seed }) {
    const pairs = trainPairs(TWO_STEP, TRAINING[learner], seed);
    return { value: twoStepReturn(pairs), reps: PAIRS, scenario: pairs.scenario };
  },
});

function reportJointValues(pairs: TrainedPairs, state: number): Outcome {
  return {
    value: meanJointValues(pairs, state),
    reps: PAIRS,
    scenario: pairs.scenario,
    reading: TABULAR_READING,
  };
}

const jointValueCase = (learner: Learner, state: '1' | '2B', expected: number[][]): Experiment => ({
  ...caseDefaults,
  id: `${learner}-two-step-state-${state}`,
  scenario: twoStepSetup({ learner, state }),
  metric: `joint values learned by ${learner} in ${state === '1' ? 'the first step' : 'game B'}`,
  expected,
  tol: { type: 'abs', value: 0.05 },
  source: QMIX_SOURCE,
  run: ({ seed }) =>
    reportJointValues(trainPairs(TWO_STEP, TRAINING[learner], seed), state === '1' ? STATE_1 : STATE_2B),
});

/** The best joint action shares its row and column with the worst, so no monotonic factorization fits. */
const QTRAN = [
  [8, -12, -12],
  [-12, 0, 0],
  [-12, 0, 0],
];
/** A matrix game has a single state. */
const ONLY_STATE = 0;
const trainOnQtranGame = (seed: number) =>
  trainPairs(
    { id: 'matrix-game', game: 'own', column: 'common', payoffs: QTRAN },
    { id: 'qmix', alpha: 0.02, steps: 15_000 },
    seed,
  );

const qtranCase = {
  ...caseDefaults,
  kind: 'published',
  scenario: { game: 'matrix game of QTRAN', payoff: QTRAN, learner: 'QMIX', exploration: 'uniformly random' },
  source: QTRAN_SOURCE,
};

/** Cooperative learning: value factorization by VDN and QMIX, and cooperative bandits. */
export const marlCases: readonly Experiment[] = [
  returnCase('VDN', 7),
  returnCase('QMIX', 8),
  {
    ...jointValueCase('VDN', '1', [
      [6.93, 6.93],
      [6.435, 6.435],
    ]),
    note: '0.99 times the best of the next game: 7, or the additive approximation of 8',
  },
  {
    ...jointValueCase('VDN', '2B', [
      [-1.5, 2.5],
      [2.5, 6.5],
    ]),
    note: 'the best additive fit to the payoffs 0, 1, 1 and 8',
  },
  jointValueCase('QMIX', '1', [
    [6.93, 6.93],
    [7.92, 7.92],
  ]),
  jointValueCase('QMIX', '2B', [
    [0, 1],
    [1, 8],
  ]),
  {
    ...qtranCase,
    id: 'QMIX-qtran-table',
    metric: 'joint values learned by QMIX in a game that no monotonic factorization can represent',
    expected: [
      [-8.1, -8.1, -8.1],
      [-8.1, 0, 0],
      [-8.1, 0, 0],
    ],
    tol: { type: 'abs', value: 0.5 },
    note: 'least squares give −8 and 0',
    run: ({ seed }) => reportJointValues(trainOnQtranGame(seed), ONLY_STATE),
  },
  {
    ...qtranCase,
    id: 'QMIX-qtran-return',
    metric: 'payoff of the greedy joint action learned by QMIX (the best is 8)',
    expected: 0,
    tol: { type: 'exact' },
    run({ seed }) {
      const pairs = trainOnQtranGame(seed);
      const value = greedyPayoff(meanJointValues(pairs, ONLY_STATE), QTRAN);
      return {
        value,
        reps: PAIRS,
        scenario: pairs.scenario,
        reading: 'greedy in the table averaged over pairs',
      };
    },
  },
  ...coopUcbCases,
];
