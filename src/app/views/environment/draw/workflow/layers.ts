/**
 * Sorts a workflow's nodes into layers, so that every edge but those of loops leads to the next layer. This is the
 * Sugiyama method: break the cycles, give each vertex a depth (the number of its layer), add waypoints to long
 * edges, and order each layer. The vertices are the start, the nodes and the end.
 */
import { max, mean, pairs, range, sort } from 'd3';

const ORDERING_SWEEPS = 3;

export interface Layering {
  /** Vertices in order. Those from `vertexCount` on are waypoints of edges that skip a layer. */
  layers: number[][];
  /** By edge: the vertices that it passes, or null if it leads back. */
  routes: (number[] | null)[];
}

type Edge = { from: number; to: number };

/** The vertices that can be reached from one, nearest first. */
function findReachable(from: number, edges: readonly Edge[]): Set<number> {
  const reached = new Set([from]);
  for (const vertex of reached) for (const edge of edges) if (edge.from === vertex) reached.add(edge.to);
  return reached;
}

/** Takes the edges in order of their distance from the start, and leaves out each that would close a cycle. */
function findForwardEdges(edges: readonly Edge[]): Edge[] {
  const order = [...findReachable(0, edges)];
  const forward: Edge[] = [];
  for (const edge of sort(edges, ({ from }) => order.indexOf(from)))
    if (!findReachable(edge.to, forward).has(edge.from)) forward.push(edge);
  return forward;
}

/** By vertex, the length of the longest path to it. The end lies beyond all others. */
function findDepths(vertexCount: number, forward: readonly Edge[]): number[] {
  const known = new Map([[0, 0]]);
  function depthOf(vertex: number): number {
    let depth = known.get(vertex);
    if (depth === undefined) {
      const incoming = forward.filter(({ to }) => to === vertex);
      depth = 1 + (max(incoming, ({ from }) => depthOf(from)) ?? 0);
      known.set(vertex, depth);
    }
    return depth;
  }
  const depths = range(vertexCount - 1).map(depthOf);
  return [...depths, Math.max(...depths) + 1];
}

/** The vertices along an edge. Each layer that it skips gets a new vertex, whose depth is appended to `depths`. */
function routeThroughWaypoints({ from, to }: Edge, depths: number[]): number[] {
  const route = [from];
  for (let depth = depths[from] + 1; depth < depths[to]; depth++) {
    route.push(depths.length);
    depths.push(depth);
  }
  return [...route, to];
}

/** Orders each layer by the mean position of each vertex's neighbours, which removes most crossings. */
function orderLayers(depths: readonly number[], routes: Layering['routes']): number[][] {
  const predecessors = depths.map((): number[] => []);
  const successors = depths.map((): number[] => []);
  for (const route of routes)
    for (const [from, to] of pairs(route ?? [])) {
      predecessors[to].push(from);
      successors[from].push(to);
    }
  const layers = range(Math.max(...depths) + 1).map((): number[] => []);
  for (const [vertex, depth] of depths.entries()) layers[depth].push(vertex);

  // A position runs from 0 to 1 across a layer.
  const positions = depths.map(() => 0.5);
  for (let sweep = 0; sweep < ORDERING_SWEEPS; sweep++) {
    const isForward = sweep % 2 === 0;
    const neighbours = isForward ? predecessors : successors;
    const key = (vertex: number): number =>
      mean(neighbours[vertex], (one) => positions[one]) ?? positions[vertex];
    for (const depth of isForward ? range(layers.length) : range(layers.length).reverse()) {
      layers[depth] = sort(layers[depth], key);
      for (const [i, vertex] of layers[depth].entries()) positions[vertex] = (i + 0.5) / layers[depth].length;
    }
  }
  return layers;
}

/** Vertex 0 is the start, and the last is the end. Each has a layer to itself. */
export function sortIntoLayers(vertexCount: number, edges: readonly Edge[]): Layering {
  const forward = findForwardEdges(edges);
  const depths = findDepths(vertexCount, forward);
  const routes = edges.map((edge) => (forward.includes(edge) ? routeThroughWaypoints(edge, depths) : null));
  return { layers: orderLayers(depths, routes), routes };
}
