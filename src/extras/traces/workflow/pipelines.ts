/**
 * Finds pipelines in recorded runs: two nodes that fan out over the same items, where each item goes on to the second
 * node without waiting for the other items. A simulated node waits for all copies of the node before it, so the two
 * stages of a pipeline are merged into one node.
 */
import { sum } from 'd3';
import { MAX_NODES } from '../../../engine/contract/workflow.ts';
import { type Attempt, combineAttempts, endsBefore, lastAttempt, overlap, type Visit } from './runs.ts';
import type { RunTree } from './trees.ts';

/** Two nodes are a pipeline if this share of their visits fits that. */
const MIN_AGREEMENT = 0.9;

/** A visit of a pipeline's first node, and the visit of its second node that received the items. */
interface Stages {
  earlier: Visit;
  later: Visit;
}

/** Merges pipelines until none is left. `runs` holds the visits of each run, which are changed in place. */
export function mergePipelines(
  runs: Visit[][],
  trees: readonly RunTree[],
  createName: (name: string) => string,
): Visit[][] {
  const successfulRuns = runs.filter((_, run) => !trees[run].hasFailed);
  const fanOuts = successfulRuns.flat().filter(({ copies }) => copies.length > 1);
  const nodes = new Set(fanOuts.map(({ node }) => node));
  if (nodes.size > MAX_NODES) return runs;
  for (const first of nodes)
    for (const second of nodes) {
      const pairs = first === second ? undefined : pairStages(successfulRuns, first, second);
      if (!pairs) continue;
      for (const pair of pairs) absorbLaterStage(pair);
      const name = createName(`${first}→${second}`);
      for (const visit of runs.flat()) if (visit.node === first) visit.node = name;
      const merged = runs.map((visits) => visits.filter(({ node }) => node !== second));
      return mergePipelines(merged, trees, createName);
    }
  return runs;
}

/** The visits of the nodes `first` and `second` in pairs, or undefined if the two are no pipeline. */
function pairStages(runs: readonly Visit[][], first: string, second: string): Stages[] | undefined {
  const byRun = runs.map((visits) => ({
    earlierVisits: visits.filter(({ node }) => node === first),
    laterVisits: visits.filter(({ node }) => node === second),
  }));
  const pairs = byRun
    .flatMap(({ earlierVisits, laterVisits }) =>
      laterVisits
        .slice(0, earlierVisits.length)
        .map((later, index) => ({ earlier: earlierVisits[index], later })),
    )
    .filter(passesEveryItem);
  const visitCount = sum(byRun, ({ earlierVisits, laterVisits }) =>
    Math.max(earlierVisits.length, laterVisits.length),
  );
  const hasOverlap = pairs.some(({ earlier, later }) => overlap(earlier, later));
  return hasOverlap && pairs.length >= MIN_AGREEMENT * visitCount ? pairs : undefined;
}

const copiesByEnd = ({ copies }: Visit): Attempt[][] =>
  copies.toSorted((a, b) => lastAttempt(a).end - lastAttempt(b).end);

/** Whether the n-th copy of the later stage starts after the n-th copy of the earlier one to end, for every n. */
const passesEveryItem = ({ earlier, later }: Stages): boolean =>
  earlier.copies.length === later.copies.length &&
  copiesByEnd(earlier).every((copy, item) => endsBefore(lastAttempt(copy), later.copies[item][0]));

/** Adds the later stage's work on each item to the earlier stage's last attempt at that item. */
function absorbLaterStage({ earlier, later }: Stages): void {
  const copies = copiesByEnd(earlier).map((copy, item) => {
    const combined = combineAttempts([lastAttempt(copy), ...later.copies[item]]);
    return [...copy.slice(0, -1), combined];
  });
  earlier.copies = copies.toSorted((a, b) => a[0].start - b[0].start);
  earlier.end = later.end;
}
