import { catalog } from '../catalog.ts';
import type { Graph } from '../contract/graph.ts';
import type { Scenario } from '../contract/scenario.ts';
import type { Topology } from '../contract/topology.ts';

/** The size of a validated scenario's graph, without building it. The topology decides the actual number of agents. */
export function graphSizeOf({ agents, topology }: Scenario): Pick<Graph, 'n' | 'complete'> {
  return {
    n: (catalog.topology.get(topology.id) as Topology).size?.(agents, topology) ?? agents,
    complete: topology.id === 'complete' || (topology.by === 'probability' && topology.probability === 1),
  };
}

/** An error message if a validated scenario has more than `atMost` agents, otherwise null. */
export function excessOf(scenario: Scenario, atMost: number): string | null {
  const { n } = graphSizeOf(scenario);
  return n > atMost ? `topology: ${n} agents; expected at most ${atMost} in the page` : null;
}
