/** Adds, removes and renames the steps of a chain. Any other change of a workflow's shape takes a new chart. */
import { rejectValue } from '../../../../../engine/contract/values.ts';
import {
  END,
  MAX_NAME_LENGTH,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../../../../engine/contract/workflow.ts';
import { withWorkKind } from '../../../../../input/workflow/nodeKinds.ts';
import { renameOutputs } from '../../../../../input/workflow/predecessors.ts';
import { connectChecks, withCheck, withoutRejection } from '../../../../../input/workflow/rejections.ts';
import { mapNodes } from '../../../../../input/workflow/wiring.ts';

/** The only node that a run goes on to, apart from rework. Undefined if there are several. */
function findOnward({ next = [] }: WorkflowNode): string | undefined {
  const targets = next.flatMap(({ to, ifRejected }) => (ifRejected ? [] : to));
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
  const changed = {
    ...node,
    next: node.next?.map((branch) => ({ ...branch, to: replaceIn(branch.to, from, to) })),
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
    const onward = next.filter(({ ifRejected }) => !ifRejected);
    return [
      [name, { ...node, next: [...next.filter(({ ifRejected }) => ifRejected), { to: [added] }] }],
      [added, withWorkKind({ instant: true, next: onward }, 'model')],
    ];
  });
  return { ...workflow, nodes: Object.fromEntries(entries) };
}

export function withoutStep(workflow: Workflow, name: string): Workflow {
  const onward = findOnward(workflow.nodes[name]) ?? END;
  const unchecked = workflow.nodes[name].check ? withCheck(workflow, name, undefined) : workflow;
  const { [name]: _removed, ...nodes } = unchecked.nodes;
  // Rejections would otherwise go straight back to their check, and nothing would be redone.
  const losesRework = ({ next = [] }: WorkflowNode): boolean =>
    nodes[onward]?.check !== undefined && next.some(({ to, ifRejected }) => ifRejected && to.includes(name));
  const rest = mapNodes(nodes, (node) =>
    redirect(losesRework(node) ? withoutRejection(node) : node, name, onward),
  );
  return connectChecks({ ...workflow, nodes: rest });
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
