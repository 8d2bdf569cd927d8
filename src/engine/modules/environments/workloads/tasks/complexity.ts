/** The mean complexity of a workload's tasks, which four of its metrics report. */
import type { Host } from '../../../../contract/host.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import { type Complexity, measureComplexity, meanComplexity } from '../../../tasks/complexity.ts';
import { drawSteps, type Values } from './generate.ts';
import type { TasksState } from './state.ts';

/** Complexity is averaged over this many tasks from the start of the run. */
const SAMPLE_SIZE = 32;

const cache = new WeakMap<TasksState, Complexity>();

/** Computed on first use, because most studies never read it. */
export function* workloadComplexity(state: TasksState, host: Host, values: Values): Resumable<Complexity> {
  const cached = cache.get(state);
  if (cached) return cached;
  const { mean } = state.skills;
  const samples: Complexity[] = [];
  for (let serial = 0; serial < SAMPLE_SIZE; serial++) {
    samples.push(yield* measureComplexity(drawSteps(host, values, serial), (skill) => mean[skill] ?? 0));
    yield;
  }
  const complexity = meanComplexity(samples);
  cache.set(state, complexity);
  return complexity;
}

/** Call this when a parameter of the workload changes. */
export const clearComplexityCache = (state: TasksState): void => void cache.delete(state);
