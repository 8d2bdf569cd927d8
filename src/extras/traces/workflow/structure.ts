/** Learns which nodes follow which, with the probabilities of branches and the bounds of loops. */
import { group, max, sum } from 'd3';
import type { Branch, Workflow } from '../../../engine/contract/workflow.ts';
import { findLoopBranches } from '../../../input/workflow/shape.ts';
import { getOrCreate, round } from '../values.ts';
import { type Choice, type Edges, findEagerEdges, findStepEdges } from './edges.ts';
import type { RecordedRun } from './runs.ts';

const CHOICE_ITERATIONS = 200;

export interface Structure extends Omit<Edges, 'choices'> {
  /** By node, in order of first appearance, from `START` on. */
  next: Map<string, Branch[]>;
}

/** A set of branches that were below their bounds, and at how many choices exactly those were. */
interface Offer {
  branches: number[];
  count: number;
}

/** Counts the choices among two or more branches. `wins` is how often each branch was chosen in those. */
function countOffers(
  takenByRun: readonly number[][],
  bounds: readonly number[],
): { wins: number[]; offers: Offer[] } {
  const wins = bounds.map(() => 0);
  const offers = new Map<string, Offer>();
  for (const taken of takenByRun) {
    const left = [...bounds];
    for (const branch of taken) {
      const open = left.flatMap((count, i) => (count > 0 ? i : []));
      left[branch] -= 1;
      if (open.length < 2) continue;
      wins[branch] += 1;
      getOrCreate(offers, open.join(), () => ({ branches: open, count: 0 })).count += 1;
    }
  }
  return { wins, offers: [...offers.values()] };
}

/**
 * Maximum-likelihood probabilities when a branch at its bound cannot be chosen, by the MM algorithm (Hunter 2004).
 * For a simple loop, this is the share among the visits below the bound. `takenByRun` lists the branches that each
 * run took, in order. Each iteration sets p[i] ∝ wins[i] / exposure[i].
 */
function estimateProbabilities(takenByRun: readonly number[][], bounds: readonly number[]): number[] {
  const { wins, offers } = countOffers(takenByRun, bounds);
  let p = bounds.map(() => 1 / bounds.length);
  for (let iteration = 0; iteration < CHOICE_ITERATIONS && offers.length > 0; iteration++) {
    const exposure = bounds.map(() => 0);
    for (const { branches, count } of offers) {
      const total = sum(branches, (i) => p[i]);
      for (const i of branches) exposure[i] += count / total;
    }
    const weights = wins.map((count, i) => (count > 0 ? count / exposure[i] : 0));
    p = weights.map((weight) => weight / sum(weights));
  }
  return p;
}

const keyOf = ({ targets }: Choice): string => targets.join('\n');

/** One node's branches, each given by its targets, with their probabilities. A loop is bounded by the most turns in a run. */
function learnBranches(
  branches: string[][],
  choices: readonly Choice[],
  isLoop: (targets: string[]) => boolean,
): Branch[] {
  const keys = branches.map((targets) => targets.join('\n'));
  const choicesByRun = [...group(choices, ({ run }) => run).values()];
  const takenByRun = choicesByRun.map((ofRun) => ofRun.map((choice) => keys.indexOf(keyOf(choice))));
  const mostTurns = (branch: number): number =>
    max(takenByRun, (taken) => taken.filter((one) => one === branch).length) ?? 1;
  const bounds = branches.map((targets, i) => (isLoop(targets) ? mostTurns(i) : Infinity));
  const probabilities = estimateProbabilities(takenByRun, bounds);
  return branches.map((to, i) => ({
    to,
    ...(branches.length > 1 && { p: round(probabilities[i]) }),
    ...(isLoop(to) && { atMost: bounds[i] }),
  }));
}

export function learnStructure(runs: readonly RecordedRun[], schedule: Workflow['schedule']): Structure {
  const { choices, ...edges } = schedule === 'eager' ? findEagerEdges(runs) : findStepEdges(runs);
  const choicesByNode = group(choices, ({ node }) => node);
  const successors = new Map<string, string[][]>();
  for (const [node, ofNode] of choicesByNode) {
    const distinct = Array.from(group(ofNode, keyOf).values(), ([first]) => first.targets);
    successors.set(node, distinct);
  }
  const loops = findLoopBranches(successors);
  const next = new Map<string, Branch[]>();
  for (const [node, branches] of successors)
    next.set(
      node,
      learnBranches(branches, choicesByNode.get(node) ?? [], (targets) => loops.has(targets)),
    );
  return { next, ...edges };
}
