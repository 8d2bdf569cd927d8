/** Concentric rings for a graph with hubs: the more links an agent has, the nearer it is to the centre. */
import { groups, range, sort, sum } from 'd3';
import { degree, type Graph, minHubDegree } from '../../../../engine/contract/graph.ts';

/** The rings of the hubs, of the agents with more links than the mean, and the two that the others share. */
const RADII = [0.38, 0.68, 0.92, 1];
/** How often each ring is sorted by the direction of its agents' neighbours. */
const SWEEPS = 12;
/** More agents would overlap on the rings. */
const MAX_AGENTS = 600;

export function hasDegreeLayout(graph: Graph): boolean {
  const hubDegree = minHubDegree(graph);
  return graph.n <= MAX_AGENTS && range(graph.n).some((agent) => degree(graph, agent) >= hubDegree);
}

/** 0 for a hub, 1 for another agent with more links than the mean, and 2 for the rest. */
export function findRing(graph: Graph, agent: number): number {
  if (degree(graph, agent) >= minHubDegree(graph)) return 0;
  return degree(graph, agent) > graph.targets.length / graph.n ? 1 : 2;
}

/** The largest hub is the centre. */
export function degreeLayout(graph: Graph): Float32Array {
  const { n, offsets, targets } = graph;
  const positions = new Float32Array(2 * n);
  const directionOfNeighbours = (agent: number): number => {
    const neighbours = targets.subarray(offsets[agent], offsets[agent + 1]);
    const [x, y] = [0, 1].map((axis) => sum(neighbours, (other) => positions[2 * other + axis]));
    return Math.atan2(y, x);
  };
  const [, ...around] = sort(range(n), (agent) => -degree(graph, agent));
  const rings = groups(around, (agent) => findRing(graph, agent));
  for (let sweep = 0; sweep < SWEEPS; sweep++)
    for (const [ring, agents] of rings)
      for (const [place, agent] of sort(agents, directionOfNeighbours).entries()) {
        const angle = 2 * Math.PI * ((place + 0.5) / agents.length - 0.5);
        const radius = RADII[ring === 2 ? 2 + (place % 2) : ring];
        positions.set([radius * Math.cos(angle), radius * Math.sin(angle)], 2 * agent);
      }
  return positions;
}
