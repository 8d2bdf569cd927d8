/** Tells what a user has entered in an example's workflow from what the example assumes. */
import {
  type Check,
  type Model,
  models,
  type Rate,
  type Workflow,
  type WorkflowNode,
} from '../../engine/contract/workflow.ts';
import { rateOf } from '../../engine/contract/workflowRates.ts';
import { mapNodes } from './wiring.ts';

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

function findOwnValues(node: WorkflowNode, originals: readonly WorkflowNode[]): WorkflowNode {
  function ownRate(read: (one: WorkflowNode) => Rate | undefined): Exclude<Rate, number> | undefined {
    const rate = read(node);
    const shares = typeof rate === 'number' ? { cheap: rate, strong: rate } : (rate ?? {});
    const assumed = originals.flatMap((original) => read(original) ?? []);
    const isOwn = (model: Model): boolean =>
      shares[model] !== undefined && assumed.every((one) => rateOf(one, model) !== shares[model]);
    const own = models.filter(isOwn).map((model) => [model, shares[model]]);
    return own.length > 0 ? Object.fromEntries(own) : undefined;
  }
  const catches = ownRate(({ draftCheck, check = draftCheck }) => check?.catches);
  const falseRejections = ownRate(({ draftCheck, check = draftCheck }) => check?.falseRejections);
  const changed = Object.entries(node).filter(([key, value]) =>
    originals.every((original) => !isSame(original[key as keyof WorkflowNode], value)),
  );
  const check: Check | undefined = catches && falseRejections && { catches, falseRejections };
  const own: WorkflowNode = {
    ...Object.fromEntries(changed),
    accuracy: ownRate(({ accuracy }) => accuracy),
    check,
    draftCheck: !check && (catches || falseRejections) ? { catches, falseRejections } : undefined,
  };
  if (Object.values(own).every((value) => value === undefined)) return {};
  // The user's values were entered for this model and this way of sharing the work.
  return { ...own, model: node.model, work: node.work, copies: node.copies };
}

/** Only the fields in which `edited` differs from `example`, so the result is no workflow that could run. */
export function withOwnValuesOnly(edited: Workflow, example: Workflow): Workflow {
  // A node with a new name may be any of those whose names have gone.
  const renamed = Object.keys(example.nodes).filter((name) => !Object.hasOwn(edited.nodes, name));
  const originalsOf = (name: string): WorkflowNode[] =>
    (Object.hasOwn(example.nodes, name) ? [name] : renamed).map((one) => example.nodes[one]);
  return { ...edited, nodes: mapNodes(edited.nodes, (node, name) => findOwnValues(node, originalsOf(name))) };
}
