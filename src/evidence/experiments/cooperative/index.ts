/**
 * VDN learns a pair's joint value as the sum of one value per agent, and QMIX as any monotonic function of them. In
 * the two-step game, the first agent's first action chooses the next game: A always pays 7, and B pays 0, 1, 1 or 8.
 * Tables of joint values have a row for each action of the first agent.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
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

const trainVdn = (seed: number) => trainPairs(TWO_STEP, { id: 'vdn', alpha: 0.02, steps: 8000 }, seed);
const trainQmix = (seed: number) => trainPairs(TWO_STEP, { id: 'qmix', alpha: 0.5, steps: 6000 }, seed);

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

const outcome = (
  value: Outcome['value'],
  { scenario }: Pick<TrainedPairs, 'scenario'>,
  reading?: string,
): Outcome => ({
  value,
  reps: PAIRS,
  scenario,
  ...(reading ? { reading } : {}),
});
const TABULAR_READING = 'tables and gradient steps replace the paper’s networks; averaged over pairs';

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

/** Cooperative learning: value factorization by VDN and QMIX, and cooperative bandits. */
export const marlCases: readonly Experiment[] = [
  {
    ...caseDefaults,
    id: 'VDN-two-step-return',
    scenario: twoStepSetup({ learner: 'VDN' }),
    metric: 'return of the greedy policy learned by VDN',
    expected: 7,
    tol: { type: 'exact' },
    source: QMIX_SOURCE,
    run: ({ seed }) => {
      const pairs = trainVdn(seed);
      return outcome(twoStepReturn(pairs), pairs);
    },
  },
  {
    ...caseDefaults,
    id: 'QMIX-two-step-return',
    scenario: twoStepSetup({ learner: 'QMIX' }),
    metric: 'return of the greedy policy learned by QMIX',
    expected: 8,
    tol: { type: 'exact' },
    source: QMIX_SOURCE,
    run: ({ seed }) => {
      const pairs = trainQmix(seed);
      return outcome(twoStepReturn(pairs), pairs);
    },
  },
  {
    ...caseDefaults,
    id: 'VDN-two-step-state-1',
    scenario: twoStepSetup({ learner: 'VDN', state: '1' }),
    metric: 'joint values learned by VDN in the first step',
    expected: [
      [6.93, 6.93],
      [6.435, 6.435],
    ],
    tol: { type: 'abs', value: 0.05 },
    source: QMIX_SOURCE,
    note: '0.99 times the best of the next game: 7, or the additive approximation of 8',
    run: ({ seed }) => {
      const pairs = trainVdn(seed);
      return outcome(meanJointValues(pairs, STATE_1), pairs, TABULAR_READING);
    },
  },
  {
    ...caseDefaults,
    id: 'VDN-two-step-state-2B',
    scenario: twoStepSetup({ learner: 'VDN', state: '2B' }),
    metric: 'joint values learned by VDN in game B',
    expected: [
      [-1.5, 2.5],
      [2.5, 6.5],
    ],
    tol: { type: 'abs', value: 0.05 },
    source: QMIX_SOURCE,
    note: 'the best additive fit to the payoffs 0, 1, 1 and 8',
    run: ({ seed }) => {
      const pairs = trainVdn(seed);
      return outcome(meanJointValues(pairs, STATE_2B), pairs, TABULAR_READING);
    },
  },
  {
    ...caseDefaults,
    id: 'QMIX-two-step-state-1',
    scenario: twoStepSetup({ learner: 'QMIX', state: '1' }),
    metric: 'joint values learned by QMIX in the first step',
    expected: [
      [6.93, 6.93],
      [7.92, 7.92],
    ],
    tol: { type: 'abs', value: 0.05 },
    source: QMIX_SOURCE,
    run: ({ seed }) => {
      const pairs = trainQmix(seed);
      return outcome(meanJointValues(pairs, STATE_1), pairs, TABULAR_READING);
    },
  },
  {
    ...caseDefaults,
    id: 'QMIX-two-step-state-2B',
    scenario: twoStepSetup({ learner: 'QMIX', state: '2B' }),
    metric: 'joint values learned by QMIX in game B',
    expected: [
      [0, 1],
      [1, 8],
    ],
    tol: { type: 'abs', value: 0.05 },
    source: QMIX_SOURCE,
    run: ({ seed }) => {
      const pairs = trainQmix(seed);
      return outcome(meanJointValues(pairs, STATE_2B), pairs, TABULAR_READING);
    },
  },
  {
    ...caseDefaults,
    id: 'QMIX-qtran-table',
    kind: 'published',
    scenario: {
      game: 'matrix game of QTRAN',
      payoff: QTRAN,
      learner: 'QMIX',
      exploration: 'uniformly random',
    },
    metric: 'joint values learned by QMIX in a game that no monotonic factorization can represent',
    expected: [
      [-8.1, -8.1, -8.1],
      [-8.1, 0, 0],
      [-8.1, 0, 0],
    ],
    tol: { type: 'abs', value: 0.5 },
    source: QTRAN_SOURCE,
    note: 'least squares give −8 and 0',
    run: ({ seed }) => {
      const pairs = trainOnQtranGame(seed);
      return outcome(meanJointValues(pairs, ONLY_STATE), pairs, TABULAR_READING);
    },
  },
  {
    ...caseDefaults,
    id: 'QMIX-qtran-return',
    kind: 'published',
    scenario: {
      game: 'matrix game of QTRAN',
      payoff: QTRAN,
      learner: 'QMIX',
      exploration: 'uniformly random',
    },
    metric: 'payoff of the greedy joint action learned by QMIX (the best is 8)',
    expected: 0,
    tol: { type: 'exact' },
    source: QTRAN_SOURCE,
    run: ({ seed }) => {
      const pairs = trainOnQtranGame(seed);
      return outcome(
        greedyPayoff(meanJointValues(pairs, ONLY_STATE), QTRAN),
        pairs,
        'greedy in the table averaged over pairs',
      );
    },
  },
  ...coopUcbCases,
];
