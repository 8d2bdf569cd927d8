import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { UNFINISHED_TASKS } from '../../../../contract/task.ts';
import { countStuck, patienceSeconds, unservedPercent } from '../../../../math/openWork.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import type { Values } from './params.ts';

/** Sums over finished tasks. */
export interface Totals {
  answered: number;
  /** Those that were not given up or lost. */
  handedIn: number;
  solved: number;
  /** Tasks on which at least one attempt was correct. */
  found: number;
  calls: number;
  /** The calls that were replies in a debate. */
  replies: number;
  /** In cents. */
  cost: number;
  /** Of the tasks that were handed in: their total time, and the longest. */
  seconds: number;
  longestSeconds: number;
  /** When the open task arrived, or Infinity between tasks. */
  arrivedAt: number;
}

/** The open task if it is stuck, with those that it keeps back. */
function countOverdue(totals: Totals, { now }: Host, { limit }: Values): number {
  const { longestSeconds, seconds, handedIn, answered } = totals;
  const stuck = countStuck(
    [totals],
    now,
    patienceSeconds(longestSeconds, handedIn),
    ratio(seconds, handedIn),
  );
  return limit > answered ? Math.min(stuck, limit - answered) : stuck;
}

const countDue = (totals: Totals, host: Host, values: Values): number =>
  totals.answered + countOverdue(totals, host, values);

/** A share of the answered and overdue tasks. */
const share = (part: (totals: Totals, due: number) => number) => ({
  countsOverdue: true,
  count: countDue,
  read(totals: Totals, host: Host, values: Values) {
    const due = countDue(totals, host, values);
    return percent(part(totals, due), due);
  },
});

/** A total, divided among the tasks that were handed in. */
const perTask = (kind: 'time' | 'cost', total: 'cost' | 'calls' | 'replies' | 'seconds') => ({
  kind,
  leavesOut: UNFINISHED_TASKS,
  count: ({ handedIn }: Totals) => handedIn,
  read: (totals: Totals) => ratio(totals[total], totals.handedIn),
});

/** Means are NaN before the first answer. */
export const metrics: readonly Metric<Totals, Values>[] = [
  {
    id: 'success',
    label: 'Task success rate',
    unit: '%',
    help: 'Share of finished or overdue tasks whose submitted answer is correct.',
    better: 'more',
    primary: true,
    ...share(({ solved }) => solved),
  },
  {
    id: 'found',
    label: 'Some attempt correct',
    unit: '%',
    help: 'Share of finished or overdue tasks on which at least one attempt was correct: pass@N.',
    better: 'more',
    ...share(({ found }) => found),
  },
  {
    id: 'notFound',
    label: 'Nobody found it',
    unit: '%',
    help: 'Share of finished or overdue tasks on which no attempt was correct.',
    better: 'less',
    ...share(({ found }, due) => due - found),
  },
  {
    id: 'notChosen',
    label: 'Found but not chosen',
    unit: '%',
    help: 'Share of finished or overdue tasks on which a correct attempt was outvoted or rejected.',
    better: 'less',
    ...share(({ found, solved }) => found - solved),
  },
  {
    id: 'cost',
    label: 'Cost per task',
    unit: '¢',
    help: 'Mean price of a task’s attempts and checks. A debate’s reply counts as one attempt, which is a lower bound. Reviews and messages are free.',
    better: 'less',
    primary: true,
    ...perTask('cost', 'cost'),
    leavesOut: {
      ...UNFINISHED_TASKS,
      lowerBound: { metric: 'replies', reason: 'a reply’s price is not known' },
    },
  },
  {
    id: 'calls',
    label: 'Model calls per task',
    unit: '',
    help: 'Mean number of attempts and debate replies per finished task.',
    better: 'less',
    ...perTask('cost', 'calls'),
  },
  {
    id: 'replies',
    label: 'Debate replies per task',
    short: 'Replies',
    unit: '',
    help: 'Mean number of model calls per finished task that were replies in a debate.',
    better: 'less',
    ...perTask('cost', 'replies'),
  },
  {
    id: 'seconds',
    label: 'Time per task',
    unit: 's',
    help: 'Mean time from arrival to answer.',
    better: 'less',
    ...perTask('time', 'seconds'),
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
    id: 'unserved',
    label: 'Unfinished tasks',
    unit: '%',
    help: 'Share of tasks that were given up or are overdue. A wrong answer is finished.',
    better: 'less',
    sinceStartOnly: true,
    read: (totals, host, values) =>
      unservedPercent({
        served: totals.handedIn,
        failed: totals.answered - totals.handedIn,
        overdue: countOverdue(totals, host, values),
        unforeseen: Number(totals.arrivedAt < host.now),
      }),
  },
];
