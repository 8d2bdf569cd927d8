import type { ChannelInfo } from './frame.ts';
import type { Graph } from './graph.ts';

/** The views derive this channel from the topology, the crashes and the links that mitigations have added. */
export const componentChannel: ChannelInfo = {
  id: 'component',
  label: 'Connectivity after crashes',
  categories: ['disconnected', 'largest component'],
  colours: ['wrong', 'blue'],
};

/** 1 for each agent in the largest component of running agents, otherwise 0. `addedLinks` are pairs of agents. */
export function largestRunningComponent(
  { n, offsets, targets, complete }: Graph,
  alive: Uint8Array,
  addedLinks: ArrayLike<number>,
): Float32Array {
  if (complete) return Float32Array.from(alive);
  // Union-find: each agent's parent leads to the root of its component.
  const parents = new Int32Array(n).map((_, agent) => agent);
  const join = (a: number, b: number): void => {
    if (alive[a] && alive[b]) parents[findRoot(parents, b)] = findRoot(parents, a);
  };
  for (let agent = 0; agent < n; agent++)
    for (let k = offsets[agent]; k < offsets[agent + 1]; k++) if (targets[k] < agent) join(targets[k], agent);
  for (let i = 0; i < addedLinks.length; i += 2) join(addedLinks[i], addedLinks[i + 1]);
  const sizes = new Int32Array(n);
  let largestRoot = 0;
  for (let agent = 0; agent < n; agent++) {
    const root = findRoot(parents, agent);
    sizes[root] += alive[agent];
    if (sizes[root] > sizes[largestRoot]) largestRoot = root;
  }
  return new Float32Array(n).map((_, agent) =>
    Number(alive[agent] === 1 && findRoot(parents, agent) === largestRoot),
  );
}

/** It also halves the path to the root, which speeds up later searches. */
function findRoot(parents: Int32Array, start: number): number {
  let agent = start;
  while (parents[agent] !== agent) {
    parents[agent] = parents[parents[agent]];
    agent = parents[agent];
  }
  return agent;
}
