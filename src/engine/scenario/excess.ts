import { catalog } from '../catalog.ts';
import type { Scenario } from '../contract/scenario.ts';
import type { Topology } from '../contract/topology.ts';

/**
 * An error message if a validated scenario has more than `atMost` agents, otherwise null. The topology
 * decides their actual number.
 */
export function excessOf({ agents, topology }: Scenario, atMost: number): string | null {
  const size = (catalog.topology.get(topology.id) as Topology).size?.(agents, topology) ?? agents;
  return size > atMost ? `topology: ${size} agents; expected at most ${atMost} in the page` : null;
}
