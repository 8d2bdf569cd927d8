/**
 * The population as one crowd, above a sample match, in a unit square. The match has a column for each round: the
 * defector's move, as high as its payoff, over its partner's move.
 */
import { formatRounded } from '../../../../contract/format.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { type MatchRecord, meanPoints } from './state.ts';
import { COOPERATE, DEFECT, DEFECTOR, STRATEGIES } from './strategies.ts';

/** A larger population is drawn in proportion. */
const MAX_DISCS = 300;
const CROWD = { bottom: 0.51, height: 0.44, columnsPerRow: 3.5 };
/** The widths of the labels of up to three strategies. */
const LABEL_WIDTH = 0.33;
const MATCH = { left: 0.16, width: 0.53, minColumns: 10 };
const NAME_X = 0.06;
const BARS = { bottom: 0.17, height: 0.29, minHeight: 0.01 };
const FIGURE_X = 0.86;
const LINE_HEIGHT = 0.1;
const TILE_HEIGHT = 0.1;

const COOPERATES: SceneStyle = { label: 'Cooperates', colour: 'blue', glyph: '✓' };
const DEFECTS: SceneStyle = { label: 'Defects', colour: 'wrong', glyph: '×' };
const RETALIATES: SceneStyle = { label: 'Retaliates', colour: 'ink', glyph: '×' };

type Landmark = NonNullable<PlotScene['landmarks']>[number];
type Marks = Required<Pick<PlotScene, 'lines' | 'points' | 'landmarks'>>;

const NO_REPLY: Landmark = {
  at: [0.48, TILE_HEIGHT / 2],
  text: 'No round to retaliate in',
  colour: 'ink',
  isLarge: true,
};

/** The latest matches of the `featured` strategy. The defector is the first player. */
interface Samples {
  featured: number;
  againstDefector?: readonly [MatchRecord, MatchRecord];
  againstItself?: MatchRecord;
}

/** The crowd fills column by column, so that a strategy's width is its share. */
function drawCrowd(sorted: readonly number[]): PlotPoint[] {
  const count = Math.min(MAX_DISCS, sorted.length);
  const rows = Math.ceil(Math.sqrt(count / CROWD.columnsPerRow));
  const [width, height] = [1 / Math.ceil(count / rows), CROWD.height / rows];
  return Array.from({ length: count }, (_, place) => {
    const { label, colour } = STRATEGIES[sorted[Math.floor(((place + 0.5) * sorted.length) / count)]];
    return {
      name: label,
      at: [(Math.floor(place / rows) + 0.5) * width, CROWD.bottom + (rows - (place % rows) - 0.5) * height],
      size: 'node',
      room: [width, height],
      style: { label: '', colour },
    };
  });
}

/** Each label is as near to the middle of its strategy's agents as the other labels allow. */
function labelCrowd(sorted: readonly number[]): Landmark[] {
  const present = [...new Set(sorted)];
  const width = Math.min(LABEL_WIDTH, 1 / present.length);
  const isLarge = width === LABEL_WIDTH;
  let x = -width / 2;
  return present.map((strategy, place) => {
    const { label, colour } = STRATEGIES[strategy];
    const [from, to] = [sorted.indexOf(strategy), sorted.lastIndexOf(strategy) + 1];
    const rightmost = 1 - (present.length - place - 0.5) * width;
    x = Math.min(rightmost, Math.max(x + width, (from + to) / 2 / sorted.length));
    return { at: [x, 1], text: isLarge ? `${label}: ${formatRounded(to - from)}` : label, colour, isLarge };
  });
}

/** A defection is a retaliation if it follows one by the other player. */
function styleReply(move: number, othersLastMove: number | undefined): SceneStyle {
  if (move === COOPERATE) return COOPERATES;
  return othersLastMove === DEFECT ? RETALIATES : DEFECTS;
}

/** From under a bar to the top of the next round's tile. */
function drawArrow(from: number, to: number): PlotLine[] {
  const style = { ...RETALIATES, label: '' };
  const [turn, tip] = [BARS.bottom - 0.022, TILE_HEIGHT + 0.004];
  return [
    {
      positions: [
        [from, BARS.bottom],
        [from, turn],
        [to, turn],
        [to, tip],
      ],
      style,
    },
    {
      positions: [
        [to - 0.012, tip + 0.024],
        [to, tip],
        [to + 0.012, tip + 0.024],
      ],
      style,
    },
  ];
}

