/** Outcomes that agents share, because their errors are correlated or because they split one attempt. */
import type { CommonDraws, Team } from './state.ts';

/**
 * With probability `correlation`, all agents share the draws for a step; otherwise this returns null. Two
 * equally skilled agents' outcomes on a given task therefore have exactly that correlation coefficient.
 */
export function commonDrawsFor({ host, values, run }: Team, step: number): CommonDraws | null {
  if (values.correlation === 0) return null;
  run.commonDraws ??= run.task.steps.map(() =>
    host.moduleRandom.uniform() < values.correlation
      ? { success: host.moduleRandom.uniform(), overlook: host.moduleRandom.uniform() }
      : null,
  );
  return run.commonDraws[step];
}

/**
 * If agents split the reasoning of one full attempt, their partial attempts succeed or fail together. So
 * every agent's k-th attempt at a step gets the same uniform draw. `attempt` counts from 1.
 */
export function jointDrawFor({ host, run }: Team, step: number, attempt: number): number {
  run.jointDraws ??= run.task.steps.map(() => []);
  const draws = run.jointDraws[step];
  while (draws.length < attempt) draws.push(host.moduleRandom.uniform());
  return draws[attempt - 1];
}
