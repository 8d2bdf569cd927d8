/** The two steps as a tree from the top down, with the path that the learner takes. */
import type {
  MatrixRow,
  MatrixScene,
  PlotLine,
  PlotPoint,
  PlotPosition,
  PlotScene,
  SceneStyle,
} from '../../../../contract/scene.ts';

/**
 * Draws the two-step game as a tree: player 1's choice at the root, the two games below it, and their payoffs
 * as leaves. The path that the learner would take is highlighted.
 */

/** What most pairs would do if they did not explore. */
export const GREEDY_CHOICE = 'Greedy choice';

const BRANCH: SceneStyle = { label: '', colour: 'grey' };
const BEST_PATH: SceneStyle = { label: '', colour: 'blue' };
const LESSER_PATH: SceneStyle = { label: '', colour: 'wrong' };

/** Heights in percent of the picture. */
const [ROOT_Y, GAME_Y, LEAF_Y, LEAF_LABEL_Y, GAME_LABEL_Y] = [97, 64, 25, 9, 0];
/** The width and height of the disc with a game's estimate. */
const ESTIMATE_ROOM: PlotPosition = [0.85, 24];
/** How far right of the chosen game's node the count of pairs is written. */
const MAJORITY_OFFSET = 1.1;
const LINE_HEIGHT = 8;
const CURVE_SEGMENTS = 16;
/** An estimate is marked as wrong if it misses the game's best payoff by this share of all payoffs' range. */
const NOTABLE_ERROR = 0.1;

/**
 * Ways to group the four joint actions into leaves, fewest leaves first. A leaf is named for the players that
 * take action 2. The first grouping in which each leaf has a single payoff is drawn.
 */
const GROUPINGS: readonly Readonly<Record<string, readonly number[]>>[] = [
  { 'any moves': [0, 1, 2, 3] },
  { neither: [0], one: [1, 2], both: [3] },
  { neither: [0], second: [1], first: [2], both: [3] },
];

interface Leaf {
  label: string;
  payoff: number;
  isChosen: boolean;
}

const listValues = ({ cells }: MatrixRow): number[] => cells.map((cell) => cell?.value ?? NaN);
const formatPayoff = (payoff: number): string => String(Number(payoff.toFixed(1))).replace('-', '−');

function listLeaves(truth: MatrixRow, learned?: MatrixRow): Leaf[] {
  const payoffs = listValues(truth);
  const grouping = GROUPINGS.find((leaves) =>
    Object.values(leaves).every((joints) => joints.every((joint) => payoffs[joint] === payoffs[joints[0]])),
  );
  return Object.entries(grouping ?? {}).map(([label, joints]) => ({
    label,
    payoff: payoffs[joints[0]],
    isChosen: joints.some((joint) => learned?.cells[joint]?.mark),
  }));
}

/** A game is safe if its payoff does not depend on the moves, while the other's does. */
function nameGame(label: string, leaves: readonly Leaf[], others: readonly Leaf[]): string {
  if ((leaves.length === 1) === (others.length === 1)) return label;
  return leaves.length === 1 ? 'Safe game' : 'Risky game';
}

/**
 * An S-shaped edge that leaves and arrives vertically. `chosen` is its style if it lies on the highlighted
 * path.
 */
function branch([x0, y0]: PlotPosition, [x1, y1]: PlotPosition, chosen?: SceneStyle): PlotLine {
  const positions = Array.from({ length: CURVE_SEGMENTS + 1 }, (_, step): PlotPosition => {
    const t = step / CURVE_SEGMENTS;
    const [across, down] = [t * t * (3 - 2 * t), t * (1.5 - t * (1.5 - t))];
    return [x0 + across * (x1 - x0), y0 + down * (y1 - y0)];
  });
  return chosen ? { positions, style: chosen, look: 'thick' } : { positions, style: BRANCH, look: 'thin' };
}

/**
 * Builds the tree from the tables of true and learned payoffs in scenes.ts. Each leaf takes one unit of
 * width. `majority` says how many pairs play the chosen game, unless all do.
 */
export function treeScene(truth: MatrixScene, learned?: MatrixScene, majority?: string): PlotScene {
  const games = truth.rows.map((row, game) => listLeaves(row, learned?.rows[game]));
  const payoffs = truth.rows.flatMap(listValues);
  const [worst, best] = [Math.min(...payoffs), Math.max(...payoffs)];
  const pathStyle = games.flat().some(({ isChosen, payoff }) => isChosen && payoff === best)
    ? BEST_PATH
    : LESSER_PATH;
  const leftEdges = [0.2, games[0].length + 0.7];
  const centres = games.map(({ length }, game) => leftEdges[game] + length / 2);
  const root: PlotPosition = [(centres[0] + centres[1]) / 2, ROOT_Y];
  const node = (name: string, at: PlotPosition, isChosen: boolean): PlotPoint => ({
    name,
    at,
    style: isChosen ? pathStyle : BRANCH,
  });
  const lines: PlotLine[] = [];
  const points = [node('Player 1 picks a game', root, learned !== undefined)];
  const landmarks: NonNullable<PlotScene['landmarks']>[number][] = [];
  games.forEach((leaves, game) => {
    const { label } = truth.rows[game];
    const at: PlotPosition = [centres[game], GAME_Y];
    const isPlayed = leaves.some(({ isChosen }) => isChosen);
    const labelX = at[0] + (game === 0 ? -0.2 : 0.3);
    lines.push(branch(root, at, isPlayed ? pathStyle : undefined));
    landmarks.push({ at: [labelX, ROOT_Y - 4], text: nameGame(label, leaves, games[1 - game]) });
    if (isPlayed && majority) landmarks.push({ at: [at[0] + MAJORITY_OFFSET, GAME_Y], text: majority });
    if (learned) {
      const expected = Math.max(...listValues(learned.rows[game]));
      const error = Math.abs(expected - Math.max(...listValues(truth.rows[game])));
      const text = formatPayoff(expected);
      const unplayed = error > NOTABLE_ERROR * (best - worst) ? LESSER_PATH : BRANCH;
      const style = isPlayed ? pathStyle : { ...unplayed, pale: true };
      points.push({ name: `${label}: expects ${text}`, at, style, text, size: 'node', room: ESTIMATE_ROOM });
      landmarks.push({ at: [labelX, ROOT_Y - 4 - LINE_HEIGHT], text: 'expects', colour: 'ink' });
    } else points.push(node(label, at, isPlayed));
    if (leaves.length > 1) landmarks.push({ at: [at[0], GAME_LABEL_Y], text: 'Who commits (move 2)' });
    leaves.forEach(({ label: who, payoff, isChosen }, index) => {
      const end: PlotPosition = [leftEdges[game] + index + 0.5, LEAF_Y];
      const text = formatPayoff(payoff);
      const { name, style } = node(`${label}, ${who}: pays ${text}`, end, isChosen);
      lines.push(branch(at, end, isChosen ? pathStyle : undefined));
      points.push({ name, at: end, style: { ...style, pale: !isChosen }, text, size: 'node' });
      landmarks.push({ at: [end[0], LEAF_LABEL_Y], text: who });
    });
  });
  return {
    kind: 'plot',
    label: 'Game tree',
    caption: 'player 1 picks a game, then both move at once',
    isLabelled: true,
    x: { range: [0, leftEdges[1] + games[1].length] },
    y: { range: [0, 100] },
    lines,
    points,
    landmarks,
  };
}