/** The points per round of defecting, and a line at those of playing the partner's own strategy instead. */
function drawEarnings(
  defector: MatchRecord,
  { featured, againstItself }: Samples,
  topOf: (payoff: number) => number,
): Omit<Marks, 'points'> {
  const write = (name: string, match: MatchRecord, strategy: number, y: number): Landmark => ({
    at: [FIGURE_X, y],
    text: `${name}: ${formatRounded(meanPoints(match), 1)}`,
    colour: STRATEGIES[strategy].colour,
    isLarge: true,
  });
  const top = topOf(meanPoints(defector));
  if (!againstItself) return { lines: [], landmarks: [write('Defecting', defector, DEFECTOR, top)] };
  const { label, colour } = STRATEGIES[featured];
  const level = topOf(meanPoints(againstItself));
  // Both figures stay under the crowd, with the greater one above.
  const upper = Math.min(BARS.bottom + BARS.height, top > level ? level + LINE_HEIGHT : level);
  const [own, other] = top > level ? [upper, upper - LINE_HEIGHT] : [upper - LINE_HEIGHT, upper];
  return {
    lines: [
      {
        positions: [
          [MATCH.left, level],
          [MATCH.left + MATCH.width, level],
        ],
        style: { label: '', colour },
        look: 'dashed',
      },
    ],
    landmarks: [
      write('Defecting', defector, DEFECTOR, own),
      write(againstItself.moves.includes(DEFECT) ? label : 'Cooperating', againstItself, featured, other),
      { at: [FIGURE_X, upper - 2 * LINE_HEIGHT], text: 'points per round' },
    ],
  };
}

function drawMatch(samples: Samples): Marks {
  const { featured, againstDefector, againstItself } = samples;
  if (!againstDefector || featured === DEFECTOR) return { lines: [], points: [], landmarks: [] };
  const [defector, partner] = againstDefector;
  const levels = [0, meanPoints(defector), meanPoints(againstItself ?? defector), ...defector.payoffs];
  const [lowest, highest] = [Math.min(...levels), Math.max(...levels)];
  const topOf = (payoff: number): number =>
    BARS.bottom + Math.max(BARS.minHeight, (BARS.height * (payoff - lowest)) / (highest - lowest || 1));
  const pitch = MATCH.width / Math.max(MATCH.minColumns, defector.moves.length);
  const xOf = (round: number): number => MATCH.left + (round + 0.5) * pitch;
  const placeTile = (round: number, bottom: number, top: number) =>
    ({ at: [xOf(round), (bottom + top) / 2], size: 'tile', room: [0.9 * pitch, top - bottom] }) as const;
  const bars = defector.payoffs.map(
    (payoff, round): PlotPoint => ({
      ...placeTile(round, BARS.bottom, topOf(payoff)),
      name: `Round ${round + 1}: the defector earns ${formatRounded(payoff, 1)}`,
      text: formatRounded(payoff, 1),
      style: defector.moves[round] === COOPERATE ? COOPERATES : DEFECTS,
    }),
  );
  const replies = partner.moves.map(
    (move, round): PlotPoint => ({
      ...placeTile(round, 0, TILE_HEIGHT),
      name: `Round ${round + 1}: its partner earns ${formatRounded(partner.payoffs[round], 1)}`,
      style: styleReply(move, defector.moves[round - 1]),
    }),
  );
  const retaliation = replies.findIndex(({ style }) => style === RETALIATES);
  const { lines, landmarks } = drawEarnings(defector, samples, topOf);
  const nameRow = (strategy: number, y: number): Landmark => ({
    at: [NAME_X, y],
    text: STRATEGIES[strategy].label,
    colour: STRATEGIES[strategy].colour,
  });
  return {
    lines: [...lines, ...(retaliation > 0 ? drawArrow(xOf(retaliation - 1), xOf(retaliation)) : [])],
    points: [...bars, ...replies],
    landmarks: [
      nameRow(DEFECTOR, BARS.bottom + 0.03),
      nameRow(featured, TILE_HEIGHT / 2),
      ...landmarks,
      ...(defector.rounds === 1 ? [NO_REPLY] : []),
    ],
  };
}

/** `strategies` has each agent's index into `STRATEGIES`. */
export function populationScene(strategies: readonly number[], samples: Samples): PlotScene {
  const sorted = strategies.toSorted((a, b) => a - b);
  const match = drawMatch(samples);
  return {
    kind: 'plot',
    label: 'Agents by strategy',
    caption: 'they copy higher earners',
    main: true,
    isLabelled: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: match.lines,
    points: [...drawCrowd(sorted), ...match.points],
    landmarks: [...labelCrowd(sorted), ...match.landmarks],
  };
}
