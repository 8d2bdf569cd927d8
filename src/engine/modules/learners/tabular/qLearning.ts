import { maxValue } from '../shared/actionSelection.ts';
import { showMaze, STEP_COST_MAZE } from '../shared/demos.ts';
import { rlParams, shareEvery, sharingParam } from '../shared/params.ts';
import {
  createQTable,
  qRow,
  type QTable,
  qTableHooks,
  qTableParams,
  tables,
  updateQ,
} from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { Q_LEARNING_RULES } from '../shared/rules.ts';
import { agentDiscount } from '../shared/traits.ts';

const params = {
  ...qTableParams,
  tables,
  ...rlParams,
  shares: sharingParam('experience', 'episode', 'policy'),
  shareEvery,
};

/**
 * One-step Q-learning: Q(S, A) ← Q(S, A) + α [R + γ max Q(S′, ·) − Q(S, A)]. In a one-shot matrix game every
 * step is terminal, which gives the stateless variant.
 */
export const qLearning = defineRlLearner<typeof params, QTable>({
  ...qTableHooks,
  id: 'q-learning',
  label: 'Q-learning',
  summary:
    'Each agent learns action values by off-policy temporal-difference updates, independently or sharing with its peers.',
  words:
    'IQL, independent Q-learning, MARL, multi-agent reinforcement learning, RL, TD learning, off-policy, Q-table, Bellman',
  source: 'Watkins 1989; Sutton & Barto 2018, section 6.5; Tan, ICML 1993 (independent and sharing agents).',
  demo: {
    topic: 'values',
    tagline: 'Learn each action’s value, assuming the best next move',
    values: { alpha: 0.5 },
    ...showMaze(STEP_COST_MAZE, {
      controls: ['learner.alpha', 'learner.epsilon', 'learner.gamma'],
      pace: 450,
    }),
  },
  params,
  rules: Q_LEARNING_RULES,
  init: createQTable,
  update(table, context, agent, { state, action, reward, next, terminal }) {
    const { values } = context;
    const futureValue = terminal
      ? 0
      : agentDiscount(context, agent, values.gamma) *
        maxValue(table.q, qRow(table, agent, next), table.actions);
    return updateQ(table, values, qRow(table, agent, state) + action, reward + futureValue, agent);
  },
  sharedTable: ({ q }) => q,
});
