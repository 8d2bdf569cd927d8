/** The picture of agents by their number of links. Where a graph has none, the page shows the network instead. */
import { degree, type Graph, minHubDegree } from './graph.ts';

export const DEGREE_PICTURE = 'Agents by their links';
/** A smaller graph is clear as a network, and a larger one has no room for spokes. */
const MIN_DEGREE_AGENTS = 30;
const MAX_AGENTS = 600;

export function hasDegreePicture(graph: Graph): boolean {
  if (graph.n < MIN_DEGREE_AGENTS || graph.n > MAX_AGENTS) return false;
  const hubDegree = minHubDegree(graph);
  for (let agent = 0; agent < graph.n; agent++) if (degree(graph, agent) >= hubDegree) return true;
  return false;
}
