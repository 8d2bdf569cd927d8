/** The pictures of the two-step game: tables of the true and the learned payoffs, and the choice between its games. */
import { formatFixed } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene } from '../../../../contract/scene.ts';
import { choiceScene, type Game } from './choiceScene.ts';
import { ACTIONS, findGreedyOutcome, GAME_A, GAME_B, listPayoffs, payoff, type Values } from './game.ts';

/** Learned values are averaged over at most this many pairs, because they are read in every frame. */
const MAX_PAIRS = 16;

const GAMES = [
  { stage: GAME_A, label: 'Game A', path: 'environment.safe' },
  { stage: GAME_B, label: 'Game B', path: 'environment.risky' },
];
/** Player 1's action and player 2's, in the order of `JointValues`. */
const JOINT_ACTIONS = ['1 and 1', '1 and 2', '2 and 1', '2 and 2'];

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

/** What the first pairs have learned of each of `GAMES`, and what they would play. */
function surveyPairs(host: Host, values: Values): Game[] {
  const pairs = Math.min(MAX_PAIRS, Math.floor(host.n / 2));
  const games = GAMES.map(
    ({ stage, label }): Game => ({
      label,
      payoffs: listPayoffs(values, stage),
      estimates: JOINT_ACTIONS.map(() => 0),
      pairs: JOINT_ACTIONS.map(() => []),
    }),
  );
  for (let first = 0; first < 2 * pairs; first += 2) {
    for (const [game, { stage }] of GAMES.entries()) {
      host.jointValues(first, first + 1, stage)?.values.forEach((value, joint) => {
        games[game].estimates[joint] += value / pairs;
      });
    }
    const [stage, row, column] = findGreedyOutcome(host, first);
    games[stage - GAME_A].pairs[row * ACTIONS + column].push(first);
  }
  return games;
}

/** The true payoffs, and the learner's estimates of them with the outcome that most pairs would choose. */
export function payoffScenes(host: Host, values: Values): Scene[] {
  const truth = truePayoffScene(values);
  // A learner with joint action values names the method by which it gets them.
  const { method, form } = (host.n > 1 ? host.jointValues(0, 1, GAME_A) : null) ?? {};
  if (!method) return [truth];
  const [gameA, gameB] = surveyPairs(host, values);
  // Pairs may spread over equally good cells of one game, so the game is decided first.
  const chosen = gameB.pairs.flat().length > gameA.pairs.flat().length ? gameB : gameA;
  const counts = chosen.pairs.map(({ length }) => length);
  const chosenJoint = counts.indexOf(Math.max(...counts));
  const learned = createMatrix('Learned', (stage, joint) => {
    const game = stage === GAME_A ? gameA : gameB;
    const value = game.estimates[joint];
    const isChosen = game === chosen && joint === chosenJoint;
    return {
      value,
      text: formatFixed(value, 1),
      ...(isChosen && { mark: 'Greedy choice' }),
    };
  });
  return [truth, { ...learned, caption: method }, choiceScene([gameA, gameB], form)];
}
