// Draws how the news of the latest crash has spread: a tree from the crashed member on the left, and a grid
// of the members that have not heard of it on the right. x is the depth in the tree, and y runs upwards from
// 0 to 1.

import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { findLatestCrash } from './channels.ts';
import { ALIVE, type SwimState } from './state.ts';

const MAX_MEMBERS = 128;
/** Up to these numbers of members, they are drawn as nodes with a text and as large points. */
const MAX_NODES = 16;
const MAX_LARGE_POINTS = 40;
/** The x axis reaches at least this depth, so that it seldom changes while the tree grows. */
const MIN_DEPTH = 4;
const X_MARGIN = 0.4;
/** The distance between the columns of the grid. */
const COLUMN_SPACING = { nodes: 0.8, points: 0.4 };
/** A grid of all members would have this many times as many rows as columns. */
const GRID_ASPECT = 3;
/** Above the members, whose heights are between 0 and 1. */
const HEADING_HEIGHT = 1.06;
/** The width of a node in levels of the tree, and its height in rows. */
const NODE_ROOM = { width: 0.72, height: 0.92 };
/** From the crashed member up to its label. */
const LABEL_OFFSET = 0.13;

const CRASHED: SceneStyle = { label: '', colour: 'wrong', glyph: '×' };
const UNAWARE: SceneStyle = { label: 'Unaware', colour: 'grey' };
const NOTICED: SceneStyle = { label: 'Noticed', colour: 'purple' };
const INFORMED: SceneStyle = { label: 'Was told', colour: 'blue' };
const ACCUSED: SceneStyle = { label: 'Falsely suspected', colour: 'wrong', pale: true };
const SILENCE: SceneStyle = { label: 'Ping without an answer', colour: 'wrong' };
const TOLD: SceneStyle = { label: '', colour: 'blue' };

/** A text at a position in the picture. */
type Landmark = NonNullable<PlotScene['landmarks']>[number];

interface NewsTree {
  /** The crashed member at the root, or -1 if there is none. */
  crashed: number;
  /**
   * For each member that has heard of the crash: who told it, or the crashed member if it noticed by itself.
   */
  parents: Map<number, number>;
  positions: Map<number, PlotPosition>;
  depth: number;
}

export function newsScenes(state: SwimState, host: Host): PlotScene[] {
  if (host.n > MAX_MEMBERS) return [];
  const tree = buildTree(state, host);
  const grid = layOutUnaware(tree, host);
  const leafCount = tree.positions.size - new Set(tree.parents.values()).size;
  const rowCount = Math.max(leafCount, countGridRows(host));
  const points = [...tree.positions, ...grid.positions].map(
    ([agent, at]): PlotPoint => ({
      name: `Agent ${agent}`,
      agent,
      at,
      style: styleMember(state, tree, agent),
      text: tree.parents.has(agent) ? describeDelay(state, tree, agent) : undefined,
      size: choosePointSize(host),
      room: [NODE_ROOM.width, NODE_ROOM.height / rowCount],
    }),
  );
  return [
    {
      kind: 'plot',
      label: 'How the news spread',
      x: { range: [-X_MARGIN, grid.right + X_MARGIN] },
      y: { range: [0, HEADING_HEIGHT + 0.02] },
      lines: drawEdges(tree, new Map([...tree.positions, ...grid.positions])),
      points,
      landmarks: createHeadings(tree),
    },
  ];
}

function buildTree(state: SwimState, host: Host): NewsTree {
  const crashed = findLatestCrash(state, host);
  if (crashed < 0) return { crashed, parents: new Map(), positions: new Map(), depth: 0 };
  const parents = findParents(state, host, crashed);
  const positions = layOutTree(crashed, parents);
  const depth = Math.max(...Array.from(positions.values(), ([x]) => x));
  return { crashed, parents, positions, depth };
}

function findParents({ status, told }: SwimState, { n, alive }: Host, crashed: number): Map<number, number> {
  const isAware = (agent: number): boolean => alive[agent] === 1 && status[agent * n + crashed] !== ALIVE;
  const parents = new Map<number, number>();
  for (let agent = 0; agent < n; agent++) {
    if (!isAware(agent)) continue;
    const news = told[agent];
    const wasTold = news?.about === crashed && isAware(news.by);
    parents.set(agent, wasTold ? news.by : crashed);
  }
  return parents;
}

