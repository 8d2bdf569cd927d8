import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { inTime, UNFINISHED_TASKS } from '../../../../contract/task.ts';
import { countStuck, patienceSeconds, unservedPercent } from '../../../../math/openWork.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { workloadComplexity } from './complexity.ts';
import type { Values } from './generate.ts';
import type { TasksState } from './state.ts';

/** The tasks that are past their deadline or, without one, stuck. */
function countOverdue(
  state: TasksState,
  { now }: Host,
  { arrivals, deadlineSeconds, limit }: Values,
): number {
  const { open, handedIn } = state;
  if (deadlineSeconds > 0) return [...open.values()].filter(({ deadline }) => !inTime(now, deadline)).length;
  const patience = patienceSeconds(state.longestSeconds, handedIn);
  if (arrivals !== 'one') return countStuck(open.values(), now, patience);
  const stuck = countStuck(open.values(), now, patience, ratio(state.secondsSum, handedIn));
  return limit > 0 ? Math.min(stuck, Math.max(open.size, limit - state.answered)) : stuck;
}

const countDue = (state: TasksState, host: Host, values: Values): number =>
  state.answered + countOverdue(state, host, values);

/** An overdue task counts with the average value, which is 1. */
const valueDue = (state: TasksState, host: Host, values: Values): number =>
  state.valueAnswered + countOverdue(state, host, values);

/** Scores are over answered and overdue tasks, and times and costs over those that were handed in. */
export const metrics: readonly Metric<TasksState, Values>[] = [
  {
    id: 'stepsRight',
    label: 'Steps correct',
    unit: '%',
    help: 'Mean share of correct steps per finished or overdue task. Missing steps count as wrong.',
    better: 'more',
    primary: true,
    countsOverdue: true,
    count: countDue,
    read: (state, host, values) => percent(state.correctShareSum, countDue(state, host, values)),
  },
  {
    id: 'allRight',
    label: 'Task success rate',
    unit: '%',
    help: 'Share of finished or overdue tasks with every step correct and on time.',
    better: 'more',
    countsOverdue: true,
    count: countDue,
    read: (state, host, values) => percent(state.solved, countDue(state, host, values)),
  },
  {
    id: 'unnoticed',
    label: 'Undetected failures',
    unit: '%',
    help: 'Share of finished tasks submitted as complete despite a wrong or overlooked step.',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    count: ({ answered }) => answered,
    read: ({ undetectedFailures, answered }) => (100 * undetectedFailures) / answered,
  },
  {
    id: 'answered-tasks',
    label: 'Tasks finished',
    unit: '',
    help: 'Tasks submitted, whether correct or not.',
    better: 'more',
    read: ({ answered }) => answered,
  },
  {
    id: 'largest',
    label: 'Largest task finished in time',
    short: 'Largest task',
    unit: 'steps',
    help: 'Steps of the largest task that was finished in time, correctly or not. If one that is no larger is missed later, the count starts again.',
    better: 'more',
    isSearchBound: true,
    read: ({ largestFinished }) => largestFinished,
  },
  {
    id: 'open',
    label: 'Open tasks',
    unit: '',
    help: 'Tasks that have arrived and are not finished.',
    better: 'less',
    primary: true,
    read: ({ open }) => open.size,
  },
  {
    id: 'turns',
    label: 'Turns per task',
    unit: '',
    help: 'Mean elapsed time from starting a task to submitting it, in turns.',
    kind: 'time',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    primary: true,
    count: ({ handedIn }) => handedIn,
    read: ({ turns, handedIn }) => ratio(turns, handedIn),
  },
  {
    id: 'tokens',
    label: 'Tokens per task',
    unit: '',
    help: 'Tokens spent, also on tasks that were given up, divided by the tasks that were handed in.',
    kind: 'cost',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    count: ({ handedIn }) => handedIn,
    read: ({ tokens, handedIn }) => ratio(tokens, handedIn),
  },
  {
    id: 'seconds',
    label: 'Time per task',
    unit: 's',
    help: 'Mean time from a task’s arrival until it is handed in.',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    count: ({ handedIn }) => handedIn,
    read: ({ secondsSum, handedIn }) => ratio(secondsSum, handedIn),
  },
  {
    id: 'per-tokens',
    label: 'Successes per 1,000 tokens',
    short: 'Per 1,000 tokens',
    unit: '',
    help: 'Solved tasks per 1,000 tokens spent on finished tasks (arXiv:2512.08296, section 4.4).',
    better: 'more',
    count: ({ answered }) => answered,
    weight: ({ tokens }) => tokens,
    read: ({ solved, tokens }) => (1000 * solved) / tokens,
  },
  {
    id: 'late',
    label: 'Late tasks',
    unit: '%',
    help: 'Share of finished tasks submitted after the deadline.',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    count: ({ answered }) => answered,
    read: ({ late, answered }) => (100 * late) / answered,
  },
  {
    id: 'value',
    label: 'Value earned',
    unit: '',
    help: 'Total value of the tasks solved on time. A task is worth 1 on average.',
    better: 'more',
    read: ({ valueEarned }) => valueEarned,
  },
  {
    id: 'value-share',
    label: 'Share of value earned',
    unit: '%',
    help: 'Value earned divided by the value of all finished or overdue tasks.',
    better: 'more',
    countsOverdue: true,
    count: countDue,
    weight: valueDue,
    read: (state, host, values) => percent(state.valueEarned, valueDue(state, host, values)),
  },
  {
    id: 'unserved',
    label: 'Unfinished tasks',
    unit: '%',
    help: 'Share of tasks that were given up or cut short, are overdue or have piled up. A wrong answer is finished.',
    better: 'less',
    sinceStartOnly: true,
    read: (state, host, values) =>
      unservedPercent({
        served: state.complete,
        failed: state.answered - state.complete,
        open: values.arrivals === 'one' ? 0 : state.open.size,
        overdue: countOverdue(state, host, values),
        unforeseen: state.open.size,
      }),
  },
  {
    id: 'complexity',
    label: 'Task complexity',
    short: 'Complexity',
    unit: '',
    help: 'Mean of depth, coupling and uncertainty, each from 0 to 1, over the first 32 tasks (dimensions from Wood 1986).',
    *read(state, host, values) {
      return (yield* workloadComplexity(state, host, values)).overall;
    },
  },
  {
    id: 'complexity-depth',
    label: 'Complexity: depth',
    unit: '',
    help: '(m − 1)/(steps − 1) with m steps on the longest chain: 0 is fully parallel, 1 fully sequential (serial indicator, Vanhoucke et al. 2008).',
    *read(state, host, values) {
      return (yield* workloadComplexity(state, host, values)).depth;
    },
  },
  {
    id: 'complexity-coupling',
    label: 'Complexity: coupling',
    unit: '',
    help: 'Fraction of step pairs in which one depends on the other, directly or indirectly (order strength, Mastor 1970).',
    *read(state, host, values) {
      return (yield* workloadComplexity(state, host, values)).coupling;
    },
  },
  {
    id: 'complexity-uncertainty',
    label: 'Complexity: uncertainty',
    short: 'Uncertainty',
    unit: 'bit',
    help: 'Mean entropy of a step’s success by an agent of mean skill.',
    *read(state, host, values) {
      return (yield* workloadComplexity(state, host, values)).uncertainty;
    },
  },
];
