/** What a workflow's rates mean for one part of a job, for the page's words and for rates from a log. */
import { mendChance, partAccuracy } from '../../engine/contract/retryRule.ts';
import type { Workflow } from '../../engine/contract/workflow.ts';
import { modelOf, rateOf, type StrongFor } from '../../engine/contract/workflowRates.ts';

const BISECTIONS = 60;

/** The nodes to which a rejection leads. */
export const listRetriedRoles = ({ nodes }: Workflow): string[] =>
  Object.values(nodes).flatMap(({ next = [] }) =>
    next.flatMap(({ to, ifRejected }) => (ifRejected ? to : [])),
  );

/** The share of wrong parts that a first retry mends, for the first role with an accuracy to which a rejection leads. */
export function findMendedShare(
  workflow: Workflow,
  setting: (path: string) => unknown,
  retrySuccess = Number(setting('environment.retrySuccess')),
): number | undefined {
  const { nodes } = workflow;
  const role = listRetriedRoles(workflow).find((name) => nodes[name]?.accuracy !== undefined);
  if (role === undefined) return undefined;
  const { accuracy = 0, work, copies = 1 } = nodes[role];
  const count = copies === 'width' ? Number(setting('agents')) : copies;
  const ofJob = rateOf(accuracy, modelOf(role, nodes[role], setting('environment.strongFor') as StrongFor));
  const ofPart = partAccuracy(
    ofJob,
    Number(setting('environment.correlation')),
    work === 'total' ? count : 1,
    Math.pow,
  );
  return mendChance(ofPart, retrySuccess, 1);
}

/** The inverse of `partAccuracy`. */
export function jobAccuracy(ofPart: number, correlation: number, parts: number): number {
  let [low, high] = [0, 1];
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = (low + high) / 2;
    if (partAccuracy(middle, correlation, parts, Math.pow) < ofPart) low = middle;
    else high = middle;
  }
  return low;
}
