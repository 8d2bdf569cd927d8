/** Every file of examples. Their order comes from each example's `listing`. */
export { architectureExamples } from './architectures.ts';
export { attemptExamples } from './attempts.ts';
export { communicationExamples } from './communication.ts';
export { consensusExamples } from './consensus.ts';
export { doctorExamples } from './doctors.ts';
export { failureExamples } from './failures.ts';
export { gossipExamples } from './gossip.ts';
export { heterogeneityExamples } from './heterogeneity.ts';
export { hiddenPicture } from './hiddenPicture.ts';
export { industryExamples } from './industries.ts';
export { largerWorldExamples } from './largerWorld.ts';
export { learningExamples } from './learning.ts';
export { classicLearningExamples } from './learningClassics.ts';
export { replicationExamples } from './replication.ts';
export { robustnessExamples } from './robustness.ts';
export { scalingExamples } from './scaling.ts';
export { workflowExamples } from './workflows.ts';
