/** Settings that the demos of learners in games share. */
import type { DemoView } from '../../../contract/demo.ts';
import type { Value } from '../../../contract/params.ts';
import { showScene } from '../shared/demos.ts';

type Values = Readonly<Record<string, Value>>;
type Setting = ReturnType<typeof showScene>;
type View = Partial<DemoView> & Required<Pick<DemoView, 'charts' | 'controls' | 'pace'>>;

/** Matching pennies in which two heads pay more, so that the equilibrium is not an even mix. */
export const BIASED_PENNIES: Values = {
  // A custom game, with these payoffs for the row player and their negatives for the column player.
  game: 'own',
  payoffs: [
    [3, -1],
    [-1, 1],
  ],
  column: 'opposite',
  actions: 'Heads, Tails',
};

/** Two agents play a game in which their mixed strategies circle or approach an equilibrium. */
export const showStrategies = (values: Values, view: View): Setting =>
  showScene(2, { id: 'matrix-game', ...values }, view);

/** 64 agents play a game with a common payoff, in which each pair must find the best joint action. */
export const showCoordination = (game: string, view: View): Setting =>
  showScene(64, { id: 'matrix-game', game }, { window: 20, ...view });

/** Only two agents play, so that the pictures of the team's values and of the agents' own show the same pair. */
export const showTwoStepGame = (view: Omit<View, 'charts'>): Setting =>
  showScene(
    2,
    { id: 'two-step-game' },
    { charts: ['environment.coordinationValue', 'learner.teamError'], ...view },
  );
