import { maxValue } from '../shared/actionSelection.ts';
import { showMaze, STEP_COST_MAZE } from '../shared/demos.ts';
import { qRow, qTableHooks } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { Q_LEARNING_RULES } from '../shared/rules.ts';
import { tdErrorMetric } from '../shared/runningMean.ts';
import { backUp, backupParams, type BackupTable, createBackupTable } from './backup.ts';
import { qLearningPictures } from './backupScenes.ts';

/**
 * One-step Q-learning: Q(S, A) ← Q(S, A) + α [R + γ max Q(S′, ·) − Q(S, A)]. In a one-shot matrix game every
 * step is terminal, which gives the stateless variant.
 */
export const qLearning = defineRlLearner<typeof backupParams, BackupTable>({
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
      charts: ['environment.steps', 'learner.tdError'],
      pace: 50,
      start: 950,
      duration: 2950,
      window: 100,
    }),
  },
  params: backupParams,
  rules: Q_LEARNING_RULES,
  metrics: [tdErrorMetric],
  init: createBackupTable,
  update(table, context, agent, step) {
    const best = step.terminal ? 0 : maxValue(table.q, qRow(table, agent, step.next), table.actions);
    return backUp(table, context, agent, step, best);
  },
  ...qLearningPictures,
  sharedTable: ({ q }) => q,
});
