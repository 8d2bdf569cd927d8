import { filled } from '../../../contract/resumable.ts';
import { argmax } from '../shared/actionSelection.ts';
import { showMaze, STEP_COST_MAZE } from '../shared/demos.ts';
import { rlParams, sharingParam } from '../shared/params.ts';
import {
  createQTable,
  learningRateAt,
  qRow,
  type QTable,
  qTableHooks,
  qTableParams,
  tables,
} from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { Q_LEARNING_RULES } from '../shared/rules.ts';
import { agentDiscount } from '../shared/traits.ts';
import { MAX_ACTIONS_SHOWN, nameActions, numberCell, workingsScene } from '../shared/workings.ts';

const params = { ...qTableParams, tables, ...rlParams, shares: sharingParam('experience', 'episode') };

interface Memory extends QTable {
  /** The two estimates. Actions are selected by their mean, which is kept in `q`. */
  q1: Float64Array;
  q2: Float64Array;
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
      { controls: ['learner.alpha', 'environment.slip', 'learner.epsilon'], pace: 900 },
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
  *init(context) {
    const table = yield* createQTable(context);
    const createEstimate = () => filled(new Float64Array(table.q.length), context.values.firstValue);
    return { ...table, q1: yield* createEstimate(), q2: yield* createEstimate() };
  },
  beforeStep: qTableHooks.beforeStep,
  selectAction: qTableHooks.selectAction,
  update(memory, context, agent, { state, action, reward, next, terminal }) {
    const { values, host } = context;
    const updatesFirst = host.chance.at(agent).flip(0.5);
    const updated = updatesFirst ? memory.q1 : memory.q2;
    const other = updatesFirst ? memory.q2 : memory.q1;
    const index = qRow(memory, agent, state) + action;
    let futureValue = 0;
    if (!terminal) {
      const row = qRow(memory, agent, next);
      futureValue =
        agentDiscount(context, agent, values.gamma) * other[row + argmax(updated, row, memory.actions)];
    }
    updated[index] += learningRateAt(memory, values, index, agent) * (reward + futureValue - updated[index]);
    memory.q[index] = (updated[index] + other[index]) / 2;
    return updated[index];
  },
  policy: qTableHooks.policy,
  actionValues: qTableHooks.actionValues,
  scene(memory, _context, agent, observations) {
    if (memory.actions > MAX_ACTIONS_SHOWN) return null;
    const row = qRow(memory, agent, observations[agent]);
    const columns = nameActions(memory.actions);
    return workingsScene({
      label: 'Two tables',
      caption: `in agent ${agent}’s last state; each picks its best, and the other values it`,
      columns,
      rows: [memory.q1, memory.q2].map((table, index) => {
        const best = argmax(table, row, memory.actions);
        return {
          label: `Table ${index + 1}`,
          cells: columns.map((_, i) => numberCell(table[row + i], i === best)),
        };
      }),
    });
  },
  reset(memory, { values }, agent) {
    if (memory.isShared) return;
    const width = memory.states * memory.actions;
    for (const table of [memory.q, memory.q1, memory.q2])
      table.fill(values.firstValue, agent * width, (agent + 1) * width);
  },
});
