/** Generators of task dependency graphs. */
import type { Chance } from '../../contract/chance.ts';

/** The most steps in a task whose size follows the team's, or is searched for. */
export const MAX_STEPS = 200;

/** Each step's dependencies. Step i depends only on earlier steps, so there are no cycles. */
type Dependencies = number[][];

/** Each generator reads only the fields that apply to it. */
interface ShapeParams {
  /** At least 1. */
  steps: number;
  /** From 0 (one chain) to 1 (all steps independent). */
  parallelShare: number;
  /** Unless 0, it replaces `parallelShare`: the steps of the chain, including the merge, whatever the task's size. */
  chainSteps?: number;
  /** Parallel steps in one layer or fork. */
  width: number;
  /** The probability that a step depends on a given earlier step. */
  density: number;
}

type Generator = (params: ShapeParams, random: Chance) => Dependencies;

/** Independent subtasks beside one chain, and a last step that merges them all. */
export function mixedGraph({
  steps,
  parallelShare,
  chainSteps = 0,
}: Pick<ShapeParams, 'steps' | 'parallelShare' | 'chainSteps'>): Dependencies {
  if (steps === 1) return [[]];
  const mergeStep = steps - 1;
  const subtasks = chainSteps > 0 ? Math.max(0, steps - chainSteps) : Math.round(parallelShare * mergeStep);
  const graph: Dependencies = [];
  const mergeInputs: number[] = [];
  for (let i = 0; i < subtasks; i++) {
    graph.push([]);
    mergeInputs.push(i);
  }
  // The steps between the subtasks and the merge form the chain.
  for (let i = subtasks; i < mergeStep; i++) graph.push(i === subtasks ? [] : [i - 1]);
  const hasChain = subtasks < mergeStep;
  if (hasChain) mergeInputs.push(mergeStep - 1);
  graph.push(mergeInputs);
  return graph;
}

const independentSteps: Generator = ({ steps }) => {
  const graph: Dependencies = [];
  for (let i = 0; i < steps; i++) graph.push([]);
  return graph;
};

const chainGraph: Generator = ({ steps }) =>
  Array.from({ length: steps }, (_, i) => (i === 0 ? [] : [i - 1]));

/** Repeatedly forks into `width` parallel steps and joins them in one. */
const forkJoinGraph: Generator = ({ steps, width }) => {
  const graph: Dependencies = [[]];
  while (graph.length < steps) {
    const fork = graph.length - 1;
    const branches = Math.min(width, steps - graph.length);
    for (let i = 0; i < branches; i++) graph.push([fork]);
    if (graph.length < steps) graph.push(Array.from({ length: branches }, (_, i) => fork + 1 + i));
  }
  return graph;
};

/** Layers of `width` steps, each of which depends on one to three random steps of the previous layer. */
const layeredGraph: Generator = ({ steps, width }, random) =>
  Array.from({ length: steps }, (_, i) => {
    const layer = Math.floor(i / width);
    if (layer === 0) return [];
    const count = Math.min(width, 1 + random.below(3));
    return [...random.sample(width, count)].map((k) => (layer - 1) * width + k).sort((a, b) => a - b);
  });

const randomGraph: Generator = ({ steps, density }, random) =>
  Array.from({ length: steps }, (_, i) =>
    Array.from({ length: i }, (__, j) => j).filter(() => random.flip(density)),
  );

/** By the value of the `shape` parameter. */
export const shapes = {
  mixed: mixedGraph,
  apart: independentSteps,
  chain: chainGraph,
  'fork-join': forkJoinGraph,
  layered: layeredGraph,
  random: randomGraph,
} satisfies Record<string, Generator>;
