/** Sorts a workflow's nodes into layers, so that every edge but those of loops leads to the next layer. */
import { max, mean, range, sort } from 'd3';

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

/** Vertex 0 is the start, and the last is the end. Each has a layer to itself. */
export function sortIntoLayers(vertexCount: number, edges: readonly Edge[]): Layering {
  const forward = findForwardEdges(edges);
  const depths = range(vertexCount).map((vertex): number => (vertex === 0 ? 0 : -1));
  function depthOf(vertex: number): number {
    if (depths[vertex] < 0)
      depths[vertex] = 1 + (max(forward, ({ from, to }) => (to === vertex ? depthOf(from) : 0)) ?? 0);
    return depths[vertex];
  }
  range(vertexCount).forEach(depthOf);
  depths[vertexCount - 1] = Math.max(...depths.slice(0, -1)) + 1;

  // An edge that skips layers gets a new vertex, a waypoint, in each. Its number is its index in `depths`.
  const before: number[][] = depths.map(() => []);
  const after: number[][] = depths.map(() => []);
  const routes = edges.map((edge) => {
    if (!forward.includes(edge)) return null;
    const waypoints = range(depths[edge.from] + 1, depths[edge.to]).map((depth) => depths.push(depth) - 1);
    const route = [edge.from, ...waypoints, edge.to];
    for (const [i, vertex] of route.slice(1).entries()) {
      (before[vertex] ??= []).push(route[i]);
      (after[route[i]] ??= []).push(vertex);
    }
    return route;
  });

  const layers = range(depths[vertexCount - 1] + 1).map((): number[] => []);
  for (const [vertex, depth] of depths.entries()) layers[depth].push(vertex);
  // Placing each vertex at the mean position of its neighbours removes most crossings.
  const positions = depths.map(() => 0.5);
  for (let sweep = 0; sweep < ORDERING_SWEEPS; sweep++) {
    const isForward = sweep % 2 === 0;
    for (const depth of isForward ? range(layers.length) : range(layers.length).reverse()) {
      const neighbours = isForward ? before : after;
      const key = (vertex: number): number =>
        mean(neighbours[vertex], (one) => positions[one]) ?? positions[vertex];
      layers[depth] = sort(layers[depth], key);
      for (const [i, vertex] of layers[depth].entries()) positions[vertex] = (i + 0.5) / layers[depth].length;
    }
  }
  return { layers, routes };
}
