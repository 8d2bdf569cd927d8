/**
 * How poisoned updates pull the global model along a line of mean weights, in a unit square. Under the line are the first
 * honest updates and the latest poisoned ones, and above it the model's hops. No learner reads the recorded rounds.
 */
import { formatRounded } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import { archBetween, ribbonBetween } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { isAlwaysLying } from '../shared/unreliableAgents.ts';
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
/** A group has room for at least this many rows. */
const MIN_ROWS = 3;
/** The width of a group, and of the lane around its weight. */
const LANE_WIDTH = 0.26;
const LINE_Y = 0.67;
const MODEL_SIZE = 0.18;
const EARLIER_SIZE = 0.06;
const GROUP = { y: 0.29, height: 0.42 };
/** A hop of `fullWidth` or more has the full height. Narrow ones go without a label, or are not drawn. */
const HOP = { height: 0.24, fullWidth: 0.18, minLabelled: 0.05, minDrawn: 0.01 };
/** Arrows climb by `rise` towards the model, and end `gap` before the wall's middle. */
const WALL = { bottom: 0.26, top: 0.84, width: 0.026, rise: 0.24, gap: 0.016 };
/** The labels of the first hop and of the model have a word, so others keep this far from them. */
const WORD_REACH = 0.11;
const LABEL_OFFSET = 0.06;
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
  honest: { name: 'First honest update', style: HONEST },
  poisoned: { name: 'Poisoned update', style: POISONED },
};

type Marks = Required<Pick<PlotScene, 'lines' | 'landmarks'>>;
type Landmark = NonNullable<PlotScene['landmarks']>[number];

const average = (numbers: Float64Array | number[]): number => {
  let sum = 0;
  for (const number of numbers) sum += number;
  return sum / numbers.length;
};

