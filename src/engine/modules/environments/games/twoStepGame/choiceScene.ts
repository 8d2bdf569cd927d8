/**
 * The choice between the two games as a balance, in a unit square. A safe game weighs what it pays, and a risky one what
 * the learner expects of its best move. The pairs stand under the game that they choose.
 */
import { formatRounded } from '../../../../contract/format.ts';
import type { JointValues } from '../../../../contract/play.ts';
import { drawBlock, drawEmptyBalance } from '../../../../contract/plotLayout.ts';
import type { PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';

const BEAM = { x: 0.5, y: 0.28, foot: 0, arm: 0.28, tilt: 0.075, stem: 0.08, panWidth: 0.44 };
/** The beam reaches its stop when the loads differ by this share of the highest load. */
const FULL_LEAN = 0.06;
const LOAD = { width: 0.37, loneWidth: 0.33, outlineWidth: 0.41, height: 0.49 };
/** The share of a sum's height that each half fills, which leaves a seam. */
const HALF = 0.48;
const LABEL_OFFSET = 0.06;
const CROWD = { width: 0.42, height: 0.17 };

const SAFE: SceneStyle = { label: '', colour: 'grey' };
const ESTIMATE: SceneStyle = { label: '', colour: 'green' };
const TRUTH: SceneStyle = { ...ESTIMATE, isMissing: true };
const BEST_PAIR: SceneStyle = { label: 'Pair on the best move', colour: 'blue' };
const OTHER_PAIR: SceneStyle = { label: 'Pair that earns less', colour: 'wrong' };

/** The arrays are indexed by joint action. */
export interface Game {
  label: string;
  payoffs: number[];
  estimates: number[];
  /** The first agent of each pair that would play it if it did not explore. */
  pairs: number[][];
}

const isCertain = ({ payoffs }: Game): boolean => payoffs.every((payoff) => payoff === payoffs[0]);
const bestOf = ({ payoffs }: Game): number => Math.max(...payoffs);
const format = (payoff: number): string => formatRounded(payoff, 1);
const weigh = (game: Game): number => (isCertain(game) ? bestOf(game) : Math.max(...game.estimates));

/** A risky game's estimate stands in the outline of its true worth: whole, in two halves, or narrow for one agent's. */
function drawLoad(
  game: Game,
  form: JointValues['form'],
  pan: PlotPosition,
  heightOf: (value: number) => number,
): PlotPoint[] {
  const [value, height] = [format(weigh(game)), heightOf(weigh(game))];
  if (isCertain(game))
    return [
      {
        ...drawBlock(`${game.label} pays ${value}`, SAFE, pan, [LOAD.width, height]),
        text: `Safe: ${value}`,
      },
    ];
  const best = bestOf(game);
  const outline = drawBlock(`${game.label} pays up to ${format(best)}`, TRUTH, pan, [
    LOAD.outlineWidth,
    heightOf(best),
  ]);
  const drawPart = (from: number, share: number, width: number): PlotPoint =>
    drawBlock(
      `${game.label}: the learner expects ${value}`,
      ESTIMATE,
      [pan[0], pan[1] + from * height],
      [width, share * height],
    );
  const text = `expects ${value}`;
  if (form !== 'sum') return [outline, { ...drawPart(0, 1, form ? LOAD.loneWidth : LOAD.width), text }];
  return [outline, { ...drawPart(1 - HALF, HALF, LOAD.width), text }, drawPart(0, HALF, LOAD.width)];
}

/** Two touching discs for each pair that chooses the game, in rows around `x`. They are blue if they earn `best`. */
function drawPairs(game: Game, x: number, best: number, allPairs: number): PlotPoint[] {
  const perRow = Math.ceil(Math.sqrt(2 * allPairs));
  const [width, height] = [CROWD.width / perRow, CROWD.height / Math.ceil(allPairs / perRow)];
  const pairs = game.pairs.flatMap((firsts, joint) =>
    firsts.map((first) => ({ first, payoff: game.payoffs[joint] })),
  );
  return pairs.flatMap(({ first, payoff }, place) => {
    const row = Math.floor(place / perRow);
    const pairsInRow = Math.min(perRow, pairs.length - row * perRow);
    const centre = x + width * ((place % perRow) - (pairsInRow - 1) / 2);
    return [-1, 1].map(
      (direction, player): PlotPoint => ({
        name: `Agent ${first + player}`,
        note: `its pair ${payoff === best ? 'plays' : 'settles'} for ${format(payoff)}`,
        agent: first + player,
        at: [centre + 0.18 * direction * width, (row + 0.5) * height],
        size: 'node',
        room: [0.5 * width, height],
        style: payoff === best ? BEST_PAIR : OTHER_PAIR,
      }),
    );
  });
}

export function choiceScene(games: readonly Game[], form: JointValues['form']): PlotScene {
  const weights = games.map(weigh);
  const best = Math.max(...games.map(bestOf));
  // Heights start below a negative value, so that it has a block too.
  const floor = 2 * Math.min(0, ...weights, ...games.map(bestOf));
  const span = Math.max(best, ...weights) - floor || 1;
  const heightOf = (value: number): number => (LOAD.height * (value - floor)) / span;
  const { lines, points, pans } = drawEmptyBalance(BEAM, (weights[0] - weights[1]) / (FULL_LEAN * span));
  const allPairs = games.flatMap(({ pairs }) => pairs.flat()).length;
  // Two risky games have no room for a name each.
  const prefix = games.some(isCertain) ? 'Together: ' : '';
  return {
    kind: 'plot',
    label: 'Choice of game',
    caption: 'player 1 picks a game, then both move at once',
    isLabelled: true,
    showsFigure: true,
    data: games.map((game, side) => ({
      Game: game.label,
      'Best payoff': bestOf(game),
      'Expected payoff': weights[side],
      Pairs: game.pairs.flat().length,
    })),
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines,
    points: [
      ...games.flatMap((game, side) => drawLoad(game, form, pans[side], heightOf)),
      ...points,
      ...games.flatMap((game, side) => drawPairs(game, pans[side][0], best, allPairs)),
    ],
    landmarks: games.flatMap((game, side) =>
      isCertain(game)
        ? []
        : {
            at: [side, pans[side][1] + heightOf(Math.max(bestOf(game), weights[side])) + LABEL_OFFSET],
            anchor: side === 0 ? 'start' : 'end',
            text: `${prefix}pays ${format(bestOf(game))}`,
            colour: TRUTH.colour,
            isLarge: true,
          },
    ),
  };
}
