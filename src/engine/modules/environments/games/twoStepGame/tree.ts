import type {
  MatrixScene,
  PlotLine,
  PlotPoint,
  PlotPosition,
  PlotScene,
  SceneStyle,
} from '../../../../contract/scene.ts';

/** What most pairs would do if they did not explore. */
export const GREEDY_CHOICE = 'Greedy choice';

const BRANCH: SceneStyle = { label: '', colour: 'grey' };
const CHOSEN: SceneStyle = { label: GREEDY_CHOICE, colour: 'purple' };

/** The columns of the picture, in percent of its width. */
const [ROOT_X, GAME_X, FORK_X, ACTIONS_X, PAYOFF_X, LEARNED_X] = [4, 30, 46, 57, 75, 92];
/** Each outcome takes one unit of height, and a gap of one unit parts the games. */
const GAME_HEIGHT = 5;
const ROOT: PlotPosition = [ROOT_X, GAME_HEIGHT];
const HEADINGS: readonly [x: number, first: string, second: string][] = [
  [14, 'Step 1: player 1', 'picks a game'],
  [52, 'Step 2: both', 'act at once'],
  [PAYOFF_X, 'True', 'payoff'],
  [LEARNED_X, 'Learned', 'value'],
];

const gameY = (game: number): number => 7.5 - GAME_HEIGHT * game;
const outcomeY = (game: number, joint: number): number => gameY(game) + 1.5 - joint;

const branch = (positions: PlotPosition[], isChosen: boolean): PlotLine =>
  isChosen ? { positions, style: CHOSEN } : { positions, style: BRANCH, look: 'thin' };

const node = (name: string, at: PlotPosition, isChosen: boolean): PlotPoint => ({
  name,
  at,
  style: { ...(isChosen ? CHOSEN : BRANCH), label: '' },
});

/** The two steps from left to right. It shows the contents of the tables of true and learned payoffs. */
export function treeScene(truth: MatrixScene, learned?: MatrixScene): PlotScene {
  const lines: PlotLine[] = [];
  const points = [node('Start', ROOT, learned !== undefined)];
  const landmarks = HEADINGS.slice(0, learned ? undefined : -1).flatMap(([x, ...words]) =>
    words.map((text, line) => ({ at: [x, 11 - 0.75 * line] as PlotPosition, text })),
  );
  truth.rows.forEach(({ label, cells }, game) => {
    const estimates = learned?.rows[game].cells ?? [];
    const at: PlotPosition = [GAME_X, gameY(game)];
    const isPlayed = estimates.some((cell) => cell?.mark);
    lines.push(branch([ROOT, at], isPlayed));
    points.push(node(label, at, isPlayed));
    landmarks.push({ at: [GAME_X - 4, gameY(game) + (game === 0 ? 0.55 : -0.55)], text: label });
    cells.forEach((cell, joint) => {
      const y = outcomeY(game, joint);
      const estimate = estimates.at(joint);
      const isChosen = estimate?.mark !== undefined;
      const payoff = String(cell?.value).replace('-', '−');
      lines.push(branch([at, [FORK_X, y], [PAYOFF_X, y]], isChosen));
      points.push({
        name: `${label}, actions ${truth.columns[joint]}: ${payoff}`,
        at: [PAYOFF_X, y],
        style: { ...(isChosen ? CHOSEN : BRANCH), label: '', pale: !isChosen, glyph: payoff },
        size: 'large',
      });
      landmarks.push({ at: [ACTIONS_X, y + 0.27], text: truth.columns[joint] });
      if (estimate?.text) landmarks.push({ at: [LEARNED_X, y], text: estimate.text });
    });
  });
  return {
    kind: 'plot',
    label: 'Game tree',
    x: { range: [0, 100] },
    y: { range: [0.7, 11.1] },
    lines,
    points,
    landmarks,
  };
}
