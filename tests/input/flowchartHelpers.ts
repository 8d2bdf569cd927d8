import type { Workflow } from '../../src/engine/contract/workflow.ts';
import { importData } from '../../src/input/importData.ts';
import { simulate } from '../engine/modules/environments/workloads/workflow/helpers.ts';

export const importWorkflow = (text: string): Workflow => JSON.parse(importData(text, 'workflow').text);

export const nodesOf = (text: string): Workflow['nodes'] => importWorkflow(text).nodes;

export const warningsOf = (text: string): string => importData(text, 'workflow').report.warnings.join('\n');

/** Each node's branches, as "a+b | c". */
export const outline = (source: string | Workflow): Record<string, string | undefined> =>
  Object.fromEntries(
    Object.entries(typeof source === 'string' ? nodesOf(source) : source.nodes).map(([name, { next }]) => [
      name,
      next?.map(({ to, atMost }) => `${to.join('+')}${atMost ? ` ×${atMost}` : ''}`).join(' | '),
    ]),
  );

/** The distinct sequences of nodes that 200 runs visit, in sorted order. */
export function listPaths(workflow: Workflow): string[] {
  const names = Object.keys(workflow.nodes);
  const paths = simulate(workflow, {}, 200).map(({ visits }) =>
    visits
      .slice(1)
      .map(({ node }) => names[node])
      .join(' '),
  );
  return [...new Set(paths)].sort();
}
