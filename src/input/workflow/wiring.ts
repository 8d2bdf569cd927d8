/** Makes a workflow's branches safe to run: loops get bounds, and paths that run together get joins. */
import { type Branch, END, START, type Workflow, type WorkflowNode } from '../../engine/contract/workflow.ts';
import { findLoopBranches, reachableFrom, type Successors } from './shape.ts';

type Nodes = Workflow['nodes'];

export const ASSUMED_REPEATS = 2;

export const isUnbounded = ({ atMost }: Branch): boolean => atMost === undefined;

export const successorsOf = (
  nodes: Nodes,
  isFollowed: (branch: Branch) => boolean = () => true,
): Successors =>
  new Map(
    Object.entries(nodes).map(([name, { next = [] }]) => [name, next.filter(isFollowed).map(({ to }) => to)]),
  );

export const mapNodes = (nodes: Nodes, change: (node: WorkflowNode, name: string) => WorkflowNode): Nodes =>
  Object.fromEntries(Object.entries(nodes).map(([name, node]) => [name, change(node, name)]));

export const findReached = (nodes: Nodes): Set<string> => reachableFrom(successorsOf(nodes), [START]);

export const listTargets = ({ next = [] }: WorkflowNode): string[] => [
  ...new Set(next.flatMap(({ to }) => to)),
];

/** The nodes at which a run might as well begin: the first ones, those in a loop with them, and those never reached. */
export function listEntryCandidates(nodes: Nodes): string[] {
  const successors = successorsOf(nodes);
  const reached = findReached(nodes);
  const first = listTargets(nodes[START]);
  const candidates = Object.keys(nodes).filter(
    (name) =>
      name !== START &&
      (!reached.has(name) || first.some((one) => reachableFrom(successors, [name]).has(one))),
  );
  return candidates.length > 1 ? candidates : [];
}

/** The branches of a node that goes to `looping` on its first visit, and to `leaving` on its next. */
export const goRoundOnce = (looping: readonly string[], leaving: readonly string[]): Branch[] => [
  { to: looping, p: 1, atMost: 1 },
  { to: leaving, p: 0 },
];

/**
 * Gives each cycle without a repeat limit the assumed one. The branches whose targets are in `stated` are used first.
 */
export function boundLoops(nodes: Nodes, stated?: readonly (readonly string[])[]): Nodes {
  const loops = findLoopBranches(successorsOf(nodes, isUnbounded), stated);
  return mapNodes(nodes, (node) => {
    const { next = [], assumed = [] } = node;
    if (!next.some(({ to }) => loops.has(to))) return node;
    return {
      ...node,
      next: next.map((branch) => (loops.has(branch.to) ? { ...branch, atMost: ASSUMED_REPEATS } : branch)),
      assumed: [...new Set([...assumed, 'next' as const, 'loop' as const])],
    };
  });
}

/** Whether a run can stop at this node because all of its branches have reached their bounds. */
export const runsOut = ({ next = [] }: WorkflowNode): boolean => next.length > 0 && !next.some(isUnbounded);

/**
 * For each node at which parallel paths from one fork meet, its predecessors on those paths. They are meant for
 * inclusive joins, which wait only for the paths that were started.
 */
export function findJoins(nodes: Nodes): Map<string, string[]> {
  const forward = successorsOf(nodes, isUnbounded);
  const later = new Map(Array.from(forward.keys(), (name) => [name, reachableFrom(forward, [name])]));
  const reached = findReached(nodes);
  const forks = Object.entries(nodes).flatMap(([name, { next = [] }]) =>
    next.filter(({ to }) => to.length > 1 && reached.has(name)).map(({ to }) => ({ name, to })),
  );
  const joins = new Map<string, string[]>();
  for (const node of forward.keys()) {
    const meeting = forks.filter(
      ({ to }) => to.filter((one) => one !== END && later.get(one)?.has(node)).length > 1,
    );
    const sources = [...forward].flatMap(([source, branches]) => {
      const isOnPath = meeting.some(
        ({ name, to }) => name === source || to.some((one) => later.get(one)?.has(source)),
      );
      return isOnPath && branches.some((targets) => targets.includes(node)) ? source : [];
    });
    if (sources.length > 1) joins.set(node, sources);
  }
  return joins;
}
