/** The force-directed layout of the network view. Node i is at `positions[2 * i]`, `positions[2 * i + 1]`. */
import { forceCollide, forceLink, forceManyBody, forceSimulation, forceX, forceY, range } from 'd3';
import { type Adjacency, type Component, splitComponents } from './adjacency.ts';
import { fillDisc } from './disc.ts';
import { choosePivots, pivotMds } from './pivots.ts';
import { minimizeStress } from './stress.ts';

/** d3-force is too slow for larger graphs. */
const MAX_FORCE_NODES = 1200;
const MAX_FORCE_EDGES = 20_000;
const LINK_LENGTH = 30;
/** A component on a ring is given this multiple of its radius, which leaves gaps around it. */
const COMPONENT_PADDING = 1.15;
/** The nodes of a small graph are drawn large, so they are spread more evenly. */
const MAX_SMALL_NODES = 64;
/** Larger graphs get fewer pivots and fewer ticks of d3-force, to save time. */
const MAX_NODES_FOR_ALL_PIVOTS = 20_000;
const MAX_NODES_FOR_ALL_TICKS = 400;
/** Over all ticks, the forces fade to this share of their first strength. */
const FINAL_ALPHA_SHARE = 0.01;

/** A component's area is proportional to its number of nodes. */
const radiusOf = ({ n }: Component): number => 0.62 * Math.sqrt(n);

/** Centres for components: the largest in the middle, the others on rings around it. */
function packComponents(components: readonly Component[]): [number, number][] {
  const [largest, ...others] = components;
  const centres: [number, number][] = [[0, 0]];
  let outerEdge = radiusOf(largest);
  let ringRadius = 0;
  // The angle up to which the current ring is filled. Infinity makes the second component start the first ring.
  let angle = Infinity;
  for (const component of others) {
    const radius = COMPONENT_PADDING * radiusOf(component);
    const isRingFull = angle + (2 * radius) / ringRadius > 2 * Math.PI;
    if (isRingFull) {
      ringRadius = outerEdge + radius;
      outerEdge = ringRadius + radius;
      angle = 0;
    }
    // On the ring, a component spans an angle of about 2 × radius / ringRadius.
    const middle = angle + radius / ringRadius;
    angle = middle + radius / ringRadius;
    centres.push([ringRadius * Math.cos(middle), ringRadius * Math.sin(middle)]);
  }
  return centres;
}

/** Positions centred on the origin, within the component's radius. */
function layOutComponent(component: Component): Float32Array {
  const { n } = component;
  if (n <= 2) return Float32Array.from(n === 1 ? [0, 0] : [-0.5, 0, 0.5, 0]);
  // Pivots are a few nodes whose distances to all others give a first layout, by multidimensional scaling (MDS).
  const pivotCount = n <= MAX_NODES_FOR_ALL_PIVOTS ? 64 : 32;
  const pivots = choosePivots(component, pivotCount);
  const positions = pivotMds(n, pivots);
  minimizeStress(component, pivots, positions);
  // A flat mesh is about √n hops across. With far fewer, stress alone leaves a blur with a crowded centre.
  const hasSmallDiameter = pivots.diameter < 0.7 * Math.sqrt(n);
  if (n > MAX_FORCE_NODES && hasSmallDiameter) fillDisc(component, positions);
  return fitInCircle(positions, radiusOf(component));
}

/** Centres the positions on the origin, and scales them so that the farthest lies at `radius`. */
function fitInCircle(positions: Float32Array, radius: number): Float32Array {
  const n = positions.length / 2;
  // Even indices hold x, and odd ones y.
  const mean = [0, 0];
  for (let i = 0; i < 2 * n; i++) mean[i % 2] += positions[i] / n;
  let farthest = 1e-6;
  for (let i = 0; i < 2 * n; i += 2)
    farthest = Math.max(farthest, Math.hypot(positions[i] - mean[0], positions[i + 1] - mean[1]));
  return positions.map((value, i) => ((value - mean[i % 2]) * radius) / farthest);
}

/**
 * Refines the positions in place with d3-force, which keeps nodes from overlapping. The neighbours of node i are
 * `targets[offsets[i]]` up to `targets[offsets[i + 1] - 1]`, so each edge appears twice.
 */
function applyForces({ n, offsets, targets }: Adjacency, positions: Float32Array): void {
  const nodes = range(n).map((i) => ({
    x: positions[2 * i] * LINK_LENGTH,
    y: positions[2 * i + 1] * LINK_LENGTH,
  }));
  const links = range(n)
    .flatMap((source) =>
      Array.from(targets.subarray(offsets[source], offsets[source + 1]), (target) => ({ source, target })),
    )
    .filter(({ source, target }) => source < target);
  const minRadius = n <= MAX_SMALL_NODES ? 26 : 11;
  // Nodes with more links get more room.
  const collisionRadius = (node: number): number =>
    minRadius + 1.5 * Math.sqrt(offsets[node + 1] - offsets[node]);
  const ticks = n <= MAX_NODES_FOR_ALL_TICKS ? 140 : 70;
  forceSimulation(nodes)
    .stop()
    .force('link', forceLink(links).distance(LINK_LENGTH))
    .force('charge', forceManyBody().strength(-70))
    .force(
      'collide',
      forceCollide((_, i) => collisionRadius(i)),
    )
    .force('x', forceX().strength(0.05))
    .force('y', forceY().strength(0.06))
    .alpha(0.5)
    .alphaDecay(1 - FINAL_ALPHA_SHARE ** (1 / ticks))
    .tick(ticks);
  nodes.forEach(({ x, y }, i) => positions.set([x, y], 2 * i));
}

/** Untangles the graph by stress minimization, then gives each node room. Returns x, y pairs in arbitrary units. */
export function forceLayout(graph: Adjacency): Float32Array {
  const positions = new Float32Array(2 * graph.n);
  if (graph.n === 0) return positions;
  const components = splitComponents(graph);
  packComponents(components).forEach(([x, y], index) => {
    const local = layOutComponent(components[index]);
    components[index].members.forEach((node, i) => {
      positions[2 * node] = x + local[2 * i];
      positions[2 * node + 1] = y + local[2 * i + 1];
    });
  });
  if (graph.n <= MAX_FORCE_NODES && graph.targets.length <= 2 * MAX_FORCE_EDGES)
    applyForces(graph, positions);

  return positions;
}
