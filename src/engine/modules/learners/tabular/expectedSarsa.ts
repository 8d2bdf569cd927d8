import { showMaze } from '../shared/demos.ts';
import { qRow, qTableHooks } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { Q_LEARNING_RULES } from '../shared/rules.ts';
import { tdErrorMetric } from '../shared/runningMean.ts';
import { backUp, backupParams, type BackupTable, createBackupTable } from './backup.ts';
import { expectedSarsaPictures, observeBackup } from './backupScenes.ts';

/** Expected SARSA: Q(S, A) ← Q(S, A) + α [R + γ Σ π(a|S′) Q(S′, a) − Q(S, A)]. */
export const expectedSarsa = defineRlLearner<typeof backupParams, BackupTable>({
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
    ...showMaze(
      { board: 'cliff' },
      {
        controls: ['learner.alpha', 'learner.epsilon', 'learner.gamma'],
        charts: ['environment.steps', 'environment.routed'],
        pace: 60,
        start: 1000,
        duration: 2800,
        window: 400,
      },
    ),
  },
  params: backupParams,
  rules: {
    ...Q_LEARNING_RULES,
    update: {
      when: 'After a step',
      action: 'Move the action’s value towards the reward plus the next state’s mean value under the policy.',
    },
  },
  metrics: [tdErrorMetric],
  *init(context) {
    // Record updates for the pictures even if there are several agents.
    return { ...(yield* createBackupTable(context)), keepsBackups: true };
  },
  update(memory, context, agent, step) {
    if (step.terminal) return backUp(memory, context, agent, step, 0);
    const { q, probabilities } = memory;
    const row = qRow(memory, agent, step.next);
    qTableHooks.policy(memory, context, agent, step.next, probabilities);
    observeBackup(memory, context, agent)?.averaged(probabilities);
    let expected = 0;
    for (let i = 0; i < memory.actions; i++) expected += probabilities[i] * q[row + i];
    return backUp(memory, context, agent, step, expected);
  },
  ...expectedSarsaPictures,
  sharedTable: ({ q }) => q,
});
