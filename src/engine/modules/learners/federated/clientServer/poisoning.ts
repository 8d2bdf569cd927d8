/** A picture of how far poisoned updates pull the global model in each round. No learner reads its history. */
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { formatValue } from '../../shared/workings.ts';
import { agentModel } from '../shared/models.ts';
import { isPoisoned } from './explanation.ts';
import { type ClientServerState, type PoisonedRound, type ReceivedUpdate, SERVER } from './state.ts';

/**
 * A picture of how far poisoned updates pull the global model. The horizontal axis is a model's mean weight.
 * The global model is a node on that axis, with an arrow from where it started. The latest round's updates
 * are discs in two piles, poisoned above the axis and honest below it. No learner reads the recorded rounds.
 */

const MAX_ROUNDS_SHOWN = 40;
/** The size of the picture, in the same units on both axes, and the margin at each end of the weight axis. */
const [WIDTH, HEIGHT, INSET] = [21, 12, 3.4];
/** The heights of the global model's row and of a label. */
const [MODEL_ROOM, LABEL_ROOM] = [2.4, 1.1];
const MODEL_LABEL_OFFSET = 2.6;
/** The starting point gets a label once the model is this far from it, so that the label clears the piles. */
const START_ROOM = 8;
/** An arrow ends this far from the model's centre, and its head is this long. */
const [ARROW_GAP, ARROW_HEAD] = [1.3, 0.7];
/** The axis has a label at its middle while the model is at least this far from there. */
const AXIS_LABEL_ROOM = 5.5;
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
const POISONED: SceneStyle = { label: '', colour: 'wrong', glyph: '×' };
const GLOBAL: SceneStyle = { label: '', colour: 'ink' };

type Discs = (typeof DISCS)[number];
type Group = PoisonedRound['honest'];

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

/** A disc for each update. The pile grows from `base`, upwards if `side` is 1 and downwards if it is −1. */
function pileUp(
  group: Group,
  style: SceneStyle,
  discs: Discs,
  [x, y]: PlotPosition,
  side: number,
): PlotPoint[] {
  const { size, pitch, perRow } = discs;
  const count = Math.min(group.count, MAX_PILE);
  return Array.from({ length: count }, (_, index) => {
    const row = Math.floor(index / perRow);
    const across = (index % perRow) - (Math.min(perRow, count - row * perRow) - 1) / 2;
    return {
      name: `${style === HONEST ? 'Honest' : 'Poisoned'} update, mean weight ${formatValue(group.weight, 1)}`,
      at: [x + across * pitch, y + side * (row + 0.5) * pitch],
      style,
      size,
    };
  });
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
  // The mean weights that the model has had. While round 1 is still recorded, its honest updates give the
  // start.
  const history = [
    ...(rounds[0].round === 1 ? [rounds[0].honest.weight].filter(Number.isFinite) : []),
    ...rounds.map((round) => round.global),
  ];
  const weights = [0, attack, honest.weight, poisoned.weight, ...history].filter(Number.isFinite);
  const [least, most] = [Math.min(...weights), Math.max(...weights)];
  const spareHeight = (discs: Discs): number =>
    HEIGHT - MODEL_ROOM - LABEL_ROOM - pileHeight(honest, discs) - pileHeight(poisoned, discs);
  const discs = DISCS.find((candidate) => spareHeight(candidate) >= 0) ?? DISCS[DISCS.length - 1];
  const axisY = (spareHeight(discs) + MODEL_ROOM + LABEL_ROOM) / 2 + pileHeight(honest, discs);
  const locate = (weight: number, rise = 0): PlotPosition => [
    INSET + ((WIDTH - 2 * INSET) * (weight - least)) / (most - least || 1),
    axisY + rise,
  ];
  const [modelX] = locate(global);
  const moved = modelX - locate(history[0])[0];
  // The label goes ahead of the arrow. If the model has hardly moved, it goes away from the centre.
  const labelSide = Math.sign(Math.abs(moved) > 1 ? moved : modelX - WIDTH / 2) || 1;
  const showsStartLabel = history.length > rounds.length && Math.abs(moved) > START_ROOM;
  const start = {
    at: locate(history[0], -LABEL_ROOM),
    text: `Honest start: ${formatValue(history[0], 1)}`,
    colour: HONEST.colour,
  };
  const axisLabel = {
    at: locate((least + most) / 2, ARROW_HEAD),
    text: `Weights, ${Math.round(least)} to ${Math.round(most)}`,
  };
  const piles = [
    { group: poisoned, style: POISONED, kind: 'poisoned', side: 1 },
    { group: honest, style: HONEST, kind: 'honest', side: -1 },
  ].filter(({ group }) => Number.isFinite(group.weight));
  return {
    ...scene,
    lines: [
      { positions: [locate(least), locate(most)], style: { label: '', colour: 'grey' }, look: 'thin' },
      ...arrowLines(locate(history[0]), modelX),
    ],
    points: [
      ...piles.flatMap(({ group, style, side }) =>
        pileUp(group, style, discs, locate(group.weight, (side * MODEL_ROOM) / 2), side),
      ),
      {
        name: `Global model, mean weight ${formatValue(global, 1)}`,
        at: locate(global),
        style: GLOBAL,
        text: formatValue(global, 1),
        size: 'node',
      },
    ],
    landmarks: [
      { at: [modelX + labelSide * MODEL_LABEL_OFFSET, axisY], text: 'Model', colour: GLOBAL.colour },
      ...(Math.abs(modelX - WIDTH / 2) > AXIS_LABEL_ROOM ? [axisLabel] : []),
      ...piles.map(({ group, style, kind, side }) => ({
        at: locate(group.weight, side * ((MODEL_ROOM + LABEL_ROOM) / 2 + pileHeight(group, discs))),
        text: `${group.count} ${kind}, at ${formatValue(group.weight, 1)}`,
        colour: style.colour,
      })),
      ...(showsStartLabel ? [start] : []),
    ],
  };
}
