import { architectureExamples } from './architectures.ts';
import { attemptExamples } from './attempts.ts';
import { consensusExamples } from './consensus.ts';
import type { Example } from './example.ts';
import { gossipExamples } from './gossip.ts';
import { heterogeneityExamples } from './heterogeneity.ts';
import { hiddenPicture } from './hiddenPicture.ts';
import { industryExamples } from './industries.ts';
import { learningExamples } from './learning.ts';
import { classicLearningExamples } from './learningClassics.ts';
import { replicationExamples } from './replication.ts';
import { robustnessExamples } from './robustness.ts';
import { scalingExamples } from './scaling.ts';
import { workflowExamples } from './workflows.ts';

export const examples: readonly Example[] = [
  ...architectureExamples,
  ...attemptExamples,
  ...workflowExamples,
  ...scalingExamples,
  ...gossipExamples,
  ...consensusExamples,
  ...replicationExamples,
  hiddenPicture,
  ...learningExamples,
  ...classicLearningExamples,
  ...heterogeneityExamples,
  ...robustnessExamples,
  ...industryExamples,
];

/** The start page. */
export const defaultExample: Example = hiddenPicture;
