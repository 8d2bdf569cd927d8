// Draws the replicas on each side of a network partition. Ribbons carry their updates down to a stack of tiles: one for
// each side during the partition, and otherwise one for all. Both axes run from 0 to 1.

import type { Host } from '../../../../contract/host.ts';
import { curveBetween } from '../../../../contract/plotLayout.ts';
import { sum } from '../../../../math/sum.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { type CounterVector, countsByAgent, getCount, sumCounts } from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import type { Values } from './params.ts';
import type { CrdtState, Replica } from './state.ts';

/** If a partition has more sides, the last one drawn holds all remaining agents. */
const MAX_SIDES = 3;
/** With more agents, one disc stands for a whole side. */
const MAX_DISCS = 16;
/** With more updates, a tile stands for several. */
const MAX_TILES = 120;

/** The share of its width that a side's content takes, and of its cell that a tile or a disc fills. */
const SIDE_FILL = 0.92;
const CELL_FILL = 0.84;
const DISC = { y: 0.9, height: 0.22 };
const STACK = { bottom: 0.09, height: 0.3, minRows: 2 };
const STACK_TOP = STACK.bottom + STACK.height;
/** Tiles are square in a picture of this shape. */
const ASPECT = 1.75;

const KEPT: SceneStyle = { label: 'Update kept', colour: 'blue' };
const LOST: SceneStyle = { label: 'Lost in a merge', colour: 'wrong', glyph: '×', isMissing: true };
const NOT_RECEIVED: SceneStyle = { label: 'On its way', colour: 'paleBlue' };
const REPLICA: SceneStyle = { label: '', colour: 'blue' };

/** How many updates some agents have made, and how many of those one replica has received and kept. */
interface Tally {
  made: number;
  received: number;
  kept: number;
}

/** A part of the x-axis, by its middle. */
interface Span {
  x: number;
  width: number;
}

/** A disc. */
type Source = Tally & Span & { name: string; agent?: number };

/** What the replica of `agent` holds of the updates of `sources`. */
type Stack = Tally & Span & { agent: number; sources: Source[] };

/** The square cells that all stacks share. */
interface Grid {
  updatesPerTile: number;
  rows: number;
  width: number;
  height: number;
}

type Landmark = NonNullable<PlotScene['landmarks']>[number];

export function sidesScene(state: CrdtState, host: Host, { kind }: Values): PlotScene {
  const current = findSides(host);
  const isSplit = current.length > 1;
  const sides = isSplit ? current : (state.sides ?? current);
  const stacks = readStacks(state, host, sides, isSplit);
  const grid = fitGrid(stacks);
  const { updatesPerTile } = grid;
  const sources = stacks.flatMap((stack) => stack.sources);
  const nameStack = ({ x, agent, kept }: Stack): Landmark => {
    const value = dataTypes[kind].toNumber?.(state.replicas[agent].data);
    const text = value === undefined ? `Updates: ${kept}` : `Value: ${value}`;
    return {
      at: [x, 0],
      text: isSplit ? text : `Merged ${text.toLowerCase()}`,
      colour: 'ink',
      isLarge: true,
    };
  };
  return {
    kind: 'plot',
    label: 'Updates',
    ...(updatesPerTile > 1 && { caption: `a tile stands for ${updatesPerTile}` }),
    isLabelled: updatesPerTile === 1,
    showsMessages: true,
    data: stacks.flatMap((stack) =>
      stack.sources.map(({ name, made, received, kept }) => ({
        Replica: stack.agent,
        'Updates of': name,
        Made: made,
        Received: received,
        Kept: kept,
      })),
    ),
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: [
      ...drawBorders(placeSides(sides), isSplit),
      ...stacks.flatMap((stack) => drawRibbons(stack, grid)),
    ],
    points: [...sources.map(drawReplica), ...stacks.flatMap((stack) => drawStack(stack, grid))],
    landmarks: stacks.map(nameStack),
  };
}

