/** Groups the tasks of runs into visits of nodes, with their copies and retries. */
import { group, max, sum } from 'd3';
import { MAX_NODES } from '../../engine/contract/workflow.ts';
import { createNamer } from '../../input/workflow/shape.ts';
import { getOrCreate } from '../values.ts';
import { type Attempt, combineAttempts, endsBefore, overlap, type Visit } from './runs.ts';
import type { Path, Task } from './tasks.ts';
import type { RunTree } from './trees.ts';

/** Two nodes are stages of an item if this share of their visits fits that. */
const STAGE_AGREEMENT = 0.9;

/** A visit before its node has a name. */
interface Draft extends Pick<Visit, 'start' | 'end' | 'copies' | 'stated'> {
  first: Task;
  /** Which of its path's nodes it visits. */
  ordinal: number;
}

const lastOf = (tries: readonly Attempt[]): Attempt => tries[tries.length - 1];

/** The copy that `task` tries again. A whole other visit in between shows that the run had moved on. */
function findRetried(visit: Draft, { attempt }: Task, latest: readonly Draft[]): Attempt[] | undefined {
  if (latest.some((other) => other !== visit && endsBefore(visit, other) && endsBefore(other, attempt)))
    return undefined;
  return visit.copies.find((tries) => lastOf(tries).hasFailed && endsBefore(lastOf(tries), attempt));
}

/** Whether `stage` passed an item on to `visit` before it had finished, and has more items than `visit` so far. */
const hasItemsLeft = (stage: Draft, visit: Draft): boolean =>
  stage.copies.length > visit.copies.length &&
  overlap(stage, visit) &&
  stage.copies.some((tries) => endsBefore(lastOf(tries), visit));

function isFurtherCopy(visit: Draft, task: Task, latest: readonly Draft[]): boolean {
  const { path, parent, stated, attempt } = task;
  if (visit.copies.some((tries) => !endsBefore(lastOf(tries), attempt))) return true;
  const isSibling = parent === visit.first.parent;
  if (stated) return isSibling && stated.step === visit.stated?.step;
  if (path.isQueued) return isSibling;
  return path.isCopied && latest.some((stage) => hasItemsLeft(stage, visit));
}

function groupTasks(tasks: readonly Task[], { hasFailed }: RunTree): Draft[] {
  const visits: Draft[] = [];
  const latest = new Map<Path, Draft>();
  for (const task of tasks) {
    const { path, attempt, stated } = task;
    const visit = latest.get(path);
    const retried = visit && findRetried(visit, task, [...latest.values()]);
    if (visit && (retried || isFurtherCopy(visit, task, [...latest.values()]))) {
      if (retried) retried.push(attempt);
      else visit.copies.push([attempt]);
      visit.end = Math.max(visit.end, attempt.end);
    } else {
      const { start, end } = attempt;
      const begun = { start, end, copies: [[attempt]], stated, first: task, ordinal: 0 };
      visits.push(begun);
      latest.set(path, begun);
    }
  }
  for (const tries of visits.flatMap(({ copies }) => copies)) {
    // One that was tried again had timed out, and an error that the run went on from is a result like any other.
    for (const attempt of tries.slice(0, -1)) attempt.isAborted = false;
    if (!hasFailed) lastOf(tries).hasFailed = false;
  }
  return visits;
}

/**
 * Gives each visit of a name a node of its own, if all runs have equally many or only some of them fan out. That
 * separates unnamed calls, and the rounds of a debate. Other repeats are a loop.
 */
function numberVisits(runs: readonly Draft[][], trees: readonly RunTree[]): void {
  const byPath = new Map<Path, { visits: Draft[]; isWhole: boolean }[]>();
  for (const [run, drafts] of runs.entries())
    for (const [path, visits] of group(drafts, ({ first }) => first.path))
      getOrCreate(byPath, path, () => []).push({ visits, isWhole: !trees[run].hasFailed });
  const separate = [...byPath].filter(([path, own]) => {
    if (own[0].visits[0].stated) return false;
    const counts = new Set(own.flatMap(({ visits, isWhole }) => (isWhole ? visits.length : [])));
    const mixed = own.filter(({ visits }) => new Set(visits.map(({ copies }) => copies.length > 1)).size > 1);
    return counts.size === 1 || (path.isCopied && 2 * mixed.length > own.length);
  });
  const added = sum(separate, ([, own]) => (max(own, ({ visits }) => visits.length) ?? 1) - 1);
  if (byPath.size + added > MAX_NODES) return;
  for (const { visits } of separate.flatMap(([, own]) => own))
    for (const [ordinal, visit] of visits.entries()) visit.ordinal = ordinal;
}

const byEnd = ({ copies }: Visit): Attempt[][] => copies.toSorted((a, b) => lastOf(a).end - lastOf(b).end);

/** The visits of `first` and `second` in pairs, if each item went from one to the other without waiting for the rest. */
function pairStages(runs: readonly Visit[][], first: string, second: string): [Visit, Visit][] | undefined {
  const lists = runs.map((visits) =>
    [first, second].map((name) => visits.filter(({ node }) => node === name)),
  );
  const pairs = lists
    .flatMap(([before, after]) =>
      after.slice(0, before.length).map((b, index): [Visit, Visit] => [before[index], b]),
    )
    .filter(
      ([a, b]) =>
        a.copies.length === b.copies.length &&
        byEnd(a).every((tries, item) => endsBefore(lastOf(tries), b.copies[item][0])),
    );
  const count = sum(lists, ([before, after]) => Math.max(before.length, after.length));
  return pairs.length >= STAGE_AGREEMENT * count && pairs.some(([a, b]) => overlap(a, b)) ? pairs : undefined;
}

/** A workflow's node waits for all copies of the one before, so the stages of an item become one node. */
function mergeStages(
  runs: Visit[][],
  trees: readonly RunTree[],
  createName: (name: string) => string,
): Visit[][] {
  const whole = runs.filter((_, run) => !trees[run].hasFailed);
  const fanned = [...new Set(whole.flat().flatMap(({ node, copies }) => (copies.length > 1 ? node : [])))];
  if (fanned.length > MAX_NODES) return runs;
  for (const first of fanned)
    for (const second of fanned) {
      const pairs = first === second ? undefined : pairStages(whole, first, second);
      if (!pairs) continue;
      for (const [a, b] of pairs) {
        a.copies = byEnd(a)
          .map((tries, item) => [...tries.slice(0, -1), combineAttempts([lastOf(tries), ...b.copies[item]])])
          .toSorted((x, y) => x[0].start - y[0].start);
        a.end = b.end;
      }
      const name = createName(`${first}→${second}`);
      for (const visit of runs.flat()) if (visit.node === first) visit.node = name;
      const merged = runs.map((visits) => visits.filter(({ node }) => node !== second));
      return mergeStages(merged, trees, createName);
    }
  return runs;
}

/** The visits of each run, in order of start. What each follows is not yet known. */
export function findVisits(tasks: readonly Task[][], trees: readonly RunTree[]): Visit[][] {
  const drafts = tasks.map((own, run) => groupTasks(own, trees[run]));
  numberVisits(drafts, trees);
  const createName = createNamer();
  const names = new Map<Path, string[]>();
  const runs = drafts.map((own) =>
    own.map(({ first: { path, label }, ordinal, ...visit }): Visit => {
      const node = (getOrCreate(names, path, () => [])[ordinal] ??= createName(label));
      return { ...visit, node, after: [], delay: 0 };
    }),
  );
  return mergeStages(runs, trees, createName);
}
