/** The loops of a plan: that each has a bound, which lie inside which, and how often a run can go round them. */
import type { PlannedBranch, PlannedNode } from './planned.ts';

type Nodes = readonly PlannedNode[];

/** The index of the start, which makes no calls. */
export const START_NODE = 0;

export const unboundedTargets = ({ branches }: PlannedNode): number[] =>
  branches.flatMap(({ to, atMost }) => (atMost === Infinity ? to : []));

/** The nodes that can follow `first`, with those themselves. */
export function reachFrom(
  nodes: Nodes,
  first: readonly number[],
  targetsOf: (node: PlannedNode) => number[] = unboundedTargets,
): Set<number> {
  const reached = new Set(first);
  // Iterating over a set also visits what is added to it, so this follows every path to its end.
  for (const node of reached) for (const target of targetsOf(nodes[node])) reached.add(target);
  return reached;
}

/** Refuses a cycle of unbounded branches, by depth-first search. */
export function checkCycles(nodes: Nodes): void {
  const cleared = new Set<number>();
  function visit(node: number, path: readonly number[]): void {
    if (cleared.has(node)) return;
    if (path.includes(node)) {
      const cycle = [...path.slice(path.indexOf(node)), node].map((index) => nodes[index].name);
      throw new RangeError(
        `the cycle ${cycle.join(' → ')} has no bound; expected "atMost" on one of its branches`,
      );
    }
    for (const target of unboundedTargets(nodes[node])) visit(target, [...path, node]);
    cleared.add(node);
  }
  for (const node of nodes.keys()) visit(node, []);
}

/** The nodes that a run can reach while nothing is rejected. */
const findMainPath = (nodes: Nodes): Set<number> =>
  reachFrom(nodes, [START_NODE], ({ branches }) =>
    branches.flatMap(({ to, when }) => (when === 'rejected' || when === 'usedUp' ? [] : to)),
  );

/**
 * Each bounded branch with those of the loops around its own. Of two loops that share a node, the outer one reaches
 * further along the main path, or else has more nodes. That is an order, so loops cannot renew each other forever.
 */
export function findOuterLoops(nodes: Nodes): Map<PlannedBranch, PlannedBranch[]> {
  const ahead = nodes.map((_, node) => reachFrom(nodes, [node]));
  const mainPath = findMainPath(nodes);
  const depths = nodes.map((_, node) =>
    mainPath.has(node) ? ahead.filter((set) => set.has(node)).length : 0,
  );
  const loops = nodes.flatMap(({ branches }, source) =>
    branches
      .filter(({ atMost }) => atMost < Infinity)
      .map((branch) => {
        const body = [source, ...reachFrom(nodes, branch.to)].filter((node) => ahead[node].has(source));
        const depth = Math.max(...body.map((node) => depths[node]));
        return { branch, source, body: new Set(body), depth };
      }),
  );
  return new Map(
    loops.map((inner) => {
      const outer = loops.filter(
        ({ branch, source, body, depth }) =>
          // Branches with one counter are one loop, however far back each of them leads.
          !(source === inner.source && branch.sharesTries && inner.branch.sharesTries) &&
          [...body].some((node) => inner.body.has(node)) &&
          (depth - inner.depth || body.size - inner.body.size) > 0,
      );
      return [inner.branch, outer.map(({ branch }) => branch)];
    }),
  );
}

/** Fills in the fields of the branches that depend on the whole graph: `resets` and `redoes`. */
export function linkLoops(nodes: Nodes): void {
  if (nodes.some(({ branches }) => branches.some(({ afresh }) => afresh)))
    for (const [inner, outer] of findOuterLoops(nodes))
      if (inner.afresh) for (const { resets } of outer) resets.push(inner);
  const mainPath = findMainPath(nodes);
  for (const [source, { branches }] of nodes.entries())
    for (const branch of branches.filter(({ when }) => when === 'usedUp'))
      branch.redoes = [...reachFrom(nodes, branch.to)].some(
        (node) => node === source || (!mainPath.has(node) && nodes[node].written.accuracy !== undefined),
      );
}

/**
 * An upper bound on each node's visits in one run. A walk begins at the start, and again at every use of a
 * bounded branch, and follows all unbounded branches at once. Those have no cycle, so it ends.
 */
export function boundVisits(nodes: Nodes): number[] {
  const bounded = nodes.flatMap(({ branches }) => branches).filter(({ atMost }) => atMost < Infinity);
  const uses = new Map<PlannedBranch, number>();
  function boundUses(branch: PlannedBranch): number {
    const outer = bounded.filter(({ resets }) => resets.includes(branch));
    const bound = uses.get(branch) ?? branch.atMost * outer.reduce((sum, one) => sum + boundUses(one), 1);
    uses.set(branch, bound);
    return bound;
  }
  const targets = nodes.map((node) => [...new Set(unboundedTargets(node))]);
  const walksFrom = nodes.map((_, node): number => (node === START_NODE ? 1 : 0));
  for (const branch of bounded) for (const node of branch.to) walksFrom[node] += boundUses(branch);
  const visits = nodes.map(() => 0);
  for (const [origin, walks] of walksFrom.entries()) {
    if (walks === 0) continue;
    let frontier = [origin];
    while (frontier.length > 0) {
      for (const node of frontier) visits[node] += walks;
      frontier = [...new Set(frontier.flatMap((node) => targets[node]))];
    }
  }
  return visits;
}
