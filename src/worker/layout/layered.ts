import { range } from 'd3';
import { type Adjacency, breadthFirst } from './adjacency.ts';

/**
 * Rows by distance from the best-connected node of each component. Children stay in the order of their parents.
 * Returns x, y pairs in arbitrary units.
 */
export function layeredLayout(graph: Adjacency): Float32Array {
  const { n, offsets } = graph;
  const degree = (node: number): number => offsets[node + 1] - offsets[node];
  const depth = new Int32Array(n).fill(-1);
  const layers: number[][] = [];
  const isolated: number[] = [];
  for (const root of range(n).sort((a, b) => degree(b) - degree(a))) {
    if (degree(root) === 0) isolated.push(root);
    const startsComponent = degree(root) > 0 && depth[root] < 0;
    if (!startsComponent) continue;
    for (const node of breadthFirst(graph, root, depth)) {
      layers[depth[node]] ??= [];
      layers[depth[node]].push(node);
    }
  }
  // Long layers wrap into several lines, so that their nodes do not overlap.
  const perLine = Math.max(16, 2.5 * Math.sqrt(n));
  const positions = new Float32Array(2 * n);
  let top = 0;
  for (const layer of [...layers, isolated]) {
    const lines = Math.ceil(layer.length / perLine);
    layer.forEach((node, i) => {
      positions[2 * node] = (i + 0.5) / layer.length;
      positions[2 * node + 1] = top + (i % lines);
    });
    top += lines + perLine / 10;
  }
  return positions;
}
