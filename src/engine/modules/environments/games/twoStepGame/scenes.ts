/** The pictures of the two-step game: tables of the true and the learned payoffs, and the choice between its games. */
import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene } from '../../../../contract/scene.ts';
import { choiceScene, GREEDY_CHOICE } from './choiceScene.ts';
import { ACTIONS, findGreedyOutcome, GAME_A, GAME_B, payoff, type Values } from './game.ts';

/** Learned values are averaged over at most this many pairs, because they are read in every frame. */
const MAX_PAIRS = 16;

const GAMES = [
  { stage: GAME_A, label: 'Game A', path: 'environment.safe' },
  { stage: GAME_B, label: 'Game B', path: 'environment.risky' },
];
/** Player 1's action and player 2's, in the order of `JointValues`. */
const JOINT_ACTIONS = ['1 and 1', '1 and 2', '2 and 1', '2 and 2'];

/** One decimal, with a true minus sign and never "−0.0". */
const formatEstimate = (value: number): string => Number(value.toFixed(1)).toFixed(1).replace('-', '−');

/** A table with a row per game and a column per joint action. */
const createMatrix = (
  label: string,
  cellAt: (stage: number, jointAction: number) => MatrixCell,
): MatrixScene => ({
  kind: 'matrix',
  label,
  main: true,
  valueLabel: 'Team payoff',
  rowTitle: 'Actions',
  columns: JOINT_ACTIONS,
  rows: GAMES.map(({ stage, label }) => ({
    label,
    cells: JOINT_ACTIONS.map((_, joint) => cellAt(stage, joint)),
  })),
});

function truePayoffScene(values: Values): MatrixScene {
  const scene = createMatrix('True payoff', (stage, joint) => {
    const [row, column] = [Math.floor(joint / ACTIONS), joint % ACTIONS];
    const { path } = GAMES[stage - GAME_A];
    return {
      value: payoff(values, stage, row, column),
      fields: [{ label: 'Team payoff', path, row, column }],
    };
  });
  const actions = Array.from({ length: ACTIONS }, (_, action) => action);
  const tabulate = (stage: number): number[][] =>
    actions.map((row) => actions.map((column) => payoff(values, stage, row, column)));
  return {
    ...scene,
    caption: 'step 1 picks a game, step 2 a cell',
    settings: Object.fromEntries(GAMES.map(({ stage, path }) => [path, tabulate(stage)])),
  };
}

/** What the first pairs have learned of one game. The arrays are indexed by joint action. */
interface Survey {
  /** The learned values, summed over the pairs. */
  valueSums: number[];
  /** The pairs that would play each joint action if they did not explore, and their total. */
  choices: number[];
  choosers: number;
}

/** One survey for each of `GAMES`. */
function surveyPairs(host: Host, pairs: number): Survey[] {
  const zeros = (): number[] => JOINT_ACTIONS.map(() => 0);
  const surveys = GAMES.map(() => ({ valueSums: zeros(), choices: zeros(), choosers: 0 }));
  for (let first = 0; first < 2 * pairs; first += 2) {
    for (const [game, { stage }] of GAMES.entries())
      host.jointValues(first, first + 1, stage)?.values.forEach((value, joint) => {
        surveys[game].valueSums[joint] += value;
      });
    const [stage, row, column] = findGreedyOutcome(host, first);
    const chosen = surveys[stage - GAME_A];
    chosen.choices[row * ACTIONS + column] += 1;
    chosen.choosers += 1;
  }
  return surveys;
}

/** The true payoffs, and the learner's estimates of them with the outcome that most pairs would choose. */
export function payoffScenes(host: Host, values: Values): Scene[] {
  const truth = truePayoffScene(values);
  // A learner with joint action values names the method by which it gets them.
  const method = host.n > 1 ? host.jointValues(0, 1, GAME_A)?.method : undefined;
  if (!method) return [truth];
  const pairs = Math.min(MAX_PAIRS, Math.floor(host.n / 2));
  const [gameA, gameB] = surveyPairs(host, pairs);
  // Pairs may spread over equally good cells of one game, so the game is decided first.
  const chosen = gameB.choosers > gameA.choosers ? gameB : gameA;
  const chosenJoint = chosen.choices.indexOf(Math.max(...chosen.choices));
  const learned = createMatrix('Learned', (stage, joint) => {
    const game = stage === GAME_A ? gameA : gameB;
    const value = game.valueSums[joint] / pairs;
    const isChosen = game === chosen && joint === chosenJoint;
    return {
      value,
      text: formatEstimate(value),
      ...(isChosen && { mark: GREEDY_CHOICE }),
    };
  });
  const majority = chosen.choosers < pairs ? `${chosen.choosers} of ${pairs} pairs` : undefined;
  return [truth, { ...learned, caption: method }, choiceScene(truth, learned, majority)];
}
