/**
 * Graph algorithms for workflow importers: unique node names, reachability, and the choice of branches that bound
 * loops.
 */

import { least, rollup } from 'd3';
import { END, START } from '../../engine/contract/workflow.ts';

const MAX_NAME_LENGTH = 56;

/** For each node, the targets of each of its branches. A branch is identified by its array of targets. */
export type Successors = ReadonlyMap<string, readonly (readonly string[])[]>;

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
  skipped?: ReadonlySet<readonly string[]>,
): Set<string> {
  const reached = new Set(first);
  for (const node of reached)
    for (const targets of successors.get(node) ?? [])
      if (!skipped?.has(targets)) for (const target of targets) reached.add(target);
  return reached;
}

/** Like `reachableFrom`, for a list of links. */
export function reachableAlong(
  links: readonly { source: string; target: string }[],
  first: readonly string[],
): Set<string> {
  const successors = rollup(
    links,
    (own) => [own.map(({ target }) => target)],
    ({ source }) => source,
  );
  return reachableFrom(successors, first);
}

/** Whether every path from the start to the link has passed its target, so that the link closes a loop. */
export function goesBack(
  links: readonly { source: string; target: string }[],
  { source, target }: { source: string; target: string },
): boolean {
  const reaches = (along: typeof links): boolean => reachableAlong(along, [START]).has(source);
  return source === target || (reaches(links) && !reaches(links.filter((link) => link.target !== target)));
}

/** The nodes from which a run can reach its end without a skipped branch, or where no branch is left. */
function findFinishers(successors: Successors, skipped: ReadonlySet<readonly string[]>): Set<string> {
  const finishers = new Set<string>();
  const finishes = (node: string): boolean => finishers.has(node) || !successors.has(node);
  for (let known = -1; known < finishers.size; ) {
    known = finishers.size;
    for (const [node, branches] of successors) {
      const open = branches.filter((targets) => !skipped.has(targets));
      if (open.length === 0 || open.some((targets) => targets.every(finishes))) finishers.add(node);
    }
  }
  return finishers;
}

/**
 * Chooses the branches that get a repeat limit, so that every cycle has one. A node keeps a path to the end for when
 * its limit is reached, unless its loop has no exit at all. Nodes that decide whether to leave their loop are
 * preferred, because a program counts its rounds there, and then later nodes. `stated` are branches that the chart
 * itself limits.
 */
export function findLoopBranches(
  successors: Successors,
  stated: readonly (readonly string[])[] = [],
): Set<readonly string[]> {
  const loops = new Set(stated);
  const branchesOf = (node: string): readonly (readonly string[])[] => successors.get(node) ?? [];
  const returnsTo = (node: string, targets: readonly string[]): boolean =>
    !loops.has(targets) && reachableFrom(successors, targets, loops).has(node);
  // Branches that already have a bound may be left out, and the nodes behind them still count.
  const latestFirst = [
    ...new Set([...reachableFrom(successors, [START]), ...successors.keys()]),
  ].toReversed();

  // A loop without a way out is cut at its last node. The innermost comes first, as it may block others.
  for (;;) {
    const finishers = findFinishers(successors, loops);
    const last = least(
      latestFirst.filter(
        (node) => !finishers.has(node) && branchesOf(node).some((to) => returnsTo(node, to)),
      ),
      (node) => reachableFrom(successors, [node], loops).size,
    );
    if (last === undefined) break;
    for (const targets of branchesOf(last)) if (returnsTo(last, targets)) loops.add(targets);
  }

  const deciders = latestFirst.filter((node) =>
    branchesOf(node).some((targets) => !returnsTo(node, targets)),
  );
  for (const node of new Set([...deciders, ...latestFirst]))
    for (const targets of branchesOf(node)) {
      const hasOther = branchesOf(node).some((other) => other !== targets && !loops.has(other));
      if (!hasOther || !returnsTo(node, targets)) continue;
      loops.add(targets);
      if (!findFinishers(successors, loops).has(node)) loops.delete(targets);
    }
  return loops;
}
