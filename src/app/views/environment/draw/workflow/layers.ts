/** Sorts a workflow's nodes into layers, so that every edge but those of loops leads to the next layer. */
import { mean, range, sort } from 'd3';

const ORDERING_SWEEPS = 3;

export interface Layering {
  /** Vertices in order. Those from `vertexCount` on are waypoints of edges that skip a layer. */
  layers: number[][];
  /** By edge: the vertices that it passes, or null if it leads back. */
  routes: (number[] | null)[];
}

type Edge = { from: number; to: number };

/** A depth-first search from the start, which yields the edges that lead back and a topological order. */
function search(vertexCount: number, edges: readonly Edge[]): { loops: Set<Edge>; order: number[] } {
  const loops = new Set<Edge>();
  const open = new Set<number>();
  const closed = new Set<number>();
  function visit(vertex: number): void {
    if (closed.has(vertex)) return;
    open.add(vertex);
    for (const edge of edges.filter(({ from }) => from === vertex)) {
      if (open.has(edge.to)) loops.add(edge);
      else visit(edge.to);
    }
    open.delete(vertex);
    closed.add(vertex);
  }
  range(vertexCount).forEach(visit);
  return { loops, order: [...closed].reverse() };
}

/** Vertex 0 is the start, and the last is the end. Each has a layer to itself. */
export function sortIntoLayers(vertexCount: number, edges: readonly Edge[]): Layering {
  const { loops, order } = search(vertexCount, edges);
  const depths = range(vertexCount).map((vertex): number => (vertex === 0 ? 0 : 1));
  for (const vertex of order)
    for (const edge of edges)
      if (edge.from === vertex && !loops.has(edge))
        depths[edge.to] = Math.max(depths[edge.to], depths[vertex] + 1);
  depths[vertexCount - 1] = Math.max(...depths.slice(0, -1)) + 1;

  const before: number[][] = depths.map(() => []);
  const after: number[][] = depths.map(() => []);
  const routes = edges.map((edge) => {
    if (loops.has(edge)) return null;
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
