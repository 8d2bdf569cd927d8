/**
 * A tiny picture of each topology, which its generator builds at the settings of its `icon`. Vite replaces this file by
 * its value (`tools/describeCatalog.ts`), so that the page needs no generator for it.
 */
import { range } from 'd3';
import { degree, neighbour } from '../engine/contract/graph.ts';
import { defaultsOf } from '../engine/contract/params.ts';
import { atOnce } from '../engine/contract/resumable.ts';
import type { Topology } from '../engine/contract/topology.ts';
import { Chance } from '../engine/math/chance.ts';
import { circleLayout, fitUnitSquare } from '../engine/modules/topologies/build/layout.ts';
import { topologies } from '../engine/modules/topologies/index.ts';
import { forceLayout } from './layout/force.ts';

/** SVG paths in a square from 0 to 100. An agent is a line without length, which a round cap makes a dot. */
export interface TopologyIcon {
  links: string;
  agents: string;
}

function drawIcon(topology: Topology): TopologyIcon {
  const { agents = 12, seed = 1, values } = topology.icon ?? {};
  const settings = Object.assign(defaultsOf(topology.params), values);
  const graph = atOnce(topology.build(agents, settings, new Chance(seed, 'icon')));
  const layout = topology.layout === 'ring' ? circleLayout(graph.n) : (graph.positions ?? forceLayout(graph));
  const positions = fitUnitSquare(layout.slice());
  const place = (agent: number): string =>
    `${Math.round(100 * positions[2 * agent])} ${Math.round(100 * positions[2 * agent + 1])}`;
  const links = range(graph.n).flatMap((agent) =>
    range(degree(graph, agent))
      .map((k) => neighbour(graph, agent, k))
      .filter((other) => other > agent)
      .map((other) => `M${place(agent)}L${place(other)}`),
  );
  const dots = range(graph.n).map((agent) => `M${place(agent)}h0`);
  return { links: links.join(''), agents: dots.join('') };
}

const topologyIcons: Record<string, TopologyIcon | undefined> = Object.fromEntries(
  [...topologies.values()].map((topology) => [topology.id, drawIcon(topology)]),
);

export default topologyIcons;
