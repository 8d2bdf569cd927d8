import type { Task } from '../../../../contract/task.ts';
import type { SkillSummary } from './feasibility.ts';

export interface TasksState {
  offered: number;
  /** In a closed loop, the finished tasks that have not been replaced yet. */
  pendingArrivals: number;
  refused: number;
  answered: number;
  /** Those of `answered` that were handed in, and those that were not cut short. */
  handedIn: number;
  complete: number;
  /** Correct and on time. */
  solved: number;
  late: number;
  /** Submitted as complete despite a wrong or overlooked step. */
  undetectedFailures: number;
  /** The steps of the largest task finished in time, or 0, and of the smallest that was not, or Infinity. */
  largestFinished: number;
  smallestMissed: number;
  /** Sums over answered tasks. */
  correctShareSum: number;
  tokens: number;
  /** Sums over the tasks that were handed in, and the longest time that one took. */
  turns: number;
  secondsSum: number;
  longestSeconds: number;
  /** Tasks offered and not yet answered, by serial number. */
  open: Map<number, Task>;
  /** The total value of solved tasks, and of all answered tasks. */
  valueEarned: number;
  valueAnswered: number;
  skills: SkillSummary;
  /** The number of tasks that no agent can solve, and the reason for the first. */
  unsolvable: number;
  unsolvableReason: string;
  /** Why the task file is rejected, or ''. */
  fileProblem: string;
}
