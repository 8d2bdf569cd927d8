/**
 * Graph algorithms for workflow importers: unique node names, reachability, and the choice of branches that bound
 * loops.
 */

import { least, rollup } from 'd3';
import { END, START } from '../../engine/contract/workflow.ts';

const MAX_NAME_LENGTH = 56;

/** The nodes that one branch starts. The identity of this array stands for the branch. */
type Targets = readonly string[];

/** The branches of each node. A run takes one of them. */
export type Successors = ReadonlyMap<string, readonly Targets[]>;

interface Edge {
  source: string;
  target: string;
}

export const linksFrom = <E extends Edge>(links: readonly E[], node: string): E[] =>
  links.filter(({ source }) => source === node);

export const isDeadEnd = (links: readonly Edge[], node: string): boolean =>
  links.every(({ source }) => source !== node);

export const hasLinkBack = (links: readonly Edge[], { source, target }: Edge): boolean =>
  links.some((link) => link.source === target && link.target === source);

/** Returns a function that shortens a name, and numbers it if it is reserved or already taken. */
export function createNamer(): (name: string) => string {
  const taken = new Set([START, END, '__proto__']);
  return (name) => {
    const short = name.slice(0, MAX_NAME_LENGTH).trim() || 'node';
    let unique = short;
    for (let number = 2; taken.has(unique); number++) unique = `${short} ${number}`;
    taken.add(unique);
    return unique;
  };
}

/** The nodes that can follow `first`, with those themselves, in breadth-first order. */
export function reachableFrom(
  successors: Successors,
  first: readonly string[],
  skipped?: ReadonlySet<Targets>,
): Set<string> {
  const reached = new Set(first);
  for (const node of reached)
    for (const targets of successors.get(node) ?? [])
      if (!skipped?.has(targets)) for (const target of targets) reached.add(target);
  return reached;
}

/** Like `reachableFrom`, for a list of links. */
export function reachableAlong(links: readonly Edge[], first: readonly string[]): Set<string> {
  const successors = rollup(
    links,
    (own) => [own.map(({ target }) => target)],
    ({ source }) => source,
  );
  return reachableFrom(successors, first);
}

/** The nodes that can follow a node. It is among them only if it lies on a loop. */
export const reachableAfter = (links: readonly Edge[], node: string): Set<string> =>
  reachableAlong(
    links,
    linksFrom(links, node).map(({ target }) => target),
  );

/** Whether every path from the start to the link has passed its target, so that the link closes a loop. */
export function goesBack(links: readonly Edge[], { source, target }: Edge): boolean {
  const reaches = (along: typeof links): boolean => reachableAlong(along, [START]).has(source);
  return source === target || (reaches(links) && !reaches(links.filter((link) => link.target !== target)));
}

/**
 * The nodes from which a run can reach its end without a skipped branch, or where no branch is left. A branch starts
 * all its targets, so each of them must finish. A node without an entry in `successors`, such as `END`, does.
 */
function findFinishers(successors: Successors, skipped: ReadonlySet<Targets>): Set<string> {
  const finishers = new Set<string>();
  const finishes = (node: string): boolean => finishers.has(node) || !successors.has(node);
  // Repeat until a pass adds no node.
  for (let known = -1; known < finishers.size;) {
    known = finishers.size;
    for (const [node, branches] of successors) {
      const open = branches.filter((targets) => !skipped.has(targets));
      if (open.length === 0 || open.some((targets) => targets.every(finishes))) finishers.add(node);
    }
  }
  return finishers;
}

const branchesOf = (successors: Successors, node: string): readonly Targets[] => successors.get(node) ?? [];

/** Whether a branch of `node` lies on a cycle in which no branch is `limited` yet. */
const closesCycle = (
  successors: Successors,
  limited: ReadonlySet<Targets>,
  node: string,
  branch: Targets,
): boolean => !limited.has(branch) && reachableFrom(successors, branch, limited).has(node);

/**
 * Chooses the branches that get a repeat limit, so that every cycle has one. `stated` are branches that the chart
 * itself limits.
 */
export function findLoopBranches(successors: Successors, stated: readonly Targets[] = []): Set<Targets> {
  const limited = new Set(stated);
  // `successors` may lack branches that already have a bound, so the nodes that only those reach are added.
  const latestFirst = [
    ...new Set([...reachableFrom(successors, [START]), ...successors.keys()]),
  ].toReversed();
  limitEndlessLoops(successors, latestFirst, limited);
  limitLoopsWithExits(successors, latestFirst, limited);
  return limited;
}

/** Cuts each loop without a way out at its last node. The innermost comes first, because it may block others. */
function limitEndlessLoops(
  successors: Successors,
  latestFirst: readonly string[],
  limited: Set<Targets>,
): void {
  for (;;) {
    const finishers = findFinishers(successors, limited);
    const trapped = latestFirst.filter(
      (node) =>
        !finishers.has(node) &&
        branchesOf(successors, node).some((branch) => closesCycle(successors, limited, node, branch)),
    );
    // The innermost loop reaches the fewest nodes. `least` takes the first of equals, which is the latest node.
    const last = least(trapped, (node) => reachableFrom(successors, [node], limited).size);
    if (last === undefined) return;
    for (const branch of branchesOf(successors, last))
      if (closesCycle(successors, limited, last, branch)) limited.add(branch);
  }
}

/**
 * Limits a branch of each remaining cycle, at a node that keeps a path to the end. Nodes that decide whether to leave
 * their loop are preferred, because a program counts its rounds there, and then later nodes.
 */
function limitLoopsWithExits(
  successors: Successors,
  latestFirst: readonly string[],
  limited: Set<Targets>,
): void {
  const deciders = latestFirst.filter((node) =>
    branchesOf(successors, node).some((branch) => !closesCycle(successors, limited, node, branch)),
  );
  for (const node of new Set([...deciders, ...latestFirst])) {
    const branches = branchesOf(successors, node);
    for (const branch of branches) {
      const hasOther = branches.some((other) => other !== branch && !limited.has(other));
      if (!hasOther || !closesCycle(successors, limited, node, branch)) continue;
      limited.add(branch);
      // Undo a limit that would leave the node without a way to the end.
      if (!findFinishers(successors, limited).has(node)) limited.delete(branch);
    }
  }
}
