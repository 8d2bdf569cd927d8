import { showCliff } from '../shared/demos.ts';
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

const params = { ...qTableParams, tables, ...rlParams, shares: sharingParam('policy'), shareEvery };

interface Memory extends QTable {
  /** A′, which was selected during the last update, or -1. */
  nextAction: Int32Array;
}

/**
 * SARSA: Q(S, A) ← Q(S, A) + α [R + γ Q(S′, A′) − Q(S, A)], where A′ is the action that the agent takes next.
 */
export const sarsa = defineRlLearner<typeof params, Memory>({
  id: 'sarsa',
  label: 'SARSA',
  summary:
    'On-policy temporal-difference control. Its values include the cost of exploration, so it learns safer paths than Q-learning.',
  words: 'on-policy, TD control, reinforcement learning, RL',
  source: 'Rummery & Niranjan 1994; Sutton & Barto 2018, section 6.4.',
  demo: {
    topic: 'values',
    tagline: 'Learn values that allow for its own random moves',
    values: { alpha: 0.4, gamma: 1 },
    ...showCliff({ controls: ['learner.epsilon', 'learner.alpha', 'learner.gamma'] }),
  },
  quantityName: 'Q',
  params,
  rules: {
    ...Q_LEARNING_RULES,
    update: {
      when: 'After a step',
      action: 'Move the action’s value towards the reward plus the value of the action taken next.',
    },
  },
  *init(context) {
    return { ...(yield* createQTable(context)), nextAction: new Int32Array(context.host.n).fill(-1) };
  },
  beforeStep: qTableHooks.beforeStep,
  selectAction(memory, context, agent, state) {
    const nextAction = memory.nextAction[agent];
    memory.nextAction[agent] = -1;
    return nextAction >= 0 ? nextAction : qTableHooks.selectAction(memory, context, agent, state);
  },
  update(memory, context, agent, { state, action, reward, next, terminal, done }) {
    const { values } = context;
    let futureValue = 0;
    if (!terminal) {
      const nextAction = qTableHooks.selectAction(memory, context, agent, next);
      // After a truncation, A′ is sampled only for the target.
      if (!done) memory.nextAction[agent] = nextAction;
      futureValue =
        agentDiscount(context, agent, values.gamma) * memory.q[qRow(memory, agent, next) + nextAction];
    }
    return updateQ(memory, values, qRow(memory, agent, state) + action, reward + futureValue, agent);
  },
  policy: qTableHooks.policy,
  actionValues: qTableHooks.actionValues,
  reset(memory, context, agent) {
    qTableHooks.reset(memory, context, agent);
    memory.nextAction[agent] = -1;
  },
  interrupt(memory, agent) {
    memory.nextAction[agent] = -1;
  },
  sharedTable: ({ q }) => q,
});
