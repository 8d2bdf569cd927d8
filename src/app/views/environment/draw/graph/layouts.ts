/** Where the nodes, links and labels of a graph scene go, in pixels from the bottom left. */
import { cumsum, interpolateNumber, quantize } from 'd3';
import type { GraphNode, GraphScene, PlotPosition, PlotScene } from '../../../../../engine/contract/scene.ts';
import type { Size } from '../../../drawing/draw/surface.ts';
import { CORNER_WIDTH } from '../heading.ts';
import { MAX_NODE_RADIUS } from '../plotSizes.ts';

/** The share of its place that a node fills. */
const FILL = 0.88;
const LABEL_HEIGHT = 22;
/** The greatest diameters in a column, as shares of the picture's width. */
const COLUMN = { disc: 0.12, large: 0.16 };
/** The share of the picture's width that is kept for the nodes' bars and their texts. */
const BARS_SHARE = 0.3;
/** In units of the ring's radius. */
const RING = { extent: 1.14, inner: 0.5, maxDiameter: 0.34, loneWidth: 0.62 };
/** Diameters in units of the crowd's radius / √dots. Dots are no larger than in a crowd of `minCount`. */
const DOTS = { tree: 1, crowd: 0.9, large: 1.7, minCount: 120 };
/** Successive dots at this angle, in turns, cover a disc evenly, as in a sunflower. */
const GOLDEN_TURN = (3 - Math.sqrt(5)) / 2;
const SEGMENTS_PER_TURN = 100;

export interface Seat {
  at: PlotPosition;
  room: PlotPosition;
}

interface GraphLayout extends Pick<PlotScene, 'landmarks'> {
  /** In the order of the nodes. */
  seats: Seat[];
  /** The way between two nodes, by their indices. Default: straight. */
  route?(from: number, to: number): PlotPosition[];
}

/** A label stands over its column, or under a large node that is alone in it. */
function layOutColumns({ groups, nodes }: GraphScene, { width, height }: Size): GraphLayout {
  const top = Math.max(1, height - LABEL_HEIGHT);
  const columnsWidth = nodes.some(({ bar }) => bar) ? (1 - BARS_SHARE) * width : width;
  const toX = (group: number): number =>
    columnsWidth * (COLUMN.disc / 2 + ((1 - COLUMN.disc) * group) / Math.max(1, groups.length - 1));
  const listColumn = (group: number): GraphNode[] => nodes.filter((node) => node.group === group);
  const seat = (node: GraphNode): Seat => {
    const column = listColumn(node.group);
    const pitch = top / column.length;
    const widest = width * (node.size === 'large' ? COLUMN.large : COLUMN.disc);
    const diameter = Math.min(widest, FILL * pitch, height / 3, 2 * MAX_NODE_RADIUS);
    return { at: [toX(node.group), top - (column.indexOf(node) + 0.5) * pitch], room: [diameter, diameter] };
  };
  const placeLabel = (group: number): { at: PlotPosition; anchor?: 'start' | 'end' } => {
    if (group === 0) return { at: [0, height], anchor: 'start' };
    if (group === groups.length - 1) return { at: [width - CORNER_WIDTH, height], anchor: 'end' };
    const [first, second] = listColumn(group);
    const isHub = first?.size === 'large' && !second;
    return { at: [toX(group), isHub ? (top - seat(first).room[1]) / 2 - LABEL_HEIGHT : height] };
  };
  return {
    seats: nodes.map(seat),
    landmarks: groups.flatMap(({ text, note, colour }, group) =>
      text ? { text, note, colour, isLarge: true, ...placeLabel(group) } : [],
    ),
  };
}

