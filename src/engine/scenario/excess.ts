import { catalog } from '../catalog.ts';
import type { Scenario } from '../contract/scenario.ts';
import type { Topology } from '../contract/topology.ts';

/**
 * Agents of a world in the page. Its dials end at a thousand, but a given graph has as many as it names: beyond this the picture stands still
 * between its frames, and a step over all agents outlasts a slice.
 */
export const AGENTS_IN_THE_PAGE = 5000;

/** In words, if a complete scenario comes to more agents than that; or null. */
export function excessOf({ agents, topology }: Scenario, atMost: number): string | null {
  const size = (catalog.topology.get(topology.id) as Topology).size?.(agents, topology) ?? agents;
  return size > atMost ? `topology: ${size} agents; expected at most ${atMost} in the page` : null;
}