const summarize = (updates: readonly ReceivedUpdate[]): UpdateGroup => ({
  count: updates.length,
  agents: updates
    .map(({ from }) => from)
    .sort((a, b) => a - b)
    .slice(0, MAX_DISCS),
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
  const { name, style } = GROUPS[kind];
  const { y, height } = GROUP;
  const count = Math.min(group.agents.length, MAX_DISCS);
  const perRow = count <= MIN_ROWS ? 1 : Math.ceil(Math.sqrt(count));
  const rows = Math.ceil(count / perRow);
  const room = [(0.94 * LANE_WIDTH) / perRow, height / Math.max(MIN_ROWS, rows)] as const;
  return Array.from({ length: count }, (_, index) => {
    const row = Math.floor(index / perRow);
    const across = (index % perRow) - (Math.min(perRow, count - row * perRow) - 1) / 2;
    return {
      name,
      agent: group.agents[index],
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
  positions: ribbonBetween([x, 0.06], [x, LINE_Y], LANE_WIDTH),
  style: { ...style, pale: true },
  look: 'area',
});

/** Whether the poison moved the model from the honest updates at least half as far as it would move their mean. */
function isPulling({ honest, poisoned, global }: PoisonedRound): boolean {
  const gap = poisoned.weight - honest.weight;
  if (honest.count === 0 || Math.abs(gap) < ROUNDING) return true;
  return (global - honest.weight) / gap >= poisoned.count / (poisoned.count + honest.count) / 2;
}

/** A wall at `x`, which stops an arrow from the nearest attacker of each row. */
function drawWall(attackers: readonly PlotPoint[], x: number): Marks {
  const farthestFirst = attackers.toSorted((a, b) => Math.abs(b.at[0] - x) - Math.abs(a.at[0] - x));
  const nearestByRow = new Map(farthestFirst.map(({ at }) => [at[1], at]));
  const arrows = Array.from(
    nearestByRow.values(),
    (at): PlotLine => ({
      positions: [at, [x + Math.sign(at[0] - x) * WALL.gap, at[1] + WALL.rise]],
      style: POISONED,
      look: 'ribbon',
      isArrow: true,
    }),
  );
  return {
    lines: [
      ...arrows,
      {
        positions: ribbonBetween([x, WALL.bottom], [x, WALL.top], WALL.width),
        style: GLOBAL,
        look: 'filled',
      },
    ],
    landmarks: [{ at: [x, WALL.top + LABEL_OFFSET], text: 'ignored', colour: GLOBAL.colour, isLarge: true }],
  };
}

/** An arc for each move of the model. Only those that go further than all before are labelled, so no labels collide. */
function drawHops(rounds: readonly PoisonedRound[], xOf: (weight: number) => number): Marks {
  const lines: PlotLine[] = [];
  const landmarks: Landmark[] = [];
  const places = [rounds[0].globalBefore, ...rounds.map(({ global }) => global)].map(xOf);
  let reach = 0;
  for (const [index, { round }] of rounds.entries()) {
    const [from, to] = [places[index], places[index + 1]];
    const width = Math.abs(to - from);
    if (width < HOP.minDrawn) continue;
    const top: PlotPosition = [
      (from + to) / 2,
      LINE_Y + HOP.height * Math.sqrt(Math.min(1, width / HOP.fullWidth)),
    ];
    lines.push({
      positions: archBetween([from, LINE_Y], top, [to, LINE_Y]),
      style: POISONED,
      look: width < HOP.minLabelled ? undefined : 'thick',
    });
    const distance = Math.abs(to - places[0]);
    const isClear =
      landmarks.length === 0 ||
      [landmarks[0].at[0], places[rounds.length]].every((x) => Math.abs(top[0] - x) > WORD_REACH);
    if (isClear && distance - reach >= HOP.minLabelled)
      landmarks.push({
        at: [top[0], top[1] + LABEL_OFFSET],
        text: landmarks.length === 0 ? `round ${round}` : `${round}`,
        colour: POISONED.colour,
        isLarge: true,
      });
    reach = Math.max(reach, distance);
  }
  return { lines, landmarks };
}

/** A label over or under a lane, which extends towards the middle. */
const labelLane = (x: number, y: number, text: string, { colour }: SceneStyle): Landmark => ({
  at: [x + (x < 0.5 ? -LANE_WIDTH : LANE_WIDTH) / 2, y],
  anchor: x < 0.5 ? 'start' : 'end',
  text,
  colour,
  isLarge: true,
});

/** The model, after its places in earlier rounds. */
function drawModel(rounds: readonly PoisonedRound[], xOf: (weight: number) => number): PlotPoint[] {
  return rounds.map(({ round, global }, index) => {
    const disc = {
      name: round > 0 ? `Model after round ${round}` : 'Initial model',
      note: `mean weight ${format(global)}`,
      at: [xOf(global), LINE_Y],
      size: 'node',
    } as const;
    if (index < rounds.length - 1) return { ...disc, style: EARLIER, room: [1, EARLIER_SIZE] };
    return {
      ...disc,
      style: GLOBAL,
      agent: SERVER,
      room: [0.75 * LANE_WIDTH, MODEL_SIZE],
    };
  });
}

const listClients = ({ alive }: Host): number[] => [...alive.keys()].filter((agent) => agent !== SERVER);

const isAttacker = (host: Host, agent: number): boolean =>
  isAlwaysLying(host, agent) || host.traits.honesty[agent] < 1;

/** Before any update has arrived, the honest clients stand at the server's model. */
function describeStart(state: ClientServerState, host: Host): PoisonedRound {
  const weight = average(agentModel(state, SERVER));
  const agents = listClients(host).filter((agent) => !isAttacker(host, agent));
  const honest = { count: agents.length, agents, weight };
  return { round: 0, honest, poisoned: summarize([]), globalBefore: weight, global: weight };
}

function drawPull(
  rounds: readonly PoisonedRound[],
  host: Host,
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
  // An attacker keeps its disc before its first update, and while it is down.
  const agents = listClients(host).filter(
    (agent) =>
      poisoned.agents.includes(agent) ||
      (isAttacker(host, agent) && (latest.round === 0 || !host.alive[agent])),
  );
  const discs = drawGroup('poisoned', { ...poisoned, agents, weight: poison }, poisonX);
  const attackers = discs.filter((_, index) => poisoned.agents.includes(agents[index]));
  // Where the poison has about the honest mean weight, this line cannot show its effect.
  const isApart = Math.abs(poisonX - startX) > LANE_WIDTH;
  const isPulled = isApart && isPulling(latest);
  const isIgnored = isApart && !isPulled && poisoned.count > 0 && Math.abs(x - startX) <= DRAGGED;
  const cause = isIgnored ? drawWall(attackers, (x + poisonX) / 2) : drawHops(rounds, xOf);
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
    ...(isPulled
      ? attackers.map(({ at }): PlotLine => ({ positions: [at, [x, LINE_Y]], style: POISONED }))
      : []),
    ...(isApart ? cause.lines : []),
  ];
  const landmarks = isApart ? [...cause.landmarks] : [];
  landmarks.push({ at: [x, LINE_Y + MODEL_SIZE / 2 + LABEL_OFFSET], text: 'Server', colour: GLOBAL.colour });
  // Both lanes' labels fit under the picture only if the lanes are near its ends.
  const honestLabelY = Math.abs(poisonX - startX) > 2.5 * LANE_WIDTH ? 0 : 1;
  if (honestLabelY === 0) landmarks.push({ at: [0.5, 0], text: 'Mean weight' });
  if (honest.count > 0)
    landmarks.push(
      labelLane(startX, honestLabelY, `${honest.count} honest began at ${format(start)}`, HONEST),
    );
  if (poisoned.count > 0)
    landmarks.push(labelLane(poisonX, 0, `${poisoned.count} poisoned at ${format(poison)}`, POISONED));
  return {
    lines,
    points: [...drawGroup('honest', honest, startX), ...discs, ...drawModel(rounds, xOf)],
    landmarks,
  };
}

/** `attack` is the value of every weight in a poisoned update. */
export function poisoningScene(state: ClientServerState, host: Host, attack: number): PlotScene {
  const recorded = state.poisonedRounds.length > 0 ? state.poisonedRounds : [describeStart(state, host)];
  const rounds = recorded.filter(({ global }) => Number.isFinite(global));
  return {
    kind: 'plot',
    label: 'Pull of the poison',
    caption: 'mean weights of the updates and the global model',
    isLabelled: true,
    showsMessages: true,
    data: recorded.map(({ round, honest, poisoned, global }) => ({
      Round: round,
      'Honest clients': honest.count,
      'Mean honest weight': honest.weight,
      'Poisoned updates': poisoned.count,
      'Mean poisoned weight': poisoned.weight,
      'Mean global weight': global,
    })),
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    ...(rounds.length > 0
      ? drawPull(rounds, host, attack)
      : { lines: [], points: [], landmarks: [{ at: [0.5, LINE_Y], text: 'The model has diverged' }] }),
  };
}
