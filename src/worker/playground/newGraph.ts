/** What the choice of a topology does to the graph. */
import { countAgents } from '../../document/differences.ts';
import { edgeCount, type Graph, listNeighbours } from '../../engine/contract/graph.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { partsOf } from '../../engine/open.ts';
import { normalizeScenario } from '../../input/scenario.ts';

/** A longer list would make the scenario's text field and its link unwieldy. */
const MAX_COPIED_LINKS = 20_000;

const graphOf = (scenario: Scenario): Graph => partsOf(normalizeScenario(scenario).scenario).graph;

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
  const present = graphOf(scenario);
  const graph =
    edgeCount(present) <= MAX_COPIED_LINKS
      ? present
      : graphOf({ ...scenario, agents: present.n, topology: { id: 'ring' } });
  return { ...scenario, agents: graph.n, topology: { id: 'given', graph: writeGraph(graph) } };
}

function haveSameLinks(a: Graph, b: Graph): boolean {
  if (a.n !== b.n || edgeCount(a) !== edgeCount(b)) return false;
  return (
    a.complete ||
    b.complete ||
    (a.offsets.every((offset, i) => offset === b.offsets[i]) &&
      a.targets.every((target, i) => target === b.targets[i]))
  );
}

/** Says so if a new topology rounds the size, or has the former one's links, or is a custom graph without them. */
export function describeNewGraph(before: Scenario, after: Scenario): string | undefined {
  const [old, graph] = [before, after].map(graphOf);
  if (graph.n !== old.n && after.agents === before.agents)
    return `This topology has ${countAgents(graph.n)}.`;
  const isSame = haveSameLinks(old, graph);
  if (after.topology.id !== 'given')
    return isSame ? 'At this size, it has the same links as the former topology.' : undefined;
  return isSame
    ? 'The custom graph starts with the same links as the former topology.'
    : 'The former topology has too many links to copy, so the custom graph starts as a ring.';
}
