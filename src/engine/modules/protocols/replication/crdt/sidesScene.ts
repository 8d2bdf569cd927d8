// The updates that each side of a partition made, and what the merge kept of them, for the picture.

import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { type CounterVector, countsByAgent, getCount, sumCounts } from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import type { Values } from './params.ts';
import type { CrdtState, Replica } from './replicas.ts';

/** The last side holds all remaining agents. */
const MAX_SIDES = 3;
/** With more updates on a side, a tile stands for several. */
const MAX_TILES = 60;
const MIN_COLUMNS = 5;
const MIN_ROWS = 3;

/** The bottom and the height of the tiles, and the centre of the totals, as shares of the picture. */
const Y = { tiles: 0.37, height: 0.46, total: 0.1 };
/** The share of a side's width that its tiles take. */
const TILES_WIDTH = 0.8;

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

/** The groups of agents that can reach each other now. */
function findSides({ n, links }: Host): number[][] {
  const sides = [[0]];
  for (let agent = 1; agent < n; agent++) {
    const side = sides.find(
      ([first], index) => !links.touched || index === MAX_SIDES - 1 || links.joins(first, agent),
    );
    if (side) side.push(agent);
    else sides.push([agent]);
  }
  return sides;
}

/** Remembers a partition, so that the picture keeps its sides after it has healed. */
export function recordSides(state: CrdtState, host: Host): void {
  if (!host.log || !host.links.touched) return;
  const sides = findSides(host);
  if (sides.length > 1) state.sides = sides;
}

function countUpdates({ replicas, actors }: CrdtState, side: readonly number[], replica: Replica): Tally {
  const sumOverSide = (vector: CounterVector): number => {
    const counts = countsByAgent(vector, replicas.length);
    return side.reduce((sum, agent) => sum + counts[agent], 0);
  };
  const received = sumOverSide(replica.versionVector);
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

/** A block of tiles for each side, on one grid. */
function drawTiles(tallies: readonly Tally[], perTile: number): PlotPoint[] {
  const toTiles = (updates: number): number => Math.ceil(updates / perTile);
  const most = toTiles(Math.max(...tallies.map(({ made }) => made)));
  const columns = most > 20 ? 2 * MIN_COLUMNS : MIN_COLUMNS;
  const width = TILES_WIDTH / columns;
  const height = Y.height / Math.max(MIN_ROWS, Math.ceil(most / columns));
  return tallies.flatMap(({ made, received, kept }, side) =>
    Array.from({ length: toTiles(made) }, (_, tile): PlotPoint => {
      const unkept = tile < toTiles(received) ? LOST : NOT_RECEIVED;
      const style = tile < toTiles(kept) ? KEPT : unkept;
      const [column, row] = [tile % columns, Math.floor(tile / columns)];
      return {
        name: `Side ${side + 1}: ${style.label}`,
        at: [side + (column + 0.5) * width - TILES_WIDTH / 2, Y.tiles + (row + 0.5) * height],
        style,
        size: 'tile',
        room: [0.88 * width, 0.88 * height],
      };
    }),
  );
}

/** During a partition, each side is drawn as its first agent sees it. Otherwise all are drawn as agent 0 does. */
export function sidesScene(state: CrdtState, host: Host, { kind }: Values): PlotScene {
  const type = dataTypes[kind];
  const current = findSides(host);
  const isSplit = current.length > 1;
  const sides = isSplit ? current : (state.sides ?? current);
  const centre = (sides.length - 1) / 2;
  const tallies = sides.map((side) => countUpdates(state, side, state.replicas[isSplit ? side[0] : 0]));
  const perTile = Math.max(1, ...tallies.map(({ made }) => Math.ceil(made / MAX_TILES)));
  const totals = current.map(([agent], side): PlotPoint => {
    const { data, retained, versionVector } = state.replicas[agent];
    return {
      name: `Agent ${agent} has kept ${sumCounts(retained ?? versionVector)} updates`,
      at: [isSplit ? side : centre, Y.total],
      style: INK,
      text: type.toNumber && String(type.toNumber(data)),
      size: 'node',
      room: [1, 0.26],
      agent,
    };
  });
  const merges = tallies.map(({ received, kept }, side): PlotLine => {
    const isLost = received > 0 && kept === 0;
    return {
      positions: [
        [side, Y.tiles - 0.02],
        [isSplit ? side : centre, Y.total],
      ],
      style: { ...(isLost ? LOST : KEPT), label: '' },
      look: isLost ? 'dashed' : 'thick',
    };
  });
  const borders = sides.slice(1).map(
    (_, side): PlotLine => ({
      positions: [
        [side + 0.5, isSplit ? 0 : Y.tiles],
        [side + 0.5, 1],
      ],
      style: isSplit ? INK : { label: '', colour: 'grey' },
      look: 'dashed',
    }),
  );
  const headings = tallies.map(({ made }, side) => ({
    at: [side, 0.98] as const,
    text: sides.length > 1 ? `Side ${side + 1}` : 'All agents',
    note: `made ${made} update${made === 1 ? '' : 's'}${perTile > 1 ? `, ${perTile} a tile` : ''}`,
    colour: INK.colour,
  }));
  const rule = {
    at: [centre + 0.29 * sides.length, Y.total + 0.01] as const,
    text: state.sides ? 'After healing' : 'Merged',
    note: type.countRetained ? 'only the newest stays' : 'every update stays',
    colour: INK.colour,
  };
  return {
    kind: 'plot',
    label: 'Updates',
    isLabelled: true,
    x: { range: [-0.5, sides.length - 0.5] },
    y: { range: [0, 1] },
    lines: [...borders, ...merges],
    points: [...drawTiles(tallies, perTile), ...totals],
    landmarks: isSplit ? headings : [...headings, rule],
  };
}
