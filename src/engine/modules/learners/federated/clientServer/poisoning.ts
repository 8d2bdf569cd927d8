/**
 * How poisoned updates pull the global model along a line of mean weights, in a unit square. Above the line are the first
 * honest updates, and under it the latest poisoned ones, with ropes to the model. No learner reads the recorded rounds.
 */
import { formatRounded } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import { ribbonBetween } from '../../../../contract/plotLayout.ts';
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
/** A group has at most this many discs. */
const MAX_DISCS = 49;
/** The width of a group, and of the lane around its weight. */
const LANE_WIDTH = 0.26;
const LINE_Y = 0.52;
const LABEL_OFFSET = 0.2;
const MODEL_SIZE = 0.24;
/** The line spans at least this difference in weight. */
const MIN_SPAN = 1;
/** The model counts as dragged beyond this distance from the honest start, which is the edge of that lane. */
const DRAGGED = LANE_WIDTH / 2;
/** Weights that are closer than this differ only by rounding. */
const ROUNDING = 1e-6;

const HONEST: SceneStyle = { label: '', colour: 'blue' };
const POISONED: SceneStyle = { label: '', colour: 'wrong' };
const GLOBAL: SceneStyle = { label: '', colour: 'ink' };
const EARLIER: SceneStyle = { label: '', colour: 'grey', pale: true };
const GROUPS = {
  honest: { name: 'First honest update', style: HONEST, y: 0.8, height: 0.24 },
  poisoned: { name: 'Poisoned update', style: POISONED, y: 0.16, height: 0.2 },
};

type Landmark = NonNullable<PlotScene['landmarks']>[number];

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
  modelBefore: Float64Array,
): void {
  const hasPoison = ({ from, update }: ReceivedUpdate): boolean => isPoisoned(host, attack, from, update);
  state.poisonedRounds.push({
    round: state.rounds + 1,
    honest: summarize(updates.filter((update) => !hasPoison(update))),
    poisoned: summarize(updates.filter(hasPoison)),
    globalBefore: average(modelBefore),
    global: average(agentModel(state, SERVER)),
  });
  if (state.poisonedRounds.length > MAX_ROUNDS_KEPT) dropDensest(state.poisonedRounds);
}

/** Drops the round whose neighbours are closest together, which is never the first or the last. */
function dropDensest(rounds: PoisonedRound[]): void {
  const gaps = rounds.slice(2).map(({ round }, index) => round - rounds[index].round);
  rounds.splice(1 + gaps.lastIndexOf(Math.min(...gaps)), 1);
}

const format = (weight: number): string => formatRounded(weight, 1);

/** A disc for each update, in rows that are centred on `x`. */
function drawGroup(kind: keyof typeof GROUPS, group: UpdateGroup, x: number): PlotPoint[] {
  const { name, style, y, height } = GROUPS[kind];
  const count = Math.min(group.count, MAX_DISCS);
  const perRow = Math.max(3, Math.ceil(Math.sqrt(2 * count)));
  const rows = Math.ceil(count / perRow);
  const room = [(0.94 * LANE_WIDTH) / perRow, height / rows] as const;
  return Array.from({ length: count }, (_, index) => {
    const row = Math.floor(index / perRow);
    const across = (index % perRow) - (Math.min(perRow, count - row * perRow) - 1) / 2;
    return {
      name,
      note: `mean weight ${format(group.weight)}`,
      text: kind === 'poisoned' ? '×' : undefined,
      at: [x + across * room[0], y + ((rows - 1) / 2 - row) * room[1]],
      style,
      size: 'node',
      room,
    };
  });
}

const drawLane = (x: number, style: SceneStyle): PlotLine => ({
  positions: ribbonBetween([x, 0.06], [x, 0.93], LANE_WIDTH),
  style: { ...style, pale: true },
  look: 'area',
});

/** Whether the poison moved the model from the honest updates at least half as far as it would move their mean. */
function isPulling({ honest, poisoned, global }: PoisonedRound): boolean {
  const gap = poisoned.weight - honest.weight;
  if (honest.count === 0 || Math.abs(gap) < ROUNDING) return true;
  return (global - honest.weight) / gap >= poisoned.count / (poisoned.count + honest.count) / 2;
}

/** A rope that is cut has two ends that droop. */
function drawRope(from: PlotPosition, to: PlotPosition, isTaut: boolean): PlotLine[] {
  if (isTaut) return [{ positions: [from, to], style: POISONED }];
  return [
    [from, to],
    [to, from],
  ].map(([[x, y], [otherX, otherY]]) => ({
    positions: Array.from({ length: 13 }, (_, step): PlotPosition => {
      const t = step / 12;
      const along = 0.36 * t * (2 - t);
      return [x + along * (otherX - x), y + along * (otherY - y) - 0.14 * t * t * t * t];
    }),
    style: POISONED,
  }));
}

