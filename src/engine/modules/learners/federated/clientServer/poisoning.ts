/**
 * A picture of how far poisoned updates pull the global model. The horizontal axis is a model's mean weight.
 * The global model is a node on that axis, with an arrow from where it started. The latest round's updates
 * are discs in two piles, poisoned above the axis and honest below it. No learner reads the recorded rounds.
 */
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { formatValue } from '../../shared/workings.ts';
import { agentModel } from '../shared/models.ts';
import { isPoisoned } from './explanation.ts';
import { type ClientServerState, type PoisonedRound, type ReceivedUpdate, SERVER } from './state.ts';

const MAX_ROUNDS_SHOWN = 40;
/** The size of the picture, in the same units on both axes, and the margin at each end of the weight axis. */
const WIDTH = 21;
const HEIGHT = 12;
const INSET = 3.4;
/** The heights of the global model's row and of a label. */
const MODEL_ROOM = 2.4;
const LABEL_ROOM = 1.1;
const MODEL_LABEL_OFFSET = 2.6;
/** The first round's honest updates are drawn once the latest are this far from them, so that the piles stay apart. */
const START_ROOM = 8;
/** An arrow ends this far from the model's centre, and its head is this long. */
const ARROW_GAP = 1.3;
const ARROW_HEAD = 0.7;
/** The axis has a label at its middle while the model is at least this far from there. */
const AXIS_LABEL_ROOM = 5.5;
/** The axis takes the first of these steps that divides it into few enough intervals. */
const TICK_STEPS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500];
const MAX_TICK_INTERVALS = 6;
/** A tick reaches this far to each side of the axis, and its number stands this far below it. */
const TICK_LENGTH = 0.3;
const TICK_LABEL_DROP = 0.75;
/** The disc sizes to try, largest first. `pitch` is the distance between the centres of two discs. */
const DISCS = [
  { size: 'node', pitch: 2.1, perRow: 3 },
  { size: 'large', pitch: 1.3, perRow: 5 },
  { size: undefined, pitch: 0.95, perRow: 7 },
  { size: 'small', pitch: 0.5, perRow: 13 },
] as const;
/** A pile has at most this many discs. */
const MAX_PILE = 90;

const HONEST: SceneStyle = { label: '', colour: 'blue' };
const AT_START: SceneStyle = { ...HONEST, pale: true };
const AXIS: SceneStyle = { label: '', colour: 'grey' };
const POISONED: SceneStyle = { label: '', colour: 'wrong', glyph: '×' };
const GLOBAL: SceneStyle = { label: '', colour: 'ink' };

type Discs = (typeof DISCS)[number];
type Group = PoisonedRound['honest'];
type Landmark = NonNullable<PlotScene['landmarks']>[number];

/** The honest or the poisoned updates. `side` is 1 above the axis and −1 below it. */
interface Pile {
  group: Group;
  name: 'Honest' | 'Poisoned' | 'Round 1: honest';
  style: SceneStyle;
  side: number;
}

interface Layout {
  /** The weights at the ends of the axis. */
  least: number;
  most: number;
  discs: Discs;
  /** The position of a weight, `rise` above the axis. */
  locate: (weight: number, rise?: number) => PlotPosition;
}

const average = (numbers: Float64Array | number[]): number => {
  let sum = 0;
  for (const number of numbers) sum += number;
  return sum / numbers.length;
};

/** Call it after the updates have been aggregated. */
export function recordPoisoning(
  state: ClientServerState,
  host: Host,
  attack: number,
  updates: readonly ReceivedUpdate[],
): void {
  const summarize = (arePoisoned: boolean): PoisonedRound['honest'] => {
    const group = updates.filter(
      ({ from, update }) => isPoisoned(host, attack, from, update) === arePoisoned,
    );
    return { count: group.length, weight: average(group.map(({ update }) => average(update.model))) };
  };
  state.poisonedRounds.push({
    round: state.rounds + 1,
    honest: summarize(false),
    poisoned: summarize(true),
    global: average(agentModel(state, SERVER)),
  });
  if (state.poisonedRounds.length > MAX_ROUNDS_SHOWN) state.poisonedRounds.shift();
}

