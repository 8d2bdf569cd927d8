/** Records when parallel copies finish, for the picture of a workflow. No call or metric reads this. */
import type { Run } from './simulate.ts';

/** By node: its completed visits, and the sums of the times at which their first, second, … copy finished. */
export type FinishTimes = Map<number, { visits: number; sums: number[] }>;

/** By call: when it succeeds, or Infinity. */
export function listCallEnds({ calls, spans }: Run): number[] {
  const ends = calls.map(() => Infinity);
  for (const { call, kind, fails, to } of spans) if (kind === 'attempt' && !fails) ends[call] = to;
  return ends;
}

export function recordFinishTimes(times: FinishTimes, run: Run): void {
  const callEnds = listCallEnds(run);
  for (const [visit, { node, firstCall, copies }] of run.visits.entries()) {
    const ends = callEnds.slice(firstCall, firstCall + copies);
    if (copies < 2 || ends.some((end) => end > run.seconds)) continue;
    const { visits, sums } = times.get(node) ?? { visits: 0, sums: ends.map(() => 0) };
    // Rework runs only some of the copies.
    if (copies !== sums.length) continue;
    times.set(node, {
      visits: visits + 1,
      sums: ends.toSorted((a, b) => a - b).map((end, rank) => sums[rank] + end - run.readyAt[visit]),
    });
  }
}

/** In ascending order. Undefined until some copy of the node has waited for another. */
export function meanFinishTimes(times: FinishTimes | null, node: number): number[] | undefined {
  const total = times?.get(node);
  if (!total || total.sums[0] === total.sums.at(-1)) return undefined;
  return total.sums.map((sum) => sum / total.visits);
}
