/** What importers need to turn a directed graph into a workflow that the engine accepts. */
import { END, START } from '../../engine/contract/workflow.ts';

const MAX_NAME_LENGTH = 56;

/** For each node, the targets of each of its branches. */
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

/**
 * Branches that together lie on every cycle, and so can carry the bounds. Those of a node that decides whether to
 * leave its loop come first, because a program counts its rounds there. Next come the latest nodes.
 */
export function findLoopBranches(successors: Successors): Set<readonly string[]> {
  const loops = new Set<readonly string[]>();
  const returnsTo = (node: string, targets: readonly string[]): boolean =>
    reachableFrom(successors, targets, loops).has(node);
  const latestFirst = [...reachableFrom(successors, [START])].toReversed();
  const deciders = latestFirst.filter((node) =>
    successors.get(node)?.some((targets) => !returnsTo(node, targets)),
  );
  for (const node of [...deciders, ...latestFirst])
    for (const targets of successors.get(node) ?? []) if (returnsTo(node, targets)) loops.add(targets);
  return loops;
}
