/**
 * A picture of how far poisoned updates pull the global model. The horizontal axis is a model's mean weight.
 * From the top, the rows are the latest poisoned updates, the global model and the latest honest updates.
 * A line marks where the honest updates were before any poison. No learner reads the recorded rounds.
 */
import { formatFixed } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type {
  PlotAxis,
  PlotLine,
  PlotPoint,
  PlotPosition,
  PlotScene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import { agentModel } from '../shared/models.ts';
import { isPoisoned } from './explanation.ts';
import {
  type ClientServerState,
  type PoisonedRound,
  type ReceivedUpdate,
  SERVER,
  type UpdateGroup,
} from './state.ts';

const MAX_ROUNDS_SHOWN = 40;
/** The size of the picture, in the same units on both axes, and the margin at each end of the weight axis. */
const WIDTH = 21;
const HEIGHT = 11.5;
const INSET = 3.4;
/** The heights of the global model's row and of the line's label. */
const MODEL_ROOM = 2.8;
const LABEL_ROOM = 1.4;
/** From the model's centre, and from a pile's edge, to the middle of its label. */
const MODEL_LABEL_OFFSET = 2.4;
const PILE_LABEL_OFFSET = 2.9;
/** An arrow ends this far from the model's centre, and its head is this long. */
const ARROW_GAP = 1.4;
const ARROW_HEAD = 0.6;
/** The disc sizes to try, largest first. `pitch` is the distance between the centres of two discs. */
const DISCS = [
  { pitch: 1.5, perRow: 3 },
  { pitch: 1.2, perRow: 5 },
  { pitch: 0.85, perRow: 7 },
  { pitch: 0.5, perRow: 13 },
] as const;
/** A disc's diameter, as a share of the pitch. */
const DISC_SHARE = 0.92;
/** A pile has at most this many discs. */
const MAX_PILE = 90;

const HONEST: SceneStyle = { label: '', colour: 'blue' };
const HEALTHY: SceneStyle = { label: '', colour: 'green' };
const POISONED: SceneStyle = { label: '', colour: 'wrong', glyph: '×' };
const GLOBAL: SceneStyle = { label: '', colour: 'ink' };

type Discs = (typeof DISCS)[number];
type Landmark = NonNullable<PlotScene['landmarks']>[number];

/** The honest or the poisoned updates, from the height `bottom` upwards. */
interface Pile {
  group: UpdateGroup;
  name: 'Honest' | 'Poisoned';
  style: SceneStyle;
  bottom: number;
}

interface Layout {
  range: PlotAxis['range'];
  /** The weight that one unit of the picture's width stands for. */
  unit: number;
  discs: Discs;
  /** The height of the global model. */
  modelY: number;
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
  // The first round stays, because the others are measured against it.
  if (state.poisonedRounds.length > MAX_ROUNDS_SHOWN) state.poisonedRounds.splice(1, 1);
}

const pileHeight = ({ count }: UpdateGroup, { pitch, perRow }: Discs): number =>
  Math.ceil(Math.min(count, MAX_PILE) / perRow) * pitch;

/** Fits the axis to `weights`, and chooses the largest discs that fit. */
function layOut({ honest, poisoned }: PoisonedRound, weights: readonly number[]): Layout {
  const least = Math.min(...weights);
  const most = Math.max(...weights);
  const unit = (most - least || 1) / (WIDTH - 2 * INSET);
  const spareHeight = (discs: Discs): number =>
    HEIGHT - MODEL_ROOM - LABEL_ROOM - pileHeight(honest, discs) - pileHeight(poisoned, discs);
  const discs = DISCS.find((candidate) => spareHeight(candidate) >= 0) ?? DISCS[DISCS.length - 1];
  const left = least - INSET * unit;
  const modelY = pileHeight(honest, discs) + (MODEL_ROOM + Math.max(0, spareHeight(discs))) / 2;
  return { range: [left, left + WIDTH * unit], unit, discs, modelY };
}

/** A disc for each update, in centred rows. */
function pileUp({ group, name, style, bottom }: Pile, { discs, unit }: Layout): PlotPoint[] {
  const { pitch, perRow } = discs;
  const count = Math.min(group.count, MAX_PILE);
  return Array.from({ length: count }, (_, index) => {
    const row = Math.floor(index / perRow);
    const discsInRow = Math.min(perRow, count - row * perRow);
    const across = (index % perRow) - (discsInRow - 1) / 2;
    return {
      name: `${name} update`,
      note: `mean weight ${formatFixed(group.weight, 1)}`,
      at: [group.weight + across * pitch * unit, bottom + (row + 0.5) * pitch],
      style,
      size: 'node',
      room: [DISC_SHARE * pitch * unit, DISC_SHARE * pitch],
    };
  });
}

/** An arrow from the model's starting weight to its present one, or nothing if they are too close. */
function arrowLines({ unit, modelY }: Layout, from: number, to: number): PlotLine[] {
  if (Math.abs(to - from) < (ARROW_GAP + ARROW_HEAD) * unit) return [];
  const forward = Math.sign(to - from) * unit;
  const tip: PlotPosition = [to - ARROW_GAP * forward, modelY];
  const barb = (rise: number): PlotPosition => [tip[0] - ARROW_HEAD * forward, modelY + rise * ARROW_HEAD];
  return [
    { positions: [[from, modelY], tip], style: GLOBAL, look: 'thick' },
    { positions: [barb(1), tip, barb(-1)], style: GLOBAL, look: 'thick' },
  ];
}

/** 1 if the middle of the axis is to the right of a weight, and otherwise −1. */
const sideOfMiddle = ({ range: [left, right] }: Layout, weight: number): number =>
  weight < (left + right) / 2 ? 1 : -1;

/** The label beside a pile, on the side with more room. */
function labelPile({ group, name, style, bottom }: Pile, layout: Layout): Landmark {
  const { discs, unit } = layout;
  const offset = (Math.min(group.count, discs.perRow) * discs.pitch) / 2 + PILE_LABEL_OFFSET;
  const x = group.weight + sideOfMiddle(layout, group.weight) * offset * unit;
  return {
    at: [x, bottom + pileHeight(group, discs) / 2],
    text: `${group.count} ${name.toLowerCase()}`,
    colour: style.colour,
    isLarge: true,
  };
}

/** The label goes ahead of the arrow. If the model has hardly moved, it goes away from the middle. */
function labelModel(layout: Layout, start: number, global: number): Landmark {
  const { unit, modelY } = layout;
  const side = Math.abs(global - start) > unit ? Math.sign(global - start) : -sideOfMiddle(layout, global);
  return { at: [global + side * MODEL_LABEL_OFFSET * unit, modelY], text: 'Model', colour: GLOBAL.colour };
}

const drawHealthyLine = (weight: number): PlotLine => ({
  positions: [
    [weight, 0],
    [weight, HEIGHT - LABEL_ROOM],
  ],
  style: HEALTHY,
  look: 'dashed',
});

const labelHealthyLine = (weight: number): Landmark => ({
  at: [weight, HEIGHT - LABEL_ROOM / 2],
  text: 'Healthy start',
  colour: HEALTHY.colour,
  isLarge: true,
});

/** `attack` is the value of every weight in a poisoned update. */
export function poisoningScene({ poisonedRounds }: ClientServerState, attack: number): PlotScene {
  const scene: PlotScene = {
    kind: 'plot',
    label: 'Pull of the poison',
    caption: 'the latest updates and the global model',
    isLabelled: true,
    x: { label: 'Mean weight', range: [0, 1] },
    y: { range: [0, HEIGHT] },
    aspect: WIDTH / HEIGHT,
    lines: [],
    points: [],
  };
  const rounds = poisonedRounds.filter(({ global }) => Number.isFinite(global));
  const latest = rounds.at(-1);
  if (!latest) return scene;
  const { honest, poisoned, global } = latest;
  // Only the honest updates of round 1 are sure to come from a model without poison.
  const [oldest] = rounds;
  const hasHealthyStart = oldest.round === 1 && Number.isFinite(oldest.honest.weight);
  const start = hasHealthyStart ? oldest.honest.weight : oldest.global;
  const weights = [0, attack, honest.weight, poisoned.weight, start, ...rounds.map((round) => round.global)];
  const layout = layOut(latest, weights.filter(Number.isFinite));
  const bothPiles: Pile[] = [
    { group: poisoned, name: 'Poisoned', style: POISONED, bottom: layout.modelY + MODEL_ROOM / 2 },
    { group: honest, name: 'Honest', style: HONEST, bottom: 0 },
  ];
  // The mean weight of an empty group is NaN.
  const piles = bothPiles.filter(({ group }) => Number.isFinite(group.weight));
  const model: PlotPoint = {
    name: 'Global model',
    at: [global, layout.modelY],
    style: GLOBAL,
    text: formatFixed(global, 1),
    size: 'node',
  };
  return {
    ...scene,
    x: { ...scene.x, range: layout.range },
    lines: [...(hasHealthyStart ? [drawHealthyLine(start)] : []), ...arrowLines(layout, start, global)],
    points: [...piles.flatMap((pile) => pileUp(pile, layout)), model],
    landmarks: [
      labelModel(layout, start, global),
      ...piles.map((pile) => labelPile(pile, layout)),
      ...(hasHealthyStart ? [labelHealthyLine(start)] : []),
    ],
  };
}