/** A side is as wide as its agents need, and even a small one has room for its value. */
function placeSides(sides: readonly number[][]): Span[] {
  const largest = Math.max(...sides.map(({ length }) => length));
  const weights = sides.map(({ length }) => Math.max(length, largest / 3));
  const widths = weights.map((weight) => weight / sum(weights));
  return widths.map((width, side) => ({ x: sum(widths.slice(0, side)) + width / 2, width }));
}

/** One stack per side of a partition, or else one for all. Like the metric, each is of the replica that has lost most. */
function readStacks(
  state: CrdtState,
  { alive }: Host,
  sides: readonly number[][],
  isSplit: boolean,
): Stack[] {
  const { replicas } = state;
  const lost = replicas.map(
    ({ versionVector, retained = versionVector }) => sumCounts(versionVector) - sumCounts(retained),
  );
  const pickShown = (agents: number[]): number =>
    agents
      .filter((agent) => alive[agent])
      .sort((a, b) => lost[b] - lost[a])
      .at(0) ?? agents[0];
  const spans = placeSides(sides).map(({ x, width }) => ({ x, width: SIDE_FILL * width }));
  const hasOwnDiscs = replicas.length <= MAX_DISCS;
  const sourcesBySide = sides.map((agents, side) =>
    (hasOwnDiscs ? agents.map((agent) => [agent]) : [agents]).map(
      (group, place, { length }): Source => ({
        ...countUpdates(state, group, replicas[pickShown(isSplit ? agents : sides.flat())]),
        ...(group.length === 1
          ? { name: `Agent ${group[0]}`, agent: group[0] }
          : { name: `${group.length} agents` }),
        x: spans[side].x + spans[side].width * ((place + 0.5) / length - 0.5),
        width: (CELL_FILL * spans[side].width) / length,
      }),
    ),
  );
  const readStack = (agents: number[], sources: Source[], span: Span): Stack => ({
    ...countUpdates(state, agents, replicas[pickShown(agents)]),
    ...span,
    agent: pickShown(agents),
    sources,
  });
  return isSplit
    ? sides.map((agents, side) => readStack(agents, sourcesBySide[side], spans[side]))
    : [readStack(sides.flat(), sourcesBySide.flat(), { x: 0.5, width: SIDE_FILL })];
}

/** The groups of agents that can reach each other now. `links.touched` is false in a healthy network. */
function findSides({ n, links }: Host): number[][] {
  if (!links.touched) return [Array.from({ length: n }, (_, agent) => agent)];
  const sides = [[0]];
  for (let agent = 1; agent < n; agent++) {
    const side = sides.find(([first]) => links.joins(first, agent)) ?? sides.at(MAX_SIDES - 1);
    if (side) side.push(agent);
    else sides.push([agent]);
  }
  return sides;
}

/** Remembers a partition, so that the picture keeps its sides after it has healed. */
export function notePartitionForScene(state: CrdtState, host: Host): void {
  if (!host.log || !host.links.touched) return;
  const sides = findSides(host);
  if (sides.length > 1) state.sides = sides;
}

/**
 * A replica's `versionVector` counts the updates that it has received from each actor, and `actors` gives each agent's
 * current id as an actor. `retained` counts those that no merge has displaced, and is absent if the type loses none.
 */
function countUpdates({ replicas, actors }: CrdtState, side: readonly number[], replica: Replica): Tally {
  const sumOverSide = (vector: CounterVector): number => {
    const counts = countsByAgent(vector, replicas.length);
    return sum(side.map((agent) => counts[agent]));
  };
  const received = sumOverSide(replica.versionVector);
  // Each agent's own replica has all of its updates, so the difference is what `replica` has yet to receive.
  const pending = side.map(
    (agent) =>
      getCount(replicas[agent].versionVector, actors[agent]) - getCount(replica.versionVector, actors[agent]),
  );
  return {
    made: received + sum(pending),
    received,
    kept: sumOverSide(replica.retained ?? replica.versionVector),
  };
}

const drawReplica = ({ name, agent, made, x, width }: Source): PlotPoint => ({
  name,
  note: `updates made: ${made}`,
  text: `+${made}`,
  at: [x, DISC.y],
  style: REPLICA,
  size: 'node',
  room: [width, DISC.height],
  agent,
});

