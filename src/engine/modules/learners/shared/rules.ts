/** Rules that several learners list. A rule is a step of the algorithm in plain words, which lights up when followed. */
import type { AlgorithmRule } from '../../../contract/explanation.ts';
import type { RlRules } from './algorithm.ts';

const whenSharing = (when: string, action: string, ...kinds: string[]): AlgorithmRule => ({
  when,
  action,
  onlyIf: { key: 'shares', is: kinds },
});

/** A run lists the two rules of the selected kind of sharing. */
export const SHARING_RULES = {
  sendSighting: whenSharing('The target is in sight', 'Tell the others where it is.', 'sensation'),
  useSighting: whenSharing('A sighting arrives', 'Treat it as part of your own observation.', 'sensation'),
  sendSteps: whenSharing('There is new experience', 'Send it to the others.', 'experience', 'episode'),
  replaySteps: whenSharing('Experience arrives', 'Learn from it as from your own.', 'experience', 'episode'),
  sendPolicy: whenSharing('The sharing interval ends', 'Send what you have learned.', 'policy'),
  mergePolicy: whenSharing('A peer’s policy arrives', 'Move your own towards it.', 'policy'),
} satisfies Record<string, AlgorithmRule>;

/** The rules of choosing from action values, for algorithms that explore at random. */
export const GREEDY_RULES = {
  select: { when: 'Exploiting', action: 'Take the action with the highest value.' },
  explore: { when: 'Exploring', action: 'Try an action at random.' },
} satisfies Partial<RlRules>;

/** The rules of Q-learning. Its variants replace the updates. */
export const Q_LEARNING_RULES = {
  ...GREEDY_RULES,
  update: {
    when: 'After a step',
    action: 'Move the action’s value towards the reward plus the best value of the next state.',
  },
  finalUpdate: { when: 'The episode ends', action: 'Move the last action’s value towards the reward alone.' },
} satisfies RlRules;
