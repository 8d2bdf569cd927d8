/** Adds, removes and renames the steps of a chain. Any other change of a workflow's shape takes a new chart. */
import { rejectValue } from '../../../../../engine/contract/values.ts';
import {
  type Branch,
  END,
  MAX_NAME_LENGTH,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../../../../engine/contract/workflow.ts';
import { withWorkKind } from '../../../../../input/workflow/nodeKinds.ts';
import { listPredecessors, renameOutputs } from '../../../../../input/workflow/predecessors.ts';
import { mapNodes } from '../../../../../input/workflow/wiring.ts';
import { rebalance, withCheck } from './meaning.ts';

const isRework = ({ ifRejected, ifUsedUp }: Branch): boolean => Boolean(ifRejected ?? ifUsedUp);

/** The only node that a run goes on to, apart from rework. Undefined if there are several. */
function findOnward({ next = [] }: WorkflowNode): string | undefined {
  const targets = next.flatMap((branch) => (isRework(branch) ? [] : branch.to));
  return targets.length > 1 ? undefined : (targets.at(0) ?? END);
}

export const canAddAfter = ({ nodes }: Workflow, name: string): boolean =>
  findOnward(nodes[name]) !== undefined;

export const canRemove = ({ nodes }: Workflow, name: string): boolean =>
  name !== START &&
  Object.keys(nodes).length > 2 &&
  ![undefined, name].includes(findOnward(nodes[name])) &&
  Object.entries(nodes).every(([other, { join = [] }]) =>
    other === name ? join.length === 0 : !join.includes(name),
  );

const replaceIn = (names: readonly string[], from: string, to: string): string[] =>
  names.map((name) => (name === from ? to : name));

/** Leads a node's arrows to `from` to `to` instead. Its other mentions of `from` get `renamed`, or go. */
function redirect(node: WorkflowNode, from: string, to: string, renamed?: string): WorkflowNode {
  const rename = (name: string): string | undefined => (name === from ? renamed : name);
  const relabel = (labels: Readonly<Record<string, string>>): Record<string, string> =>
    Object.fromEntries(Object.entries(labels).map(([target, text]) => [target === from ? to : target, text]));
  const changed = {
    ...node,
    next: node.next?.map((branch) => ({
      ...branch,
      to: replaceIn(branch.to, from, to),
      labels: branch.labels && relabel(branch.labels),
    })),
    join: node.join?.flatMap((name) => rename(name) ?? []),
    optional: node.optional?.flatMap((name) => rename(name) ?? []),
  };
  for (const key of ['input', 'output', 'seconds'] as const)
    changed[key] &&= renameOutputs(changed[key], rename);
  return changed;
}

/** The new step is a model call with assumed numbers. */
export function withStepAfter(workflow: Workflow, name: string): Workflow {
  const { nodes } = workflow;
  let number = Object.keys(nodes).length;
  while (Object.hasOwn(nodes, `Step ${number}`)) number++;
  const added = `Step ${number}`;
  const { next = [] } = nodes[name];
  const entries = Object.entries(nodes).flatMap(([other, node]): [string, WorkflowNode][] => {
    const joined = { ...node, join: node.join && replaceIn(node.join, name, added) };
    if (other !== name) return [[other, joined]];
    // The arrow onwards keeps its label and condition, and the new step takes over where it led.
    const {
      to = [END],
      ends,
      atMost,
      ...arrow
    }: Partial<Branch> = next.find((branch) => !isRework(branch)) ?? {};
    return [
      [name, { ...node, next: [...next.filter(isRework), { ...arrow, to: [added] }] }],
      [added, withWorkKind({ instant: true, next: [{ to, ends, atMost }] }, 'model')],
    ];
  });
  return { ...workflow, nodes: Object.fromEntries(entries) };
}

export function withoutStep(workflow: Workflow, name: string): Workflow {
  const onward = findOnward(workflow.nodes[name]) ?? END;
  const unchecked = workflow.nodes[name].check ? withCheck(workflow, name, undefined) : workflow;
  const { [name]: _removed, ...nodes } = unchecked.nodes;
  const redoers = listPredecessors(workflow.nodes, name).filter((source) => !nodes[source].check);
  /** Work that was sent back to the step goes to those before it, since its check alone would redo nothing. */
  function sendFurtherBack(branch: Branch): Branch[] {
    if (!branch.ifRejected || !branch.to.includes(name) || !nodes[onward]?.check) return [branch];
    const to = [...new Set(branch.to.flatMap((target) => (target === name ? redoers : target)))];
    return to.length > 0 ? [{ ...branch, to }] : [];
  }
  const rest = mapNodes(nodes, (node) => {
    const next = node.next?.flatMap(sendFurtherBack);
    return redirect(
      { ...node, next: next && next.length !== node.next?.length ? rebalance(next) : next },
      name,
      onward,
    );
  });
  return { ...workflow, nodes: rest };
}

export function withName(workflow: Workflow, name: string, text: string): Workflow {
  const renamed = text.trim();
  if (renamed === name) return workflow;
  if (renamed === '' || renamed.length > MAX_NAME_LENGTH)
    rejectValue('Name', renamed, `1 to ${MAX_NAME_LENGTH} characters`);
  if (renamed === END || Object.hasOwn(workflow.nodes, renamed))
    rejectValue('Name', renamed, 'one that is not in use');
  const entries = Object.entries(workflow.nodes).map(([other, node]) => [
    other === name ? renamed : other,
    redirect(node, name, renamed, renamed),
  ]);
  return { ...workflow, nodes: Object.fromEntries(entries) };
}
