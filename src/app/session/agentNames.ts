/** The engine calls agents "Agent 3". These functions put in the names that the user's own graph gives them. */
import { withAgentNames } from '../../engine/contract/agentNames.ts';
import type { Detail } from '../../engine/contract/inspection.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import type { RunData } from './runData.ts';

export { withAgentNames };

/** Enough for the current run, its pinned runs and the run before it. */
const MAX_REMEMBERED_GRAPHS = 10;

/** The names in recently opened graphs, by the graph's text. */
const namesByGraph = new Map<unknown, readonly string[]>();

export function rememberNames({ topology }: Scenario, { graph }: RunData): void {
  if (!graph.names) return;
  // A map keeps the order of insertion, so its first key is the least recently used.
  namesByGraph.delete(topology.graph);
  namesByGraph.set(topology.graph, graph.names);
  if (namesByGraph.size > MAX_REMEMBERED_GRAPHS) namesByGraph.delete(namesByGraph.keys().next().value);
}

/** An agent's name, for descriptions of a scenario that have no run at hand. The topology "given" is the user's graph. */
export const nameInScenario = ({ topology }: Scenario, agent: number): string =>
  (topology.id === 'given' && namesByGraph.get(topology.graph)?.[agent]) || `Agent ${agent}`;

/** Renames the agents in the inspector's details: in every text, and as indices in a table column headed "Agent". */
export function detailsWithAgentNames(
  details: readonly Detail[],
  names?: readonly string[] | null,
): Detail[] {
  const rename = (cell: string | number, column?: string): string | number => {
    if (typeof cell === 'string') return withAgentNames(cell, names);
    return (column === 'Agent' && names?.[cell]) || cell;
  };
  return details.map((detail) => {
    const label = withAgentNames(detail.label, names);
    if (!('rows' in detail)) return { ...detail, label, value: rename(detail.value) };
    const rows = detail.rows.map((row) => row.map((cell, i) => rename(cell, detail.columns[i])));
    return { ...detail, label, rows };
  });
}

/**
 * The index in a revised run of an agent of the run before it, if it is still there. An edit of the graph
 * keeps names, but not indices.
 */
export function followAgent(before: RunData, after: RunData, agent: number): number | undefined {
  if (!before.graph.names && !after.graph.names) return agent;
  const name = before.agentName(agent);
  for (let other = 0; other < after.n; other++) if (after.agentName(other) === name) return other;
  // The name is gone. If the number of agents is the same, the agent is assumed to have been renamed, not removed.
  return before.n === after.n ? agent : undefined;
}
