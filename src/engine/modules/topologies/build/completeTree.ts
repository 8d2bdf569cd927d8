import type { Graph } from '../../../contract/graph.ts';
import { EdgeList } from './edges.ts';

/** A tree in breadth-first order, where the children of i are i × arity + 1 to i × arity + arity. */
export interface CompleteTree {
  arity: number;
  edges: EdgeList;
  /** Distance of each agent from agent 0. */
  depth: Int32Array;
  /** The index of the first agent of each level, followed by n. */
  levelStarts: number[];
}

/** The complete tree of the given arity with n agents. Its edge list reserves room for `extraEdges` more. */
export function buildCompleteTree(n: number, arity: number, extraEdges = 0): CompleteTree {
  if (!Number.isInteger(arity) || arity < 1) {
    throw new RangeError(`topology.children: got ${arity}, expected an integer of at least 1`);
  }
  const edges = new EdgeList(n - 1 + extraEdges);
  const depth = new Int32Array(n);
  const levelStarts = [0];
  for (let i = 1; i < n; i++) {
    const parent = Math.floor((i - 1) / arity);
    edges.push(parent, i);
    depth[i] = depth[parent] + 1;
    if (depth[i] === levelStarts.length) levelStarts.push(i);
  }
  levelStarts.push(n);
  return { arity, edges, depth, levelStarts };
}

/** Positions the agents level by level, with the root at the top, and groups them by depth. */
export function applyTreeLayout(graph: Graph, { arity, depth, levelStarts }: CompleteTree): Graph {
  const maxDepth = levelStarts.length - 2;
  const positions = new Float32Array(2 * graph.n);
  // The agents in a full level. An incomplete last level keeps this spacing, so children stay under their parents.
  let fullLevelSize = 1;
  for (let level = 0; level <= maxDepth; level++) {
    for (let i = levelStarts[level]; i < levelStarts[level + 1]; i++) {
      positions[2 * i] = (i - levelStarts[level] + 0.5) / fullLevelSize;
      positions[2 * i + 1] = maxDepth === 0 ? 0.5 : level / maxDepth;
    }
    fullLevelSize *= arity;
  }
  graph.positions = positions;
  graph.groups = depth;
  return graph;
}
