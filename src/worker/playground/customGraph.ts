import { edgeCount, type Graph, listNeighbours } from '../../engine/contract/graph.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { partsOf } from '../../engine/open.ts';
import { normalizeScenario } from '../../input/scenario.ts';

/** A longer list would make the scenario's text field and its link unwieldy. */
const MAX_COPIED_LINKS = 20_000;

/** Node-link JSON if the graph has a layout or groups, and otherwise an edge list. */
function writeGraph(graph: Graph): string {
  const { n, positions, groups } = graph;
  const agents = Array.from({ length: n }, (_, agent) => agent);
  const links = agents.flatMap((source) =>
    listNeighbours(graph, source).flatMap((target) => (target > source ? { source, target } : [])),
  );
  // Agents are numbered by their first appearance, so all of them come before the links.
  if (!positions && !groups)
    return [...agents, ...links.map((one) => `${one.source} ${one.target}`)].join('\n');
  const nodes = agents.map((agent) => ({
    name: String(agent),
    x: positions && Number(positions[2 * agent].toFixed(4)),
    y: positions && Number(positions[2 * agent + 1].toFixed(4)),
    group: groups?.[agent],
  }));
  return JSON.stringify({ nodes, links });
}

/** The scenario on a custom graph of the same agents: a copy of its present graph, or a ring if that is too large. */
export function withCustomGraph(scenario: Scenario): Scenario {
  const build = (one: Scenario): Graph => partsOf(normalizeScenario(one).scenario).graph;
  const present = build(scenario);
  const graph =
    edgeCount(present) <= MAX_COPIED_LINKS
      ? present
      : build({ ...scenario, agents: present.n, topology: { id: 'ring' } });
  return { ...scenario, agents: graph.n, topology: { id: 'given', graph: writeGraph(graph) } };
}