/** How long after the crash a member learned of it. Undefined if it last learned of another crash. */
function describeDelay(
  { learned, crashedAt }: SwimState,
  { crashed }: NewsTree,
  agent: number,
): string | undefined {
  const news = learned[agent];
  if (news?.about !== crashed || news.at < crashedAt[crashed]) return undefined;
  const seconds = news.at - crashedAt[crashed];
  return `+${seconds.toFixed(seconds < 10 ? 1 : 0)} s`;
}

const countGridRows = ({ n }: Host): number => Math.ceil(Math.sqrt(GRID_ASPECT * n));

/** The y of the centre of a row, counted from the top. */
const rowToY = (row: number, rowCount: number): number => 1 - (row + 0.5) / rowCount;

/** Each leaf gets a row of its own, and a parent is centred on its children. */
function layOutTree(root: number, parents: ReadonlyMap<number, number>): Map<number, PlotPosition> {
  const nodes: { member: number; depth: number; row: number }[] = [];
  let leafCount = 0;
  /** Adds a member's subtree to `nodes`, and returns the member's row. */
  function placeSubtree(member: number, depth: number): number {
    const children = [...parents.keys()].filter((child) => parents.get(child) === member);
    const childRows = children.map((child) => placeSubtree(child, depth + 1));
    const row = children.length === 0 ? leafCount++ : (childRows[0] + childRows[childRows.length - 1]) / 2;
    nodes.push({ member, depth, row });
    return row;
  }
  placeSubtree(root, 0);
  return new Map(nodes.map(({ member, depth, row }) => [member, [depth, rowToY(row, leafCount)]]));
}

/**
 * Places the running members outside the tree in columns, from the picture's `right` edge towards the tree.
 */
function layOutUnaware(tree: NewsTree, host: Host): { positions: Map<number, PlotPosition>; right: number } {
  const { n, alive } = host;
  const unaware = [...alive.keys()].filter((agent) => alive[agent] && !tree.positions.has(agent));
  const rowCount = countGridRows(host);
  const columnCount = Math.ceil(unaware.length / rowCount);
  const spacing = n <= MAX_NODES ? COLUMN_SPACING.nodes : COLUMN_SPACING.points;
  const neededWidth = columnCount > 0 ? tree.depth + 1 + spacing * (columnCount - 1) : tree.depth;
  const right = Math.max(MIN_DEPTH, neededWidth);
  const positions = new Map<number, PlotPosition>();
  for (const [index, agent] of unaware.entries()) {
    const column = Math.floor(index / rowCount);
    positions.set(agent, [right - spacing * column, rowToY(index % rowCount, rowCount)]);
  }
  return { positions, right };
}

function styleMember(
  { suspectedBy, deadBy }: SwimState,
  { crashed, parents }: NewsTree,
  agent: number,
): SceneStyle {
  if (agent === crashed) return CRASHED;
  if (suspectedBy[agent] + deadBy[agent] > 0) return ACCUSED;
  if (!parents.has(agent)) return UNAWARE;
  return parents.get(agent) === crashed ? NOTICED : INFORMED;
}

function choosePointSize({ n }: Host): PlotPoint['size'] {
  if (n <= MAX_NODES) return 'node';
  return n <= MAX_LARGE_POINTS ? 'large' : undefined;
}

function drawEdges({ crashed, parents }: NewsTree, positions: ReadonlyMap<number, PlotPosition>): PlotLine[] {
  const lines: PlotLine[] = [];
  for (const [child, parent] of parents) {
    const from = positions.get(parent);
    const to = positions.get(child);
    if (!from || !to) continue;
    if (parent === crashed) lines.push({ positions: [from, to], style: SILENCE, look: 'dashed' });
    else lines.push({ positions: [from, to], style: TOLD, look: 'thick' });
  }
  return lines;
}

/** Names the levels of the tree that exist so far. The last heading is centred on all levels from 2 on. */
function createHeadings({ crashed, positions, depth }: NewsTree): Landmark[] {
  const root = positions.get(crashed);
  if (!root) return [];
  const headings: Landmark[] = [{ at: [0, root[1] + LABEL_OFFSET], text: 'Crashed', colour: CRASHED.colour }];
  if (depth >= 1) headings.push({ at: [1, HEADING_HEIGHT], text: 'Noticed', colour: NOTICED.colour });
  if (depth >= 2)
    headings.push({ at: [1 + depth / 2, HEADING_HEIGHT], text: 'Were told', colour: TOLD.colour });
  return headings.map((heading) => ({ ...heading, isLarge: true }));
}
