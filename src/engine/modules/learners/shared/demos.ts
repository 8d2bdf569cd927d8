/**
 * Settings that several learners' demos share. A learner takes one step per simulated second, so `pace` is the
 * number of steps per second of playback.
 */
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

/**
 * A custom board for the gridworld: rows end at `/`, `#` is a wall, S the start and G the goal. It is small enough
 * that a random walk finds the goal within seconds. Only reaching the goal is rewarded.
 */
export const MAZE: Values = { board: 'own', map: '.....#G/..#..#./S.#..../..#.#../.......' };

/** A reward of −1 for every step, including the last, drives an agent to the cells that it has not tried. */
export const STEP_COST_MAZE: Values = { ...MAZE, step: -1, goal: -1 };

export const showMaze = (values: Values, view: View, agents = 1): Setting =>
  showScene(
    agents,
    { id: 'grid-world', ...values },
    { charts: ['environment.steps', 'environment.routed'], pace: 250, ...view },
  );
