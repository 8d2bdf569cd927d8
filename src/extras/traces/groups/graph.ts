/** The graph of which agent handed work to which, for one trace or merged over the runs of a group. */
import type { Trace } from '../model.ts';
import { getOrCreate } from '../values.ts';

export interface AgentLink {
  /** Indices into `AgentGraph.names`. */
  from: number;
  to: number;
  handoffs: number;
  /** True if none of the handoffs was recorded as such. */
  inferred: boolean;
}

export interface AgentGraph {
  names: string[];
  links: AgentLink[];
}

/** The merged graph keeps this many agents: those that appear in the most runs. */
const MAX_MERGED_AGENTS = 60;

function sumLinks(all: readonly AgentLink[]): AgentLink[] {
  const links = new Map<string, AgentLink>();
  for (const { from, to, handoffs, inferred } of all) {
    const link = getOrCreate(links, `${from} ${to}`, () => ({ from, to, handoffs: 0, inferred }));
    link.handoffs += handoffs;
    link.inferred &&= inferred;
  }
  return [...links.values()];
}

export const agentGraph = ({ participants, handoffs }: Trace): AgentGraph => ({
  names: participants.map(({ name }) => name),
  links: sumLinks(handoffs.map(({ from, to, inferred }) => ({ from, to, handoffs: 1, inferred }))),
});

/** Joins agents by name, because their ids may differ from run to run. */
export function mergeGraphs(graphs: readonly AgentGraph[]): AgentGraph & { omittedAgents: number } {
  const appearances = new Map<string, number>();
  for (const { names } of graphs)
    for (const name of names) appearances.set(name, (appearances.get(name) ?? 0) + 1);
  const kept = [...appearances]
    .toSorted((a, b) => b[1] - a[1])
    .slice(0, MAX_MERGED_AGENTS)
    .map(([name]) => name);
  const renumbered = graphs.flatMap(({ names, links }) =>
    links.map((link) => ({
      ...link,
      from: kept.indexOf(names[link.from]),
      to: kept.indexOf(names[link.to]),
    })),
  );
  return {
    names: kept,
    links: sumLinks(renumbered.filter(({ from, to }) => from >= 0 && to >= 0)),
    omittedAgents: appearances.size - kept.length,
  };
}
