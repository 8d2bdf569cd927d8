/** The parameter `strongCatches` makes one of a workflow's rates a slider, and an axis for studies. At 0 it is unused. */
import type { Workflow } from './workflow.ts';
import { rateOf } from './workflowRates.ts';

/** What the checks catch with the strong model, if they all agree. */
export function findStrongCatches({ nodes }: Workflow): number | undefined {
  const rates = new Set(
    Object.values(nodes).flatMap(({ check }) => (check ? rateOf(check.catches, 'strong') : [])),
  );
  return rates.size === 1 ? [...rates][0] : undefined;
}

export function withStrongCatches(workflow: Workflow, strong: number): Workflow {
  if (strong === 0 || strong === findStrongCatches(workflow)) return workflow;
  const nodes = { ...workflow.nodes };
  for (const [name, { check }] of Object.entries(nodes))
    if (check)
      nodes[name] = {
        ...nodes[name],
        check: { ...check, catches: { cheap: rateOf(check.catches, 'cheap'), strong } },
      };
  return { ...workflow, nodes };
}
