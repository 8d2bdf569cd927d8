import type { Metric } from '../../contract/metric.ts';
import { complexityIn } from './complexity.ts';
import type { Values } from './draw.ts';
import type { State } from './state.ts';

/** What a stream of tasks is measured by, whoever works on it. Means are over answered tasks: none before the first. */
export const metrics: readonly Metric<State, Values>[] = [
  {
    id: 'stepsRight',
    label: 'Steps right',
    unit: '%',
    help: 'Mean share of steps that are right in an answered task; what is not handed in counts as wrong.',
    better: 'more',
    primary: true,
    read: ({ partialSum, answered }) => (100 * partialSum) / answered,
  },
  {
    id: 'allRight',
    label: 'All right',
    unit: '%',
    help: 'Share of answered tasks of which every step is right, and in time.',
    better: 'more',
    read: ({ right, answered }) => (100 * right) / answered,
  },
  {
    id: 'unnoticed',
    label: 'Wrong, unnoticed',
    unit: '%',
    help: 'Share of answered tasks that were handed in as done with something wrong in them: errors that reach whoever asked.',
    better: 'less',
    read: ({ unnoticed, answered }) => (100 * unnoticed) / answered,
  },
  {
    id: 'answered-tasks',
    label: 'Tasks answered',
    unit: '',
    help: 'Tasks handed in, right or wrong.',
    better: 'more',
    read: ({ answered }) => answered,
  },
  {
    id: 'open',
    label: 'Tasks open',
    unit: '',
    help: 'Tasks that have arrived and are not answered.',
    better: 'less',
    primary: true,
    read: ({ open }) => open.size,
  },
  {
    id: 'turns',
    label: 'Turns a task',
    unit: '',
    help: 'Mean turns that an answered task took from first to last.',
    better: 'less',
    primary: true,
    read: ({ turns, answered }) => turns / answered,
  },
  {
    id: 'tokens',
    label: 'Tokens a task',
    unit: '',
    help: 'Mean tokens spent on an answered task.',
    better: 'less',
    read: ({ tokens, answered }) => tokens / answered,
  },
  {
    id: 'seconds',
    label: 'Time a task',
    unit: 's',
    help: 'Mean time from arrival to answer.',
    better: 'less',
    read: ({ secondsSum, answered }) => secondsSum / answered,
  },
  {
    id: 'per-tokens',
    label: 'Successes per 1,000 tokens',
    short: 'Per 1,000 tokens',
    unit: '',
    help: 'Right answers × 1,000 / tokens spent on answered tasks (arXiv:2512.08296, section 4.4).',
    better: 'more',
    read: ({ right, tokens }) => (1000 * right) / tokens,
  },
  {
    id: 'late',
    label: 'Answers late',
    unit: '%',
    help: 'Share of answered tasks whose answer came after the deadline.',
    better: 'less',
    read: ({ late, answered }) => (100 * late) / answered,
  },
  {
    id: 'value',
    label: 'Value earned',
    unit: '',
    help: 'Sum of the values of tasks answered right and in time; a task is worth 1 on average.',
    better: 'more',
    read: ({ value }) => value,
  },
  {
    id: 'value-share',
    label: 'Share of value earned',
    unit: '%',
    help: 'Value earned over the value of all answered tasks.',
    better: 'more',
    read: ({ value, valueAnswered }) => (100 * value) / valueAnswered,
  },
  {
    id: 'complexity',
    label: 'Complexity of the tasks',
    short: 'Complexity',
    unit: '',
    help: 'Mean of depth, coupling and uncertainty, each from 0 to 1, over the first 32 tasks: the same through a run. Dimensions after Wood 1986.',
    *read(state, host, values) {
      return (yield* complexityIn(state, host, values)).whole;
    },
  },
  {
    id: 'complexity-depth',
    label: 'Complexity: depth',
    unit: '',
    help: '(m − 1)/(steps − 1) with m steps on the longest chain: 0 is all apart, 1 one chain (serial indicator, Vanhoucke et al. 2008).',
    *read(state, host, values) {
      return (yield* complexityIn(state, host, values)).depth;
    },
  },
  {
    id: 'complexity-coupling',
    label: 'Complexity: coupling',
    unit: '',
    help: 'Share of all pairs of steps of which one must wait for the other, directly or not (order strength, Mastor 1970).',
    *read(state, host, values) {
      return (yield* complexityIn(state, host, values)).coupling;
    },
  },
  {
    id: 'complexity-uncertainty',
    label: 'Complexity: uncertainty',
    short: 'Uncertainty',
    unit: 'bit',
    help: 'Mean entropy of a step’s success by an agent of mean skill.',
    *read(state, host, values) {
      return (yield* complexityIn(state, host, values)).uncertainty;
    },
  },
];
