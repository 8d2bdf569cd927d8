/** Erlang's C formula, for tasks that arrive at random at a pool with exponential times. */
import { hasConflicts, isExponential, type Process } from '../../engine/contract/processSteps.ts';

/** The mean number of tasks in line, if they keep `load` of the servers busy. Infinity if that is all of them. */
export function meanQueueLength(servers: number, load: number): number {
  if (load >= servers) return Infinity;
  // Erlang's B formula, by its recursion.
  let blocked = 1;
  for (let count = 1; count <= servers; count++) blocked = (load * blocked) / (count + load * blocked);
  const waiting = (servers * blocked) / (servers - load * (1 - blocked));
  return (waiting * load) / (servers - load);
}

/** Whether the agents are such a pool. An exponential time that is redone by chance is still exponential. */
export function isErlangPool({ steps }: Process): boolean {
  const [step] = steps;
  const isMemoryless = isExponential(step) && step.share === 1 && !hasConflicts(step);
  return steps.length === 1 && isMemoryless && step.limit === 0 && step.rate === 0;
}
