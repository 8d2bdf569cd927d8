import { showMaze } from '../shared/demos.ts';
import { qRow, qTableHooks } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { Q_LEARNING_RULES } from '../shared/rules.ts';
import { tdErrorMetric } from '../shared/runningMean.ts';
import { backUp, backupParams, type BackupTable, createBackupTable } from './backup.ts';
import { sarsaPictures } from './backupScenes.ts';
import { createSelections, NO_ACTION, type OnPolicyTable, selectOnPolicy } from './onPolicy.ts';
import { hasExplored } from './selectionLog.ts';

type Memory = BackupTable & OnPolicyTable;

/**
 * SARSA: Q(S, A) ← Q(S, A) + α [R + γ Q(S′, A′) − Q(S, A)], where A′ is the action that the agent takes next.
 */
export const sarsa = defineRlLearner<typeof backupParams, Memory>({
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
    ...showMaze(
      { board: 'cliff' },
      {
        controls: ['learner.epsilon', 'learner.alpha', 'learner.gamma'],
        charts: ['environment.steps', 'environment.routed'],
        pace: 100,
        start: 1900,
        duration: 5100,
        window: 400,
      },
    ),
  },
  quantityName: 'Q',
  params: backupParams,
  rules: {
    ...Q_LEARNING_RULES,
    update: {
      when: 'After a step',
      action: 'Move the action’s value towards the reward plus the value of the action taken next.',
    },
  },
  metrics: [tdErrorMetric],
  *init(context) {
    return { ...(yield* createBackupTable(context)), ...createSelections(context.host.n) };
  },
  beforeStep: qTableHooks.beforeStep,
  selectAction(memory, context, agent, state) {
    // Take the A′ that the last update selected for its target, if there is one.
    const nextAction = memory.nextAction[agent];
    memory.nextAction[agent] = NO_ACTION;
    return nextAction !== NO_ACTION ? nextAction : selectOnPolicy(memory, context, agent, state);
  },
  update(memory, context, agent, step) {
    const nextAction = step.terminal ? NO_ACTION : selectOnPolicy(memory, context, agent, step.next);
    // If a time limit has ended the episode, A′ serves only for the target and is never taken.
    if (!step.done) memory.nextAction[agent] = nextAction;
    const nextValue = step.terminal ? 0 : memory.q[qRow(memory, agent, step.next) + nextAction];
    return backUp(memory, context, agent, step, nextValue);
  },
  // A′ comes from the receiver's own policy, so its values stay on-policy whoever took A. It is never taken.
  updateFromPeer(memory, context, agent, step) {
    if (step.terminal) return backUp(memory, context, agent, step, 0);
    const nextAction = qTableHooks.selectAction(memory, context, agent, step.next);
    return backUp(memory, context, agent, step, memory.q[qRow(memory, agent, step.next) + nextAction]);
  },
  ...sarsaPictures,
  hasExplored,
  policy: qTableHooks.policy,
  actionValues: qTableHooks.actionValues,
  reset(memory, context, agent) {
    qTableHooks.reset(memory, context, agent);
    memory.nextAction[agent] = NO_ACTION;
  },
  interrupt(memory, agent) {
    memory.nextAction[agent] = NO_ACTION;
  },
  sharedTable: ({ q }) => q,
});
