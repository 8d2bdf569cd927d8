import { range } from 'd3';
import { type Adjacency, breadthFirst } from './adjacency.ts';

const MIN_NODES_PER_LINE = 16;

/**
 * Groups the nodes by distance from the best-connected node of their component. Children stay in the order of their
 * parents. Nodes without links form the last layer.
 */
function findLayers(graph: Adjacency): number[][] {
  const { n, offsets } = graph;
  const degree = (node: number): number => offsets[node + 1] - offsets[node];
  // -1 until `breadthFirst` reaches the node and writes its distance from the root.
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
  return [...layers, isolated];
}

/** Stacks the layers from top to bottom. Returns x, y pairs, with x from 0 to 1 and y in lines. */
export function layeredLayout(graph: Adjacency): Float32Array {
  const { n } = graph;
  // Long layers wrap into several lines, so that their nodes do not overlap.
  const perLine = Math.max(MIN_NODES_PER_LINE, 2.5 * Math.sqrt(n));
  const layerGap = perLine / 10;
  const positions = new Float32Array(2 * n);
  let top = 0;
  for (const layer of findLayers(graph)) {
    const lines = Math.ceil(layer.length / perLine);
    layer.forEach((node, i) => {
      positions[2 * node] = (i + 0.5) / layer.length;
      positions[2 * node + 1] = top + (i % lines);
    });
    top += lines + layerGap;
  }
  return positions;
}
