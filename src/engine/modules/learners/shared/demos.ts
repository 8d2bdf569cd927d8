/** Settings that several learners' demos share. A learner takes one step per second, so a pace is in steps. */
import type { Demo, DemoView } from '../../../contract/demo.ts';
import type { Value } from '../../../contract/params.ts';

type Values = Readonly<Record<string, Value>>;
type Setting = Pick<Demo, 'scenario' | 'view' | 'opensRules'>;
type View = Partial<DemoView> & Pick<DemoView, 'controls'>;

/** A demo plays for this many seconds. */
const PLAYBACK_SECONDS = 40;

/** Opens on the environment's scene and the learner's rules, with charts against the number of steps. */
export function showScene(
  agents: number,
  environment: Setting['scenario']['environment'],
  view: View & Required<Pick<DemoView, 'charts' | 'pace'>>,
): Setting {
  return {
    scenario: { agents, environment },
    view: { main: 'environment', xAxis: 'learner.rounds', duration: PLAYBACK_SECONDS * view.pace, ...view },
    opensRules: true,
  };
}

/** Small enough that a random walk finds the goal within seconds. Only the goal pays. */
export const MAZE: Values = { board: 'own', map: '.....#G/..#..#./S.#..../..#.#../.......' };

/** A cost per step drives an agent to the cells that it has not tried. */
export const STEP_COST_MAZE: Values = { ...MAZE, step: -1, goal: -1 };

export const showMaze = (values: Values, view: View, agents = 1): Setting =>
  showScene(
    agents,
    { id: 'grid-world', ...values },
    { charts: ['environment.steps', 'environment.routed'], pace: 250, ...view },
  );

export const showCliff = (view: View): Setting =>
  showMaze(
    { board: 'cliff' },
    { charts: ['environment.steps', 'learner.meanReward'], pace: 800, window: 400, ...view },
    2,
  );

/** A game in which the players' mixed strategies circle or approach an equilibrium. */
export const showStrategies = (values: Values, view: View, agents = 2): Setting =>
  showScene(
    agents,
    { id: 'matrix-game', ...values },
    { charts: ['environment.firstAction', 'environment.exploitability'], pace: 40, ...view },
  );

/** A game with a common payoff, in which pairs must find the best joint action. */
export const showCoordination = (game: string, view: View): Setting =>
  showScene(
    64,
    { id: 'matrix-game', game },
    { charts: ['environment.optimal', 'learner.meanReward'], pace: 40, window: 20, smoothing: 8, ...view },
  );

export const showTwoStepGame = (view: View): Setting =>
  showScene(
    16,
    { id: 'two-step-game' },
    { charts: ['environment.coordinationValue', 'environment.greedy'], pace: 300, ...view },
  );
