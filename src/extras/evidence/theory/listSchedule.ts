export interface Schedule {
  starts: Float64Array;
  makespan: number;
}

/**
 * List scheduling (Graham 1969): an idle worker starts the lowest-numbered ready step. Simultaneous
 * completions are processed before any start. `workers` may be Infinity. Throws a RangeError for a negative
 * duration, an unknown predecessor or a cycle.
 */
export function listSchedule(
  durations: readonly number[],
  predecessors: readonly (readonly number[])[],
  workers: number,
): Schedule {
  const n = durations.length;
  if (!(workers >= 1)) throw new RangeError(`listSchedule: ${workers} workers; expected at least 1`);
  const successors = listSuccessors(durations, predecessors);
  const unfinishedInputs = Int32Array.from(durations, (_, step) => predecessors[step]?.length ?? 0);
  // -1 until a step has started.
  const starts = new Float64Array(n).fill(-1);
  const running: { step: number; ends: number }[] = [];
  let now = 0;
  let done = 0;
  while (done < n) {
    for (let step = 0; step < n && running.length < workers; step++) {
      if (unfinishedInputs[step] > 0 || starts[step] >= 0) continue;
      starts[step] = now;
      running.push({ step, ends: now + durations[step] });
    }
    if (running.length === 0)
      throw new RangeError('listSchedule: the remaining steps depend on each other; expected no cycle');
    now = running.reduce((earliest, { ends }) => Math.min(earliest, ends), Infinity);
    for (let i = running.length - 1; i >= 0; i--) {
      if (running[i].ends > now) continue;
      for (const next of successors[running[i].step]) unfinishedInputs[next] -= 1;
      running.splice(i, 1);
      done += 1;
    }
  }
  return { starts, makespan: now };
}

/** Validates the steps, and lists for each one those that need it. */
function listSuccessors(
  durations: readonly number[],
  predecessors: readonly (readonly number[])[],
): number[][] {
  const n = durations.length;
  const successors: number[][] = Array.from({ length: n }, () => []);
  for (const [step, duration] of durations.entries()) {
    if (!(duration >= 0))
      throw new RangeError(`listSchedule: step ${step} lasts ${duration}; expected 0 or more`);
    for (const predecessor of predecessors[step] ?? []) {
      if (!Number.isInteger(predecessor) || predecessor < 0 || predecessor >= n || predecessor === step)
        throw new RangeError(
          `listSchedule: step ${step} needs ${predecessor}; expected another step, 0 to ${n - 1}`,
        );
      successors[predecessor].push(step);
    }
  }
  return successors;
}