const pileHeight = ({ count }: Group, { pitch, perRow }: Discs): number =>
  Math.ceil(Math.min(count, MAX_PILE) / perRow) * pitch;

/** Fits the axis to `weights`, chooses the largest discs that fit, and centres the piles vertically. */
function layOut({ honest, poisoned }: PoisonedRound, weights: readonly number[]): Layout {
  const least = Math.min(...weights);
  const most = Math.max(...weights);
  const spareHeight = (discs: Discs): number =>
    HEIGHT - MODEL_ROOM - LABEL_ROOM - pileHeight(honest, discs) - pileHeight(poisoned, discs);
  const discs = DISCS.find((candidate) => spareHeight(candidate) >= 0) ?? DISCS[DISCS.length - 1];
  const axisY = (spareHeight(discs) + MODEL_ROOM + LABEL_ROOM) / 2 + pileHeight(honest, discs);
  const locate = (weight: number, rise = 0): PlotPosition => [
    INSET + ((WIDTH - 2 * INSET) * (weight - least)) / (most - least || 1),
    axisY + rise,
  ];
  return { least, most, discs, locate };
}

/** A disc for each update, in centred rows that grow away from the axis. */
function pileUp({ group, name, style, side }: Pile, { discs, locate }: Layout): PlotPoint[] {
  const { size, pitch, perRow } = discs;
  const [x, y] = locate(group.weight, (side * MODEL_ROOM) / 2);
  const count = Math.min(group.count, MAX_PILE);
  return Array.from({ length: count }, (_, index) => {
    const row = Math.floor(index / perRow);
    const discsInRow = Math.min(perRow, count - row * perRow);
    const across = (index % perRow) - (discsInRow - 1) / 2;
    return {
      name: `${name} update, mean weight ${formatValue(group.weight, 1)}`,
      at: [x + across * pitch, y + side * (row + 0.5) * pitch],
      style,
      size,
    };
  });
}

/** The round weights on the axis. */
function listTicks({ least, most }: Layout): number[] {
  const step = TICK_STEPS.find((candidate) => (most - least) / candidate <= MAX_TICK_INTERVALS);
  if (!step) return [];
  const first = Math.ceil(least / step);
  return Array.from({ length: Math.floor(most / step) - first + 1 }, (_, index) => (first + index) * step);
}

function axisLines(layout: Layout): PlotLine[] {
  const { least, most, locate } = layout;
  const ticks = listTicks(layout).map((weight) => [
    locate(weight, -TICK_LENGTH),
    locate(weight, TICK_LENGTH),
  ]);
  return [[locate(least), locate(most)], ...ticks].map((positions) => ({ positions, style: AXIS }));
}

/** The numbers of the ticks that the model and the head of its arrow leave visible. */
function labelTicks(layout: Layout, global: number): Landmark[] {
  const { locate } = layout;
  const isClear = (weight: number): boolean =>
    Math.abs(locate(weight)[0] - locate(global)[0]) > ARROW_GAP + 2 * ARROW_HEAD;
  return listTicks(layout)
    .filter(isClear)
    .map((weight) => ({
      at: locate(weight, -TICK_LABEL_DROP),
      text: formatValue(weight, Number.isInteger(weight) ? 0 : 1),
    }));
}

/** An arrow from the model's starting point to its present x, or nothing if they are too close. */
function arrowLines([from, y]: PlotPosition, to: number): PlotLine[] {
  if (Math.abs(to - from) < ARROW_GAP + ARROW_HEAD) return [];
  const side = Math.sign(to - from);
  const tip: PlotPosition = [to - side * ARROW_GAP, y];
  const barb = (rise: number): PlotPosition => [tip[0] - side * ARROW_HEAD, y + rise * ARROW_HEAD];
  return [
    { positions: [[from, y], tip], style: GLOBAL, look: 'thick' },
    { positions: [barb(1), tip, barb(-1)], style: GLOBAL, look: 'thick' },
  ];
}

/** The label at the far end of a pile. */
const labelPile = ({ group, name, style, side }: Pile, { discs, locate }: Layout): Landmark => ({
  at: locate(group.weight, side * ((MODEL_ROOM + LABEL_ROOM) / 2 + pileHeight(group, discs))),
  text: `${group.count} ${name.toLowerCase()}, at ${formatValue(group.weight, 1)}`,
  colour: style.colour,
});