/** Clockwise from the top. Several nodes in the middle form an inner ring. */
function layOutRing({ groups, nodes }: GraphScene, { width, height }: Size): GraphLayout {
  const unit = Math.min(width, height) / 2 / RING.extent;
  const centre = [width / 2, height / 2] as const;
  const [inner, outer] = [nodes.filter(({ group }) => group === 0), nodes.filter(({ group }) => group > 0)];
  const seats = nodes.map((node): Seat => {
    const [ring, radius] = node.group === 0 ? [inner, RING.inner * unit] : [outer, unit];
    if (ring === inner && ring.length === 1)
      return { at: centre, room: [RING.loneWidth * unit, RING.maxDiameter * unit] };
    const step = (2 * Math.PI) / ring.length;
    const angle = step * ring.indexOf(node);
    // A tile's diagonal must fit where a disc's diameter does.
    const side = Math.min(
      RING.maxDiameter * unit,
      FILL * radius * step * (node.size === 'tile' ? Math.SQRT1_2 : 1),
    );
    return {
      at: [centre[0] + radius * Math.sin(angle), centre[1] + radius * Math.cos(angle)],
      room: [side, side],
    };
  });
  const { text, note, colour } = groups.at(0) ?? {};
  return { seats, landmarks: text ? [{ at: centre, text, note, colour }] : [] };
}

/** The angle of each node of the tree in turns, by id: the middle of a sector that it shares with its descendants. */
function spreadTree({ nodes, links }: GraphScene): Map<number, number> {
  const tree = nodes.filter(({ group }) => group === 0);
  // Roots have no parent, and so divide the sector of `undefined`, which is the whole circle.
  const parents = new Map(links.map(({ from, to }) => [to, from]));
  const descendants = new Map<number | undefined, number>();
  const sizeOf = (id?: number): number => 1 + (descendants.get(id) ?? 0);
  for (const { id } of tree.toReversed())
    descendants.set(parents.get(id), sizeOf(parents.get(id)) - 1 + sizeOf(id));
  const freeFrom = new Map<number | undefined, number>();
  const turns = new Map<number, number>();
  for (const { id } of tree) {
    const start = freeFrom.get(parents.get(id)) ?? 0;
    freeFrom.set(parents.get(id), start + sizeOf(id)).set(id, start + 0.5);
    turns.set(id, (start + sizeOf(id) / 2) / tree.length);
  }
  return turns;
}

/** Every dot has the same area around it, so the tree's area is its share of the crowd. */
function layOutTree(scene: GraphScene, { width, height }: Size): GraphLayout {
  const { nodes } = scene;
  const inTree = spreadTree(scene);
  const ranks = cumsum(nodes, ({ style }) => (style ? 1 : 0));
  const count = ranks.at(-1) || 1;
  const radii = ranks.map((rank) => Math.sqrt(Math.max(0, rank - 0.5) / count));
  const turns = nodes.map(({ id }) => inTree.get(id) ?? (GOLDEN_TURN * id) % 1);
  const unit = Math.min(width, height) / 2 / Math.sqrt(Math.max(count, DOTS.minCount));
  const locate = (radius: number, turn: number): PlotPosition => [
    (width * (1 + radius * Math.cos(2 * Math.PI * turn))) / 2,
    (height * (1 + radius * Math.sin(2 * Math.PI * turn))) / 2,
  ];
  return {
    seats: nodes.map(({ group, size }, node) => {
      const plain = group === 0 ? DOTS.tree : DOTS.crowd;
      const diameter = unit * (size === 'large' ? DOTS.large : plain);
      return { at: locate(radii[node], turns[node]), room: [diameter, diameter] };
    }),
    // A branch turns early, and arrives heading outwards.
    route(from, to) {
      const [radiusAt, turnAt] = [radii, turns].map((values) => interpolateNumber(values[from], values[to]));
      const segments = 1 + Math.floor(SEGMENTS_PER_TURN * Math.abs(turns[to] - turns[from]));
      return quantize((t) => locate(radiusAt(t), turnAt(t * (2 - t))), segments + 1);
    },
  };
}

export const graphLayouts = { columns: layOutColumns, ring: layOutRing, tree: layOutTree };
