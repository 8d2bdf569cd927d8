/**
 * Chooses the spans that are the tasks of a workflow. Spans are matched across runs by their path of names from
 * the root. A span that only wraps other work is "opened": the spans within it are considered in its place.
 * `findTasks` is the entry point.
 *
 * A `Part` is one span with its children, and has a `graphTask` if a graph framework marked it as a node. A fan-out is
 * several copies of one step, and the width is their number where the user sets it.
 */
import { group, sum } from 'd3';
import { subtract, totalLength, union } from '../intervals.ts';
import type { GraphTask, Span } from '../model.ts';
import { getOrCreate } from '../values.ts';
import { type CopyCount, findLimit, isSetting } from './counts.ts';
import { type Attempt, countConcurrent, lengthOf } from './runs.ts';
import { hasCalls, type Part, type RunTree } from './trees.ts';

/** Spans without calls are tasks if nothing else ran for this share of the recorded time. */
const MIN_PLAIN_SHARE = 0.01;
/** More teams than this are not told apart, because each adds its own nodes. */
const MAX_TEAMS = 6;
const ABORT = /abort|cancel/i;

/** The spans of all runs that have the same names from the root down. */
export interface Path {
  name: string;
  parent?: Path;
  children: Map<string, Path>;
  /** Its spans, in one entry for each parent span. `run` is the index of that span's run. */
  siblings: { run: number; parts: Part[] }[];
  /** The time in which these ran and no sibling with calls did. */
  secondsAlone: number;
  /** Its spans are copies of one another. */
  isCopied: boolean;
  /** Its copies ran in turn or a few at a time, so they need not overlap. */
  isQueued: boolean;
  /** There are copies, or model calls side by side, within it. */
  hasFanOut: boolean;
}

export interface Task {
  path: Path;
  /** The name for its node. */
  label: string;
  parent: Part | RunTree;
  /** What a graph framework such as LangGraph recorded about the task. */
  graphTask?: GraphTask;
  attempt: Attempt;
}

const createPath = (name: string, parent?: Path): Path => ({
  name,
  parent,
  children: new Map(),
  siblings: [],
  secondsAlone: 0,
  isCopied: false,
  isQueued: false,
  hasFanOut: false,
});

const partsOf = ({ siblings }: Path): Part[] => siblings.flatMap(({ parts }) => parts);

const withModelCalls = (parts: readonly Part[]): Part[] => parts.filter((part) => part.hasModelCalls);

/** Parents come before their children, and the root is first. */
function collectPaths(trees: readonly RunTree[]): Path[] {
  const paths = [createPath('')];
  for (const [run, tree] of trees.entries()) {
    const pending: [Path, Part | RunTree][] = [[paths[0], tree]];
    for (const [parent, { children }] of pending) {
      const busy = union(children.filter(hasCalls));
      parent.hasFanOut ||= countConcurrent(withModelCalls(children)) > 1;
      for (const [name, parts] of group(children, (part) => part.name)) {
        const path = getOrCreate(parent.children, name, () => createPath(name, parent));
        if (path.siblings.length === 0) paths.push(path);
        path.siblings.push({ run, parts });
        path.secondsAlone += totalLength(subtract(union(parts), busy));
        for (const part of parts) if (hasCalls(part)) pending.push([path, part]);
      }
    }
  }
  return paths;
}

/**
 * By run, the number of a path's spans with model calls, under the first parent span that has any. A failed span is
 * not counted, since a retry takes its place.
 */
function countCopies({ siblings }: Path): Map<number, CopyCount> {
  const counts = new Map<number, CopyCount>();
  for (const { run, parts } of siblings) {
    const done = withModelCalls(parts).filter(({ span }) => !span.error);
    if (done.length > 0 && !counts.has(run))
      counts.set(run, { copies: done.length, concurrent: countConcurrent(done) });
  }
  return counts;
}

const listCopies = (counts: ReadonlyMap<number, CopyCount>): number[] =>
  Array.from(counts.values(), ({ copies }) => copies);

/** Whether spans of one name ran at the same time, or a graph states that they are separate tasks of one step. */
function areParallel(parts: readonly Part[]): boolean {
  if (countConcurrent(withModelCalls(parts)) > 1) return true;
  const steps = group(parts, ({ graphTask }) => graphTask?.step);
  return [...steps.values()].some((step) => new Set(step.map(({ graphTask }) => graphTask?.id)).size > 1);
}

type CountsByRun = ReadonlyMap<number, CopyCount>;

/** Whether the number of copies varies between runs, and always equals that of another fan-out. */
function followsFanOut(counts: CountsByRun, fanOuts: readonly CountsByRun[]): boolean {
  const isAlwaysEqual = (other: CountsByRun): boolean =>
    [...counts].every(([run, { copies }]) => other.get(run)?.copies === copies);
  const varies = new Set(listCopies(counts)).size > 1;
  return varies && fanOuts.some((other) => other !== counts && isAlwaysEqual(other));
}

/**
 * Spans of one name are copies if they overlap in any run. Those that never do could be the rounds of a loop, so they
 * are copies only if a graph says so, or if their number is always that of a fan-out or is a setting: one that
 * holds for several runs in a row, and then changes.
 */
