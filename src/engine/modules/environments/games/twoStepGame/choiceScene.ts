/**
 * The choice between the two games as a road map, in a unit square. From a fork at the bottom, a road leads to each
 * game's prizes, as wide as the share of the pairs that take it. A signpost gives the learner's estimate of a risky game.
 */
import { formatRounded } from '../../../../contract/format.ts';
import type { Hue } from '../../../../contract/frame.ts';
import { ribbonBetween } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene } from '../../../../contract/scene.ts';

/** The widths of a road that no pair takes, and what all pairs add to it. */
const ROAD = { empty: 0.025, traffic: 0.2 };
const FORK_X = 0.42;
/** Where a risky road divides. */
const JUNCTION_Y = 0.34;
const SIGN = { y: 0.29, width: 0.38, height: 0.14, post: 0.12 };
const PRIZE_Y = 0.58;
const PRIZE_GAP = 0.025;
/** A game's best prize and its other one. The widths are relative. */
const LARGE = { width: 3, height: 0.23 };
const SMALL = { width: 2.2, height: 0.19 };
const PAIRS_HEIGHT = 0.21;

/** The arrays are indexed by joint action. */
export interface Game {
  label: string;
  payoffs: number[];
  estimates: number[];
  /** The first agent of each pair that would play it if it did not explore. */
  pairs: number[][];
}

interface Prize {
  game: Game;
  text: string;
  note?: string;
  /** No outcome of either game pays more. */
  isBest: boolean;
  pairs: number[];
  width: number;
  height: number;
}

type PlacedPrize = Prize & { x: number };

const isCertain = ({ payoffs }: Game): boolean => payoffs.every((payoff) => payoff === payoffs[0]);
const expectedOf = ({ estimates }: Game): number => Math.max(...estimates);
const bestOf = ({ payoffs }: Game): number => Math.max(...payoffs);
const format = (payoff: number): string => formatRounded(payoff, 1);
const colourPairs = ({ isBest }: Prize): Hue => (isBest ? 'blue' : 'wrong');

/** A game's best payoff, and then its others as one prize. */
function listPrizes(game: Game, other: Game): Prize[] {
  const best = bestOf(game);
  const findPairs = (wins: boolean): number[] =>
    game.pairs.filter((_, joint) => (game.payoffs[joint] === best) === wins).flat();
  const first = { ...LARGE, game, isBest: best >= bestOf(other), pairs: findPairs(true) };
  if (isCertain(game)) return [{ ...first, text: `Safe: ${format(best)}` }];
  const lesser = game.payoffs.filter((payoff) => payoff < best).sort((a, b) => a - b);
  const texts = [...new Set(lesser.map(format))];
  const text = texts.length > 2 ? `${texts[0]} to ${texts.at(-1)}` : texts.join(' or ');
  return [
    {
      ...first,
      text: format(best),
      note: lesser.length === game.payoffs.length - 1 ? 'if both act' : 'at best',
    },
    { ...SMALL, game, text, note: 'otherwise', isBest: false, pairs: findPairs(false) },
  ];
}

function placePrizes(prizes: readonly Prize[]): PlacedPrize[] {
  const unit = (1 + PRIZE_GAP) / prizes.reduce((sum, { width }) => sum + width, 0);
  let left = 0;
  return prizes.map((prize) => {
    const width = unit * prize.width - PRIZE_GAP;
    const x = left + width / 2;
    left += width + PRIZE_GAP;
    return { ...prize, x, width };
  });
}

const drawPrize = ({ game, text, note, isBest, x, width, height }: PlacedPrize): PlotPoint => ({
  name: `${game.label}, ${text}`,
  text,
  note,
  at: [x, PRIZE_Y + height / 2],
  size: 'tile',
  room: [width, height],
  style: { label: '', colour: isBest ? 'green' : 'grey', pale: !isBest },
});

