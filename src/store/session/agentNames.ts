import type { Detail } from '../../engine/contract/inspection.ts';
import type { RunData } from './runData.ts';

type Names = readonly string[] | null | undefined;

/** Modules refer to agents by index, as in "agent 3". This substitutes the names that the views show. */
export function withAgentNames(text: string, names: Names): string {
  if (!names) return text;
  return text.replace(/\b(agent) (\d+)\b/gi, (match, word: string, index: string) => {
    const name = names.at(Number(index)) ?? match;
    return /^\d+$/.test(name) ? `${word} ${name}` : name;
  });
}

export function detailsWithAgentNames(details: readonly Detail[], names: Names): Detail[] {
  const rename = (cell: string | number) => (typeof cell === 'string' ? withAgentNames(cell, names) : cell);
  return details.map((detail) =>
    'rows' in detail
      ? { ...detail, rows: detail.rows.map((row) => row.map(rename)) }
      : { ...detail, value: rename(detail.value) },
  );
}

/**
 * The index in a revised run of an agent of the run before it, if it is still there. An edit of the graph
 * keeps names, but not indices.
 */
export function followAgent(before: RunData, after: RunData, agent: number): number | undefined {
  if (!before.graph.names && !after.graph.names) return agent;
  const name = before.agentName(agent);
  for (let other = 0; other < after.n; other++) if (after.agentName(other) === name) return other;
  // With as many agents as before, it was renamed.
  return before.n === after.n ? agent : undefined;
}
