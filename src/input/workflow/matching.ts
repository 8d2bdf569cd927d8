/** Finds the nodes of an earlier workflow again in a new chart. */
import { group } from 'd3';
import { START, type Workflow, type WorkflowNode } from '../../engine/contract/workflow.ts';

export interface Matches {
  /** By earlier name: the new one. */
  names: Map<string, string>;
  /** The new names of the nodes that were matched by their id alone. */
  byId: string[];
}

type Entry = [name: string, node: WorkflowNode];

/** Nodes match by a label that is unique in both charts, and the rest by id. */
export function matchNodes(before: Workflow, imported: Workflow): Matches {
  const names = new Map([[START, START]]);
  function matchBy(keyOf: (entry: Entry) => string): string[] {
    const taken = new Set(names.values());
    const earlier = group(
      Object.entries(before.nodes).filter(([name]) => !names.has(name)),
      keyOf,
    );
    const later = group(
      Object.entries(imported.nodes).filter(([name]) => !taken.has(name)),
      keyOf,
    );
    return [...earlier].flatMap(([key, [[name], ...namesakes]]) => {
      const candidates = later.get(key) ?? [];
      if (namesakes.length > 0 || candidates.length !== 1) return [];
      names.set(name, candidates[0][0]);
      return candidates[0][0];
    });
  }
  matchBy(([name, { label = name }]) => label);
  return { names, byId: matchBy(([name, { id = name }]) => id) };
}
