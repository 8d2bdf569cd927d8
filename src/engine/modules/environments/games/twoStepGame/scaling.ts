/**
 * What the Scaling view measures in the two-step game. A mechanism is an explanation that is offered if the
 * curve moves as in `explains` and the mechanism's metric as in `shows`.
 */
import type { Scaling } from '../../../../contract/scaling.ts';
import { GAME_A, listPayoffs, type Values } from './game.ts';

const LEARNED_VALUE = {
  against: 'learner.epsilon',
  label: 'Learned value of coordinating',
  unit: '',
  metric: 'environment.coordinationValue',
} as const;

export const twoStepScaling = (values: Values): Scaling => ({
  sizes: [2, 8],
  sizeForm: { step: 2, offset: 0 },
  measures: [
    {
      id: 'greedy',
      label: 'Return of the learned policy',
      unit: '',
      help: 'What pairs would earn without exploring, at the end of the run.',
      kind: 'score',
      metric: 'environment.greedy',
      laws: [],
      mechanisms: [
        {
          ...LEARNED_VALUE,
          text: 'Pairs rate coordinating above the safe game, however much they explore',
          explains: 'flat',
          shows: { atLeast: Math.max(...listPayoffs(values, GAME_A)) },
        },
        {
          ...LEARNED_VALUE,
          text: 'A partner’s random moves make coordinating look worse than the safe game',
          explains: 'falls',
          shows: 'falls',
        },
      ],
    },
  ],
});