/** The largest cells in which every stack fits. */
function fitGrid(stacks: readonly Stack[]): Grid {
  const mostUpdates = Math.max(1, ...stacks.map(({ made }) => made));
  const updatesPerTile = Math.ceil(mostUpdates / MAX_TILES);
  for (let rows = STACK.minRows; ; rows++) {
    const height = STACK.height / rows;
    const width = height / ASPECT;
    const fits = (stack: Stack): boolean =>
      stack.made <= updatesPerTile * rows * Math.floor(stack.width / width);
    if (stacks.every(fits)) return { updatesPerTile, rows, width, height };
  }
}

const findLeftEdge = ({ x, made }: Stack, { width, rows, updatesPerTile }: Grid): number =>
  x - (width * Math.ceil(made / updatesPerTile / rows)) / 2;

/** A stack's updates from left to right, by source and then by fate. `before` counts the source's earlier ones. */
function listBatches({ sources }: Stack) {
  let end = 0;
  return sources.flatMap((source) => {
    const { made, received, kept } = source;
    const start = end;
    end += made;
    return [
      { style: KEPT, before: 0, count: kept },
      { style: LOST, before: kept, count: received - kept },
      { style: NOT_RECEIVED, before: received, count: made - received },
    ].flatMap((batch) => (batch.count > 0 ? { ...batch, source, first: start + batch.before } : []));
  });
}

/** It fills column by column, so that each ribbon ends above its own tiles. */
function drawStack(stack: Stack, grid: Grid): PlotPoint[] {
  const { updatesPerTile, rows, width, height } = grid;
  const left = findLeftEdge(stack, grid);
  const tiles: PlotPoint[] = [];
  for (const { source, style, first, count } of listBatches(stack))
    for (let tile = tiles.length; tile * updatesPerTile < first + count; tile++)
      tiles.push({
        name: `${source.name}: ${style.label}`,
        at: [left + width * (Math.floor(tile / rows) + 0.5), STACK_TOP - height * ((tile % rows) + 0.5)],
        style,
        size: 'tile',
        room: [CELL_FILL * width, CELL_FILL * height],
      });
  return tiles;
}

/** A ribbon widens from its disc to its tiles. One of lost updates is cut off halfway. */
function drawRibbons(stack: Stack, grid: Grid): PlotLine[] {
  const left = findLeftEdge(stack, grid);
  const widthPerUpdate = grid.width / grid.rows / grid.updatesPerTile;
  const discWidth = DISC.height / ASPECT;
  return listBatches(stack).flatMap(({ source, style, before, first, count }): PlotLine[] => {
    if (style === NOT_RECEIVED) return [];
    const neck = CELL_FILL * Math.min(source.made * widthPerUpdate, source.width, discWidth);
    const [near, far] = [0, count].map((offset) => {
      const edge = curveBetween(
        [source.x + neck * ((before + offset) / source.made - 0.5), DISC.y],
        [left + widthPerUpdate * (first + offset), STACK_TOP],
      );
      return style === LOST ? edge.slice(0, Math.ceil(edge.length / 2)) : edge;
    });
    const plain = { label: '', colour: style.colour };
    const ribbon: PlotLine = { positions: [...near, ...far.toReversed()], style: plain, look: 'area' };
    const cut: PlotLine = { positions: [...near.slice(-1), ...far.slice(-1)], style: plain, look: 'thick' };
    return style === LOST ? [ribbon, cut] : [ribbon];
  });
}

/** The borders between the sides. After healing, they are dashed and stand only between the discs. */
const drawBorders = (sides: readonly Span[], isSplit: boolean): PlotLine[] =>
  sides.slice(1).map(({ x, width }) => ({
    positions: [
      [x - width / 2, isSplit ? 0 : DISC.y - 0.7 * DISC.height],
      [x - width / 2, 1],
    ],
    style: { label: isSplit ? 'Partition' : 'Healed partition', colour: 'grey' },
    look: isSplit ? 'thick' : 'dashed',
  }));
