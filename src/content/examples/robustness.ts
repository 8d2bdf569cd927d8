import { erasureCodingExamples } from './erasureCoding.ts';
import type { Example } from './example.ts';
import { majorityVoteExamples } from './majorityVote.ts';
import { moreFailuresExamples } from './moreFailures.ts';
import { selfHealingExamples } from './selfHealing.ts';

export const robustnessExamples: Example[] = [
  ...moreFailuresExamples,
  ...majorityVoteExamples,
  ...erasureCodingExamples,
  ...selfHealingExamples,
];
