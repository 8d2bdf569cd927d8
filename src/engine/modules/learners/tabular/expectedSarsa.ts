import { showCliff } from '../shared/demos.ts';
import { actionProbabilities, agentExploration } from '../shared/exploration.ts';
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
import { MAX_ACTIONS_SHOWN, nameActions, numberCell, textCell, workingsScene } from '../shared/workings.ts';

const params = { ...qTableParams, tables, ...rlParams, shares: sharingParam('policy'), shareEvery };

/** Expected SARSA: Q(S, A) ← Q(S, A) + α [R + γ Σ π(a|S′) Q(S′, a) − Q(S, A)]. */
export const expectedSarsa = defineRlLearner<typeof params, QTable>({
  ...qTableHooks,
  id: 'expected-sarsa',
  label: 'Expected SARSA',
  summary:
    'Like SARSA, but bootstraps from the expected value of the next action instead of a sampled one, which lowers variance.',
  words: 'temporal difference, TD, on-policy, reinforcement learning',
  source: 'van Seijen et al. 2009; Sutton & Barto 2018, section 6.6.',
  demo: {
    topic: 'values',
    tagline: 'Average over next moves, which allows large steps',
    values: { alpha: 0.9, gamma: 1 },
    ...showCliff({ controls: ['learner.alpha', 'learner.epsilon', 'learner.gamma'], pace: 600 }),
  },
  params,
  rules: {
    ...Q_LEARNING_RULES,
    update: {
      when: 'After a step',
      action: 'Move the action’s value towards the reward plus the next state’s mean value under the policy.',
    },
  },
  init: createQTable,
  update(table, context, agent, { state, action, reward, next, terminal }) {
    const { values } = context;
    let futureValue = 0;
    if (!terminal) {
      const row = qRow(table, agent, next);
      actionProbabilities(
        values,
        agentExploration(table.explorationRate, context, agent),
        table.q,
        row,
        table.actions,
        table.probabilities,
      );
      for (let i = 0; i < table.actions; i++) futureValue += table.probabilities[i] * table.q[row + i];
    }
    return updateQ(
      table,
      values,
      qRow(table, agent, state) + action,
      reward + agentDiscount(context, agent, values.gamma) * futureValue,
      agent,
    );
  },
  scene(table, context, agent, observations) {
    if (table.actions > MAX_ACTIONS_SHOWN) return null;
    const row = qRow(table, agent, observations[agent]);
    const q = [...table.q.subarray(row, row + table.actions)];
    const chances = new Float64Array(table.actions);
    qTableHooks.policy(table, context, agent, observations[agent], chances);
    const expected = q.reduce((sum, value, i) => sum + chances[i] * value, 0);
    return workingsScene({
      label: 'Expected value',
      caption: `of agent ${agent}’s last state: each action’s value × its probability`,
      columns: [...nameActions(table.actions), 'Expected'],
      rows: [
        { label: 'Value', cells: [...q.map((value) => numberCell(value)), numberCell(expected, true)] },
        {
          label: 'Probability',
          cells: [...q.map((_, i) => textCell(`${Math.round(100 * chances[i])}%`)), null],
        },
      ],
    });
  },
  sharedTable: ({ q }) => q,
});