/** The model's label, and that of the axis if the model leaves room for it. */
function labelModelAndAxis({ least, most, locate }: Layout, start: number, global: number): Landmark[] {
  const [x, y] = locate(global);
  const moved = x - locate(start)[0];
  const offCentre = x - WIDTH / 2;
  // The label goes ahead of the arrow. If the model has hardly moved, it goes away from the centre.
  const side = Math.sign(Math.abs(moved) > 1 ? moved : offCentre) || 1;
  const labels: Landmark[] = [
    { at: [x + side * MODEL_LABEL_OFFSET, y], text: 'Model', colour: GLOBAL.colour },
  ];
  if (Math.abs(offCentre) > AXIS_LABEL_ROOM) {
    labels.push({ at: locate((least + most) / 2, LABEL_ROOM), text: 'Mean weight' });
  }
  return labels;
}

/** The honest updates of round 1 in a pale pile, once the latest ones have moved far enough from them. */
function drawHonestStart(
  layout: Layout,
  first: Group,
  latest: Group,
): Pick<PlotScene, 'points' | 'landmarks'> {
  const { locate } = layout;
  const hasMoved = Math.abs(locate(latest.weight)[0] - locate(first.weight)[0]) > START_ROOM;
  if (!hasMoved) return { points: [] };
  // The layout has room for no more discs than the latest round has.
  const group = { ...first, count: Math.min(first.count, latest.count) };
  const pile: Pile = { group, name: 'Round 1: honest', style: AT_START, side: -1 };
  const text = `They started at ${formatValue(first.weight, 1)}`;
  return { points: pileUp(pile, layout), landmarks: [{ ...labelPile(pile, layout), text }] };
}

/** `attack` is the value of every weight in a poisoned update. */
export function poisoningScene({ poisonedRounds }: ClientServerState, attack: number): PlotScene {
  const scene: PlotScene = {
    kind: 'plot',
    label: 'Pull of the poison',
    caption: 'the latest updates and the global model, placed by mean weight',
    isLabelled: true,
    x: { range: [0, WIDTH] },
    y: { range: [0, HEIGHT] },
    aspect: WIDTH / HEIGHT,
    lines: [],
    points: [],
  };
  const rounds = poisonedRounds.filter(({ global }) => Number.isFinite(global));
  const latest = rounds.at(-1);
  if (!latest) return scene;
  const { honest, poisoned, global } = latest;
  // While round 1 is still recorded, the arrow starts at its honest updates, and later at the oldest model.
  const [oldest] = rounds;
  const hasHonestStart = oldest.round === 1 && Number.isFinite(oldest.honest.weight);
  const start = hasHonestStart ? oldest.honest.weight : oldest.global;
  const weights = [0, attack, honest.weight, poisoned.weight, start, ...rounds.map((round) => round.global)];
  const layout = layOut(latest, weights.filter(Number.isFinite));
  const { locate } = layout;
  const honestStart = hasHonestStart ? drawHonestStart(layout, oldest.honest, honest) : undefined;
  const bothPiles: Pile[] = [
    { group: poisoned, name: 'Poisoned', style: POISONED, side: 1 },
    { group: honest, name: 'Honest', style: HONEST, side: -1 },
  ];
  // The mean weight of an empty group is NaN.
  const piles = bothPiles.filter(({ group }) => Number.isFinite(group.weight));
  const model: PlotPoint = {
    name: `Global model, mean weight ${formatValue(global, 1)}`,
    at: locate(global),
    style: GLOBAL,
    text: formatValue(global, 1),
    size: 'node',
  };
  return {
    ...scene,
    lines: [...axisLines(layout), ...arrowLines(locate(start), model.at[0])],
    points: [...(honestStart?.points ?? []), ...piles.flatMap((pile) => pileUp(pile, layout)), model],
    landmarks: [
      ...labelModelAndAxis(layout, start, global),
      ...piles.map((pile) => labelPile(pile, layout)),
      ...(honestStart?.landmarks ?? []),
      ...labelTicks(layout, global),
    ],
  };
}
