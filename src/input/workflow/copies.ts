/** Changes a node's copies, or what they do, and keeps its amounts meaning what the table shows. */
import type { Amount, Law, WorkflowNode } from '../../engine/contract/workflow.ts';

export const asLaw = (amount: Amount = 0): Law => (typeof amount === 'number' ? { base: amount } : amount);

export const dividesByWidth = ({ work, copies }: WorkflowNode): boolean =>
  work === 'total' && copies === 'width';

/** Moves an amount between each call and the whole job, which the width divides. */
function share(amount: Amount | undefined, isDivided: boolean): Amount | undefined {
  if (amount === undefined) return undefined;
  const { base = 0, per: { '1/width': shared = 0, ...per } = {}, ...noise } = asLaw(amount);
  if (isDivided) return shared ? amount : { ...noise, per: { ...per, '1/width': base } };
  return shared ? { ...noise, base: base + shared, per } : amount;
}

/** Copies that follow the width and divide a job also divide its time and output. */
export function withCopies(node: WorkflowNode, change: Pick<WorkflowNode, 'work' | 'copies'>): WorkflowNode {
  const changed = { ...node, ...change };
  const isDivided = dividesByWidth(changed);
  if (isDivided === dividesByWidth(node)) return changed;
  const input = isDivided ? node.input : share(node.input, false);
  return {
    ...changed,
    input,
    output: share(node.output, isDivided),
    seconds: share(node.seconds, isDivided),
  };
}