/** Two touching discs for each pair, in rows on its prize. A large prize has room for all pairs. */
function drawPairs(prize: PlacedPrize, allPairs: number): PlotPoint[] {
  const side = Math.max(2, Math.ceil(Math.sqrt(allPairs)));
  const [width, height] = [prize.width / side, PAIRS_HEIGHT / side];
  const payoff = isCertain(prize.game) ? format(bestOf(prize.game)) : prize.text;
  return prize.pairs.flatMap((first, place) => {
    const row = Math.floor(place / side);
    const pairsInRow = Math.min(side, prize.pairs.length - row * side);
    const centre = prize.x + width * ((place % side) - (pairsInRow - 1) / 2);
    return [-1, 1].map(
      (direction, player): PlotPoint => ({
        name: `Agent ${first + player}`,
        note: `its pair ${prize.isBest ? 'plays' : 'settles'} for ${payoff}`,
        agent: first + player,
        at: [centre + 0.17 * direction * width, PRIZE_Y + prize.height + (row + 0.5) * height],
        size: 'node',
        room: [0.42 * width, 1.1 * height],
        style: { label: '', colour: colourPairs(prize) },
      }),
    );
  });
}

/** Midway between a game's prizes. */
function findJunction(game: Game, prizes: readonly PlacedPrize[]): number {
  const own = prizes.filter((prize) => prize.game === game);
  return own.reduce((sum, { x }) => sum + x, 0) / own.length;
}

/** A lane to each prize. All lanes begin side by side, and those of one game stay so up to its junction. */
function drawRoads(prizes: readonly PlacedPrize[], allPairs: number): PlotLine[] {
  const measure = (lanes: readonly Prize[]): number =>
    lanes.reduce((sum, { pairs }) => sum + ROAD.empty + (ROAD.traffic * pairs.length) / allPairs, 0);
  return prizes.map((prize) => {
    const { game, pairs } = prize;
    const width = measure([prize]);
    const offsetAmong = (lanes: readonly Prize[]): number =>
      measure(lanes.slice(0, lanes.indexOf(prize))) + (width - measure(lanes)) / 2;
    const start: PlotPosition = [FORK_X + offsetAmong(prizes), 0];
    const end: PlotPosition = [prize.x, PRIZE_Y];
    const style = { label: '', colour: pairs.length > 0 ? colourPairs(prize) : 'grey' } as const;
    if (isCertain(game)) return { positions: ribbonBetween(start, end, width), style, look: 'band' };
    const own = prizes.filter((other) => other.game === game);
    const junction: PlotPosition = [findJunction(game, prizes) + offsetAmong(own), JUNCTION_Y];
    const lower = ribbonBetween(start, junction, width);
    // An outline goes up one edge and down the other, so the upper part belongs in its middle.
    return {
      positions: lower.toSpliced(lower.length / 2, 0, ...ribbonBetween(junction, end, width)),
      style,
      look: 'band',
    };
  });
}

/** It is blue if the game seems better than the other. */
function drawSignpost(game: Game, other: Game, x: number): PlotPoint[] {
  const text = `expects ${format(expectedOf(game))}`;
  const rival = isCertain(other) ? bestOf(other) : expectedOf(other);
  const style = { label: '', colour: expectedOf(game) > rival ? 'blue' : 'wrong' } as const;
  const part = { name: `${game.label}: the learner ${text}`, size: 'tile', style } as const;
  return [
    { ...part, at: [x, SIGN.y - SIGN.post], room: [0.016, SIGN.post] },
    { ...part, at: [x, SIGN.y], room: [SIGN.width, SIGN.height], text },
  ];
}

export function choiceScene(games: readonly Game[]): PlotScene {
  const prizes = placePrizes(games.flatMap((game, index) => listPrizes(game, games[1 - index])));
  const allPairs = prizes.flatMap(({ pairs }) => pairs).length;
  return {
    kind: 'plot',
    label: 'Choice of game',
    caption: 'player 1 picks a game, then both move at once',
    isLabelled: true,
    showsFigure: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: drawRoads(prizes, allPairs),
    points: [
      ...prizes.map(drawPrize),
      ...games.flatMap((game, index) =>
        isCertain(game) ? [] : drawSignpost(game, games[1 - index], findJunction(game, prizes)),
      ),
      ...prizes.flatMap((prize) => drawPairs(prize, allPairs)),
    ],
  };
}
