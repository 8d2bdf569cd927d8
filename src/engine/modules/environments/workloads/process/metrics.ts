import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import type { Value } from '../../../../contract/params.ts';
import { hasPrice, readProcess, SECONDS_PER_HOUR } from '../../../../contract/processSteps.ts';
import { UNFINISHED_TASKS } from '../../../../contract/task.ts';
import { unservedPercent } from '../../../../math/openWork.ts';
import { ratio } from '../../../../math/ratio.ts';
import { pileOf, type ProcessState, queuedSecondsAt, taskSecondsAt, waitingAt } from './state.ts';

/** A batch's clock stops with its last task. */
const elapsedSeconds = ({ finishedAt }: ProcessState, { now }: Host): number =>
  Number.isNaN(finishedAt) ? now : finishedAt;

const perSettledHour = (growth: number, state: ProcessState, host: Host): number =>
  ratio(SECONDS_PER_HOUR * growth, elapsedSeconds(state, host) - state.settlesAt);

const countWaiting = (state: ProcessState): number =>
  (state.fresh < Infinity ? state.fresh : 0) + state.returned.length + pileOf(state);

/** The price of some passes, and of all agents for some time. NaN if nothing has a price. */
const addAgents = ({ process }: ProcessState, { n }: Host, passDollars: number, seconds: number): number =>
  hasPrice(process) ? passDollars + (process.agentPrice * n * seconds) / SECONDS_PER_HOUR : NaN;

const dollarsSpent = (state: ProcessState, host: Host): number =>
  addAgents(state, host, state.passDollars, elapsedSeconds(state, host));

type Values = Readonly<Record<string, Value>>;

const isBatch = ({ tasks }: Values): boolean => Number(tasks) > 0;

/** The part of a batch that is done first flatters its cost, so only a finished batch has one as its result. */
const isPricedBatch = (values: Values): boolean => isBatch(values) && hasPrice(readProcess(values));

export const metrics: readonly Metric<ProcessState, Values>[] = [
  {
    id: 'throughput',
    label: 'Tasks an hour',
    unit: '',
    help: 'Tasks that have passed or skipped the last step, per hour. A batch counts until its last task.',
    better: 'more',
    primary: true,
    count: ({ completed }) => completed,
    weight: elapsedSeconds,
    read: (state, host) => ratio(SECONDS_PER_HOUR * state.completed, elapsedSeconds(state, host)),
  },
  {
    id: 'waiting',
    label: 'Agents waiting',
    unit: '',
    help: 'Agents in line for a step’s tokens or slots.',
    better: 'less',
    primary: true,
    read: ({ stations, agentSteps }) => waitingAt(stations.slice(0, agentSteps)),
  },
  {
    id: 'completed',
    label: 'Tasks done',
    unit: '',
    help: 'Tasks that have passed or skipped the last step.',
    better: 'more',
    cumulative: true,
    read: ({ completed }) => completed,
  },
  {
    id: 'backlog',
    label: 'Tasks waiting',
    unit: '',
    help: 'Tasks that wait for an agent, or wait in line after the hand-off. Work that never runs out is not counted.',
    better: 'less',
    read: countWaiting,
  },
  {
    id: 'unserved',
    label: 'Unfinished tasks',
    unit: '%',
    help: 'Share of tasks that have piled up. It is 0 while the process keeps up.',
    better: 'less',
    sinceStartOnly: true,
    read: (state) => unservedPercent({ served: state.completed, open: countWaiting(state) }),
  },
  {
    id: 'waitSeconds',
    label: 'Wait for an agent',
    unit: 's',
    help: 'Mean time from a task’s arrival until an agent takes it, including tasks that did not wait.',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    count: ({ taken }) => taken,
    read: ({ waitedSeconds, taken }) => ratio(waitedSeconds, taken),
  },
  {
    id: 'batchSeconds',
    label: 'Time to finish',
    unit: 's',
    help: 'When the last task of a batch was done, rework included.',
    better: 'less',
    isTimeToFinish: isBatch,
    read: ({ finishedAt }) => finishedAt,
  },
  {
    id: 'settledThroughput',
    label: 'Tasks an hour, after warm-up',
    short: 'Settled output',
    unit: '',
    help: 'Tasks done per hour, from when the start no longer matters and any limiting token bucket has drained.',
    better: 'more',
    period: 'after warm-up',
    read: (state, host) =>
      state.settled ? perSettledHour(state.completed - state.settled.completed, state, host) : NaN,
  },
  {
    id: 'settledWaitSeconds',
    label: 'Wait for an agent, after warm-up',
    short: 'Settled wait',
    unit: 's',
    help: 'Mean wait for an agent, of the arrivals that were taken after the warm-up.',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    period: 'after warm-up',
    read: ({ settled, waitedSeconds, taken }) =>
      settled ? ratio(waitedSeconds - settled.waitedSeconds, taken - settled.taken) : NaN,
  },
  {
    id: 'settledTaskSeconds',
    label: 'Time per task, after warm-up',
    short: 'Time per task',
    unit: 's',
    help: 'Mean time from a task’s arrival, or else its start, until it is done. By Little’s law, it is the time that tasks were under way after the warm-up, over the tasks done.',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    period: 'after warm-up',
    read(state, host) {
      const { settled, completed } = state;
      if (!settled) return NaN;
      return ratio(taskSecondsAt(state, host.now) - settled.taskSeconds, completed - settled.completed);
    },
  },
  {
    id: 'backlogPerHour',
    label: 'Pile’s growth an hour',
    unit: '',
    help: 'Growth per hour, after the warm-up, of the handed-off tasks that wait in line.',
    better: 'less',
    period: 'after warm-up',
    read: (state, host) =>
      state.settled ? perSettledHour(pileOf(state) - state.settled.pile, state, host) : NaN,
  },
  {
    id: 'settledStepWaitSeconds',
    label: 'Wait at steps, after warm-up',
    short: 'Wait at steps',
    unit: 's',
    help: 'Mean time that a task waits for tokens and slots, over all of its steps.',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    period: 'after warm-up',
    read(state, host) {
      const { settled, completed } = state;
      if (!settled) return NaN;
      return ratio(queuedSecondsAt(state, host.now) - settled.queuedSeconds, completed - settled.completed);
    },
  },
  {
    id: 'cost-per-task',
    label: 'Cost per task',
    unit: '$',
    help: 'All that was spent on passes and agents, even on unfinished work, divided by the tasks done. It needs a price.',
    kind: 'cost',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    sinceStartOnly: true,
    isTimeToFinish: isPricedBatch,
    read: (state, host) => ratio(dollarsSpent(state, host), state.completed),
  },
  {
    id: 'batchCost',
    label: 'Bill of the batch',
    short: 'Bill',
    unit: '$',
    help: 'All that was spent on passes and agents when the last task of a batch was done. It needs a price.',
    kind: 'cost',
    better: 'less',
    isTimeToFinish: isPricedBatch,
    read: (state, host) => (Number.isNaN(state.finishedAt) ? NaN : dollarsSpent(state, host)),
  },
  {
    id: 'settledCostPerTask',
    label: 'Cost per task, after warm-up',
    short: 'Settled cost',
    unit: '$',
    help: 'All that was spent after the warm-up, divided by the tasks done since then. It needs a price, and a batch has none.',
    kind: 'cost',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    period: 'after warm-up',
    read(state, host) {
      const { settled, completed, passDollars, settlesAt, process } = state;
      if (!settled || process.tasks > 0) return NaN;
      const dollars = addAgents(state, host, passDollars - settled.passDollars, host.now - settlesAt);
      return ratio(dollars, completed - settled.completed);
    },
  },
];
