/** Connects a node's check to a branch for its rejections, or takes the check away again. */
import {
  type Branch,
  type Check,
  END,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../engine/contract/workflow.ts';
import { hasCopies } from '../../engine/contract/workflowRates.ts';
import { listPredecessors } from './predecessors.ts';
import { reachableFrom } from './shape.ts';
import { ASSUMED_REPEATS, listTargets, successorsOf } from './wiring.ts';

type Nodes = Workflow['nodes'];

export const sendsBack = ({ next = [] }: WorkflowNode): boolean => next.some(({ ifRejected }) => ifRejected);

/** The node whose branches follow a check's verdict: the checking node, or a decision without work just after it. */
function findDecision(nodes: Nodes, name: string): string {
  const passed = new Set([name]);
  for (const current of passed) {
    const targets = listTargets(nodes[current]);
    if (targets.length > 1 || sendsBack(nodes[current])) return current;
    if (nodes[targets[0]]?.instant) passed.add(targets[0]);
  }
  return name;
}

/** The nodes that can follow `first` before a run comes to `name`. */
function reachWithout(nodes: Nodes, name: string, first: readonly string[]): Set<string> {
  const successors = new Map(successorsOf(nodes));
  successors.delete(name);
  return reachableFrom(successors, first);
}

/** The decision's branches that lead round to the node again. */
const listLoops = (nodes: Nodes, name: string): Branch[] =>
  (nodes[findDecision(nodes, name)].next ?? []).filter(({ to }) => reachWithout(nodes, name, to).has(name));

/** Whether the node chooses between going on and returning to earlier work, as a reviewer does. */
export function looksLikeCheck(nodes: Nodes, name: string): boolean {
  const earlier = reachWithout(nodes, name, [START]);
  const isEarlierWork = (other: string): boolean => other !== name && other !== END && earlier.has(other);
  const loops = listLoops(nodes, name);
  const hasExit = (nodes[findDecision(nodes, name)].next ?? []).length > loops.length;
  return hasExit && loops.some(({ to }) => [...reachWithout(nodes, name, to)].some(isEarlierWork));
}

/** The verdict chooses the branch at `index`. The others keep their proportions. */
export function withRejectionAt(node: WorkflowNode, index: number): WorkflowNode {
  const { next = [], assumed = [] } = node;
  const others = next.filter((_, i) => i !== index);
  const stated = others.reduce((sum, { p = Number.NaN }) => sum + p, 0);
  const branches = next.map(({ p = 0, ifRejected: _ifRejected, ...branch }, i): Branch => {
    if (i === index) return { ...branch, ifRejected: true };
    return others.length > 1 && stated > 0 ? { ...branch, p: p / stated } : branch;
  });
  const isSettled = (key: string): boolean => key === 'routing' || (key === 'next' && others.length < 2);
  return { ...node, next: branches, assumed: assumed.filter((key) => !isSettled(key)) };
}

/** The nearest copies before the node, or else the nodes just before it. */
function findReworkers(nodes: Nodes, name: string): string[] {
  const nearest = listPredecessors(nodes, name);
  if (nearest.length !== 1 || hasCopies(nodes[nearest[0]]) || nodes[nearest[0]].accuracy !== undefined)
    return nearest;
  const copied = listPredecessors(nodes, nearest[0]).filter((source) => hasCopies(nodes[source]));
  return copied.length > 0 ? copied : nearest;
}

/**
 * Rejections take the chart's loop, or else the last of its branches. Without either, they get a new arrow back, unless
 * the check only chooses among alternatives.
 */
function connect(nodes: Nodes, name: string): Nodes {
  const decision = findDecision(nodes, name);
  const node = nodes[decision];
  if (sendsBack(node)) return nodes;
  const next = node.next?.length ? node.next : [{ to: [END] }];
  const [loop] = listLoops(nodes, name);
  if (next.length > 1) {
    const index = loop ? next.indexOf(loop) : next.length - 1;
    const bounded = loop ? next.with(index, { atMost: ASSUMED_REPEATS, ...loop }) : next;
    return { ...nodes, [decision]: withRejectionAt({ ...node, next: bounded }, index) };
  }
  const to = findReworkers(nodes, name);
  if (to.length === 0) throw new RangeError(`${name} has nothing to check, because no node works before it`);
  if (to.every((source) => nodes[source].work === 'best')) return nodes;
  const back = { to, ifRejected: true, atMost: ASSUMED_REPEATS };
  // Only an arrow that the chart lacks leaves the routing of a check assumed.
  const assumed = [...new Set([...(node.assumed ?? []), 'routing' as const, 'loop' as const])];
  return { ...nodes, [decision]: { ...node, next: [back, ...next], assumed } };
}

/** Gives each check a branch for its rejections, if it lacks one. */
export const connectChecks = (workflow: Workflow): Workflow => ({
  ...workflow,
  nodes: Object.keys(workflow.nodes)
    .filter((name) => workflow.nodes[name].check)
    .reduce(connect, workflow.nodes),
});

/** The node without its branch for rejections. */
export const withoutRejection = ({ next, assumed, ...node }: WorkflowNode): WorkflowNode => ({
  ...node,
  next: next?.filter(({ ifRejected }) => !ifRejected),
  assumed: assumed?.filter((key) => key !== 'routing' && key !== 'loop'),
});

/** Without a check, the arrow that it has added goes, and one of the chart is taken by chance again. */
export function withCheck(workflow: Workflow, name: string, check: Check | undefined): Workflow {
  const nodes = { ...workflow.nodes, [name]: { ...workflow.nodes[name], check } };
  const decision = findDecision(nodes, name);
  const { next = [], assumed = [] } = nodes[decision];
  if (check) return { ...workflow, nodes: connect(nodes, name) };
  if (!sendsBack(nodes[decision])) return { ...workflow, nodes };
  if (assumed.includes('routing'))
    return { ...workflow, nodes: { ...nodes, [decision]: withoutRejection(nodes[decision]) } };
  const drawn = next.map(({ p: _p, ifRejected: _ifRejected, ...branch }) => branch);
  const freed: WorkflowNode = {
    ...nodes[decision],
    next: drawn,
    assumed: [...new Set([...assumed, 'next' as const])],
  };
  return { ...workflow, nodes: { ...nodes, [decision]: freed } };
}
