import type { Workflow } from '../engine/contract/workflow.ts';
import { hasAccuracy } from '../engine/contract/workflowRates.ts';
import { hasRetries } from './customWorkflow.ts';

/** The main sliders that a workflow's nodes call for. */
export function listWorkflowControls(workflow: Workflow): string[] {
  const nodes = Object.values(workflow.nodes);
  const isWide = nodes.some(({ copies }) => copies === 'width') && !workflow.holdsFor?.width;
  const isRated = hasAccuracy(workflow);
  return [
    ...(isWide ? ['agents'] : []),
    ...(isRated ? ['environment.correlation'] : []),
    ...(hasRetries(workflow) ? ['environment.retrySuccess'] : []),
    ...(isRated || nodes.some(({ model }) => model === 'strong') ? ['environment.strongPrice'] : []),
  ];
}
