/**
 * A picture of how poisoned updates pull the global model, round by round. The model's mean weight is a line of steps.
 * Some rounds have a pile of honest and a pile of poisoned updates. No learner reads the recorded rounds.
 */
import { formatFixed } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { agentModel } from '../shared/models.ts';
import { isPoisoned } from './explanation.ts';
import {
  type ClientServerState,
  type PoisonedRound,
  type ReceivedUpdate,
  SERVER,
  type UpdateGroup,
} from './state.ts';

/** A longer history is thinned out. */
const MAX_ROUNDS_KEPT = 64;
/** At most this many rounds have piles. */
const COLUMNS = 6;
/** The room for the labels after the last round, in columns. */
const LABEL_COLUMNS = 1.7;
/** A pile has at most this many discs. */
const MAX_PILE = 49;
/** As shares of the span of the weights: the height of a square pile, and that of a label. */
const PILE_HEIGHT = 0.36;
const LABEL_HEIGHT = 0.17;
/** The gap between a pile and its weight, which keeps the model's line in view. */
const CLEARANCE = 0.04;

const HONEST: SceneStyle = { label: '', colour: 'blue' };
const POISONED: SceneStyle = { label: '', colour: 'wrong', glyph: '×' };
const GLOBAL: SceneStyle = { label: '', colour: 'ink' };

type Landmark = NonNullable<PlotScene['landmarks']>[number];

/** The honest or the poisoned updates. Their piles grow away from each other, so that they never overlap. */
interface Side {
  key: 'honest' | 'poisoned';
  style: SceneStyle;
  /** 1 is upwards. */
  direction: number;
}

interface Layout {
  /** The rounds from one pile to the next. */
  stride: number;
  /** From the least to the greatest weight. */
  span: number;
  perRow: number;
  range: PlotPosition;
}

const average = (numbers: Float64Array | number[]): number => {
  let sum = 0;
  for (const number of numbers) sum += number;
  return sum / numbers.length;
};

const summarize = (updates: readonly ReceivedUpdate[]): UpdateGroup => ({
  count: updates.length,
  weight: average(updates.map(({ update }) => average(update.model))),
});

/** Call it after the updates have been aggregated. `attack` is the value of every weight in a poisoned update. */
export function recordPoisoning(
  state: ClientServerState,
  host: Host,
  attack: number,
  updates: readonly ReceivedUpdate[],
): void {
  const hasPoison = ({ from, update }: ReceivedUpdate): boolean => isPoisoned(host, attack, from, update);
  state.poisonedRounds.push({
    round: state.rounds + 1,
    honest: summarize(updates.filter((update) => !hasPoison(update))),
    poisoned: summarize(updates.filter(hasPoison)),
    global: average(agentModel(state, SERVER)),
  });
  if (state.poisonedRounds.length > MAX_ROUNDS_KEPT) dropDensest(state.poisonedRounds);
}

/** Drops the round whose neighbours are closest together, which is never the first or the last. */
function dropDensest(rounds: PoisonedRound[]): void {
  const gaps = rounds.slice(2).map(({ round }, index) => round - rounds[index].round);
  rounds.splice(1 + gaps.lastIndexOf(Math.min(...gaps)), 1);
}

const listSides = (poison: number): Side[] => [
  { key: 'poisoned', style: POISONED, direction: poison < 0 ? -1 : 1 },
  { key: 'honest', style: HONEST, direction: poison < 0 ? 1 : -1 },
];

/** The distance from a pile's weight to the far edge of so many rows. */
const measureRows = (rows: number, { span, perRow }: Pick<Layout, 'span' | 'perRow'>): number =>
  span * (CLEARANCE + (PILE_HEIGHT * rows) / perRow);

/** A disc for each update, in centred rows. */
function pileUp(round: PoisonedRound, { key, style, direction }: Side, layout: Layout): PlotPoint[] {
  const { stride, span, perRow } = layout;
  const { weight } = round[key];
  const count = Number.isFinite(weight) ? Math.min(round[key].count, MAX_PILE) : 0;
  const width = (0.8 * stride) / perRow;
  return Array.from({ length: count }, (_, index) => {
    const row = Math.floor(index / perRow);
    const across = (index % perRow) - (Math.min(perRow, count - row * perRow) - 1) / 2;
    return {
      name: `Round ${round.round}: ${key} update`,
      note: `mean weight ${formatFixed(weight, 1)}`,
      at: [
        round.round - 1 + stride / 2 + across * width,
        weight + direction * measureRows(row + 0.5, layout),
      ],
      style,
      size: 'node',
      room: [width, (span * PILE_HEIGHT) / perRow],
    };
  });
}

