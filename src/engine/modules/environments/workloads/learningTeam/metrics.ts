import type { Metric } from '../../../../contract/metric.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { sum } from '../../../../math/sum.ts';
import { modelOf, type Values } from './params.ts';
import { percentRight, type TeamState } from './state.ts';
import { metricOf, secondsOn, USE_IDS, USES } from './time.ts';

type TeamMetric = Metric<TeamState, Values>;

const timeMetrics = USE_IDS.map(
  (use): TeamMetric => ({
    id: metricOf(use),
    label: `Time: ${USES[use].label.toLowerCase()}`,
    unit: '%',
    help: `Percentage of the agents’ time ${USES[use].meaning}.`,
    weight: (_state, { now }) => now,
    read: ({ time }, host) => percent(secondsOn(time, host, use), host.n * host.now),
  }),
);

export const metrics: readonly TeamMetric[] = [
  {
    id: 'output',
    label: 'Tasks solved a second',
    unit: '',
    help: 'Tasks that the whole team has solved, divided by the time.',
    better: 'more',
    primary: true,
    weight: (_state, { now }) => now,
    read: ({ solved }, { now }) => ratio(sum(solved), now),
  },
  {
    id: 'failed',
    label: 'Tasks failed',
    short: 'Failed',
    unit: '%',
    help: 'Percentage of the finished tasks that were not solved.',
    better: 'less',
    count: ({ finished }) => finished,
    read: ({ solved, finished }) => percent(finished - sum(solved), finished),
  },
  {
    id: 'cost',
    label: 'Cost a second',
    unit: '¢',
    kind: 'cost',
    help: 'The prices of all agents’ models, added up. An idle or crashed agent costs as much as a busy one.',
    better: 'less',
    read: (_state, { n }, values) =>
      sum(Array.from({ length: n }, (_, agent) => modelOf(values, agent).cost)),
  },
  {
    id: 'known',
    label: 'Kinds learnt',
    unit: '%',
    help: 'Percentage of the kinds of task on which an agent’s note is right, as a mean over the agents.',
    better: 'more',
    primary: true,
    isLearningCurve: true,
    channel: 'known',
    read: (state) => percentRight(state),
  },
  ...timeMetrics,
];
