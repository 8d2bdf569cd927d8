/**
 * The choice between the two games, in a unit square. Each game is a bar as high as the learner's estimate of it, with
 * an outline up to its best payoff. Pairs stand on the game that they would pick.
 */
import { formatRounded } from '../../../../contract/format.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';

const BAR_CENTRES = [0.24, 0.76];
const BAR_WIDTH = 0.48;
/** The bars stand between the names and the pairs. */
const FLOOR = 0.06;
const CEILING = 0.76;
/** The gap between two agents' parts of a bar. */
const SEAM = 0.014;
/** A smaller difference in height is not drawn. */
const MIN_HEIGHT = 0.012;
/** Sums of the same values may differ by this much through rounding. */
const ROUNDING = 1e-5;

const BEST: SceneStyle = { label: 'Pair on the best move', colour: 'blue' };
const WORSE: SceneStyle = { label: 'Pair that settles for less', colour: 'wrong' };
const EXPECTED: SceneStyle = { label: '', colour: 'paleBlue' };
const UNDERVALUED: SceneStyle = { label: 'Undervalued', colour: 'wrong', isMissing: true };
const TINT: SceneStyle = { label: '', colour: 'wrong', pale: true };
const INK: SceneStyle = { label: '', colour: 'ink' };

/** The first three arrays are indexed by joint action. */
export interface Game {
  label: string;
  payoffs: number[];
  estimates: number[];
  /** The first agent of each pair that would play it if it did not explore. */
  pairs: number[][];
  /** Each player's own value of each of its actions. */
  ownValues: number[][];
}

interface Bar {
  game: Game;
  other: Game;
  x: number;
  heightOf: (payoff: number) => number;
}

const isCertain = ({ payoffs }: Game): boolean => payoffs.every((payoff) => payoff === payoffs[0]);
const expectedOf = ({ estimates }: Game): number => Math.max(...estimates);
const bestOf = ({ payoffs }: Game): number => Math.max(...payoffs);

/** A game is safe if its payoff does not depend on the moves, while the other's does. */
function labelGame({ game, other }: Bar): string {
  const kind = isCertain(game) ? 'Safe' : 'Risky';
  const name = isCertain(game) === isCertain(other) ? game.label : kind;
  const best = formatRounded(bestOf(game), 1);
  if (isCertain(game)) return `${name}: pays ${best}`;
  const needsBoth = game.payoffs.filter((payoff) => payoff === bestOf(game)).length === 1;
  return `${name}: ${best} ${needsBoth ? 'together' : 'at best'}`;
}

const placeBlock = (
  x: number,
  bottom: number,
  top: number,
  width = BAR_WIDTH,
): Pick<PlotPoint, 'at' | 'size' | 'room'> => ({
  at: [x, (bottom + top) / 2],
  size: 'tile',
  room: [width, Math.max(0, top - bottom)],
});

/**
 * The estimate is one block, unless the moves matter and it is made of the players' own values. Those are stacked if
 * it is their sum, and stand side by side if each player goes by its own.
 */
function drawEstimate({ game, x, heightOf }: Bar): PlotPoint[] {
  const expected = expectedOf(game);
  const [first, second] = game.ownValues.map((values) => Math.max(...values));
  const describe = (name: string, value: number) => ({
    name: `${name} expects ${formatRounded(value, 1)}`,
    text: formatRounded(value, 1),
    style: EXPECTED,
  });
  const isMadeOf = (value: number): boolean => !isCertain(game) && Math.abs(expected - value) < ROUNDING;
  if (isMadeOf(first + second) && first > 0 && second > 0) {
    const seam = heightOf(first);
    return [
      { ...describe('Player 1', first), ...placeBlock(x, FLOOR, seam - SEAM / 2) },
      { ...describe('Player 2', second), ...placeBlock(x, seam + SEAM / 2, heightOf(expected)) },
      {
        name: `Sum: ${formatRounded(expected, 1)}`,
        text: '+',
        at: [x, seam],
        size: 'node',
        room: [0.12, 0.12],
        style: INK,
      },
    ];
  }
  if (isMadeOf(first))
    return [first, second].map((value, player) => ({
      ...describe(`Player ${player + 1}`, value),
      ...placeBlock(
        x + (player - 0.5) * (BAR_WIDTH / 2 + SEAM),
        FLOOR,
        heightOf(value),
        BAR_WIDTH / 2 - SEAM,
      ),
    }));
  return [
    {
      ...describe('The pair', expected),
      text: `Expects ${formatRounded(expected, 1)}`,
      ...placeBlock(x, FLOOR, heightOf(expected)),
    },
  ];
}

