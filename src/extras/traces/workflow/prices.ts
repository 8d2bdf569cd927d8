/**
 * Prices the nodes of a workflow that was learned from traces. The engine has no price table, so each node gets the
 * mean price of its recorded calls, in US dollars per million input and output tokens.
 */
import { sum } from 'd3';
import type { Workflow, WorkflowNode } from '../../../engine/contract/workflow.ts';
import { listSome } from '../../../input/report.ts';
import { type Bill, computeCost, computeOutputCost, type Pricing } from '../analysis/cost.ts';
import { round } from '../values.ts';
import type { LearnedWorkflow } from './learn.ts';

export interface NodePrices {
  /** Null for a node that calls a model without a price. */
  byNode: Map<string, WorkflowNode['price']>;
  /** Whether every model has a price. */
  isComplete: boolean;
  warnings: string[];
}

/**
 * The price at which the tokens of `listed` cost `dollars` in all. A recorded cost has no parts, so it is divided
 * between input and output as the list price would be, or else by tokens.
 */
function toTokenPrice(dollars: number, listed: Bill, pricing: Pricing): WorkflowNode['price'] {
  const input = sum(listed.charges, (charge) => charge.input);
  const output = sum(listed.charges, (charge) => charge.output);
  const listedDollars = computeCost(listed, pricing).dollars;
  const outputShare = listedDollars
    ? (computeOutputCost(listed, pricing) ?? 0) / listedDollars
    : output / (input + output);
  const perMillion = (share: number, tokens: number): number =>
    tokens > 0 ? round((1e6 * share * dollars) / tokens, 4) : 0;
  return { input: perMillion(1 - outputShare, input), output: perMillion(outputShare, output) };
}

/**
 * Each node has two bills for the same calls. `paid` takes a call's cost from the trace where it records one, and
 * gives the total. `listed` ignores recorded costs and charges every call by its tokens, and so gives the split.
 */
export function priceNodes({ bills }: LearnedWorkflow, pricing: Pricing): NodePrices {
  const byNode: NodePrices['byNode'] = new Map();
  const unpriced = new Set<string>();
  for (const [name, { paid, listed }] of bills) {
    const { dollars, unpricedModels } = computeCost(paid, pricing);
    for (const model of unpricedModels) unpriced.add(model);
    if (unpricedModels.length > 0) byNode.set(name, null);
    else if (dollars !== null) byNode.set(name, toTokenPrice(dollars, listed, pricing));
  }
  const isComplete = unpriced.size === 0;
  const warning = `No price is known for ${listSome([...unpriced])}, so the cost is unknown until you give one.`;
  return { byNode, isComplete, warnings: isComplete ? [] : [warning] };
}

export const withPrices = (workflow: Workflow, { byNode }: NodePrices): Workflow => ({
  ...workflow,
  nodes: Object.fromEntries(
    Object.entries(workflow.nodes).map(([name, node]) => [
      name,
      byNode.has(name) ? { ...node, price: byNode.get(name) } : node,
    ]),
  ),
});
