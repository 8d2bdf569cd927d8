import type { Metric } from '../../../../contract/metric.ts';

/** Sums over finished tasks. */
export interface Totals {
  answered: number;
  solved: number;
  /** Tasks on which at least one attempt was correct. */
  found: number;
  calls: number;
  /** In cents. */
  cost: number;
  seconds: number;
}

const count = ({ answered }: Totals): number => answered;

/** Means are NaN before the first answer. */
export const metrics: readonly Metric<Totals>[] = [
  {
    id: 'success',
    label: 'Task success rate',
    unit: '%',
    help: 'Share of finished tasks whose submitted answer is correct.',
    better: 'more',
    primary: true,
    count,
    read: ({ solved, answered }) => (100 * solved) / answered,
  },
  {
    id: 'found',
    label: 'Some attempt correct',
    unit: '%',
    help: 'Share of finished tasks on which at least one attempt was correct: pass@N.',
    better: 'more',
    count,
    read: ({ found, answered }) => (100 * found) / answered,
  },
  {
    id: 'notFound',
    label: 'Nobody found it',
    unit: '%',
    help: 'Share of finished tasks on which no attempt was correct.',
    better: 'less',
    count,
    read: ({ found, answered }) => (100 * (answered - found)) / answered,
  },
  {
    id: 'notChosen',
    label: 'Found but not chosen',
    unit: '%',
    help: 'Share of finished tasks on which a correct attempt was outvoted or rejected.',
    better: 'less',
    count,
    read: ({ found, solved, answered }) => (100 * (found - solved)) / answered,
  },
  {
    id: 'cost',
    label: 'Cost per task',
    unit: '¢',
    help: 'Mean price of a task’s attempts and checks. A debate’s reply counts as one attempt, which is a lower bound. Reviews and messages are free.',
    better: 'less',
    primary: true,
    count,
    read: ({ cost, answered }) => cost / answered,
  },
  {
    id: 'calls',
    label: 'Model calls per task',
    unit: '',
    help: 'Mean number of attempts and debate replies per finished task.',
    better: 'less',
    count,
    read: ({ calls, answered }) => calls / answered,
  },
  {
    id: 'seconds',
    label: 'Time per task',
    unit: 's',
    help: 'Mean time from arrival to answer.',
    better: 'less',
    count,
    read: ({ seconds, answered }) => seconds / answered,
  },
  {
    id: 'answered-tasks',
    label: 'Tasks finished',
    unit: '',
    help: 'Tasks submitted, whether correct or not.',
    better: 'more',
    read: count,
  },
];
