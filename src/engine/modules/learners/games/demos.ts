/** Settings that the demos of learners in games share. */
import type { DemoView } from '../../../contract/demo.ts';
import type { Value } from '../../../contract/params.ts';
import { showScene } from '../shared/demos.ts';

type Values = Readonly<Record<string, Value>>;
type Setting = ReturnType<typeof showScene>;
type View = Partial<DemoView> & Required<Pick<DemoView, 'charts' | 'controls' | 'pace'>>;

/** Matching pennies in which two heads pay more, so that the equilibrium is not an even mix. */
export const BIASED_PENNIES: Values = {
  game: 'own',
  payoffs: [
    [3, -1],
    [-1, 1],
  ],
  column: 'opposite',
  actions: 'Heads, Tails',
};

/** A game in which the players' mixed strategies circle or approach an equilibrium. */
export const showStrategies = (values: Values, view: View): Setting =>
  showScene(2, { id: 'matrix-game', ...values }, view);

/** A game with a common payoff, in which pairs must find the best joint action. */
export const showCoordination = (game: string, view: View): Setting =>
  showScene(64, { id: 'matrix-game', game }, { window: 20, ...view });

/** There is one pair, so that the table of learned team values is made from the values shown under it. */
export const showTwoStepGame = (view: Omit<View, 'charts'>): Setting =>
  showScene(
    2,
    { id: 'two-step-game' },
    { charts: ['environment.coordinationValue', 'learner.teamError'], ...view },
  );
