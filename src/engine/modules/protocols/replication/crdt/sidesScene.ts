// Draws the updates that each side of a network partition made, and what the merge kept of them. Each side
// has a block of tiles, one per update, with a line down to the value of its replica. Side i is centred on x
// = i, and y runs upwards from 0 to 1.

import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { type CounterVector, countsByAgent, getCount, sumCounts } from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import type { Values } from './params.ts';
import type { CrdtState, Replica } from './state.ts';

/** If a partition has more sides, the last one drawn holds all remaining agents. */
const MAX_SIDES = 3;
/** With more updates on a side, a tile stands for several. */
const MAX_TILES = 60;
/** A block has the wide layout if some side has more than MAX_NARROW_TILES tiles. */
const COLUMNS = { narrow: 5, wide: 10 };
const MAX_NARROW_TILES = 20;
const MIN_ROWS = 3;

const BLOCK = { bottom: 0.37, height: 0.46, width: 0.8 };
/** The share of its cell that a tile fills. */
const TILE_FILL = 0.88;
const MERGE_LINE_GAP = 0.02;
const HEADING_Y = 0.98;
/** The centre and the height of a replica's value, and its width as a share of the picture's. */
const VALUE_Y = 0.1;
const VALUE_HEIGHT = 0.22;
const VALUE_WIDTH = { split: 0.3, merged: 0.5 };

const KEPT: SceneStyle = { label: 'Update kept', colour: 'blue' };
const LOST: SceneStyle = { label: 'Lost in a merge', colour: 'wrong', glyph: '×' };
const NOT_RECEIVED: SceneStyle = { label: 'Not received yet', colour: 'grey', pale: true };
const INK: SceneStyle = { label: '', colour: 'ink' };

/** How many updates a side's agents have made, and how many of those one replica has received and kept. */
interface Tally {
  made: number;
  received: number;
  kept: number;
}

/** What the picture shows. */
interface Sides {
  /**
   * Whether the network is partitioned now. If not, the sides are those of the last partition, if there was
   * one.
   */
  isSplit: boolean;
  tallies: Tally[];
  /** The agents whose values are drawn: the first of each side during a partition, and otherwise agent 0. */
  observers: number[];
  updatesPerTile: number;
}

/** A text at a position in the picture. */
type Landmark = NonNullable<PlotScene['landmarks']>[number];

export function sidesScene(state: CrdtState, host: Host, values: Values): PlotScene {
  const sides = readSides(state, host);
  return {
    kind: 'plot',
    label: 'Updates',
    isLabelled: true,
    x: { range: [-0.5, sides.tallies.length - 0.5] },
    y: { range: [0, 1] },
    lines: [...drawBorders(sides), ...drawMergeLines(sides)],
    points: [...drawTiles(sides), ...drawValues(sides, state, values)],
    landmarks: createHeadings(sides),
  };
}

function readSides(state: CrdtState, host: Host): Sides {
  const current = findSides(host);
  const isSplit = current.length > 1;
  const observers = current.map(([first]) => first);
  const tallies = isSplit
    ? current.map((agents) => countUpdates(state, agents, state.replicas[agents[0]]))
    : (state.sides ?? current).map((agents) => countUpdates(state, agents, state.replicas[0]));
  const updatesPerTile = Math.max(1, ...tallies.map(({ made }) => Math.ceil(made / MAX_TILES)));
  return { isSplit, tallies, observers, updatesPerTile };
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
    return side.reduce((sum, agent) => sum + counts[agent], 0);
  };
  const received = sumOverSide(replica.versionVector);
  // Each agent's own replica has all of its updates, so the difference is what `replica` has yet to receive.
  const pending = side.map(
    (agent) =>
      getCount(replicas[agent].versionVector, actors[agent]) - getCount(replica.versionVector, actors[agent]),
  );
  return {
    made: pending.reduce((sum, count) => sum + count, received),
    received,
    kept: sumOverSide(replica.retained ?? replica.versionVector),
  };
}

