import type { Histogram } from '../requests/percentiles.ts';
import type { TimeParts } from './criticalPath.ts';
import type { FinishTimes } from './finishTimes.ts';
import type { Plan } from './plan.ts';
import type { Outcome, TaskCounts } from './results.ts';
import type { Run } from './simulate.ts';

/** Sums over the runs that have ended. The times leave out those that failed, which end early. */
export interface Totals {
  runs: number;
  failed: number;
  seconds: number;
  times: Histogram;
  parts: TimeParts;
  tokens: number;
  dollars: number;
  calls: number;
  rejections: number;
  /** Absent if no node has an accuracy. */
  outcomes?: Record<Outcome, number>;
  /** Absent unless the copies of some node have separate tasks. */
  tasks?: TaskCounts;
}

export interface WorkflowState extends Totals {
  plan: Plan;
  /** The closed form of the mean time, or NaN. */
  expected: number;
  /** The run in progress, or the last one. All of it is computed when it starts. */
  run: Run;
  serial: number;
  startedAt: number;
  isRunning: boolean;
  /** The latest run that has ended. */
  ended: { run: Run; serial: number } | null;
  /** Null in studies. */
  finishTimes: FinishTimes | null;
}
