import type { Graph } from '../../engine/contract/graph.ts';

/** A graph in compressed sparse row form: the neighbours of node i are `targets[offsets[i] .. offsets[i + 1])`. */
export type Adjacency = Pick<Graph, 'n' | 'offsets' | 'targets'>;

/** Breadth-first search. Fills `hops`, where -1 means unvisited, and returns the nodes in the order reached. */
export function breadthFirst({ offsets, targets }: Adjacency, root: number, hops: Int32Array): number[] {
  const order = [root];
  hops[root] = 0;
  for (let head = 0; head < order.length; head++) {
    const node = order[head];
    for (let edge = offsets[node]; edge < offsets[node + 1]; edge++) {
      if (hops[targets[edge]] >= 0) continue;
      hops[targets[edge]] = hops[node] + 1;
      order.push(targets[edge]);
    }
  }
  return order;
}

export interface Component extends Adjacency {
  /** The index of each node in the whole graph. */
  members: number[];
}

/** The connected components as graphs of their own, largest first. */
export function splitComponents(graph: Adjacency): Component[] {
  const hops = new Int32Array(graph.n).fill(-1);
  const localIndex = new Int32Array(graph.n);
  const components: Component[] = [];
  for (let root = 0; root < graph.n; root++) {
    if (hops[root] >= 0) continue;
    const members = breadthFirst(graph, root, hops);
    const offsets = new Int32Array(members.length + 1);
    members.forEach((node, i) => {
      localIndex[node] = i;
      offsets[i + 1] = offsets[i] + graph.offsets[node + 1] - graph.offsets[node];
    });
    const targets = new Int32Array(offsets[members.length]);
    let next = 0;
    for (const node of members)
      for (let edge = graph.offsets[node]; edge < graph.offsets[node + 1]; edge++)
        targets[next++] = localIndex[graph.targets[edge]];
    components.push({ n: members.length, offsets, targets, members });
  }
  return components.sort((a, b) => b.n - a.n);
}