/** The model's weight as steps, over a tint that shows how far it has moved from `start`. */
function drawCourse(rounds: readonly PoisonedRound[], start: number): PlotLine[] {
  const positions: PlotPosition[] = [[rounds[0].round - 1, start]];
  for (const [index, { round, global }] of rounds.entries())
    positions.push([round, rounds[index - 1]?.global ?? start], [round, global]);
  return [
    { positions: [...positions, [rounds[rounds.length - 1].round, start]], style: POISONED, look: 'area' },
    { positions, style: GLOBAL, look: 'thick' },
  ];
}

function layOut(rounds: readonly PoisonedRound[], sides: readonly Side[], attack: number): Layout {
  // The mean weight of an empty group is NaN.
  const weights = rounds
    .flatMap(({ honest, poisoned, global }) => [honest.weight, poisoned.weight, global])
    .filter(Number.isFinite);
  const least = Math.min(attack, ...weights);
  const span = Math.max(1, Math.max(attack, ...weights) - least);
  const counts = sides.map(({ key }) =>
    Math.min(MAX_PILE, Math.max(...rounds.map((round) => round[key].count))),
  );
  const perRow = Math.max(3, Math.ceil(Math.sqrt(Math.max(...counts))));
  const edges = sides.map(({ direction }, side) => {
    const height = measureRows(Math.ceil(counts[side] / perRow), { span, perRow });
    const margin = Math.max(span * LABEL_HEIGHT, height) + span * CLEARANCE;
    return direction > 0 ? least + span + margin : least - margin;
  });
  const stride = Math.ceil((rounds[rounds.length - 1].round - rounds[0].round + 1) / COLUMNS);
  return { stride, span, perRow, range: [Math.min(...edges), Math.max(...edges)] };
}

/** The labels follow the latest round, on either side of the model's. */
function labelLatest(latest: PoisonedRound, sides: readonly Side[], { stride, span }: Layout): Landmark[] {
  const x = latest.round + 0.55 * LABEL_COLUMNS * stride;
  const labels = sides
    .filter(({ key }) => Number.isFinite(latest[key].weight))
    .map(({ key, style, direction }): Landmark => {
      const { count, weight } = latest[key];
      const distance = Math.max(
        span * LABEL_HEIGHT,
        direction * (weight - latest.global) + (span * LABEL_HEIGHT) / 2,
      );
      return {
        at: [x, latest.global + direction * distance],
        text: `${count} ${key}`,
        colour: style.colour,
        isLarge: true,
      };
    });
  return [{ at: [x, latest.global], text: 'Model', colour: GLOBAL.colour, isLarge: true }, ...labels];
}

/** `attack` is the value of every weight in a poisoned update. */
export function poisoningScene({ poisonedRounds }: ClientServerState, attack: number): PlotScene {
  const scene: PlotScene = {
    kind: 'plot',
    label: 'Pull of the poison',
    caption: 'the updates and the global model',
    isLabelled: true,
    x: { label: 'Round', range: [0, COLUMNS + LABEL_COLUMNS], isInteger: true },
    y: { label: 'Weight', range: [0, 1] },
    lines: [],
    points: [],
  };
  const rounds = poisonedRounds.filter(({ global }) => Number.isFinite(global));
  const latest = rounds.at(-1);
  if (!latest) return scene;
  const [first] = rounds;
  const sides = listSides(attack);
  const layout = layOut(rounds, sides, attack);
  const { stride, range } = layout;
  // A pile begins where its round does, and must end before the next pile and the present.
  const piled = [first];
  for (const next of rounds)
    if (next.round >= piled[piled.length - 1].round + stride && next.round - 1 + stride <= latest.round)
      piled.push(next);
  const left = first.round - 1;
  const width = (COLUMNS + LABEL_COLUMNS) * stride;
  return {
    ...scene,
    x: { ...scene.x, range: [left, left + width] },
    y: { ...scene.y, range },
    lines: drawCourse(rounds, Number.isFinite(first.honest.weight) ? first.honest.weight : first.global),
    points: [
      ...piled.flatMap((round) =>
        listSides(round.poisoned.count > 0 ? round.poisoned.weight : attack).flatMap((side) =>
          pileUp(round, side, layout),
        ),
      ),
      { name: 'Global model', at: [latest.round, latest.global], style: GLOBAL },
    ],
    landmarks: labelLatest(latest, sides, layout),
  };
}
