/**
 * Groups the tasks of each recorded run into visits. A visit is one execution of a workflow's node. It has several
 * copies if the node fans out over items, and a copy has several attempts if it was retried. Tasks can belong to one
 * visit only if they have the same path, which is the list of span names from the root down.
 *
 * A path `isCopied` if its spans are copies of one another, and `isQueued` if those ran in turn or a few at a time.
 */
import { group, max, sum } from 'd3';
import { MAX_NODES } from '../../../engine/contract/workflow.ts';
import { createNamer } from '../../../input/workflow/shape.ts';
import { getOrCreate } from '../values.ts';
import { mergePipelines } from './pipelines.ts';
import { type Attempt, endsBefore, lastAttempt, overlap, type Visit } from './runs.ts';
import type { Path, Task } from './tasks.ts';
import type { RunTree } from './trees.ts';

/** A visit before its node has a name. */
interface Draft extends Pick<Visit, 'start' | 'end' | 'copies' | 'graphTask'> {
  firstTask: Task;
  /** Which of its path's nodes it visits. It is 0 unless the path is split into several nodes. */
  nodeIndex: number;
}

/** The visits of one path in one run. */
interface RunVisits {
  visits: Draft[];
  hasFailed: boolean;
}

/** The visits of each run, in order of start. What each follows is not yet known. */
export function findVisits(tasks: readonly Task[][], trees: readonly RunTree[]): Visit[][] {
  const drafts = tasks.map(groupTasks);
  for (const [run, visits] of drafts.entries()) correctOutcomes(visits, trees[run]);
  splitRepeatedPaths(drafts, trees);

  const createName = createNamer();
  const nodeNames = new Map<Path, string[]>();
  function toVisit({ firstTask, nodeIndex, ...visit }: Draft): Visit {
    const names = getOrCreate(nodeNames, firstTask.path, () => []);
    names[nodeIndex] ??= createName(firstTask.label);
    return { ...visit, node: names[nodeIndex], after: [], delay: 0 };
  }
  const runs = drafts.map((visits) => visits.map(toVisit));
  return mergePipelines(runs, trees, createName);
}

/** Each task of a run either joins the latest visit of its path, or starts a new one. */
function groupTasks(tasks: readonly Task[]): Draft[] {
  const visits: Draft[] = [];
  const latestByPath = new Map<Path, Draft>();
  for (const task of tasks) {
    const { path, attempt, graphTask } = task;
    const latest = latestByPath.get(path);
    if (latest && tryJoining(latest, task, [...latestByPath.values()])) continue;
    const { start, end } = attempt;
    const visit = { start, end, copies: [[attempt]], graphTask, firstTask: task, nodeIndex: 0 };
    visits.push(visit);
    latestByPath.set(path, visit);
  }
  return visits;
}

/** Adds a task to a visit as a retry or as a further copy. Returns false if it is neither. */
function tryJoining(visit: Draft, task: Task, latestVisits: readonly Draft[]): boolean {
  const retriedCopy = findRetriedCopy(visit, task, latestVisits);
  if (retriedCopy) retriedCopy.push(task.attempt);
  else if (isFurtherCopy(visit, task, latestVisits)) visit.copies.push([task.attempt]);
  else return false;
  visit.end = Math.max(visit.end, task.attempt.end);
  return true;
}

/** The copy that failed before the task began. A whole other visit in between shows that the task is no retry. */
function findRetriedCopy(
  visit: Draft,
  { attempt }: Task,
  latestVisits: readonly Draft[],
): Attempt[] | undefined {
  const liesBetween = (other: Draft): boolean =>
    other !== visit && endsBefore(visit, other) && endsBefore(other, attempt);
  if (latestVisits.some(liesBetween)) return undefined;
  return visit.copies.find((copy) => lastAttempt(copy).hasFailed && endsBefore(lastAttempt(copy), attempt));
}

function isFurtherCopy(visit: Draft, task: Task, latestVisits: readonly Draft[]): boolean {
  const { path, parent, graphTask, attempt } = task;
  const isCopyRunning = visit.copies.some((copy) => !endsBefore(lastAttempt(copy), attempt));
  if (isCopyRunning) return true;
  const isSibling = parent === visit.firstTask.parent;
  // A framework such as LangGraph states the step in which each task ran.
  if (graphTask) return isSibling && graphTask.step === visit.graphTask?.step;
  if (path.isQueued) return isSibling;
  return path.isCopied && latestVisits.some((earlier) => hasItemsLeft(earlier, visit));
}

/** Whether the `earlier` stage of a pipeline has passed some of its items on to the `later` one, but not yet all. */
const hasItemsLeft = (earlier: Draft, later: Draft): boolean =>
  earlier.copies.length > later.copies.length &&
  overlap(earlier, later) &&
  earlier.copies.some((copy) => endsBefore(lastAttempt(copy), later));

/** Reinterprets cancellations and errors by what the run did next. */
function correctOutcomes(visits: readonly Draft[], run: RunTree): void {
  for (const copy of visits.flatMap(({ copies }) => copies)) {
    // A cancelled attempt that was retried had timed out.
    for (const attempt of copy.slice(0, -1)) attempt.isAborted = false;
    // An error after which the run succeeded is a result like any other.
    if (!run.hasFailed) lastAttempt(copy).hasFailed = false;
  }
}

/** Gives each visit of a path a node of its own where the visits are no loop, unless that makes too many nodes. */
function splitRepeatedPaths(drafts: readonly Draft[][], trees: readonly RunTree[]): void {
  const byPath = new Map<Path, RunVisits[]>();
  for (const [run, visitsOfRun] of drafts.entries())
    for (const [path, visits] of group(visitsOfRun, ({ firstTask }) => firstTask.path))
      getOrCreate(byPath, path, () => []).push({ visits, hasFailed: trees[run].hasFailed });
  const toSplit = [...byPath].filter(([path, runs]) => areDistinctNodes(path, runs)).map(([, runs]) => runs);
  const addedNodes = sum(toSplit, (runs) => (max(runs, ({ visits }) => visits.length) ?? 1) - 1);
  if (byPath.size + addedNodes > MAX_NODES) return;
  for (const { visits } of toSplit.flat())
    for (const [index, visit] of visits.entries()) visit.nodeIndex = index;
}

/**
 * Whether the visits of a path are different nodes, such as unnamed calls or the rounds of a debate, and not a loop.
 * They are if all successful runs have equally many, or if in most runs some of them fan out and others do not.
 */
function areDistinctNodes(path: Path, runs: readonly RunVisits[]): boolean {
  const isNamedByFramework = runs[0].visits[0].graphTask !== undefined;
  if (isNamedByFramework) return false;
  const counts = new Set(runs.filter(({ hasFailed }) => !hasFailed).map(({ visits }) => visits.length));
  if (counts.size === 1) return true;
  const fansOut = ({ copies }: Draft): boolean => copies.length > 1;
  const mixedRuns = runs.filter(({ visits }) => visits.some(fansOut) && !visits.every(fansOut));
  return path.isCopied && 2 * mixedRuns.length > runs.length;
}
