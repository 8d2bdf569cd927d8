/** The choice between the two games: a bar for what the learner expects of each, against what it can pay. */
import type {
  MatrixRow,
  MatrixScene,
  PlotLine,
  PlotPoint,
  PlotScene,
  SceneStyle,
} from '../../../../contract/scene.ts';

/** What most pairs would do if they did not explore. */
export const GREEDY_CHOICE = 'Greedy choice';

const CHOICE: SceneStyle = { label: '', colour: 'ink' };
const SHORTFALL: SceneStyle = { label: '', colour: 'grey', isMissing: true };
const UNDERRATED: SceneStyle = { label: '', colour: 'wrong', isMissing: true };

/** Each game has one unit of width. */
const BAR_WIDTH = 0.8;
/** Heights as shares of the range of the bars, which is from 0 to 1. */
const BOTTOM_Y = -0.18;
const NAME_Y = -0.08;
const CHOICE_Y = 1.11;
const TOP_Y = 1.14;
const CHOICE_HEIGHT = 0.14;
/** A game is underrated if the estimate is below its best payoff by this share of the range. */
const NOTABLE_ERROR = 0.1;

interface Game {
  name: string;
  /** Per joint action. */
  payoffs: number[];
  best: number;
  /** The learner's estimate for the joint action that it rates highest. */
  expected: number;
  isChosen: boolean;
}

/** Converts a payoff to a height in the picture. */
type Scale = (payoff: number) => number;

const listValues = ({ cells }: MatrixRow): number[] => cells.map((cell) => cell?.value ?? NaN);
const formatPayoff = (payoff: number): string => String(Number(payoff.toFixed(1))).replace('-', '−');
const isCertain = (payoffs: readonly number[]): boolean => payoffs.every((payoff) => payoff === payoffs[0]);

/** A game is safe if its payoff does not depend on the moves, while the other's does. */
function nameGame(game: MatrixRow, other: MatrixRow): string {
  const isSafe = isCertain(listValues(game));
  if (isSafe === isCertain(listValues(other))) return game.label;
  return isSafe ? 'Safe' : 'Risky';
}

/** Both tables have a row per game and a cell per joint action. In `learned`, the greedy choice is marked. */
function listGames(truth: MatrixScene, learned: MatrixScene): Game[] {
  return truth.rows.map((row, index) => ({
    name: nameGame(row, truth.rows[1 - index]),
    payoffs: listValues(row),
    best: Math.max(...listValues(row)),
    expected: Math.max(...listValues(learned.rows[index])),
    isChosen: learned.rows[index].cells.some((cell) => cell?.mark),
  }));
}

/** The note under a game's name. It calls the second action "commit", and the last payoff is for both taking it. */
function describePayoff({ payoffs, best }: Game): string {
  if (isCertain(payoffs)) return `always ${formatPayoff(best)}`;
  const needsBoth = payoffs.indexOf(best) === payoffs.length - 1;
  // The middle two payoffs are for one player taking it.
  if (needsBoth && payoffs[1] === payoffs[2])
    return `${formatPayoff(best)} together, ${formatPayoff(payoffs[1])} alone`;
  return needsBoth ? `${formatPayoff(best)} if both commit` : `up to ${formatPayoff(best)}`;
}

function createScale(games: readonly Game[]): Scale {
  const values = games.flatMap(({ best, expected }) => [best, expected]);
  const [lowest, highest] = [Math.min(0, ...values), Math.max(0, ...values)];
  return (payoff) => (payoff - lowest) / (highest - lowest || 1);
}

const middleOf = (column: number): number => column + 0.5;

/** The size and place of a tile between two heights in a game's column. */
const spanColumn = (column: number, from: number, to: number): Pick<PlotPoint, 'size' | 'at' | 'room'> => ({
  size: 'tile',
  at: [middleOf(column), (from + to) / 2],
  room: [BAR_WIDTH, Math.abs(to - from)],
});

function estimateTile(game: Game, column: number, scale: Scale, paysMost: boolean): PlotPoint {
  const text = `expects ${formatPayoff(game.expected)}`;
  return {
    ...spanColumn(column, scale(0), scale(game.expected)),
    name: `${game.name}: ${text}`,
    text,
    style: { label: '', colour: paysMost ? 'blue' : 'grey', pale: !game.isChosen },
  };
}

/** The gap from the estimate up to the best payoff, if there is one. */
function shortfallTiles({ name, best, expected }: Game, column: number, scale: Scale): PlotPoint[] {
  const gap = formatPayoff(best - expected);
  if (expected > best || gap === '0') return [];
  const text = `${gap} too low`;
  const isNotable = scale(best) - scale(expected) > NOTABLE_ERROR;
  return [
    {
      ...spanColumn(column, scale(expected), scale(best)),
      name: `${name}: ${text}`,
      ...(isNotable ? { style: UNDERRATED, text } : { style: SHORTFALL }),
    },
  ];
}

const choiceTile = ({ name }: Game, column: number, text: string): PlotPoint => ({
  ...spanColumn(column, CHOICE_Y - CHOICE_HEIGHT / 2, CHOICE_Y + CHOICE_HEIGHT / 2),
  name: `${name}: ${text}`,
  text,
  style: CHOICE,
});

/** A line at the estimate for the safe game, which the other must beat. It breaks off at the other's bar. */
function thresholdLines(games: readonly Game[], scale: Scale): PlotLine[] {
  const safeGames = games.filter(({ payoffs }) => isCertain(payoffs));
  if (safeGames.length !== 1) return [];
  const height = scale(safeGames[0].expected);
  const riskyMiddle = middleOf(games.findIndex((game) => game !== safeGames[0]));
  const spans = [
    [0, riskyMiddle - BAR_WIDTH / 2],
    [riskyMiddle + BAR_WIDTH / 2, games.length],
  ];
  return spans.map((ends) => ({ positions: ends.map((x) => [x, height]), style: CHOICE }));
}

/**
 * Builds the picture from the tables of true and learned payoffs in scenes.ts. `majority` says how many pairs play
 * the chosen game, unless all do.
 */
export function choiceScene(truth: MatrixScene, learned: MatrixScene, majority?: string): PlotScene {
  const games = listGames(truth, learned);
  const scale = createScale(games);
  const mostPaid = Math.max(...games.map(({ best }) => best));
  return {
    kind: 'plot',
    label: 'Choice of game',
    caption: 'player 1 picks a game, then both move at once',
    isLabelled: true,
    x: { range: [0, games.length] },
    y: { range: [BOTTOM_Y, TOP_Y] },
    lines: thresholdLines(games, scale),
    points: games.flatMap((game, column) => [
      ...shortfallTiles(game, column, scale),
      estimateTile(game, column, scale, game.best === mostPaid),
      ...(game.isChosen ? [choiceTile(game, column, `✓ ${majority ?? 'chosen'}`)] : []),
    ]),
    landmarks: games.map((game, column) => ({
      at: [middleOf(column), NAME_Y],
      text: game.name,
      note: describePayoff(game),
      colour: 'ink',
    })),
  };
}