/** A block of tiles for each side: first the kept updates, then the lost ones, then those not received. */
function drawTiles({ tallies, updatesPerTile }: Sides): PlotPoint[] {
  const toTiles = (updates: number): number => Math.ceil(updates / updatesPerTile);
  const mostTiles = toTiles(Math.max(...tallies.map(({ made }) => made)));
  const columns = mostTiles > MAX_NARROW_TILES ? COLUMNS.wide : COLUMNS.narrow;
  const width = BLOCK.width / columns;
  const height = BLOCK.height / Math.max(MIN_ROWS, Math.ceil(mostTiles / columns));
  const styleTile = ({ kept, received }: Tally, tile: number): SceneStyle => {
    if (tile < toTiles(kept)) return KEPT;
    return tile < toTiles(received) ? LOST : NOT_RECEIVED;
  };
  return tallies.flatMap((tally, side) =>
    Array.from({ length: toTiles(tally.made) }, (_, tile): PlotPoint => {
      const style = styleTile(tally, tile);
      const column = tile % columns;
      const row = Math.floor(tile / columns);
      return {
        name: `Side ${side + 1}: ${style.label}`,
        at: [side + (column + 0.5) * width - BLOCK.width / 2, BLOCK.bottom + (row + 0.5) * height],
        style,
        size: 'tile',
        room: [TILE_FILL * width, TILE_FILL * height],
      };
    }),
  );
}

const centreX = ({ tallies }: Sides): number => (tallies.length - 1) / 2;

/** During a partition, each side has its own value. Otherwise they share one in the middle. */
const valuePosition = (sides: Sides, side: number): PlotPosition => [
  sides.isSplit ? side : centreX(sides),
  VALUE_Y,
];

function drawValues(sides: Sides, { replicas }: CrdtState, { kind }: Values): PlotPoint[] {
  const type = dataTypes[kind];
  // Only a type whose merge can lose updates counts the retained ones.
  const rule = type.countRetained ? 'only the newest stays' : 'every update stays';
  const width = sides.tallies.length * (sides.isSplit ? VALUE_WIDTH.split : VALUE_WIDTH.merged);
  return sides.observers.map((agent, side) => {
    const { data, retained, versionVector } = replicas[agent];
    const kept = sumCounts(retained ?? versionVector);
    const value = type.toNumber ? `Value: ${type.toNumber(data)}` : `Updates: ${kept}`;
    return {
      name: `Agent ${agent} has kept ${kept} updates`,
      at: valuePosition(sides, side),
      style: INK,
      text: sides.isSplit ? value : `Merged ${value.toLowerCase()}`,
      note: sides.isSplit ? undefined : rule,
      size: 'tile',
      room: [width, VALUE_HEIGHT],
      agent,
    };
  });
}

/**
 * A line from just below each block to the value. It is dashed if the merge discarded all of the side's
 * updates.
 */
function drawMergeLines(sides: Sides): PlotLine[] {
  return sides.tallies.map(({ received, kept }, side) => {
    const isLost = received > 0 && kept === 0;
    return {
      positions: [[side, BLOCK.bottom - MERGE_LINE_GAP], valuePosition(sides, side)],
      style: { ...(isLost ? LOST : KEPT), label: '' },
      look: isLost ? 'dashed' : 'thick',
    };
  });
}

/** The borders between the sides. After healing, they are grey and leave room for the merged value. */
function drawBorders({ isSplit, tallies }: Sides): PlotLine[] {
  const bottom = isSplit ? 0 : BLOCK.bottom;
  const style: SceneStyle = isSplit ? INK : { label: '', colour: 'grey' };
  return Array.from({ length: tallies.length - 1 }, (_, side) => ({
    positions: [
      [side + 0.5, bottom],
      [side + 0.5, 1],
    ],
    style,
    look: 'dashed',
  }));
}

function createHeadings({ tallies, updatesPerTile }: Sides): Landmark[] {
  const scale = updatesPerTile > 1 ? `, ${updatesPerTile} a tile` : '';
  return tallies.map(({ made }, side) => ({
    at: [side, HEADING_Y],
    text: tallies.length > 1 ? `Side ${side + 1}` : 'All agents',
    note: `made ${made} ${made === 1 ? 'update' : 'updates'}${scale}`,
    colour: INK.colour,
  }));
}
