import { WRONG_NOTE } from '../../../../contract/flowPicture.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { sum } from '../../../../math/sum.ts';
import type { Values } from './params.ts';
import { countGrades, listPages, type NotebookState } from './state.ts';

export const metrics: readonly Metric<NotebookState, Values>[] = [
  {
    id: 'next',
    label: 'Success on the next task',
    short: 'Success',
    isLearningCurve: true,
    unit: '%',
    help: 'Probability that a running agent solves its next task, with the notes that it holds now.',
    better: 'more',
    primary: true,
    intermittent: true,
    read(state, host, { unaided }) {
      const [missing, right, wrong] = countGrades(listPages(state, host));
      return percent(right + unaided * missing, missing + right + wrong);
    },
  },
  {
    id: 'wrong',
    label: 'Wrong notes',
    unit: '%',
    help: 'Percentage of the kinds of task on which a running agent holds a wrong note, as a mean over the agents.',
    better: 'less',
    primary: true,
    intermittent: true,
    read(state, host) {
      const pages = listPages(state, host);
      return percent(countGrades(pages)[WRONG_NOTE], pages.length);
    },
  },
  {
    id: 'solved',
    label: 'Tasks solved',
    unit: '%',
    help: 'Percentage of the finished tasks that were solved.',
    better: 'more',
    count: ({ tasks }) => tasks,
    read: ({ solved, tasks }) => percent(solved, tasks),
  },
  {
    id: 'guided',
    label: 'Tasks done with a note',
    unit: '%',
    help: 'Percentage of the finished tasks on which the agent had a note, right or wrong.',
    count: ({ tasks }) => tasks,
    read: ({ guided, tasks }) => percent(guided, tasks),
  },
  {
    id: 'misled',
    label: 'Tasks failed by a wrong note',
    short: 'Misled',
    unit: '%',
    help: 'Percentage of the finished tasks on which the agent followed a wrong note.',
    better: 'less',
    count: ({ tasks }) => tasks,
    read: ({ misled, tasks }) => percent(misled, tasks),
  },
  {
    id: 'versions',
    label: 'Rewrites per note',
    unit: '',
    help: 'Mean number of rewrites behind the notes that the running agents hold now.',
    intermittent: true,
    read(state, host) {
      const rewrites = listPages(state, host).flatMap((note) => note?.rewrites ?? []);
      return ratio(sum(rewrites), rewrites.length);
    },
  },
  {
    id: 'cost',
    label: 'Cost per task',
    unit: 'tasks',
    help: 'Cost of all tasks and checks, divided by the number of tasks. A task without a check costs 1.',
    kind: 'cost',
    better: 'less',
    count: ({ tasks }) => tasks,
    read: ({ tasks, checkCost }) => ratio(tasks + checkCost, tasks),
  },
  {
    id: 'finished',
    label: 'Tasks per agent',
    unit: '',
    help: 'Mean number of tasks that an agent has finished.',
    axis: 'round',
    axisNoun: 'task',
    read: ({ tasks }, { n }) => tasks / n,
  },
];
