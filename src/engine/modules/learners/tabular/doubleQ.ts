import { filled } from '../../../contract/resumable.ts';
import { argmax } from '../shared/actionSelection.ts';
import { showMaze, STEP_COST_MAZE } from '../shared/demos.ts';
import { rlParams, sharingParam } from '../shared/params.ts';
import { createQTable, learningRateAt, qRow, qTableHooks, qTableParams, tables } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { Q_LEARNING_RULES } from '../shared/rules.ts';
import { addSample, createMean, meanMetric, type RunningMean } from '../shared/runningMean.ts';
import { clearAgentRows } from '../shared/tableLayout.ts';
import { agentDiscount } from '../shared/traits.ts';
import { doubleQPictures, type ObservedTables, observeUpdate } from './doubleQScenes.ts';

const params = { ...qTableParams, tables, ...rlParams, shares: sharingParam('experience', 'episode') };

/** Actions are selected by the mean of the two estimates `q1` and `q2`, which is kept in `q`. */
interface Memory extends ObservedTables {
  /** Counts the updates of `q2`, as `visits` does those of `q1`. */
  secondCounter: { visits: Float64Array };
  tableGap: RunningMean;
}

/**
 * Double Q-learning. Each step updates one of two tables at random. That table selects the greedy next
 * action, and the other one supplies its value, which removes the maximization bias of Q-learning.
 */
export const doubleQ = defineRlLearner<typeof params, Memory>({
  id: 'double-q',
  label: 'Double Q-learning',
  summary: 'One Q-table selects the best action and a second evaluates it, which removes maximization bias.',
  words: 'overestimation, double estimator, reinforcement learning',
  source: 'van Hasselt, NIPS 2010; Sutton & Barto 2018, section 6.7.',
  demo: {
    topic: 'values',
    tagline: 'Keep two value tables so that luck is not overrated',
    values: { alpha: 0.5 },
    ...showMaze(
      { ...STEP_COST_MAZE, slip: 0.1 },
      {
        controls: ['learner.alpha', 'environment.slip', 'learner.epsilon'],
        charts: ['environment.steps', 'learner.tableGap'],
        pace: 80,
        start: 1400,
        duration: 4800,
        window: 300,
      },
    ),
  },
  quantityName: 'Q',
  params,
  rules: {
    ...Q_LEARNING_RULES,
    update: {
      when: 'After a step',
      action:
        'Update one of two tables at random. It picks the best next action, and the other table values it.',
    },
  },
  metrics: [
    meanMetric({
      id: 'tableGap',
      label: 'Gap between the tables',
      unit: '',
      help: 'Absolute difference between the two tables’ values of the updated action, averaged over all updates.',
    }),
  ],
  *init(context) {
    const table = yield* createQTable(context);
    const createEstimate = () => filled(new Float64Array(table.q.length), context.values.firstValue);
    return {
      ...table,
      q1: yield* createEstimate(),
      q2: yield* createEstimate(),
      secondCounter: { visits: new Float64Array(table.visits.length) },
      tableGap: createMean(),
      backups: [],
    };
  },
  beforeStep: qTableHooks.beforeStep,
  selectAction: qTableHooks.selectAction,
  update(memory, context, agent, step) {
    const { state, action, reward, next, terminal } = step;
    const { values, host } = context;
    const updatesFirst = host.chance.at(agent).flip(0.5);
    const updated = updatesFirst ? memory.q1 : memory.q2;
    const other = updatesFirst ? memory.q2 : memory.q1;
    const index = qRow(memory, agent, state) + action;
    const row = qRow(memory, agent, next);
    const nextAction = terminal ? -1 : argmax(updated, row, memory.actions);
    const nextValue = terminal ? 0 : other[row + nextAction];
    const discount = agentDiscount(context, agent, values.gamma);
    const before = updated[index];
    const rate = learningRateAt(memory, values, index, agent, updatesFirst ? memory : memory.secondCounter);
    const after = before + rate * (reward + discount * nextValue - before);
    observeUpdate(memory, context, agent)?.updating(step, updatesFirst, nextAction, after);
    updated[index] = after;
    memory.q[index] = (after + other[index]) / 2;
    addSample(memory.tableGap, Math.abs(after - other[index]));
    return after;
  },
  policy: qTableHooks.policy,
  actionValues: qTableHooks.actionValues,
  ...doubleQPictures,
  reset(memory, context, agent) {
    qTableHooks.reset(memory, context, agent);
    if (memory.isShared) return;
    const width = memory.states * memory.actions;
    clearAgentRows(agent, width, memory.secondCounter.visits);
    for (const table of [memory.q1, memory.q2])
      table.fill(context.values.firstValue, agent * width, (agent + 1) * width);
  },
});