/** A label over or under a lane, which extends towards the middle. */
const labelLane = (x: number, y: number, text: string, { colour }: SceneStyle): Landmark => ({
  at: [x + (x < 0.5 ? -LANE_WIDTH : LANE_WIDTH) / 2, y],
  anchor: x < 0.5 ? 'start' : 'end',
  text,
  colour,
  isLarge: true,
});

/** The model, after its places in earlier rounds, which shrink with age. */
function drawModel(
  rounds: readonly PoisonedRound[],
  xOf: (weight: number) => number,
  isDragged: boolean,
): PlotPoint[] {
  return rounds.map(({ round, global }, index) => {
    const disc = {
      name: `Model after round ${round}`,
      note: `mean weight ${format(global)}`,
      at: [xOf(global), LINE_Y],
      size: 'node',
    } as const;
    if (index < rounds.length - 1)
      return { ...disc, style: EARLIER, room: [1, MODEL_SIZE * (0.4 + (0.5 * index) / rounds.length)] };
    return {
      ...disc,
      style: GLOBAL,
      text: format(global),
      room: [0.75 * LANE_WIDTH, MODEL_SIZE],
      ring: isDragged ? POISONED : undefined,
    };
  });
}

function drawPull(
  rounds: readonly PoisonedRound[],
  attack: number,
): Pick<PlotScene, 'lines' | 'points' | 'landmarks'> {
  const [{ honest, globalBefore }, latest] = [rounds[0], rounds[rounds.length - 1]];
  const { poisoned, global } = latest;
  // The mean weight of an empty group is NaN.
  const start = Number.isFinite(honest.weight) ? honest.weight : globalBefore;
  const poison = Number.isFinite(poisoned.weight) ? poisoned.weight : attack;
  const weights = [start, poison, ...rounds.map((round) => round.global)];
  const least = Math.min(...weights);
  const span = Math.max(MIN_SPAN, Math.max(...weights) - least);
  const xOf = (weight: number): number => LANE_WIDTH / 2 + ((1 - LANE_WIDTH) * (weight - least)) / span;
  const [startX, poisonX, x] = [start, poison, global].map(xOf);
  const attackers = drawGroup('poisoned', poisoned, poisonX);
  // Where the poison has about the honest mean weight, this line cannot show its effect.
  const isApart = Math.abs(poisonX - startX) > LANE_WIDTH;
  const isDragged = isApart && Math.abs(x - startX) > DRAGGED;
  const isTaut = isPulling(latest);
  const lines: PlotLine[] = [
    ...(honest.count > 0 ? [drawLane(startX, HONEST)] : []),
    drawLane(poisonX, POISONED),
    {
      positions: [
        [0, LINE_Y],
        [1, LINE_Y],
      ],
      style: { label: '', colour: 'grey' },
      look: 'thin',
    },
    ...(isApart ? attackers.flatMap(({ at }) => drawRope(at, [x, LINE_Y], isTaut)) : []),
  ];
  const landmarks: Landmark[] = [];
  if (isDragged) {
    lines.push({
      positions: [
        [startX, LINE_Y],
        [x, LINE_Y],
      ],
      style: POISONED,
      look: 'thick',
    });
    landmarks.push({
      at: [
        x < startX ? Math.min(x - DRAGGED, 0.3) : Math.max(x + DRAGGED, 0.7),
        LINE_Y + LABEL_OFFSET + 0.04,
      ],
      anchor: x < startX ? 'start' : 'end',
      text: 'Model dragged off',
      colour: 'ink',
      isLarge: true,
    });
  } else landmarks.push({ at: [x, LINE_Y - LABEL_OFFSET], text: 'Model', colour: 'ink', isLarge: true });
  if (honest.count > 0)
    landmarks.push(labelLane(startX, 1, `${honest.count} honest began at ${format(start)}`, HONEST));
  if (poisoned.count > 0)
    landmarks.push(labelLane(poisonX, 0, `${poisoned.count} poisoned at ${format(poison)}`, POISONED));
  return {
    lines,
    points: [...drawGroup('honest', honest, startX), ...attackers, ...drawModel(rounds, xOf, isDragged)],
    landmarks,
  };
}

/** `attack` is the value of every weight in a poisoned update. */
export function poisoningScene({ poisonedRounds }: ClientServerState, attack: number): PlotScene {
  const rounds = poisonedRounds.filter(({ global }) => Number.isFinite(global));
  return {
    kind: 'plot',
    label: 'Pull of the poison',
    caption: 'mean weights of the updates and the global model',
    isLabelled: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    ...(rounds.length > 0
      ? drawPull(rounds, attack)
      : { lines: [], points: [], landmarks: [{ at: [0.5, LINE_Y], text: 'No poisoned round yet' }] }),
  };
}