const topOf = ({ at, room = [0, 0] }: PlotPoint): number => at[1] + room[1] / 2;

/** What the estimate lacks, above each of its columns. It is tinted if it makes the better game look worse. */
function drawGaps({ game, other, x, heightOf }: Bar, blocks: readonly PlotPoint[]): PlotPoint[] {
  const top = heightOf(bestOf(game));
  const halves = blocks.filter(({ at }) => at[0] !== x);
  const gaps =
    halves.length > 0
      ? halves.map((half) => placeBlock(half.at[0], topOf(half), top, half.room?.[0]))
      : [placeBlock(x, heightOf(expectedOf(game)), top)];
  const misleads = bestOf(game) > bestOf(other) && expectedOf(game) < expectedOf(other);
  const styles = misleads ? [TINT, UNDERVALUED] : [UNDERVALUED];
  const name = `Can pay ${formatRounded(bestOf(game), 1)}`;
  return gaps
    .filter(({ room = [0, 0] }) => room[1] >= MIN_HEIGHT)
    .flatMap((gap) => styles.map((style) => ({ ...gap, name, style })));
}

function drawBar(bar: Bar): PlotPoint[] {
  const blocks = drawEstimate(bar);
  return [...drawGaps(bar, blocks), ...blocks];
}

/** Two linked discs for each pair, in rows from the top of the bar. Either bar has room for all pairs. */
function drawPairs({ game, other, x, heightOf }: Bar): { discs: PlotPoint[]; link: PlotLine }[] {
  const side = Math.max(2, Math.ceil(Math.sqrt([...game.pairs, ...other.pairs].flat().length)));
  const [width, height] = [BAR_WIDTH / side, (1 - CEILING) / side];
  const ground = heightOf(Math.max(bestOf(game), expectedOf(game)));
  const best = Math.max(bestOf(game), bestOf(other));
  const pairs = game.pairs.flatMap((firsts, joint) =>
    firsts.map((first) => ({ first, style: game.payoffs[joint] === best ? BEST : WORSE })),
  );
  return pairs.map(({ first, style }, place) => {
    const row = Math.floor(place / side);
    const pairsInRow = Math.min(side, pairs.length - row * side);
    const centre = x + width * ((place % side) - (pairsInRow - 1) / 2);
    const discs = [-1, 1].map(
      (direction, player): PlotPoint => ({
        name: `Agent ${first + player}`,
        agent: first + player,
        at: [centre + 0.19 * direction * width, ground + (row + 0.6) * height],
        size: 'node',
        room: [0.4 * width, 0.94 * height],
        style,
      }),
    );
    return {
      discs,
      link: { positions: discs.map(({ at }) => at), style: { ...style, label: '' }, look: 'thick' },
    };
  });
}

export function choiceScene(games: readonly Game[]): PlotScene {
  // The scale follows the payoffs, so that compared runs share it. A higher estimate is cut off.
  const lowest = Math.min(0, ...games.flatMap(({ payoffs }) => payoffs));
  const span = Math.max(0, ...games.map(bestOf)) - lowest || 1;
  const heightOf = (payoff: number): number =>
    FLOOR + (CEILING - FLOOR) * Math.max(0, Math.min(1, (payoff - lowest) / span));
  const bars = games.map(
    (game, index): Bar => ({ game, other: games[1 - index], x: BAR_CENTRES[index], heightOf }),
  );
  const pairs = bars.flatMap(drawPairs);
  const lesser = bestOf(games[0]) <= bestOf(games[1]) ? games[0] : games[1];
  const level = heightOf(expectedOf(lesser));
  return {
    kind: 'plot',
    label: 'Choice of game',
    caption: 'player 1 picks a game, then both move at once',
    isLabelled: true,
    showsFigure: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: pairs.map(({ link }) => link),
    points: [
      ...bars.flatMap(drawBar),
      // A thin tile, because a line would lie behind the bars.
      { name: 'The estimate to beat', at: [0.5, level], size: 'tile', room: [1, 0.009], style: INK },
      ...pairs.flatMap(({ discs }) => discs),
    ],
    landmarks: bars.map((bar) => ({ at: [bar.x, 0], text: labelGame(bar), colour: 'ink', isLarge: true })),
  };
}