function markCopies(paths: readonly Path[], trees: readonly RunTree[]): void {
  const counted = paths.map((path) => ({
    path,
    counts: new Map([...countCopies(path)].filter(([run]) => !trees[run].hasFailed)),
  }));
  for (const path of paths) path.isCopied = path.siblings.some(({ parts }) => areParallel(parts));
  const fanOuts = counted.filter(({ path }) => path.isCopied).map(({ counts }) => counts);
  // Children come first, so that `hasFanOut` is passed up to the root.
  for (const { path, counts } of counted.toReversed()) {
    const isStatedByGraph = partsOf(path).some(({ graphTask }) => graphTask);
    const hasConcurrencyLimit = (): boolean => findLimit([...counts.values()]) !== undefined;
    path.isQueued =
      !isStatedByGraph &&
      hasConcurrencyLimit() &&
      (isSetting(listCopies(counts)) || followsFanOut(counts, fanOuts));
    path.isCopied ||= path.isQueued;
    if (path.parent) path.parent.hasFanOut ||= path.isCopied || path.hasFanOut;
  }
}

/**
 * Teams are a fixed number of copies, each of which contains the fan-out that follows the width. This numbers
 * their names, so that each team gets a path of its own and is opened. Returns true if there are any.
 */
function separateTeams(paths: readonly Path[]): boolean {
  // The ancestors of every fan-out whose number of copies is a setting.
  const holdsWidth = new Set<Path | undefined>();
  for (const path of paths.toReversed())
    if (holdsWidth.has(path) || (path.isCopied && isSetting(listCopies(countCopies(path)))))
      holdsWidth.add(path.parent);
  const teams = paths.filter((path) => {
    if (!path.isCopied || !holdsWidth.has(path)) return false;
    const sizes = new Set(path.siblings.map(({ parts }) => parts.length));
    return sizes.size === 1 && Math.max(...sizes) <= MAX_TEAMS;
  });
  for (const { parts } of teams.flatMap(({ siblings }) => siblings))
    for (const [index, part] of parts.entries()) part.name += ` ${index + 1}`;
  return teams.length > 0;
}

const makesCalls = (path: Path): boolean => partsOf(path).some(hasCalls);

const canOpen = (path: Path): boolean =>
  !path.isCopied && partsOf(path).every(({ span }) => span.kind !== 'llm');

/** The chain of paths below `outer` that each hold all of its calls in a single span, the outermost first. */
function listSoleWrappers(outer: Path): Path[] {
  const wrappers: Path[] = [];
  let working = [...outer.children.values()].filter(makesCalls);
  while (working.length === 1) {
    const [path] = working;
    if (!canOpen(path) || path.siblings.some(({ parts }) => parts.length !== 1)) break;
    wrappers.push(path);
    working = [...path.children.values()].filter(makesCalls);
  }
  return wrappers;
}

/** The paths whose spans give way to those within them: wrappers of a fan-out, and wrappers of the whole run. */
function findOpened(paths: readonly Path[]): Set<Path> {
  const aroundFanOuts = paths.filter((path) => path.hasFanOut && canOpen(path));
  const wrappers = listSoleWrappers(paths[0]);
  // The wrappers are opened down to the last one that holds several spans with calls.
  const innermost = wrappers.findLastIndex((path) =>
    partsOf(path).some(({ children }) => children.filter(hasCalls).length > 1),
  );
  return new Set([...aroundFanOuts, ...wrappers.slice(0, innermost + 1)]);
}

function toAttempt(part: Part): Attempt {
  // The loop also visits what it appends, and so collects all descendants.
  const within = [part];
  for (const { children } of within) for (const child of children) within.push(child);
  const modelCalls = within.flatMap(({ call }): Span | Span[] => call ?? []);
  return {
    start: part.start,
    end: part.end,
    hasFailed: Boolean(part.span.error),
    isAborted: ABORT.test(part.span.error ?? ''),
    input: sum(modelCalls, ({ usage }) => usage?.input),
    output: sum(modelCalls, ({ usage }) => usage?.output),
    modelCalls,
    hasTools: part.hasTools,
  };
}

/** The tasks of each run, in order of start. */
export function findTasks(trees: readonly RunTree[]): Task[][] {
  const survey = (): Path[] => {
    const paths = collectPaths(trees);
    markCopies(paths, trees);
    return paths;
  };
  const first = survey();
  // Separating teams renames their spans, so the paths must be collected again.
  const paths = separateTeams(first) ? survey() : first;
  const opened = findOpened(paths);
  const working = new Set(paths.filter(makesCalls));
  const minSeconds = MIN_PLAIN_SHARE * sum(trees, lengthOf);
  // An attempt can fail before it makes its call.
  const isTask = (part: Part, path: Path): boolean =>
    hasCalls(part) || path.secondsAlone > minSeconds || (Boolean(part.span.error) && working.has(path));
  return trees.map((tree) => {
    const tasks: Task[] = [];
    const pending: [Path, Part | RunTree][] = [[paths[0], tree]];
    for (const [parentPath, parent] of pending)
      for (const part of parent.children) {
        const path = parentPath.children.get(part.name);
        if (!path || !isTask(part, path)) continue;
        if (opened.has(path) && hasCalls(part)) pending.push([path, part]);
        else {
          // The name of a model call's span says only which client made it.
          const isAnonymous = part.span.kind === 'llm' && !part.isNamedByAgent;
          const label = (isAnonymous && parentPath.name) || path.name;
          tasks.push({ path, label, parent, graphTask: part.graphTask, attempt: toAttempt(part) });
        }
      }
    return tasks.toSorted((a, b) => a.attempt.start - b.attempt.start);
  });
}
