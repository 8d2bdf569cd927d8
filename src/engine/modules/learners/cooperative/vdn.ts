import { showTwoStepGame } from '../games/demos.ts';
import { addSample, createMean, type RunningMean } from '../shared/runningMean.ts';
import { maxValue } from '../shared/actionSelection.ts';
import { rlParams, shareEvery, sharingParam } from '../shared/params.ts';
import { tabulateJointActions } from '../shared/policyView.ts';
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
import { GREEDY_RULES } from '../shared/rules.ts';
import { agentDiscount } from '../shared/traits.ts';
import { memberValuesScene, readPair, showIfOnlyPair, sumScene, teamErrorMetric } from './memberValues.ts';
import { activeTeams, teamReward } from './teams.ts';

const params = { ...qTableParams, tables, ...rlParams, shares: sharingParam('policy'), shareEvery };

/**
 * Value decomposition (VDN). The team's value is the sum of the agents' Q-values, and is trained on the
 * team's reward by Q-learning. Each agent acts on its own values. Unlike in the paper, these are tables.
 */
export const vdn = defineRlLearner<typeof params, QTable & { teamError: RunningMean }>({
  ...qTableHooks,
  id: 'vdn',
  label: 'Value decomposition (VDN)',
  summary: 'Trains per-agent Q-values whose sum predicts the team return. Each agent acts on its own values.',
  words: 'VDN, value decomposition networks, CTDE, cooperative MARL, credit assignment',
  source:
    'Sunehag et al., AAMAS 2018, equation 2, with tables; the team’s reward is the mean of its members’, and the TD error is split evenly among them.',
  profile: { problem: 'teamGame' },
  demo: {
    topic: 'cooperation',
    tagline: 'Value a joint action as a sum of one value per agent',
    values: { epsilon: 1, gamma: 0.99 },
    ...showTwoStepGame({
      controls: ['learner.epsilon', 'learner.alpha', 'learner.gamma'],
      scaling: { measure: 'greedy', seconds: 1000, seeds: 4 },
      pace: 100,
      window: 100,
    }),
  },
  params,
  rules: {
    ...GREEDY_RULES,
    update: {
      when: 'After a step',
      action:
        'Add the members’ values, compare the sum with the reward plus the best next sum, and split the error evenly.',
    },
    finalUpdate: { when: 'The episode ends', action: 'Move the sum towards the team’s reward alone.' },
  },
  metrics: [teamErrorMetric],
  *init(context) {
    return { ...(yield* createQTable(context)), teamError: createMean() };
  },
  updateJoint(table, context, { state, action, reward, next }, checkValue) {
    const { play, values, frozen } = context;
    for (const { members } of activeTeams(play, { action }, frozen)) {
      let teamValue = 0;
      let target = teamReward(members, reward);
      for (const agent of members) {
        teamValue += table.q[qRow(table, agent, state[agent]) + action[agent]];
        const isTerminal = next[agent] < 0;
        if (isTerminal) continue;
        const futureValue = maxValue(table.q, qRow(table, agent, next[agent]), table.actions);
        target += agentDiscount(context, agent, values.gamma) * futureValue;
      }
      addSample(table.teamError, Math.abs(target - teamValue));
      const errorPerMember = (target - teamValue) / members.length;
      for (const agent of members) {
        if (frozen[agent]) continue;
        const index = qRow(table, agent, state[agent]) + action[agent];
        table.q[index] += learningRateAt(table, values, index, agent) * errorPerMember;
        checkValue(agent, table.q[index]);
      }
    }
  },
  jointValues(table, _context, first, second, state) {
    const firstRow = qRow(table, first, state);
    const secondRow = qRow(table, second, state);
    const sum = (own: number, other: number): number => table.q[firstRow + own] + table.q[secondRow + other];
    return {
      method: 'as the sum of a pair’s two values',
      form: 'sum',
      values: tabulateJointActions(table.actions, sum),
    };
  },
  scene(table, { play, host }, agent, observations) {
    const pair = readPair(table, play, agent, observations);
    return pair
      ? showIfOnlyPair(sumScene(pair, play), host)
      : memberValuesScene(table, play, agent, observations);
  },
  sharedTable: ({ q }) => q,
});
